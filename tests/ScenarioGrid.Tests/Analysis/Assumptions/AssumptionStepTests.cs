using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Analysis.Assumptions;

public class AssumptionStepTests
{
    /// <summary>A scenario whose only result is the depth of a pool, which is proportional to its liquidity.</summary>
    private static Campaign CreateCampaign(string limit, int paths = 128, string more = "") => TestCampaigns.Parse($$"""
        version: 1
        campaign: depth
        paths: {{paths}}
        scenario:
          horizon: 5m
          tick: 1m
          instances:
            eth: {kind: gbm-market, volatility: 10 %/yr}
            pool: {kind: constant-product-venue, market: eth}
            other: {kind: constant-product-venue, market: eth}
            feed: {kind: push-feed, market: eth}
        {{more}}
        objectives: {depth: maximise pool.depth.mean}
        limits: [{{limit}}]
        """);

    private static double Depth { get; } = CampaignRuns.RunMeans(CreateCampaign("", paths: 8))("pool.depth");

    private static string DepthAbove(double multiple) =>
        FormattableString.Invariant($"pool.depth.mean > {multiple * Depth:F0} USD");

    private static DecisionState Screen(Campaign campaign, ICaseRunner? runner = null)
    {
        var state = new DecisionState(campaign, CellRunner.Run(new ScenarioPlan(campaign)), DecisionEvidence.None);
        runner ??= new LocalCaseRunner(campaign, new ParallelOptions());
        state = state.With(new AssumptionStep().Advance(state, runner)!);
        Assert.Null(new AssumptionStep().Advance(state, runner));
        return state;
    }

    private static Finding[] GetFindings(DecisionState state) =>
    [
        .. new AssumptionRule().Apply(
            new AssessmentContext(state)),
    ];

    [Fact]
    public void A_pass_that_half_the_default_liquidity_overturns_gets_a_warning()
    {
        var state = Screen(CreateCampaign(DepthAbove(0.75)));
        var effect = state.Evidence.Assumptions!.Effects[0];
        Assert.Equal(["other", "pool"], effect.OtherOwners.Prepend(effect.Owner));
        Assert.Equal(("liquidity", 50e6, Verdict.Fail), (effect.Parameter, effect.TriedValue, effect.VerdictAfter));
        Assert.Equal(0.5, effect.After.Value / effect.Before.Value, 0.01);
        var finding = Assert.Single(GetFindings(state));
        Assert.Equal((FindingCode.AssumptionOverturnsPass, FindingSeverity.Warning), (finding.Code, finding.Severity));
    }

    [Theory]
    [InlineData(8)]
    [InlineData(128)]
    public void A_value_in_the_file_is_screened_only_if_it_is_listed_as_an_assumption(int paths)
    {
        const string Pool = "    guess: {kind: constant-product-venue, market: eth, liquidity: 100M USD}";
        var limit = DepthAbove(0.75).Replace("pool.", "guess.", StringComparison.Ordinal);
        Assert.Empty(GetFindings(Screen(CreateCampaign(limit, paths, Pool))));

        var state = Screen(CreateCampaign(limit, paths, Pool + "\nassumptions: {guess.liquidity: [90M USD, 60M USD]}"));
        var effect = state.Evidence.Assumptions!.Effects[0];
        Assert.Equal(("guess", 60e6, paths), (effect.Owner, effect.TriedValue, effect.Paths));
        Assert.Equal(0.6, effect.After.Value / effect.Before.Value, 0.01);
        Assert.Equal(FindingCode.AssumptionOverturnsPass, Assert.Single(GetFindings(state)).Code);
    }

    [Fact]
    public void Listed_values_replace_the_usual_ones_of_a_default()
    {
        var state = Screen(CreateCampaign(DepthAbove(0.75), more: "assumptions: {pool.liquidity: [90M USD]}"));
        var effect = Assert.Single(state.Evidence.Assumptions!.Effects, e => e.Parameter == "liquidity");
        Assert.Equal(("pool", 90e6, Verdict.Pass), (effect.Owner, effect.TriedValue, effect.VerdictAfter));
    }

    [Fact]
    public void A_listed_value_that_cannot_be_simulated_counts_as_not_tested()
    {
        var campaign = CreateCampaign(DepthAbove(0.75), paths: 8, "assumptions: {pool.fee: [1 %], feed.latency: [1m]}");
        var state = Screen(campaign, new FailingRunner(campaign, "pool.fee"));
        Assert.Equal(1, state.Evidence.Assumptions!.InputsScreened);
        var finding = Assert.Single(GetFindings(state), f => f.Code == FindingCode.AssumptionNotTested);
        Assert.Equal(("pool.fee", FindingSeverity.Warning), (finding.Subject, finding.Severity));
    }

