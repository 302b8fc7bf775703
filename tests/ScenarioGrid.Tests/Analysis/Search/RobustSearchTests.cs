using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using static ScenarioGrid.Tests.Analysis.Tactics.TacticCampaigns;

namespace ScenarioGrid.Tests.Analysis.Search;

[Trait("Run", "Nightly")]
public sealed class RobustSearchTests
{
    /// <summary>The tactic in the file is harmless everywhere, so a shallow pool is the first choice.</summary>
    [Fact]
    [Trait("Length", "Long")]
    public async Task The_search_finds_a_surviving_configuration_if_a_tactic_breaks_its_first_choice()
    {
        var campaign = Read(
            "sweep={pool.liquidity: {from: 2M USD, to: 2B USD, steps: 501, scale: log}}", "paths=8",
            "scenario.horizon=6m", "pump.at=1m",
            "objectives={cost: minimise pool.depth.mean}", "pump.fixed=[at, holdTime, maxWait, repeat, bundled]");
        var log = new FirstCells();

        var found = await RobustSearch.RunAsync(campaign, new LocalSearchHost(workers: 1, default) { Log = log });

        var swept = new DecisionState(campaign, [.. found.Results], DecisionEvidence.None);
        var steps = DecisionProcess.CreateVerdictSteps();
        var state = DecisionProcess.Apply(steps, swept, CreateRunner(campaign), CancellationToken.None);
        var choice = state.Frontier.Recommendation!.Cell;
        Assert.Contains(swept.Frontier.Recommendation!.Cell.Index, log.Cells);
        Assert.True(choice.MeetsLimits);
        Assert.DoesNotContain(choice.Index, log.Cells);
        Assert.Contains(state.Evidence.TacticSearches, search => search.Cell == choice.Index);
        var lastBroken = state.Frontier.Cells.Last(cell => cell.Verdict == Verdict.Fail);
        Assert.InRange(choice.Index - lastBroken.Index, 1, 3);
        Assert.InRange(found.Results.Count, 1, campaign.Sweep.Cells / 3);
    }

    /// <summary>The cells that are run with all paths before the challenge.</summary>
    private sealed class FirstCells : ISearchLog
    {
        public List<long> Cells { get; } = [];

        public void BeginRound(SearchPhase phase, Campaign campaign, int cells)
        {
        }

        public void EndRound(SearchPhase phase, IReadOnlyList<CellResult> results)
        {
            var isScreening = phase is SearchPhase.CoarseDesign or SearchPhase.PromisingNeighbours;
            Cells.AddRange(isScreening || phase == SearchPhase.Alternatives ? [] : results.Select(r => r.Cell));
        }

        public void AddBrackets(IReadOnlyList<StressDirection> directions, ReverseStressProgress progress)
        {
        }
    }
}
