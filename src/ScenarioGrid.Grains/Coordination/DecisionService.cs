using System.Text.Json;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>Runs the decision process on a thread of its own, which only waits for cases and evaluates them.</summary>
internal sealed class DecisionService(PlanCache plans) : IDecisionService
{
    public async Task<SweepDecision?> BeginAsync(CampaignRecord campaign) => await plans.IsSweepOnlyAsync(campaign)
        ? null
        : new SweepDecision((await plans.GetAsync(campaign.Id, campaign.ContentHash)).Campaign);

    public Task<DecisionEvidence> GatherEvidenceAsync(SweepDecision decision, ICaseQueue cases, CancellationToken stop)
    {
        var options = new ParallelOptions { MaxDegreeOfParallelism = 1, CancellationToken = stop };
        return Task.Factory.StartNew(
            () => decision.GatherEvidence(new QueueRunner(cases, stop), options), stop, TaskCreationOptions.LongRunning,
            TaskScheduler.Default);
    }

    private sealed class QueueRunner(ICaseQueue queue, CancellationToken stop) : ICaseRunner
    {
        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests)
        {
            CaseTask[] cases = [.. requests.Select(
                request => new CaseTask(JsonSerializer.Serialize(request, PlanCache.CaseFormat), request.Paths))];
            queue.Enqueue(cases);
            return Task.WhenAll(cases.Select(task => task.Result.Task)).WaitAsync(stop).GetAwaiter().GetResult();
        }
    }
}
