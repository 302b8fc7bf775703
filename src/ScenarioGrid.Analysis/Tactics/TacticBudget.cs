using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Analysis.Tactics;

/// <summary>The number of paths that the searches of a run may simulate. All constants are assumed.</summary>
internal sealed class TacticBudget(DecisionState state)
{
    /// <summary>The budget as a share of the paths of the sweep.</summary>
    private const double ShareOfSweep = 0.25;

    /// <summary>The number of searches per attack that the budget should cover, including their confirmation.</summary>
    private const int SearchesPerAttack = 6;

    /// <summary>The tactics that a search may try, however small the sweep, if a pass depends on it.</summary>
    private const int GuaranteedTactics = 96;

    private const int GuaranteedPaths = SearchSize.MinPaths * GuaranteedTactics;

    private readonly long _total = (long)(ShareOfSweep * Racing.CountExhaustivePaths(state.Campaign, state.Results));

    /// <summary>True if enough is left for a search on which the recommendation does not depend.</summary>
    public bool AllowsOptionalSearch
    {
        get
        {
            var evidence = state.Evidence;
            var transferred = evidence.AttackCases.Where(r => r.Origin == AttackCaseOrigin.OtherConfiguration);
            var spent = evidence.TacticSearches.Sum(search => search.PathsSimulated)
                + transferred.Sum(result => 2L * result.Profit.Paths);
            var perCell = evidence.TacticSearches.Where(search => search.StressCase is null)
                .GroupBy(search => search.Cell, search => search.PathsSimulated)
                .Select(paths => paths.Sum());
            return spent + perCell.Append(0).Max() <= _total;
        }
    }

    /// <summary>Estimates the paths of all searches of a run, given the paths of its sweep without racing.</summary>
    public static double EstimatePaths(Campaign campaign, double swept)
    {
        var attacks = CountSearchedAttacks(campaign);
        var cases = 1 + campaign.StressCases.All.Count;
        var guaranteed = attacks * cases * (GuaranteedPaths + 2.0 * campaign.Paths);
        return attacks == 0 ? 0 : Math.Max(ShareOfSweep * swept, guaranteed);
    }

    /// <summary>Returns the number of attacks that have a tactic to search.</summary>
    public static int CountSearchedAttacks(Campaign campaign) =>
        campaign.Instances.Count(spec => spec.Kind.Tactics.Count > spec.PinnedTactics.Count);

    /// <summary>Returns the effort of a search in a further stress case: half of the guaranteed one.</summary>
    public static SearchSize GetBriefSize(AttackTarget target, int cellPaths) =>
        SearchSize.Create(target.Space, GuaranteedPaths / 2, cellPaths);

    /// <summary>
    /// Returns the effort of a search. A small sweep may exceed its share, so that a pass has meaning.
    /// </summary>
    public SearchSize GetSize(AttackTarget target, int cellPaths, bool mayPass)
    {
        var least = mayPass ? GuaranteedPaths : Math.Min(SearchSize.MinPaths * cellPaths, GuaranteedPaths);
        var share = _total / (SearchesPerAttack * Math.Max(1, CountSearchedAttacks(state.Campaign)));
        return SearchSize.Create(target.Space, Math.Max(share, least), cellPaths);
    }
}
