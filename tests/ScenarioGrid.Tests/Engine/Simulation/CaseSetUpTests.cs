using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Tactics;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Tests that a case which is built only once has the ticks that it needs, and the same results.</summary>
[Trait("Run", "Nightly")]
public sealed class CaseSetUpTests
{
    private const int Paths = 8;
    private const double ShortWindow = 600;
    private const double LongWindow = 4 * 3600;

    private static readonly Campaign Swept = Load("", "sweep: {twap.window: [10m, 4h]}");

    private static readonly CaseRequest Draw = new([ShortWindow], Paths)
    {
        Overrides = [new InputOverride("pool", "liquidity", 30e6)],
        SeedOffset = 7,
        HasOwnTimeGrid = true,
        KeepsPathValues = true,
    };

    [Theory]
    [InlineData(ShortWindow, null, "10m")]
    [InlineData(LongWindow, null, "4h")]
    [InlineData(LongWindow, 120.0, "2m")]
    [InlineData(ShortWindow, 8 * 3600.0, "8h")]
    public void A_case_with_its_own_grid_has_the_ticks_of_a_campaign_with_only_its_settings(
        double swept, double? drawn, string window)
    {
        InputOverride[] overrides = drawn is { } value ? [new("twap", "window", value)] : [.. Draw.Overrides];
        var single = CaseSimulator.CreateCampaign(Swept, Draw with { Settings = [swept], Overrides = overrides });

        Assert.Equal(Load($", window: {window}", "").Grid.GetDefinition(), single.Grid.GetDefinition());
    }

    [Fact]
    public void Other_cases_keep_the_grid_that_all_configurations_share()
    {
        var shared = CaseSimulator.CreateCampaign(Swept, Draw with { HasOwnTimeGrid = false });

        Assert.Equal(Swept.Grid.GetDefinition(), shared.Grid.GetDefinition());
        Assert.NotEqual(Swept.Grid.GetDefinition(), CaseSimulator.CreateCampaign(Swept, Draw).Grid.GetDefinition());
    }

    [Fact]
    public void The_first_simulation_takes_the_components_that_chose_the_grid()
    {
        var created = CaseSimulator.CreatePlan(Swept, Draw);
        var probed = created.Probed!.Take()!;
        var plan = new ScenarioPlan(created.Campaign) { Probed = new ProbedInstances(probed) };
        IEnumerable<object> Start() => ScenarioFactory
            .StartBlock(plan, Draw.Settings, ScenarioFactory.CreateInstances(plan), blockIndex: 0, last: null)
            .Instances.Select(instance => instance.Component);

        Assert.Equal(probed.Select(instance => instance.Component), Start());
        Assert.Empty(Start().Intersect(probed.Select(instance => instance.Component)));
    }

    [Fact]
    public void A_plan_reuses_the_wiring_only_while_the_slots_and_the_feedback_are_the_same()
    {
        var rewired = Swept with { Instances = Wiring.Substitute(Swept.Instances, "twap", "feed") };

        Assert.Same(Swept.LoadedWiring, CaseSimulator.CreatePlan(Swept, Draw).WiringVariants.Declared);
        Assert.NotSame(Swept.LoadedWiring, new ScenarioPlan(rewired).WiringVariants.Declared);
        Assert.NotSame(Swept.LoadedWiring, new ScenarioPlan(Swept, withoutFeedback: true).WiringVariants.Declared);
    }

    [Fact]
    public void A_case_without_estimates_has_the_same_path_values()
    {
        var runner = new LocalCaseRunner(Swept, new ParallelOptions());
        var result = runner.Run([Draw with { OmitsEstimates = true }])[0];

        Assert.Equal(RunWithNewComponents(Swept, Draw).PathValues, result.PathValues);
        Assert.Contains(result.PathValues[0], value => value > 0);
        Assert.Empty(result.Estimates);
    }

    [Fact]
    public void A_case_keeps_its_estimates_while_an_exclusion_depends_on_them()
    {
        ExcludedAttack[] excluded = [new(0, "attack", null, [LongWindow], Estimate.Exact(-1, Paths), MaxLoss: 0)];
        var runner = new ExcludingRunner(Swept, excluded, new LocalCaseRunner(Swept, new ParallelOptions()));

        Assert.NotEmpty(runner.Run([Draw with { OmitsEstimates = true }])[0].Estimates);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void The_shortcuts_of_a_draw_do_not_change_the_path_values_of_any_example()
    {
        const int MaxTicks = 6000;
        foreach (var file in ExampleFiles.Paths.Values)
        {
            var campaign = CampaignLoader.Load(file, BuiltInComponents.Catalog);
            if (campaign.Ticks > MaxTicks)
            {
                continue;
            }

            var owner = campaign.Instances.First(instance => instance.Values.Length > 0);
            var request = Draw with
            {
                Settings = new ScenarioPlan(campaign).Cells.Settings(0),
                Overrides = [new InputOverride(owner.Name, owner.Kind.Parameters[0].Name, owner.Values[0])],
            };
            var expected = RunWithNewComponents(campaign, request) with { Estimates = [], Residuals = [] };
            var actual = CaseSimulator.Run(campaign, request with { OmitsEstimates = true });
            Assert.True(actual.Error is null && expected.ToBytes().SequenceEqual(actual.ToBytes()), file);
        }
    }

    private static CellResult RunWithNewComponents(Campaign campaign, CaseRequest request)
    {
        var plan = CaseSimulator.CreatePlan(campaign, request);
        plan.Probed?.Take();
        return CellRunner.Run(plan)[0];
    }

    private static Campaign Load(string window, string sweep) => TestCampaigns.Parse($$"""
        version: 1
        campaign: set-up
        paths: 8
        scenario:
          horizon: 12h
          tick: 30m
          stressTick: 1m
          instances:
            eth: {kind: gbm-market, spot: 3000 USD}
            chain: {kind: proof-of-stake-chain, market: eth}
            pool: {kind: constant-product-venue, chain: chain, market: eth, liquidity: 60M USD}
            feed: {kind: push-feed, chain: chain, market: eth}
            twap: {kind: twap-oracle, chain: chain, venue: pool{{window}}}
            vaults: {kind: cdp-lending, chain: chain, oracle: twap, router: pool, debt: 60M USD, cohorts: 4,
              policy: top-up}
          stress:
            - {at: 1h, shock: price-jump, market: eth, size: -40 %, fall: 40m, recovery: 24h}
        measures:
          loss: vaults.badDebt + pool.fees
        objectives:
          sold: minimise vaults.liquidated.mean
        limits:
          - loss.mean < 1M USD
        {{sweep}}
        """);
}
