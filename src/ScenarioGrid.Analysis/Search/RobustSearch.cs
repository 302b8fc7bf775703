using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Search;

/// <summary>The result of a <see cref="RobustSearch"/>.</summary>
/// <param name="Campaign">The campaign, with any stress cases that the search added.</param>
/// <param name="Results">The results of the cells that were run with all paths, in cell order.</param>
public sealed record RobustSearchResult(Campaign Campaign, IReadOnlyCollection<CellResult> Results);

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
    /// <param name="runRound">Runs the rounds of the search.</param>
    /// <param name="options">The workers and the cancellation token for the search of attackers' tactics.</param>
    /// <param name="cluster">Searches the tactics on a cluster. With null, they are searched in this process.</param>
    public static async Task<RobustSearchResult> RunAsync(
        Campaign campaign, RoundRunner runRound, ParallelOptions options, FollowUpRunner? cluster = null)
    {
        var addedCases = new List<AxisValue[]>();
        while (true)
        {
            var found = await SearchOnceAsync(campaign, runRound, options, cluster);
            var mayAdd = MayAddStressCases(campaign) && addedCases.Count < MaxAddedCases;
            var test = mayAdd ? await TestRecommendationAsync(found, runRound) : null;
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
    public static bool MayAddStressCases(Campaign campaign) =>
        campaign.StressCases.All.Any(stressCase => stressCase.Settings is null);

    /// <summary>Creates the attackers' challenge of a growing set of results. It keeps its evidence.</summary>
    internal static Func<IReadOnlyList<CellResult>, DecisionEvidence> CreateChallenge(
        Campaign campaign, ICaseRunner runner, CancellationToken stop)
    {
        var steps = DecisionProcess.CreateVerdictSteps();
        var evidence = DecisionEvidence.None;
        return results =>
        {
            evidence = DecisionProcess.Apply(steps, new(campaign, results, evidence), runner, stop).Evidence;
            return evidence;
        };
    }

    /// <summary>Returns the <see cref="AdaptiveSearch.Challenge"/> in this process or on a cluster.</summary>
    internal static Func<IReadOnlyList<CellResult>, Task<DecisionState>>? ChooseChallenge(
        Campaign campaign, ParallelOptions options, FollowUpRunner? cluster)
    {
        if (campaign.Limits.Count == 0 || campaign.Instances.All(s => s.Kind.Tactics.Count <= s.PinnedTactics.Count))
        {
            return null;
        }

        var open = campaign.WithoutProposal();
        if (cluster is null)
        {
            var challenge = CreateChallenge(open, new LocalCaseRunner(open, options), options.CancellationToken);
            return results => Task.FromResult(new DecisionState(open, results, challenge(results)));
        }

        var stages = new SortedDictionary<long, int>();
        return async results =>
        {
            var stage = stages.Values.Distinct().Count();
            foreach (var result in results)
            {
                stages.TryAdd(result.Cell, stage);
            }

            var evidence = await cluster(campaign, [.. stages.Keys], FollowUp.FormatChallenge([.. stages.Values]));
            return new DecisionState(open, results, evidence);
        };
    }

    private static async Task<RobustSearchResult> SearchOnceAsync(
        Campaign campaign, RoundRunner runRound, ParallelOptions options, FollowUpRunner? cluster)
    {
        var screening = campaign.WithPaths(AdaptiveSearch.GetScreeningPaths(campaign));

        // The search looks for the best configuration, whereas a run with a proposal judges only that.
        var open = campaign.WithoutProposal();
        var search = new AdaptiveSearch(open, (cells, isScreening, phase) =>
            runRound(isScreening ? screening : campaign, cells, phase))
        {
            Challenge = ChooseChallenge(campaign, options, cluster),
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
