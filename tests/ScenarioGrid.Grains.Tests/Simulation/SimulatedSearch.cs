using System.Text;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>A search that finds every cell. Each is a round with a variant and numbered cases.</summary>
internal sealed class SimulatedSearch(SimulatedDecision decisions, PlanCache plans) : ISearchService
{
    public async Task<SearchOutcome> RunAsync(
        CampaignRecord campaign, ICaseQueue cases, SearchJournal journal, CancellationToken stop)
    {
        var plan = await plans.GetAsync(campaign.Id, campaign.ContentHash);
        var submission = await plans.GetSubmissionAsync(campaign);
        var results = new List<CellResult>();
        var authors = new HashSet<string>();
        for (var cell = 0; cell < plan.Cells.Count; cell++)
        {
            var round = FormattableString.Invariant($"round-{cell}");
            journal.Log(round);
            await journal.AddVariantAsync(round, Encoding.UTF8.GetBytes(round));
            var outcome = await decisions.JoinCellAsync(campaign, cell, cases, stop);
            results.Add(CellResult.Read(outcome.Result));
            authors.UnionWith(outcome.Contributors!);
        }

        return new FoundSweep(submission with { FollowUp = null }, campaign.Size, results, [.. authors]);
    }
}
