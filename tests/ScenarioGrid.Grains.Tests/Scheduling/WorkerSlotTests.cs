using System.Reflection;
using Microsoft.Extensions.Logging.Abstractions;
using ScenarioGrid.Bench;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Scheduling;
using ScenarioGrid.Models;

namespace ScenarioGrid.Grains.Tests.Scheduling;

/// <summary>Tests of the activity that a worker reports.</summary>
public sealed class WorkerSlotTests
{
    [Fact]
    public async Task A_worker_reports_itself_as_idle_while_it_audits_a_campaign()
    {
        var store = DispatchProxy.Create<IJobStore, SpyStore>();
        var watched = (SpyStore)(object)store;
        watched.Inner = new MemoryStore(TimeProvider.System);
        var campaigns = new CampaignRepository(store, new AdmissionLimits());
        var fence = new SiloFence();
        var signal = new WorkSignal();
        var time = TimeProvider.System;
        var heartbeat = new HeartbeatService(
            store, "here", 2, ClusterVersion.Compute(
                BuiltInComponents.Catalog), time, fence, NullLogger<HeartbeatService>.Instance);
        await heartbeat.StartAsync();
        var dispatcher = new Dispatcher(store, campaigns, new PlanCache(campaigns, TestCluster.Catalog),
            new ClusterView(heartbeat, time), heartbeat, fence, signal, time, NullLogger<Dispatcher>.Instance);
        await campaigns.AcceptAsync(
            new CampaignSubmission(ReferenceCampaign.Text(paths: 16, skipIdle: false), 64), "job", 1,
            "ann", ClusterVersion.Compute(BuiltInComponents.Catalog));

        using var stop = new CancellationTokenSource();
        var busy = new TaskCompletionSource<int>();
        watched.OnCall = (method, _) =>
        {
            if (method == nameof(IJobStore.GetEntriesAsync))
            {
                busy.TrySetResult(heartbeat.BusySlots);
                stop.Cancel();
            }
        };
        await new WorkerSlot(0, dispatcher, heartbeat, fence, _ => new OneCell(dispatcher), signal, time,
            NullLogger.Instance).RunAsync(stop.Token);
        Assert.Equal(0, await busy.Task);
    }

    /// <summary>
    /// A scenario grain that computes a campaign's only cell, while a second worker finds that no work is left.
    /// </summary>
    private sealed class OneCell(Dispatcher dispatcher) : IScenarioGrain
    {
        public Task Begin(Lease lease) => Task.CompletedTask;

        public async Task<WorkReport> Advance(CancellationToken cancellation)
        {
            Assert.Null(await dispatcher.AcquireWorkAsync(1));
            return new WorkReport(new ResultBatch([new CellResult(0, [], "failed").ToBytes()], 1), -1, IsDone: true);
        }

        public Task End() => Task.CompletedTask;
    }
}
