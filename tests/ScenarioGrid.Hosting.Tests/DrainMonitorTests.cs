using Microsoft.Extensions.Logging.Abstractions;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Hosting.Tests;

public sealed class DrainMonitorTests
{
    private readonly MemoryStore _store = new(TimeProvider.System);
    private readonly FakeLifetime _lifetime = new();

    [Fact]
    public async Task A_drain_request_stops_only_the_named_silo_and_is_then_deleted()
    {
        var own = CreateMonitor(CreateSilo("s1"));
        var other = CreateMonitor(CreateSilo("s2"));
        await own.CheckAsync();
        Assert.False(_lifetime.IsStopping);
        Assert.True(await _store.ApplyAsync(new StoreChange(StoreKeys.Drain("s1"), 0, [1])));
        await other.CheckAsync();
        Assert.False(_lifetime.IsStopping);
        await own.CheckAsync();
        Assert.True(_lifetime.IsStopping);
        Assert.Null((await _store.ReadAsync(StoreKeys.Drain("s1")))[0].Value);
    }

    [Fact]
    public async Task A_draining_silo_stops_only_after_its_tasks_have_finished()
    {
        var silo = CreateSilo("s1");
        var monitor = CreateMonitor(silo);
        silo.ReportProgress(assignment: 0, "a cell 1");
        await _store.ApplyAsync(new StoreChange(StoreKeys.Drain("s1"), 0, [1]));
        await monitor.CheckAsync();
        Assert.True(silo.IsDraining);
        Assert.False(_lifetime.IsStopping);
        silo.ReportProgress(assignment: 0, activity: null);
        await monitor.CheckAsync();
        Assert.True(_lifetime.IsStopping);
    }

    private static LocalSilo CreateSilo(string name) => new(name, 1, "1", new SiloFence(), TimeProvider.System);

    private DrainMonitor CreateMonitor(LocalSilo silo) =>
        new(_store, silo, _lifetime, TimeProvider.System, NullLogger<DrainMonitor>.Instance);
}
