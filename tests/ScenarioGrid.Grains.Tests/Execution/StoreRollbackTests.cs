using System.Reflection;
using System.Text.Json;
using Microsoft.Extensions.Logging.Abstractions;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Tests.Scheduling;

namespace ScenarioGrid.Grains.Tests.Execution;

/// <summary>Tests of a store that is rolled back by a restore or by a failover to a lagging replica.</summary>
public sealed class StoreRollbackTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly ManualTime _time = new();
    private readonly SpyStore _store;
    private readonly HeartbeatService _heartbeat;
    private readonly ClusterView _cluster;

    public StoreRollbackTests()
    {
        var store = DispatchProxy.Create<IJobStore, SpyStore>();
        _store = (SpyStore)(object)store;
        _store.Inner = new MemoryStore(_time);
        _heartbeat = new HeartbeatService(
            store, "here", workers: 1, engine: "1", _time, new SiloFence(), NullLogger<HeartbeatService>.Instance);
        _cluster = new ClusterView(_heartbeat, _time);
    }

    [Theory]
    [InlineData(true, 0.001)]
    [InlineData(false, 0.001)]
    [InlineData(true, 5)]
    public async Task After_a_rollback_no_silo_counts_as_dead_until_it_has_had_time_to_send_a_heartbeat(
        bool sendsHeartbeatFirst, double outageSeconds)
    {
        // The replica receives the first two seconds of calls and then falls behind. The silo "there" keeps sending
        // heartbeats, and the silo "left" sends only one.
        var replica = new MemoryStore(_time);
        _store.OnCall = (method, arguments) => typeof(IJobStore).GetMethod(method)!.Invoke(replica, arguments);
        await _heartbeat.StartAsync();
        await AdvanceOneSecond("there");
        await AdvanceOneSecond("left");
        _store.OnCall = (_, _) => { };
        for (var i = 0; i < 20; i++)
        {
            await AdvanceOneSecond("there");
        }

        Assert.True(_cluster.IsReliable(await _cluster.GetAsync(TimeSpan.Zero)));
        _store.Inner = replica;
        _time.Advance(TimeSpan.FromSeconds(outageSeconds));
        if (sendsHeartbeatFirst)
        {
            await _heartbeat.SendAsync();
        }

        var view = await _cluster.GetAsync(TimeSpan.Zero);
        Assert.True(view.Silos.IsDeadOrRemoved("there"));
        Assert.False(_cluster.IsReliable(view));
        for (var i = 0; i < 10; i++)
        {
            await AdvanceOneSecond("there");
            Assert.False(_cluster.IsReliable(await _cluster.GetAsync(TimeSpan.Zero)));
        }

        // The rolled-back store lists a silo that has since left. Its missing heartbeats must not be blamed on a cell.
        await AdvanceOneSecond("there");
        view = await _cluster.GetAsync(TimeSpan.Zero);
        Assert.True(_cluster.IsReliable(view));
        var oldLease = new ShardLease(
            Token: 1, Attempt: 0, "left", Slot: 0, TakenMs: 0, IsHedge: false, new CellSet([1]));
        Assert.Equal(LeaseHolderState.Idle, view.Silos.GetHolderState(oldLease, "job", shard: 0, double.MaxValue));
    }

    /// <summary>Advances the clock and writes a heartbeat for this silo and for one other.</summary>
    private async Task AdvanceOneSecond(string otherSilo)
    {
        _time.Advance(Second);
        var payload = new HeartbeatService.HeartbeatPayload(
            Engine: "1", StartedMs: 0, HeartbeatService.Working, Cells: 0, PathTicksPerSecond: 0,
            [HeartbeatService.WorkerActivity.Idle], "host");
        await ((IJobStore)(object)_store).WriteHeartbeatAsync(otherSilo, JsonSerializer.SerializeToUtf8Bytes(payload));
        await _heartbeat.SendAsync();
    }
}
