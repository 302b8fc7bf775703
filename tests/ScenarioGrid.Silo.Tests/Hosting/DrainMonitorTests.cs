using Microsoft.Extensions.Logging.Abstractions;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Silo.Hosting;

namespace ScenarioGrid.Silo.Tests.Hosting;

public sealed class DrainMonitorTests
{
    private readonly MemoryStore _store = new(TimeProvider.System);
    private readonly FakeLifetime _lifetime = new();

    [Fact]
    public async Task A_drain_request_stops_only_the_named_silo_and_is_then_deleted()
    {
        var own = CreateMonitor("s1");
        var other = CreateMonitor("s2");
        await own.CheckAsync();
        Assert.False(_lifetime.IsStopping);
        Assert.True(await _store.ApplyAsync(new StoreChange(StoreKeys.Drain("s1"), 0, [1])));
        await other.CheckAsync();
        Assert.False(_lifetime.IsStopping);
        await own.CheckAsync();
        Assert.True(_lifetime.IsStopping);
        Assert.Null((await _store.ReadAsync(StoreKeys.Drain("s1")))[0].Value);
    }

    private DrainMonitor CreateMonitor(string silo) => new(_store,
        new HeartbeatService(
            _store, silo, 1, "1", TimeProvider.System, new SiloFence(), NullLogger<HeartbeatService>.Instance),
        _lifetime, TimeProvider.System, NullLogger<DrainMonitor>.Instance);
}