    [Fact]
    public void Assumptions_without_an_objective_or_a_limit_get_a_warning()
    {
        var campaign = TestCampaigns.Parse("""
            version: 1
            campaign: plain
            paths: 8
            scenario: {horizon: 5m, tick: 1m, instances: {eth: {kind: gbm-market}}}
            assumptions: {eth.volatility: [10 %/yr]}
            """);
        Assert.Contains(campaign.Warnings, warning => warning.Code == "NO_EFFECT");
    }

    [Theory]
    [InlineData("assumptions: {pool.liquidity: [100M USD]}")]
    [InlineData("assumptions: {pool.fee: [1 %]}\nuncertainties: {pool.fee: [2 %]}")]
    [InlineData("assumptions: {eth.volatility: [20 %/yr]}\nuncertainties: {pool.market.volatility: [30 %/yr]}")]
    public void An_assumption_without_an_effect_gets_a_warning(string section)
    {
        var campaign = CreateCampaign(DepthAbove(0.75), more: section);
        Assert.Empty(campaign.Assumptions);
        Assert.Contains(campaign.Warnings, warning => warning.Code == "NO_EFFECT");
    }

    [Fact]
    public void A_pass_with_enough_headroom_stands_and_every_input_with_a_range_is_screened()
    {
        var state = Screen(CreateCampaign(DepthAbove(0.25)));
        var screening = state.Evidence.Assumptions!;
        Assert.Empty(GetFindings(state));
        Assert.Equal("liquidity", screening.Effects[0].Parameter);
        Assert.Equal(screening.InputsEligible - screening.InputsWithoutRange, screening.InputsScreened);
        Assert.InRange(screening.Paths, 1, 8 * 128);
    }

    [Fact]
    public void A_failure_that_twice_the_default_liquidity_overturns_is_reported() => Assert.Equal(
        FindingCode.AssumptionOverturnsFailure,
        Assert.Single(GetFindings(Screen(CreateCampaign(DepthAbove(1.5))))).Code);

    [Fact]
    public void A_pass_is_screened_in_the_user_defined_stress_case_with_the_least_headroom()
    {
        var campaign = CreateCampaign(DepthAbove(0.4), more: """
              stress: [{name: flight, shock: liquidity-flight, venue: pool, fraction: 10 %, halfLife: 0s}]
            uncertainties: {flight.fraction: [40 %]}
            """);
        var effect = Screen(campaign).Evidence.Assumptions!.Effects[0];
        Assert.True(effect.OverturnsVerdict);
        Assert.Equal(campaign.StressCases.All[0].Name, effect.StressCase);
    }

    [Fact]
    public void An_input_that_the_user_has_stressed_is_not_varied_again()
    {
        var state = Screen(CreateCampaign(DepthAbove(0.75), more: "uncertainties: {pool.liquidity: [90M USD]}"));
        Assert.Empty(GetFindings(state));
    }

    [Fact]
    public void A_quick_trial_is_not_screened_and_claims_no_coverage()
    {
        var screening = Screen(CreateCampaign(DepthAbove(0.75), paths: 16)).Evidence.Assumptions!;
        Assert.Equal((0, 0L), (screening.InputsScreened, screening.Paths));
        Assert.True(screening.InputsEligible > 0);
    }

    [Fact]
    public void An_input_that_makes_the_simulation_fail_is_not_counted_as_screened()
    {
        var campaign = CreateCampaign(DepthAbove(0.75));
        var state = Screen(campaign, new FailingRunner(campaign, "feed.nodeDelay"));
        var screening = state.Evidence.Assumptions!;
        Assert.Equal(screening.InputsEligible - screening.InputsWithoutRange - 1, screening.InputsScreened);
        Assert.Single(GetFindings(state));
    }

    [Fact]
    public void Every_trial_satisfies_the_constraints_between_parameters()
    {
        var campaign = TestCampaigns.Parse(TestCampaigns.ReadCase("depeg-with-default-borrowers"));
        var plan = new ScenarioPlan(campaign);
        var settings = plan.Cells.Settings(0);
        foreach (var trial in Assumption.FindAll(campaign).SelectMany(a => a.GetTrials(plan, settings)))
        {
            var request = new CaseRequest(settings, 8) { Overrides = [.. trial.Overrides] };
            var changed = CaseSimulator.CreateCampaign(campaign, request);
            Assert.Empty(changed.Instances.SelectMany(instance => instance.Kind.Check(instance.Values)));
        }
    }

    [Fact]
    [Trait("Length", "Long")]
    public void The_default_distribution_of_borrowers_is_named_in_a_depeg()
    {
        var screening = Screen(TestCampaigns.Parse(TestCampaigns.ReadCase("depeg-with-default-borrowers")))
            .Evidence.Assumptions!;
        Assert.Contains(screening.Effects, effect => effect.Parameter is "ratioDecay" or "ratioHigh");
    }

    private sealed class FailingRunner(Campaign campaign, string key) : ICaseRunner
    {
        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests) =>
        [
            .. requests.Select(request => request.Overrides.Any(input => input.Key == key)
                ? new CellResult(0, [], "fault")
                : CaseSimulator.Run(campaign, request)),
        ];
    }
}
