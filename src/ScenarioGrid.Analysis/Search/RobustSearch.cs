using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Search;

/// <summary>The result of a <see cref="RobustSearch"/>.</summary>
/// <param name="Campaign">The campaign, with any stress cases that the search added.</param>
/// <param name="Results">The results of the cells that were run with all paths, in cell order.</param>
public sealed record RobustSearchResult(Campaign Campaign, IReadOnlyCollection<CellResult> Results)
{
    /// <summary>Returns the campaign whose sweep has only the cells of the results.</summary>
    public Campaign CreateSweep() => Campaign.WithOnlyCells(Results.Select(result => result.Cell));
}

/// <summary>An <see cref="AdaptiveSearch"/> whose recommendation must survive a reverse stress test.</summary>
/// <remarks>
/// If the recommended configuration fails under a combination of stresses that all lie within the declared ranges, that
/// combination is added as a stress case and the search restarts, at most three times. This applies only to campaigns
/// that have a combined worst case (see <see cref="StressCase.Settings"/>).
/// </remarks>
public static class RobustSearch
{
    private const int MaxAddedCases = 3;

    /// <summary>The steps of one instance on one path that make a sweep long. They take about half a CPU minute.
    /// </summary>
    private const double LongSweepSteps = 1e8;

    /// <summary>Returns true if a campaign has a sweep of decisions, and something to choose among them by.</summary>
    public static bool AppliesTo(Campaign campaign) =>
        (campaign.Limits.Count > 0 || campaign.Objectives.Any(objective => !objective.IsReportOnly))
        && campaign is { VariesOnlyDecisions: true, Sweep: { Axes.Count: > 0, Only: null } };

    /// <summary>Returns true if a sweep is long, and a search would evaluate only a part of it.</summary>
    public static bool SavesTime(Campaign campaign)
    {
        var paths = (double)campaign.Sweep.Cells * campaign.Paths * campaign.NamedCases.Count;
        return AppliesTo(campaign) && campaign.Sweep.Cells > AdaptiveSearch.MaxExhaustiveCells
            && paths * campaign.Ticks * campaign.Instances.Count >= LongSweepSteps;
    }

    /// <summary>Searches the sweep of a campaign for the configuration to recommend.</summary>
    /// <param name="campaign">A campaign with objectives or limits, and a sweep.</param>
    /// <param name="host">The workers.</param>
    public static async Task<RobustSearchResult> RunAsync(Campaign campaign, SearchHost host)
    {
        var addedCases = new List<AxisValue[]>();
        while (true)
        {
            var found = await SearchOnceAsync(campaign, host);
            var mayAdd = MayAddStressCases(campaign) && addedCases.Count < MaxAddedCases;
            var test = mayAdd ? await TestRecommendationAsync(found, host.RunRoundAsync) : null;
            if (test is not { Nearest.Evaluation.Severities: { } severities }
                || test.UnscaledUncertainties.Count() == campaign.StressCases.Axes.Count
                || severities.Any(severity => severity > 1))
            {
                return found;
            }

            addedCases.Add([.. ReverseStressTest.GetStressedValues(test.Directions, severities)]);
            campaign = campaign.WithListedStressCases(addedCases);
        }
    }

    /// <summary>Returns true if the campaign has the combined worst case, so combined stresses must pass.</summary>
    private static bool MayAddStressCases(Campaign campaign) =>
        campaign.StressCases.All.Any(stressCase => stressCase.Settings is null);

    /// <summary>Creates the <see cref="AdaptiveSearch.Challenge"/>. Each call builds on the earlier evidence.</summary>
    private static Func<IReadOnlyList<CellResult>, Task<DecisionState>>? CreateChallenge(
        Campaign campaign, SearchHost host)
    {
        if (campaign.Limits.Count == 0 || campaign.Instances.All(s => s.Kind.Tactics.Count <= s.PinnedTactics.Count))
        {
            return null;
        }

        var runner = host.CreateRunner(campaign);
        var steps = DecisionProcess.CreateVerdictSteps();
        var evidence = DecisionEvidence.None;
        return results =>
        {
            evidence = DecisionProcess.Apply(steps, new(campaign, results, evidence), runner, host.Stop).Evidence;
            return Task.FromResult(new DecisionState(campaign, results, evidence));
        };
    }

    private static async Task<RobustSearchResult> SearchOnceAsync(Campaign campaign, SearchHost host)
    {
        var screening = campaign.WithPaths(AdaptiveSearch.GetScreeningPaths(campaign));

        // The search looks for the best configuration, whereas a run with a proposal judges only that.
        var open = campaign.WithoutProposal();
        var search = new AdaptiveSearch(open, (cells, isScreening, phase) =>
            host.RunRoundAsync(isScreening ? screening : campaign, cells, phase))
        {
            Challenge = CreateChallenge(open, host),
        };
        return new RobustSearchResult(campaign, await search.RunAsync());
    }

    /// <summary>Returns the reverse stress test of the recommendation, or null if no configuration passes.</summary>
    private static async Task<ReverseStressResult?> TestRecommendationAsync(
        RobustSearchResult found, RoundRunner runRound)
    {
        var (campaign, results) = found;
        var grid = new CellGrid(campaign.Sweep, campaign.Seed);
        return Frontier.Recommend(campaign, grid, results).Recommendation is { Cell: { MeetsLimits: true } cell }
            ? await ReverseStressTest.RunAsync(campaign, cell.Index, runRound)
            : null;
    }
}
