using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

public class UncertaintyBinderTests
{
    [Fact]
    public void Uncertainties_are_varied_one_at_a_time_and_then_all_together()
    {
        var cases = Read("""
            uncertainties:
              pool.liquidity: [20M USD, 10M USD]
              price-jump.severity: [1, 1.5]
            """).StressCases;
        Assert.Equal([20e6, 1], cases.BaseValues);
        Assert.Equal(["pool.liquidity 10M USD", "price-jump.severity 1.5", "all uncertainties at their worst"],
            cases.All.Select(c => c.Name));
        Assert.Equal([10e6, 1], cases.All[0].Settings!);
        Assert.Equal([20e6, 1.5], cases.All[1].Settings!);
        Assert.Null(cases.All[2].Settings);
    }

    [Fact]
    public void Listed_stress_cases_precede_the_combined_worst_case()
    {
        var cases = Read("""
            uncertainties:
              pool.liquidity: [20M USD, 10M USD]
              price-jump.severity: [1, 1.5]
              cases: [{pool.liquidity: 15M USD, price-jump.severity: 1.2}]
            """).StressCases;
        Assert.Equal(["pool.liquidity 15M USD, price-jump.severity 1.2", "all uncertainties at their worst"],
            cases.All.Skip(2).Select(c => c.Name));
        Assert.Equal([15e6, 1.2], cases.All[2].Settings!);
    }

    [Fact]
    public void A_product_design_has_every_combination_except_the_base_case()
    {
        var cases = Read("""
            uncertainties:
              design: product
              pool.liquidity: [20M USD, 10M USD]
              price-jump.severity: [1, 1.5]
            """).StressCases;
        Assert.Equal(3, cases.All.Count);
        Assert.Equal([10e6, 1.5], cases.All[^1].Settings!);
    }

    [Fact]
    public void Sampled_stress_cases_lie_between_the_levels_and_do_not_depend_on_the_seed()
    {
        const string Lines = """
            uncertainties:
              sample: {design: sobol, points: 16}
              pool.liquidity: {from: 20M USD, to: 10M USD, steps: 2}
              price-jump.severity: [1, 1.5]
            """;
        var cases = Read(Lines).StressCases.All;
        Assert.Equal(16, cases.Count);
        Assert.All(cases, c => Assert.InRange(c.Settings![0], 10e6, 20e6));
        Assert.All(cases, c => Assert.InRange(c.Settings![1], 1, 1.5));
        Assert.Equal(cases.Select(c => c.Name), Read($"seed: 99\n{Lines}").StressCases.All.Select(c => c.Name));
    }

    [Fact]
    public void Sampling_discrete_levels_gives_no_duplicate_stress_cases() => Assert.Equal(
        ["pool.fee 5 bps", "pool.fee 60 bps"],
        Read("uncertainties: {sample: {design: sobol, points: 16}, pool.fee: [5 bps, 30 bps, 60 bps]}").StressCases.All
            .Select(c => c.Name).Order(StringComparer.Ordinal));

