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
        var spy = (SpyStore)(object)store;
        spy.Inner = new MemoryStore(TimeProvider.System);
        var campaigns = new CampaignRepository(store, new AdmissionLimits());
        var fence = new SiloFence();
        var signal = new WorkSignal();
        var time = TimeProvider.System;
        var engine = ClusterVersion.Compute(BuiltInComponents.Catalog);
        var heartbeat = new HeartbeatService(
            store, "here", workers: 2, engine, time, fence, NullLogger<HeartbeatService>.Instance);
        await heartbeat.StartAsync();
        var dispatcher = new Dispatcher(store, campaigns, new PlanCache(campaigns, TestCluster.Catalog),
            new ClusterView(heartbeat, time), heartbeat, fence, signal, time, NullLogger<Dispatcher>.Instance);
        var submission = new CampaignSubmission(ReferenceCampaign.Text(paths: 16, skipIdle: false), BlockPaths: 64);
        await campaigns.AcceptAsync(submission, "job", cells: 1, "ann", engine);

        using var stop = new CancellationTokenSource();
        var busyWorkers = new TaskCompletionSource<int>();
        spy.OnCall = (method, _) =>
        {
            // Only the audit reads stored results.
            if (method == nameof(IJobStore.GetEntriesAsync))
            {
                busyWorkers.TrySetResult(heartbeat.BusySlots);
                stop.Cancel();
            }
        };
        var worker = new WorkerSlot(
            slot: 0, dispatcher, heartbeat, fence, _ => new OneCell(dispatcher), signal, time, NullLogger.Instance);
        await worker.RunAsync(stop.Token);
        Assert.Equal(0, await busyWorkers.Task);
    }

    /// <summary>
    /// A scenario grain that computes a campaign's only cell, while a second worker finds that no work is left.
    /// </summary>
    private sealed class OneCell(Dispatcher dispatcher) : IScenarioGrain
    {
        public Task Begin(Lease lease) => Task.CompletedTask;

        public async Task<WorkReport> Advance(CancellationToken cancellation)
        {
            Assert.Null(await dispatcher.AcquireWorkAsync(slot: 1));
            var batch = new ResultBatch([new CellResult(0, [], "failed").ToBytes()], PathTicks: 1);
            return new WorkReport(batch, Cell: -1, IsDone: true);
        }

        public Task End() => Task.CompletedTask;
    }
}
