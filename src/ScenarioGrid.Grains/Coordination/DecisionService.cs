using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>Runs the decision process on a thread of its own, which only waits for cases and evaluates them.</summary>
/// <param name="plans">The silo's plans.</param>
/// <param name="localRun">The run of an embedded silo, whose folder keeps the finished cases, or null.</param>
internal sealed class DecisionService(PlanCache plans, RunFolder? localRun = null) : IDecisionService
{
    public Task<SweepDecision?> BeginAsync(CampaignRecord campaign) => plans.BeginFollowUpAsync(campaign);

    public Task<DecisionEvidence> GatherEvidenceAsync(SweepDecision decision, ICaseQueue cases, CancellationToken stop)
    {
        DecisionEvidence Gather()
        {
            ICaseRunner runner = new QueueRunner(cases, stop);
            using var stored = localRun is null ? null : new StoredCaseRunner(localRun, runner);
            return decision.GatherEvidence(stored ?? runner, forReport: true, stop);
        }

        return Task.Factory.StartNew(Gather, stop, TaskCreationOptions.LongRunning, TaskScheduler.Default);
    }

    private sealed class QueueRunner(ICaseQueue queue, CancellationToken stop) : ICaseRunner
    {
        public void BeginStep(string name) => queue.Step = name;

        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests) => Run(requests, (_, _) => { });

        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests, Action<int, CellResult> report)
        {
            async Task<CellResult> AwaitAsync(CaseTask task, int position)
            {
                var result = await task.Result.Task;
                report(position, result);
                return result;
            }

            CaseTask[] cases =
                [.. requests.Select(request => new CaseTask(request.ToJson(), request.Paths, queue.Step))];
            queue.Enqueue(cases);
            return Task.WhenAll(cases.Select(AwaitAsync)).WaitAsync(stop).GetAwaiter().GetResult();
        }
    }
}
