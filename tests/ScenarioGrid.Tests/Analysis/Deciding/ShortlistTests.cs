using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Tests.Analysis.Deciding;

/// <summary>A sweep that is decided on a shortlist of 32 cells must get the answer that all its cells give.</summary>
public sealed class ShortlistTests
{
    private const int Capacity = 32;
    private const string Objective = "objectives: {cost: minimise bridge.runningCost.mean}";
    private const string FailingToday = "current: {bridge.liquidity: 20M USD, bridge.settlementTime: 25h}";

    private const string Bridge = """
        version: 1
        campaign: large
        seed: 7
        paths: 32
        scenario:
          horizon: 1h
          tick: 1h
          instances:
            bridge: {kind: liquidity-network-bridge, outflow: 300 USD/s, burst: 0, failureRate: 0.5 /yr}
        sweep:
          bridge.liquidity: {from: 1M USD, to: 45M USD, steps: 45}
          bridge.settlementTime: {from: 1h, to: 25h, steps: 13}
        store: []
        limits:
          - bridge.annualLoss < 2M USD
          - bridge.delay.p50 < 30m
          - bridge.liquid.p50 > 5M USD
        """;

    private const string Circumstances = """
        version: 1
        campaign: crash
        paths: 8
        scenario:
          horizon: 1h
          tick: 30m
          instances:
            eth: {kind: gbm-market, spot: 2000 USD, volatility: 1 %/yr}
          stress:
            - {name: crash, at: 0s, shock: price-jump, market: eth, size: -10 %, fall: 1m}
        sweep:
          crash.size: {from: -1 %, to: -50 %, steps: 99}
        limits:
          - eth.price.p50 > 1015 USD
        """;

    [Theory]
    [InlineData(Objective, FailingToday, RunStatus.Fail, RecommendedAction.Change)]
    [InlineData("", FailingToday, RunStatus.Fail, RecommendedAction.Change)]
    [InlineData(Objective, "", RunStatus.Pass, RecommendedAction.Change)]
    [InlineData(
        Objective, "current: {bridge.liquidity: 12M USD, bridge.settlementTime: 1h}", RunStatus.Pass,
        RecommendedAction.Keep)]
    [InlineData("  - bridge.runningCost.mean < 1 USD", "", RunStatus.Fail, RecommendedAction.None)]
    public void A_shortlist_gives_the_status_the_recommendation_and_the_counts_of_all_cells(
        string goal, string current, RunStatus status, RecommendedAction action)
    {
        var campaign = TestCampaigns.Parse($"{Bridge}\n{goal}\n{current}\n");
        var results = CellRunner.Run(new ScenarioPlan(campaign));

        var whole = Decide(campaign, results, int.MaxValue).Summarise();
        var shortlisted = Decide(campaign, results, Capacity).Summarise();

        Assert.Equal((status, action), (shortlisted.Status, shortlisted.Recommendation.Action));
        Assert.Equal(whole.Recommendation.Cell, shortlisted.Recommendation.Cell);
        Assert.Equal(whole.Columns.Select(c => (c.Role, c.Cell)), shortlisted.Columns.Select(c => (c.Role, c.Cell)));
        Assert.Equal(whole.Counts, shortlisted.Counts with { Omitted = 0 });
        Assert.Equal(45 * 13, shortlisted.Configurations.Count + shortlisted.Counts.Omitted);
        Assert.InRange(shortlisted.Configurations.Count, 1, 2 * Capacity);
        Assert.Single(shortlisted.Find("shortlist"));
        Assert.Empty(whole.Find("shortlist"));
    }

    [Fact]
    public void A_sweep_in_which_everything_fails_counts_all_its_cells()
    {
        var campaign = TestCampaigns.Parse($"{Bridge}\n  - bridge.runningCost.mean < 1 USD\n");

        var screen = Decide(campaign, CellRunner.Run(new ScenarioPlan(campaign)), Capacity).Print();

        Assert.Contains("All 585 tested configurations fail", screen, StringComparison.Ordinal);
    }

    /// <summary>A fall of 49.5 % or 50 % takes a price of 2,000 below 1,015. None takes it below 900.</summary>
    [Theory]
    [InlineData("1015 USD", RunStatus.Open, 2)]
    [InlineData("900 USD", RunStatus.Pass, 0)]
    public void The_harshest_circumstances_stay_on_the_shortlist(string floor, RunStatus status, int failing)
    {
        var campaign = TestCampaigns.Parse(Circumstances.Replace("1015 USD", floor, StringComparison.Ordinal));

        var assessment = Decide(campaign, CellRunner.Run(new ScenarioPlan(campaign)), Capacity).Assessment;

        Assert.Equal((status, failing), (assessment.Status, assessment.Counts.Failing));
    }

