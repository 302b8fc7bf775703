using System.Reflection;
using System.Text.Json;
using Microsoft.Extensions.Logging.Abstractions;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Tests.Scheduling;

namespace ScenarioGrid.Grains.Tests.Execution;

/// <summary>Tests of a store that is rolled back by a restore or by a failover to a lagging replica.</summary>
public sealed class OlderStoreTests
{
    private static readonly TimeSpan s_second = TimeSpan.FromSeconds(1);

    private readonly ManualTime _time = new();
    private readonly WatchedStore _store;
    private readonly SiloPulse _heartbeat;
    private readonly Neighbours _cluster;

    public OlderStoreTests()
    {
        var store = DispatchProxy.Create<ILedgerStore, WatchedStore>();
        _store = (WatchedStore)(object)store;
        _store.Inner = new MemoryStore(_time);
        _heartbeat = new SiloPulse(store, "here", 1, "1", _time, new SiloFence(), NullLogger<SiloPulse>.Instance);
        _cluster = new Neighbours(_heartbeat, _time);
    }

    [Theory]
    [InlineData(true, 0.001)]
    [InlineData(false, 0.001)]
    [InlineData(true, 5)]
    public async Task After_a_rollback_no_silo_counts_as_dead_until_it_has_had_time_to_send_a_heartbeat(
        bool sendsHeartbeatFirst, double outageSeconds)
    {
        var copy = new MemoryStore(_time);
        _store.Asked = (method, arguments) => typeof(ILedgerStore).GetMethod(method)!.Invoke(copy, arguments);
        await _heartbeat.Start();
        await AdvanceOneSecond("there");
        await AdvanceOneSecond("left");
        _store.Asked = (_, _) => { };
        for (var i = 0; i < 20; i++)
        {
            await AdvanceOneSecond("there");
        }

        Assert.True(_cluster.MayJudge(await _cluster.Look(TimeSpan.Zero)));
        _store.Inner = copy;
        _time.Advance(TimeSpan.FromSeconds(outageSeconds));
        if (sendsHeartbeatFirst)
        {
            await _heartbeat.Beat();
        }

        var view = await _cluster.Look(TimeSpan.Zero);
        Assert.True(view.Silos.IsGone("there"));
        Assert.False(_cluster.MayJudge(view));
        for (var i = 0; i < 10; i++)
        {
            await AdvanceOneSecond("there");
            Assert.False(_cluster.MayJudge(await _cluster.Look(TimeSpan.Zero)));
        }

        // The rolled-back store lists a silo that has since left. Its missing heartbeats must not be blamed on a cell.
        await AdvanceOneSecond("there");
        view = await _cluster.Look(TimeSpan.Zero);
        Assert.True(_cluster.MayJudge(view));
        var old = new ShardLease(1, 0, "left", 0, 0, false, new CellSet([1]));
        Assert.Equal(Holder.Idle, view.Silos.HolderOf(old, "job", 0, double.MaxValue));
    }

    private async Task AdvanceOneSecond(string other)
    {
        _time.Advance(s_second);
        await ((ILedgerStore)(object)_store).Beat(other, JsonSerializer.SerializeToUtf8Bytes(
            new SiloPulse.Words("1", 0, SiloPulse.Working, 0, 0, [SiloPulse.SlotView.Idle], "host")));
        await _heartbeat.Beat();
    }
}
