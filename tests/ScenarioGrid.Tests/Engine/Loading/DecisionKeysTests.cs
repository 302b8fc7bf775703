using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

/// <summary>Tests the keys of the decision rule: objectives, their prices, step limits and labels.</summary>
public class DecisionKeysTests
{
    private const string Scenario = """
        version: 1
        campaign: keys
        paths: 8
        scenario:
          horizon: 1d
          tick: 1h
          instances:
            eth: {kind: merton-jump-market}
            ethereum: {kind: proof-of-stake-chain, market: eth}
            pool: {kind: constant-product-venue, chain: ethereum, market: eth}
            twap: {kind: twap-oracle, chain: ethereum, venue: pool}
            router: {kind: optimal-router, chain: ethereum, venues: [pool]}
            vaults: {kind: cdp-lending, chain: ethereum, oracle: twap, router: router, policy: top-up}

        """;

    private const string Sweep = """
        sweep: {twap.window: [5m, 30m], vaults.liquidationThreshold: [70 %, 80 %], twap.mean: [arithmetic, geometric]}
        current: {twap.window: 30m}

        """;

    private const string Loss = "objectives:\n  loss: minimise vaults.badDebt.mean\n";

    [Theory]
    [InlineData("{maximise: vaults.capitalEfficiency.mean, worth: 40k USD per point}", 4e6)]
    [InlineData("{maximise: vaults.capitalEfficiency.mean, worth: 1k USD per 10 bps}", 1e6)]
    [InlineData("{minimise: twap.lag.p95, worth: 40k USD per 2 points}", 2e6)]
    [InlineData("{minimise: vaults.liquidated.mean, worth: 0.05 USD per USD}", 0.05)]
    public void A_worth_is_converted_to_base_units(string objective, double expected) =>
        Assert.Equal(expected, Parse($"{Loss}  other: {objective}").Objectives[1].Worth!.Value, 1e-9 * expected);

    [Theory]
    [InlineData("  b: {maximise: vaults.capitalEfficiency.mean, worth: 40k USD per h}", "UNIT")]
    [InlineData("  b: {maximise: vaults.capitalEfficiency.mean, worth: 40k per point}", "UNIT")]
    [InlineData("  b: {maximise: vaults.capitalEfficiency.mean, worth: 40k USD}", "EXPRESSION")]
    [InlineData("  b: {maximise: vaults.capitalEfficiency.mean, worth: -4 USD per point}", "RANGE")]
    [InlineData("  b: {maximise: vaults.capitalEfficiency.mean, worth: 4 USD per 0 points}", "RANGE")]
    [InlineData("  b: {report: twap.lag.p95, worth: 4 USD per point}", "NO_EFFECT")]
    [InlineData("  b: {report: twap.lag.p95, minimise: twap.lag.p95}", "EXPRESSION")]
    [InlineData("  b: {minimise: vaults.badDebt.mean, worth: 1 USD per USD}", "DOUBLE_COUNT")]
    [InlineData("change: {vaults.liquidationThreshold: {step: 3 %}}", "UNIT")]
    [InlineData("change: {twap.window: {step: 3 points}}", "UNIT")]
    [InlineData("change: {twap.window: {step: 0s}}", "RANGE")]
    [InlineData("change: {twap.mean: {step: 1}}", "NO_EFFECT")]
    [InlineData("change: {vaults.liquidationBonus: {step: 1 point}}", "NO_EFFECT")]
    [InlineData("labels: {twap.window: ''}", "RANGE")]
    [InlineData("labels: {twap.window: Liquidation threshold}", "DUPLICATE_NAME")]
    public void A_mistake_gives_one_message(string text, string code)
    {
        var problems = new DiagnosticBag();

        CampaignFile.Read(Scenario + Sweep + Loss + text, BuiltInComponents.Catalog, problems);

        Assert.Equal(code, Assert.Single(problems.Sorted().Union(problems.Warnings)).Code);
    }

