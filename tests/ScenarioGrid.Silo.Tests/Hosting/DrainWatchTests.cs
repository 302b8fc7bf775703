using Microsoft.Extensions.Logging.Abstractions;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Silo.Hosting;

namespace ScenarioGrid.Silo.Tests.Hosting;

public sealed class DrainWatchTests
{
    private readonly MemoryStore _store = new(TimeProvider.System);
    private readonly Lifetime _lifetime = new();

    [Fact]
    public async Task A_silo_that_is_asked_to_end_does_so_once_and_no_other()
    {
        var (own, other) = (Watch("s1"), Watch("s2"));
        await own.Look();
        Assert.False(_lifetime.IsStopping);
        Assert.True(await _store.Apply(new StoreChange(LedgerKeys.Drain("s1"), 0, [1])));
        await other.Look();
        Assert.False(_lifetime.IsStopping);
        await own.Look();
        Assert.True(_lifetime.IsStopping);
        Assert.Null((await _store.Read(LedgerKeys.Drain("s1")))[0].Value);
    }

    private DrainWatch Watch(string silo) => new(_store,
        new SiloPulse(_store, silo, 1, "1", TimeProvider.System, new SiloFence(), NullLogger<SiloPulse>.Instance),
        _lifetime, TimeProvider.System, NullLogger<DrainWatch>.Instance);
}