    [Fact]
    public void The_order_of_arrival_does_not_change_the_shortlist()
    {
        var campaign = TestCampaigns.Parse($"{Bridge}\n{Objective}\n{FailingToday}\n");
        var results = CellRunner.Run(new ScenarioPlan(campaign));
        var shuffled = results.OrderBy(result => result.Cell * 7919 % 587);

        Assert.Equal(Collect(campaign, results, Capacity).Results, Collect(campaign, shuffled, Capacity).Results);
    }

    [Fact]
    public void A_cell_with_an_error_makes_a_large_run_incomplete_and_is_named()
    {
        var campaign = TestCampaigns.Parse($"{Bridge}\n{Objective}\n");
        var results = CellRunner.Run(new ScenarioPlan(campaign))
            .Select(result => result.Cell >= 500 ? new CellResult(result.Cell, [], "NOT_FINITE") : result).ToList();

        var outcome = Decide(campaign, results, Capacity);

        Assert.Equal((RunStatus.Incomplete, 85), (outcome.Assessment.Status, outcome.Assessment.Counts.Errors));
        Assert.Equal(500, outcome.Frontier.Failed[0].Cell);
    }

    [Theory]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    [InlineData(-1)]
    [InlineData(7)]
    public void A_shortlist_has_the_largest_safe_cap_of_the_whole_ladder(int brokenStep)
    {
        var campaign = TestCampaigns.Parse("""
            version: 1
            campaign: cap
            paths: 32
            scenario:
              horizon: 2h
              tick: 1h
              instances:
                eth: {kind: gbm-market, volatility: 0 %/yr}
                feed: {kind: push-feed, market: eth}
                pool: {kind: constant-product-venue, market: eth}
                lending: {kind: cdp-lending, oracle: feed, router: pool, debt: 10M USD, borrowCap: 10M USD, cohorts: 4}
              stress:
                - {at: 0h, shock: price-jump, market: eth, size: -30 %, fall: 0s}
            sweep:
              lending.borrowCap: {from: 10M USD, to: 60M USD, steps: 101}
            store: []
            limits:
              - lending.liquidated.mean < 10M USD
              - lending.badDebt.p50 < 1B USD
            """);
        var swept = CellRunner.Run(new ScenarioPlan(campaign));
        var results = swept.Select(r => r.Cell == brokenStep ? swept[^1] with { Cell = r.Cell } : r).ToList();

        var whole = Decide(campaign, results, int.MaxValue).Frontier.Recommendation!;
        var shortlisted = Decide(campaign, results, Capacity).Frontier.Recommendation!;

        Assert.Equal((DecisionReason.LargestSafeCap, whole.Cell.Index), (shortlisted.Reason, shortlisted.Cell.Index));
        Assert.InRange(whole.Cell.Index, 6, brokenStep < 0 ? 99 : 6);
    }

    [Fact]
    public void A_saltelli_design_keeps_its_sobol_indices()
    {
        const string Sampled = "sweep:\n  sample: {design: saltelli, points: 32}";
        var text = Bridge.Replace("sweep:", Sampled, StringComparison.Ordinal);
        var campaign = TestCampaigns.Parse($"{text}\n{Objective}\n");
        var results = CellRunner.Run(new ScenarioPlan(campaign));
        IEnumerable<double> GetShares(int capacity) =>
            Decide(campaign, results, capacity).Frontier.Effects[0]!.Axes.Select(axis => axis.Share);

        Assert.Equal(GetShares(int.MaxValue), GetShares(Capacity));
    }

    private static SweepDecision Collect(Campaign campaign, IEnumerable<CellResult> results, int capacity)
    {
        var decision = new SweepDecision(campaign, capacity);
        results.ToList().ForEach(decision.Add);
        return decision;
    }

    private static RunOutcome Decide(Campaign campaign, IReadOnlyList<CellResult> results, int capacity)
    {
        var decision = Collect(campaign, results, capacity);
        var runner = new LocalCaseRunner(campaign, new ParallelOptions { MaxDegreeOfParallelism = 1 });
        var evidence = decision.GatherEvidence(runner, cell => results[(int)cell], forReport: false, default);
        var state = decision.GetState(evidence);
        var assessment = decision.Assess(evidence, isFinished: true, disputedCells: 0);
        var provenance = new Provenance("run", "", "", "", "");
        var frontier = decision.ComputeFrontier(state);
        return new RunOutcome(state.Campaign, state.Grid, state.Results, frontier, assessment, provenance)
        {
            Evidence = evidence,
        };
    }
}
