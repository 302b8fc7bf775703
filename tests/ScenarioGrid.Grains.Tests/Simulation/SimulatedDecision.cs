using System.Globalization;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>A decision that asks for numbered cases in rounds. The correct result of a case is its number.</summary>
internal sealed class SimulatedDecision(Simulation simulation, PlanCache plans) : IDecisionService
{
    private const int CasesPerRound = 12;

    public async Task<SweepDecision?> BeginAsync(CampaignRecord campaign) => simulation.Options.Cases == 0
        ? null
        : new SweepDecision((await plans.GetAsync(campaign.Id, campaign.ContentHash)).Campaign);

    public async Task<DecisionEvidence> GatherEvidenceAsync(
        SweepDecision decision, ICaseQueue cases, CancellationToken stop)
    {
        var isRight = true;
        foreach (var round in Enumerable.Range(1, simulation.Options.Cases).Chunk(CasesPerRound))
        {
            var tasks = Array.ConvertAll(
                round, n => new CaseTask(n.ToString(CultureInfo.InvariantCulture), Paths: 16, Step: "test"));
            cases.Enqueue(tasks);
            foreach (var (number, task) in round.Zip(tasks))
            {
                isRight &= (await task.Result.Task).Estimates[0].Value == number;
            }
        }

        simulation.Store.Checker.RecordDecision(isRight);
        return DecisionEvidence.None;
    }
}
