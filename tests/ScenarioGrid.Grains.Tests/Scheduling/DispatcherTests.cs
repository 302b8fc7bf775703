using System.Collections.Concurrent;
using System.Reflection;
using System.Text.Json;
using Microsoft.Extensions.Logging.Abstractions;
using ScenarioGrid.Bench;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Scheduling;
using ScenarioGrid.Models;

namespace ScenarioGrid.Grains.Tests.Scheduling;

/// <summary>Tests of the dispatcher's store requests, and of its behaviour when the store hangs.</summary>
public sealed class DispatcherTests
{
    private static readonly string Text = ReferenceCampaign.Text(paths: 16, skipIdle: false)
        + "\nsweep:\n  vaults.copy: {from: 1, to: 600, steps: 600}\n";

    private readonly ManualTime _time = new();
    private readonly MemoryStore _inner;
    private readonly WatchedStore _store;
    private SiloPulse _heartbeat = null!;

    public DispatcherTests()
    {
        _inner = new MemoryStore(_time);
        var store = DispatchProxy.Create<ILedgerStore, WatchedStore>();
        _store = (WatchedStore)(object)store;
        _store.Inner = _inner;
    }

    [Fact]
    public async Task Workers_share_one_request_to_a_hanging_store_and_computation_continues()
    {
        var dispatcher = await Start();
        var work = (await dispatcher.Take(0))!;
        _time.Advance(TimeSpan.FromSeconds(1));
        var hanging = new TaskCompletionSource<string[]>();
        _store.Members = hanging.Task;
        Assert.False(dispatcher.HasEnded(work.Lease.Campaign));
        var (second, third) = (dispatcher.Take(1), dispatcher.Take(2));
        Assert.False(second.IsCompleted || third.IsCompleted);
        _store.Calls.Clear();
        _time.Advance(TimeSpan.FromSeconds(3.5));
        hanging.SetException(new StoreException("timed out"));
        await Assert.ThrowsAsync<StoreException>(() => second);
        await Assert.ThrowsAsync<StoreException>(() => third);
        Assert.False(dispatcher.HasEnded(work.Lease.Campaign));
        Assert.DoesNotContain(nameof(ILedgerStore.Members), _store.Calls.Keys);
    }

    [Fact]
    public async Task A_busy_silo_does_not_read_all_heartbeats_every_second()
    {
        var dispatcher = await Start();
        for (var second = 0; second < 8; second++)
        {
            Assert.NotNull(await dispatcher.Take(0));
            _time.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal(1, _store.Calls[nameof(ILedgerStore.Beats)]);
    }

    [Fact]
    public async Task A_campaign_that_needs_more_memory_than_this_silo_has_is_left_to_one_that_has_it()
    {
        var dispatcher = await Start(new CellSize(1, 1, 1, WorkerBytes: 2_000));
        Assert.Null(await dispatcher.Take(0));
        await Beat("small", 1_999);
        await Beat("large", 2_000);
        for (var second = 0; second < 4; second++)
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            await _heartbeat.Beat();
        }

        Assert.Null(await dispatcher.Take(0));

        // If no silo has enough memory, the cells are attempted here so that the campaign ends.
        await _inner.Forget("large");
        _time.Advance(TimeSpan.FromSeconds(2));
        Assert.NotNull(await dispatcher.Take(0));
    }

    private Task Beat(string silo, long workerBytes) => _inner.Beat(silo, JsonSerializer.SerializeToUtf8Bytes(
        new SiloPulse.Words(ClusterVersion.Compute(BuiltInComponents.Catalog), 0, SiloPulse.Working, 0, 0,
            [SiloPulse.SlotView.Idle], "host", workerBytes)));

    private async Task<Dispatcher> Start(CellSize size = default)
    {
        var store = (ILedgerStore)(object)_store;
        var campaigns = new CampaignLedger(store, new AdmissionLimits());
        var plans = new PlanCache(campaigns, TestCluster.Catalog);
        var fence = new SiloFence();
        _heartbeat = new SiloPulse(
            store, "here", 3, ClusterVersion.Compute(BuiltInComponents.Catalog), _time, fence, NullLogger<SiloPulse>.Instance)
        {
            WorkerBytes = 1_000,
        };
        await _heartbeat.Start();
        await campaigns.Accept(new CampaignSubmission(Text, 64, Id: "job"), "job", 600, "ann",
            ClusterVersion.Compute(BuiltInComponents.Catalog), size);
        return new Dispatcher(store, campaigns, plans, new Neighbours(_heartbeat, _time), _heartbeat, fence,
            new WorkSignal(), _time, NullLogger<Dispatcher>.Instance);
    }
}

/// <summary>
/// A store proxy that counts and reports its calls, and lets a test control the response to one method.
/// </summary>
public class WatchedStore : DispatchProxy
{
    /// <summary>A callback that runs before every call. If it throws, the call fails with that exception.</summary>
    public Action<string, object?[]> Asked { get; set; } = (_, _) => { };

    public ILedgerStore Inner { get; set; } = null!;

    public ConcurrentDictionary<string, int> Calls { get; } = new();

    /// <summary>The response to every request for set members, or null to forward these requests.</summary>
    public Task<string[]>? Members { get; set; }

    protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
    {
        Calls.AddOrUpdate(targetMethod!.Name, 1, (_, n) => n + 1);
        Asked(targetMethod.Name, args!);
        return targetMethod.Name == nameof(ILedgerStore.Members) && Members is { } response
            ? response
            : targetMethod.Invoke(Inner, args);
    }
}
