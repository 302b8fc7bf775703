using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.PassChecks;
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

    private static string DepthAbove(double multiple, string pool = "pool") =>
        FormattableString.Invariant($"{pool}.depth.p5 > {multiple * Depth:F0} USD");

    private static string Flight => "  stress: [{name: flight, shock: liquidity-flight, venue: pool, fraction: 10 %, "
        + "halfLife: 0s}]\n";

    private static DecisionState Check(Campaign campaign, ICaseRunner? runner = null) => DecisionProcess.Apply(
        [new AssumptionStep(new()), new ConditionStep()],
        new DecisionState(campaign, CellRunner.Run(new ScenarioPlan(campaign)), DecisionEvidence.None),
        runner ?? new LocalCaseRunner(campaign, new ParallelOptions()),
        CancellationToken.None);

    private static StatusReason GetReason(DecisionState state) => AssumedChecks.Assess(state).Reason;

    [Fact]
    public void A_pass_that_rests_on_a_default_is_conditional_and_names_the_break_even_value()
    {
        var state = Check(CreateCampaign(DepthAbove(0.8)));

        var condition = Assert.Single(state.Evidence.AssumptionChecks).Condition!;
        Assert.Equal(StatusReason.Condition, GetReason(state));
        Assert.Equal(["other", "pool"], condition.Input.Owners);
        Assert.Equal(80e6, condition.BreakEven!.Value, 4e6);
    }

    [Theory]
    [InlineData(0.25, "", StatusReason.Checked)]
    [InlineData(0.25, "draft: true", StatusReason.Draft)]
    [InlineData(1.5, "draft: true", StatusReason.Breach)]
    [InlineData(0.8, "assumptions: {pool.liquidity: [90M USD]}", StatusReason.Checked)]
    [InlineData(0.8, "assumptions: {pool.liquidity: [79M USD, 1B USD]}", StatusReason.Condition)]
    [InlineData(0.8, "uncertainties: {pool.liquidity: [99M USD]}", StatusReason.Condition)]
    [InlineData(0.4, "uncertainties: {pool.liquidity: [99M USD]}\nassumptions: {pool.liquidity: [30M USD]}",
        StatusReason.Condition)]
    public void The_status_follows_from_the_ranges_in_the_file(double limit, string more, StatusReason expected) =>
        Assert.Equal(expected, GetReason(Check(CreateCampaign(DepthAbove(limit), more: more))));

    [Fact]
    public void A_value_in_the_file_is_taken_as_known()
    {
        const string Pool = "    known: {kind: constant-product-venue, market: eth, liquidity: 100M USD}";
        Assert.Equal(StatusReason.Checked, GetReason(Check(CreateCampaign(DepthAbove(0.8, "known"), more: Pool))));
    }

    [Fact]
    [Trait("Length", "Long")]
    public void Listed_values_that_hold_alone_are_combined()
    {
        const string Listed = "assumptions: {pool.liquidity: [70M USD, 1B USD], flight.fraction: [5 %, 40 %]}";

        var check = Check(CreateCampaign(DepthAbove(0.46), more: Flight + Listed)).Evidence.AssumptionChecks[0];

        Assert.Equal([70e6, 0.4], check.ListedValues.Select(listed => listed.Value));
        Assert.NotNull(check.Condition!.Partner!.BreakEven);
    }

    [Fact]
    public void A_limit_is_checked_in_its_tightest_case()
    {
        var campaign = CreateCampaign(DepthAbove(0.5), more: Flight + "uncertainties: {flight.fraction: [40 %]}");

        var check = Check(campaign).Evidence.AssumptionChecks[0];

        Assert.Equal((false, campaign.StressCases.All[0].Name), (check.Holds, check.StressCase));
    }

    [Theory]
    [InlineData(0.25)]
    [InlineData(0.95)]
    public void Drawing_stops_when_the_answer_is_clear(double limit) => Assert.InRange(
        Check(CreateCampaign(DepthAbove(limit), paths: 384)).Evidence.AssumptionChecks[0].Draws, 32, 64);

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(50, StatusReason.Breach, 400e6)]
    [InlineData(100, StatusReason.Condition, 100e6)]
    public void A_passing_configuration_is_preferred_but_never_forces_a_change(
        int current, StatusReason status, double recommended)
    {
        var text = CreateCampaign(DepthAbove(0.8), more: Flight + $$"""
            assumptions: {flight.fraction: [60 %]}
            sweep: {pool.liquidity: [50M USD, 100M USD, 150M USD, 400M USD, 800M USD]}
            current: {pool.liquidity: {{current}}M USD}
            """).Text;

        var state = Check(TestCampaigns.Parse(text.Replace("maximise", "minimise", StringComparison.Ordinal)));

        var recommendation = state.Frontier.Recommendation!;
        Assert.Equal((status, recommended), (GetReason(state), recommendation.Cell.Settings[0]));
        var offered = recommendation.Options.Select(option => option.Cell).Append(recommendation.Cell);
        Assert.Equal(400e6, offered.Single(cell => cell.HoldsAcrossRanges).Settings[0]);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(8, 20, false)]
    [InlineData(14, 40, false)]
    [InlineData(60, 10, true)]
    public void The_search_returns_to_better_configurations_that_it_skipped(int count, int step, bool leavesSome)
    {
        // A flight of 60 % leaves enough depth only if the liquidity exceeds 200M USD.
        int[] levels = [50, .. Enumerable.Range(0, count).Select(level => 105 + level * step)];
        var text = CreateCampaign(DepthAbove(0.8), more: Flight + $$"""
            assumptions: {flight.fraction: [60 %]}
            sweep: {pool.liquidity: [{{string.Join(", ", levels.Select(level => $"{level}M USD"))}}]}
            current: {pool.liquidity: 50M USD}
            """).Text;

        var state = Check(TestCampaigns.Parse(text.Replace("maximise", "minimise", StringComparison.Ordinal)));

        var checks = state.Evidence.AssumptionChecks.Count;
        Assert.True(state.Frontier.Recommendation!.Cell.HoldsAcrossRanges);
        Assert.InRange(checks, 2, 6);
        Assert.Equal(leavesSome, state.Frontier.FindSkippedImprovements().Count > 0);
        Assert.True(!leavesSome || checks == 6, $"{checks} checks");
    }

    [Theory]
    [InlineData("feed.nodeDelay", "numeric-fault")]
    [InlineData("pool.fee", "rule: too high")]
    public void A_plausible_value_that_cannot_be_simulated_withholds_the_pass(string key, string error)
    {
        var campaign = CreateCampaign(DepthAbove(0.25), more: "assumptions: {pool.fee: [1 %]}");

        var state = Check(campaign, new FailingRunner(campaign, key, error));

        Assert.Equal((StatusReason.Condition, error), (GetReason(state), state.Evidence.AssumptionChecks[0].Error));
    }

    [Fact]
    public void Assumptions_without_a_limit_get_a_warning()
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
    [InlineData("assumptions: {pool.fee: [1 %]}\nsweep: {pool.fee: [2 %]}")]
    public void An_assumption_without_an_effect_gets_a_warning(string section)
    {
        var campaign = CreateCampaign(DepthAbove(0.75), more: section);
        Assert.Empty(campaign.Assumptions);
        Assert.Contains(campaign.Warnings, warning => warning.Code == "NO_EFFECT");
    }

    [Fact]
    public void Every_draw_satisfies_the_constraints_between_parameters()
    {
        var campaign = TestCampaigns.Parse(TestCampaigns.ReadCase("depeg-with-default-borrowers"));
        var plan = new ScenarioPlan(campaign);
        var varied = new VariedCase(plan, null, new CaseRequest(plan.Cells.Settings(0), 8) { KeepsTimeGrid = true });
        for (var draw = 0; draw < 64; draw++)
        {
            var request = varied.CreateRequest(varied.Set(varied.Draw(draw)), 8);
            var changed = CaseSimulator.CreateCampaign(campaign, request);
            Assert.Empty(changed.Instances.SelectMany(instance => instance.Kind.Check(instance.Values)));
        }
    }

    [Fact]
    public void Draws_are_triangular_on_a_logarithmic_scale()
    {
        var plan = new ScenarioPlan(CreateCampaign(DepthAbove(1), more: "assumptions: {pool.liquidity: [25M USD]}"));
        var varied = new VariedCase(plan, null, new CaseRequest([], 8));

        var values = Enumerable.Range(0, 1000).Select(draw => varied.Draw(draw)[0]).ToList();

        Assert.InRange(values.Count(value => value < 100e6), 450, 550);
        Assert.InRange(values.Count(value => value < 50e6), 95, 155);
    }

    [Theory]
    [InlineData("fixed-price-oracle", true)]
    [InlineData("push-feed", false)]
    public void A_depeg_is_drawn_down_to_30_percent_only_if_the_oracle_is_fixed(string oracle, bool isDrawn)
    {
        var campaign = CreateCampaign(DepthAbove(1), more: $$"""
                coin: {kind: peg-market}
                price: {kind: {{oracle}}, market: coin}
              stress: [{name: depeg, shock: price-jump, market: coin, size: -7 %, fall: 40m, recovery: 24h}]
            """);

        var ranges = Assumption.FindAll(new ScenarioPlan(campaign), []).Select(assumption => assumption.Range);

        Assert.Equal(isDrawn, ranges.Any(range => range is { Key: "depeg.size", Low: -0.3 }));
    }

    [Fact]
    public void Path_values_survive_serialisation()
    {
        var request = new CaseRequest([], 8) { KeepsPathValues = true };
        var result = CaseSimulator.Run(CreateCampaign(DepthAbove(1)), request);

        Assert.Equal(8, Assert.Single(result.PathValues).Length);
        Assert.Equal(result.PathValues, CellResult.Read(result.ToBytes()).PathValues);
        Assert.Throws<InvalidDataException>(() => CellResult.Read(result.ToBytes().AsSpan(0, 60)));
    }

    private sealed class FailingRunner(Campaign campaign, string key, string error) : ICaseRunner
    {
        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests) =>
        [
            .. requests.Select(request => request.Overrides.Any(input => input.Key == key)
                ? new CellResult(0, [], error)
                : CaseSimulator.Run(campaign, request)),
        ];
    }
}