    [Fact]
    public void A_correlation_can_be_an_uncertainty()
    {
        var campaign = Read("uncertainties: {correlation.btc.eth: [0.9]}", "\n    btc: {kind: gbm-market}",
            "\n  correlations: [{between: [eth, btc], correlation: 0.5}]");
        Assert.Equal([0.5], campaign.StressCases.BaseValues);
        var plan = new ScenarioPlan(campaign);
        Assert.Equal(0.5, plan.GetCholeskyFactor([])[1][0], 1e-12);
        Assert.Equal(0.9, plan.GetCholeskyFactor(campaign.StressCases.All[0].Settings!)[1][0], 1e-12);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(40)]
    public void Jointly_infeasible_correlations_are_rejected_for_any_number_of_levels(int levels)
    {
        // Either correlation can be 0.72 on its own while that of btc and sol stays at -0.2, but not both.
        var list = string.Join(", ", Enumerable.Range(0, levels).Select(l =>
            (0.72 * (l + 1) / levels).ToString("R", CultureInfo.InvariantCulture)));
        var problems = new DiagnosticBag();
        Assert.Null(CampaignFile.Read(
            Text($"uncertainties: {"{"}correlation.eth.btc: [{list}], correlation.eth.sol: [{list}]{"}"}",
                "\n    btc: {kind: gbm-market}\n    sol: {kind: gbm-market}",
                "\n  correlations: [{between: [eth, btc], correlation: 0}, {between: [eth, sol], correlation: 0}, "
                    + "{between: [btc, sol], correlation: -0.2}]"),
            BuiltInComponents.Catalog, problems));
        Assert.Contains("not positive semidefinite", problems.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("uncertainties: {}")]
    [InlineData("")]
    public void A_campaign_without_uncertainties_has_no_stress_cases(string line) =>
        Assert.Empty(Read(line).StressCases.All);

    [Theory]
    [InlineData("sweep: {price-jump.severity: [0.2, 1]}\nobjectives: {a: minimise vaults.badDebt.mean}",
        "price-jump.severity is an uncertainty")]
    [InlineData("sweep: {eth.volatility: [50 %/yr]}\nobjectives: {a: minimise vaults.badDebt.mean}",
        "eth.volatility is an uncertainty")]
    [InlineData("sweep: {pool.fee: [5 bps]}\nuncertainties: {pool.fee: [30 bps]}",
        "pool.fee is also listed under sweep")]
    [InlineData("uncertainties: {design: some, pool.fee: [30 bps]}", "it must be one of one-by-one, product")]
    [InlineData("uncertainties: {design: product, sample: {design: sobol, points: 4}, pool.fee: [1 bps]}",
        "remove one of")]
    [InlineData("uncertainties: {sample: {design: sobol, points: 4000}, pool.fee: [1 bps]}",
        "4000 stress cases exceed the maximum of 1000")]
    [InlineData("uncertainties: {correlation.btc.eth: [0.9]}", "the scenario does not declare 'correlation.btc.eth'")]
    [InlineData("uncertainties: {pool.fee: {from: 1 bps, to: 30 bps, steps: 1200}}",
        "1200 stress cases exceed the maximum of 1000")]
    [InlineData("uncertainties: {pool.fee: {from: 1 bps, to: 30 bps, steps: 2000000000}}", "steps")]
    [InlineData("uncertainties: {eth: [nobody]}", "instance 'nobody' is not defined")]
    [InlineData("uncertainties: {eth: [pool]}",
        "pool cannot replace eth: a constant-product-venue is not in the market stage")]
    [InlineData("uncertainties: {eth: [eth]}", "eth cannot replace eth: they are the same instance")]
    [InlineData("uncertainties: {eth: []}", "the list of substitutes for eth is empty")]
    [InlineData("uncertainties: {eth: other}", "a list of substitute instances")]
    [InlineData("uncertainties: {eth: [{a: b}]}", "names of instances")]
    [InlineData("sweep: {twap.window: [1m]}\nuncertainties: {twap: [twap]}", "twap.window is a decision variable")]
    public void Invalid_decision_variables_and_uncertainties_are_rejected(string lines, string message)
    {
        var problems = new DiagnosticBag();
        Assert.Null(CampaignFile.Read(Text(lines), BuiltInComponents.Catalog, problems));
        Assert.Contains(message, problems.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void The_current_configuration_is_matched_to_its_grid_cell()
    {
        const string Sweep = "sweep: {pool.fee: [5 bps, 30 bps], vaults.liquidationThreshold: [70 %, 80 %, 85 %]}\n";
        Assert.Equal(4, Read(Sweep + "current: {pool.fee: 30 bps, vaults.liquidationThreshold: 80 %}").Current);
        Assert.Equal(5, Read(Sweep + "current: {vaults.liquidationThreshold: 85 %}").Current);
        Assert.Equal(1, Read("sweep: {price-jump.severity: [2, 1]}\ncurrent: {}").Current);
        Assert.Null(Read(Sweep).Current);
    }

    internal static Campaign Read(string lines, string instance = "", string scenario = "") =>
        TestCampaigns.Parse(Text(lines, instance, scenario));

    internal static string Text(string lines, string instance = "", string scenario = "") => $"""
        version: 1
        campaign: stress-cases
        paths: 8
        scenario:
          horizon: 2h
          tick: 10m
          instances:
            eth: {"{"}kind: gbm-market{"}"}
            pool: {"{"}kind: constant-product-venue, market: eth, liquidity: 20M USD, fee: 30 bps{"}"}
            twap: {"{"}kind: twap-oracle, venue: pool, window: 30m{"}"}
            vaults: {"{"}kind: cdp-lending, oracle: twap, router: pool, debt: 10M USD{"}"}{instance}{scenario}
          stress:
            - {"{"}at: 1h, shock: price-jump, fall: 40m, market: eth, size: -30 %{"}"}
        {(lines.Contains("limits", StringComparison.Ordinal) ? "" : "limits: [vaults.badDebt.mean < 1M USD]")}
        {lines}
        """;
}