    [Theory]
    [InlineData("  b: maximise twap.lag.p95 worth 4 USD per point", "as a map like {maximise:")]
    [InlineData("  b: {maximise: twap.lag.p95, worth: 4 EUR per point}", "before 'per' needs an amount of money")]
    [InlineData("  b: {report: twap.lag}", "twap.lag needs a statistic")]
    [InlineData("report: [twap.lag.p95]", "belongs in an entry of 'objectives'")]
    [InlineData("tick: 1m", "belongs under 'scenario'")]
    [InlineData("change: {liquidationThreshold: {step: 3 points}}", "did you mean 'vaults.liquidationThreshold'?")]
    [InlineData("labels: {vaults: Our market}", "'vaults' is not a setting")]
    [InlineData("labels: {vaults.badDebt: Shortfall}", "vaults.badDebt is a measure")]
    [InlineData("extraPaths: true", "extraPaths needs a whole number")]
    [InlineData("extraPaths: 15\nlimits: [twap.lag.mean < 1 %]", "doubling one case takes 16 paths")]
    public void A_message_explains_the_correction(string text, string expected)
    {
        var problems = new DiagnosticBag();

        CampaignFile.Read(Scenario + Sweep + Loss + text, BuiltInComponents.Catalog, problems);

        var problem = Assert.Single(problems.Sorted().Union(problems.Warnings));
        Assert.Contains(expected, problem.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("objectives: {lag: {report: twap.lag.p95}, loss: minimise vaults.badDebt.es99}", "loss", 2)]
    [InlineData("costs: {debt: vaults.badDebt}\nobjectives: {lag: minimise twap.lag.p95}", "totalCost", 2)]
    [InlineData("costs: {c: vaults.badDebt}\nobjectives: {a: report twap.lag.p95, b: minimise totalCost.p95}", "b", 2)]
    [InlineData("costs: {debt: vaults.badDebt}", "totalCost", 1)]
    public void The_primary_objective_comes_first(string text, string primary, int count)
    {
        var objectives = Parse(text).Objectives;

        Assert.Equal((primary, count), (objectives[0].Axis, objectives.Count));
    }

    [Fact]
    public void Settings_have_labels_and_step_limits()
    {
        var axes = Parse("labels: {twap.mean: Average}\nchange: {vaults.liquidationThreshold: {step: 3 points}}")
            .Sweep.Axes;

        Assert.Equal(["TWAP window", "Liquidation threshold", "Average"], axes.Select(axis => axis.Label));
        Assert.Equal([null, 0.03, null], axes.Select(axis => axis.MaxStep));
    }

    [Theory]
    [InlineData("prover", "proverSpeed", "Prover speed"), InlineData("prover", "provers", "Provers")]
    [InlineData("backup", "proverSpeed", "Backup prover speed"), InlineData("pro", "provers", "Pro provers")]
    public void A_label_names_its_owner_once(string owner, string field, string expected) =>
        Assert.Equal(expected, SettingLabels.Get(Parse(""), [owner], field, parameter: null));

    [Fact]
    public void Step_limits_and_labels_can_be_overridden_and_do_not_prevent_removing_the_sweep()
    {
        var problems = new DiagnosticBag();
        var text = Scenario + Sweep + "change: {twap.window: {step: 5m}}";
        var root = (SpecMap)SpecReader.Read("keys", System.Text.Encoding.UTF8.GetBytes(text), problems)!;
        string[] overrides = ["change.twap.window.step=10m", "labels={twap.window: Window}"];

        var campaign = CampaignOverrides.Read("keys", root, overrides, BuiltInComponents.Catalog, problems)!;

        Assert.Equal((600, "Window"), (campaign.Sweep.Axes[0].MaxStep, campaign.Sweep.Axes[0].Label));
        Assert.Single(campaign.WithoutSweep().Sweep.Axes);
    }

    [Theory]
    [InlineData("sweep: {twap.window: [5m, 30m]}", true)]
    [InlineData("sweep: {eth.volatility: [50 %/yr, 90 %/yr]}", false)]
    public void Limits_alone_give_a_recommendation_unless_circumstances_are_swept(string sweep, bool expected)
    {
        var campaign = TestCampaigns.Parse($"{Scenario}{sweep}\nlimits: [vaults.badDebt.mean < 1M USD]");
        var estimates = Enumerable.Repeat(Estimate.Exact(0, 8), campaign.Measures.Count * campaign.Statistics.Count);

        var frontier = Frontier.Compute(
            campaign, new CellGrid(campaign.Sweep, campaign.Seed), [new CellResult(0, [.. estimates], null)]);

        Assert.Equal(expected, frontier.Recommendation is not null);
    }

    private static Campaign Parse(string text) => TestCampaigns.Parse(Scenario + Sweep + text);
}
