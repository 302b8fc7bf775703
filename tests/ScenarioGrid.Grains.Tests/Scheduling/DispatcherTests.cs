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
    private static readonly string Engine = ClusterVersion.Compute(BuiltInComponents.Catalog);

    private static readonly string Text = ReferenceCampaign.Text(paths: 16, skipIdle: false)
        + "\nsweep:\n  vaults.copy: {from: 1, to: 600, steps: 600}\n";

    private readonly ManualTime _time = new();
    private readonly MemoryStore _inner;
    private readonly SpyStore _store;
    private HeartbeatService _heartbeat = null!;

    public DispatcherTests()
    {
        _inner = new MemoryStore(_time);
        var store = DispatchProxy.Create<IJobStore, SpyStore>();
        _store = (SpyStore)(object)store;
        _store.Inner = _inner;
    }

    [Fact]
    public async Task Workers_share_one_request_to_a_hanging_store_and_computation_continues()
    {
        var dispatcher = await Start();
        var work = (await dispatcher.AcquireWorkAsync(slot: 0))!;
        _time.Advance(TimeSpan.FromSeconds(1));
        var hanging = new TaskCompletionSource<string[]>();
        _store.Members = hanging.Task;
        Assert.False(dispatcher.HasEnded(work.Lease.Campaign));
        var second = dispatcher.AcquireWorkAsync(slot: 1);
        var third = dispatcher.AcquireWorkAsync(slot: 2);
        Assert.False(second.IsCompleted || third.IsCompleted);
        _store.Calls.Clear();
        _time.Advance(TimeSpan.FromSeconds(3.5));
        hanging.SetException(new StoreException("timed out"));
        await Assert.ThrowsAsync<StoreException>(() => second);
        await Assert.ThrowsAsync<StoreException>(() => third);
        Assert.False(dispatcher.HasEnded(work.Lease.Campaign));
        Assert.DoesNotContain(nameof(IJobStore.GetMembersAsync), _store.Calls.Keys);
    }

    [Fact]
    public async Task A_busy_silo_does_not_read_all_heartbeats_every_second()
    {
        var dispatcher = await Start();
        for (var second = 0; second < 8; second++)
        {
            Assert.NotNull(await dispatcher.AcquireWorkAsync(slot: 0));
            _time.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal(1, _store.Calls[nameof(IJobStore.GetHeartbeatsAsync)]);
    }

    [Fact]
    public async Task A_campaign_that_needs_more_memory_than_this_silo_has_is_left_to_one_that_has_it()
    {
        var dispatcher = await Start(new CellSize(PathTicks: 1, SlicePathTicks: 1, ResultBytes: 1, WorkerBytes: 2_000));
        Assert.Null(await dispatcher.AcquireWorkAsync(slot: 0));
        await SendHeartbeat("small", workerBytes: 1_999);
        await SendHeartbeat("large", workerBytes: 2_000);
        for (var second = 0; second < 4; second++)
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            await _heartbeat.SendAsync();
        }

        Assert.Null(await dispatcher.AcquireWorkAsync(slot: 0));

        // If no silo has enough memory, the cells are attempted here so that the campaign ends.
        await _inner.RemoveHeartbeatAsync("large");
        _time.Advance(TimeSpan.FromSeconds(2));
        Assert.NotNull(await dispatcher.AcquireWorkAsync(slot: 0));
    }

    private Task SendHeartbeat(string silo, long workerBytes)
    {
        var payload = new HeartbeatService.HeartbeatPayload(
            Engine, StartedMs: 0, HeartbeatService.Working, Cells: 0, PathTicksPerSecond: 0,
            [HeartbeatService.WorkerActivity.Idle], "host", workerBytes);
        return _inner.WriteHeartbeatAsync(silo, JsonSerializer.SerializeToUtf8Bytes(payload));
    }

    private async Task<Dispatcher> Start(CellSize size = default)
    {
        var store = (IJobStore)(object)_store;
        var campaigns = new CampaignRepository(store, new AdmissionLimits());
        var plans = new PlanCache(campaigns, TestCluster.Catalog);
        var fence = new SiloFence();
        _heartbeat = new HeartbeatService(
            store, "here", workers: 3, Engine, _time, fence, NullLogger<HeartbeatService>.Instance)
        {
            WorkerBytes = 1_000,
        };
        await _heartbeat.StartAsync();
        var submission = new CampaignSubmission(Text, BlockPaths: 64, Id: "job");
        await campaigns.AcceptAsync(submission, "job", cells: 600, "ann", Engine, size);
        return new Dispatcher(store, campaigns, plans, new ClusterView(_heartbeat, _time), _heartbeat, fence,
            new WorkSignal(), _time, NullLogger<Dispatcher>.Instance);
    }
}

/// <summary>
/// A store proxy that counts and reports its calls, and lets a test control the response to one method.
/// </summary>
public class SpyStore : DispatchProxy
{
    /// <summary>A callback that runs before every call. If it throws, the call fails with that exception.</summary>
    public Action<string, object?[]> OnCall { get; set; } = (_, _) => { };

    public IJobStore Inner { get; set; } = null!;

    public ConcurrentDictionary<string, int> Calls { get; } = new();

    /// <summary>The response to every request for set members, or null to forward these requests.</summary>
    public Task<string[]>? Members { get; set; }

    protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
    {
        Calls.AddOrUpdate(targetMethod!.Name, 1, (_, n) => n + 1);
        OnCall(targetMethod.Name, args!);
        return targetMethod.Name == nameof(IJobStore.GetMembersAsync) && Members is { } response
            ? response
            : targetMethod.Invoke(Inner, args);
    }
}
