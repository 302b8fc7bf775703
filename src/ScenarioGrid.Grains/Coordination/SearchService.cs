using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>Runs each search on a thread of its own, which only waits for cases and evaluates them.</summary>
/// <param name="plans">The silo's plans.</param>
/// <param name="division">The choice of the cells and cases to divide.</param>
/// <param name="memory">The budget for the results that a search keeps.</param>
/// <param name="records">The records of campaigns, or null if this silo keeps none.</param>
internal sealed class SearchService(
    PlanCache plans, DivisionPolicy division, DecisionMemoryBudget memory, RecordStore? records = null) : ISearchService
{
    public async Task<SearchOutcome> RunAsync(
        CampaignRecord campaign, ICaseQueue cases, SearchJournal journal, CancellationToken stop)
    {
        var plan = await plans.GetAsync(campaign.Id, campaign.ContentHash);
        var submission = await plans.GetSubmissionAsync(campaign);
        var request = SearchRequest.Parse(plan.Campaign, submission.FollowUp)!;
        var host = new QueueSearchHost(plan.Campaign, cases, journal, stop)
        {
            Policy = division, Log = new SearchLog(journal.Log),
        };
        Task<SearchOutcome> SearchAsync() => request.IsReverseStress
            ? TestAsync(plan.Campaign, request.Cell, host)
            : BalanceAsync(campaign, submission, plan.Campaign, host);

        Task<SearchOutcome> StartAsync() =>
            Task.Factory.StartNew(SearchAsync, stop, TaskCreationOptions.LongRunning, TaskScheduler.Default).Unwrap();

        var keptBytes = CellSize.CountSearchedCells(plan) * campaign.Size.ResultBytes;
        return await memory.RunAsync(campaign.Owner, keptBytes, StartAsync, stop);
    }

    private static async Task<SearchOutcome> TestAsync(Campaign campaign, long? cell, SearchHost host)
    {
        var result = await ReverseStressTest.RunAndAssessAsync(campaign, cell, host);
        var report = ReverseStressReport.Create(result!, cell);
        return new StressOutcome(report.ToBytes(), report.Reason);
    }

    private async Task<SearchOutcome> BalanceAsync(
        CampaignRecord record, CampaignSubmission submission, Campaign campaign, QueueSearchHost host)
    {
        var found = await RobustSearch.RunAsync(campaign, host);
        var plan = new ScenarioPlan(found.CreateSweep(), submission.BlockPaths);
        var size = CellSize.From(plan);
        return new FoundSweep(
            submission with { Text = plan.Campaign.Text, FollowUp = null },
            records is null ? size : size.WithRecord(plan), found.Results, [.. host.Authors.Keys])
        {
            Layout = ResultLayout.ComputeHash(plan.Campaign),
            Columns = records is null ? null : RecordStore.Begin(plan.Campaign, record.Engine),
        };
    }
}
