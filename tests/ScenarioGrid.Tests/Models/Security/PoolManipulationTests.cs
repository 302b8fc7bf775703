using System.Globalization;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Inputs.DataFormats;
using ScenarioGrid.Tests.Engine.Loading;
using static System.FormattableString;
using static ScenarioGrid.Tests.Models.Security.RouteScenario;

namespace ScenarioGrid.Tests.Models.Security;

/// <summary>The cost of manipulating each kind of pool, compared with independent calculations.</summary>
public sealed class PoolManipulationTests : IDisposable
{
    private const string Arbitraged =
        "arbitrageTiming: next-tick, refillTime: 12s, turnover: 0 /yr, liquiditySpeed: 0 /yr";

    private const string Ticks = "kind: concentrated-liquidity-venue, fee: 5 bps, ticks: {file: data.csv, "
        + "base: token0, decimals0: 6, decimals1: 6, tick: 0, quotePrice: 1 USD}";

    private const string Lender = "lender: {kind: cdp-lending, oracle: twap, router: subject, debt: 200k USD, "
        + "initialUtilisation: 6 %, liquidationThreshold: 75 %, cohorts: 4}";

    private readonly MarketDataFolder _folder = new() { Spot = 1 };

    public void Dispose() => _folder.Dispose();

    /// <summary>
    /// Five blocks move a mean of 150 by 35 %. The losses come from solving each invariant at the pushed price.
    /// </summary>
    [Theory]
    [InlineData("stableswap-venue, liquidity: 10M USD", 1.35, 114_293_634)]
    [InlineData("stableswap-venue, liquidity: 10M USD", 1 / 1.35, 114_293_634)]
    [InlineData("stableswap-venue, liquidity: 9M USD, coins: 3", 1.35, 57_533_793)]
    [InlineData("weighted-venue, liquidity: 10M USD", 1.35, 13_384_580_330)]
    public void The_planned_and_the_simulated_cost_follow_the_curve(string pool, double multiple, double loss)
    {
        var system = new RouteScenario(
            "3m", "12s", "token: {kind: gbm-market, spot: 1 USD, volatility: 0 %/yr}",
            $"pool: {{kind: {pool}, market: token, fee: 0 bps, {Arbitraged}}}",
            "twap: {kind: twap-oracle, venue: pool, window: 30m, cadence: 12s}");
        var attack = FormatAttack(multiple, blocks: 5) + ", budget: 100B USD, rational: false";

        var simulated = system.Simulate(attack);

        AssertClose(loss, Assert.Single(system.GetRoutes("twap", attack)).Cost, 0.005);
        AssertClose(loss, simulated("thief.cost"), 0.005);
        AssertClose(Math.Abs(Math.Log(multiple)), simulated("thief.oracleShift"), 0.001);
    }

    /// <summary>Each block costs the input less the fair value of the output, summed range by range.</summary>
    [Theory]
    [InlineData("-887220,1000000000000 887220,-1000000000000", 441_081_836)]
    [InlineData("-887220,10000000000 -12000,5000000000000 16000,-5000000000000 887220,-10000000000", 21_295_427)]
    public void The_cost_on_ticks_is_the_sum_over_their_ranges(string ticks, double loss)
    {
        _folder.Write(ticks.Split(' ').Prepend("tick,liquidity_net"));

        AssertClose(loss, GetRoute($"{Ticks}, {Arbitraged}", "30m", FormatAttack(1.35, blocks: 5)).Cost, 0.01);
    }

    [SkippableFact]
    public void The_costs_on_a_real_pool_are_within_five_percent_of_those_that_Euler_published()
    {
        var costs = _folder.CopyRealData("outside/uni-weth-attack-costs.csv").Skip(1)
            .Select(row => row.Split(',').Select(cell => double.Parse(cell, CultureInfo.InvariantCulture)).ToArray());
        _folder.CopyRealData("outside/uni-weth-ticks.csv");
        _folder.Spot = 11;
        const string Pool = "kind: concentrated-liquidity-venue, fee: 30 bps, ticks: {file: data.csv, base: token0, "
            + $"decimals0: 18, decimals1: 18, tick: -55118, quotePrice: 2773.05 USD}}, {Arbitraged}";

        Assert.All(costs, row => AssertClose(row[2], GetRoute(Pool, "1728s", FormatAttack(row[1], row[0])).Cost, 0.05));
    }

    [Fact]
    public void More_full_range_liquidity_never_makes_a_theft_more_profitable()
    {
        double GetProfit(double liquidity)
        {
            string[] tail = liquidity > 0 ? [$"-887220,{liquidity:F0}", $"887220,-{liquidity:F0}"] : [];
            _folder.Write(["tick,liquidity_net", "-900,5300000000000", "900,-5300000000000", .. tail]);
            var route = GetRoute($"{Ticks}, {Arbitraged}", "10m", attack: null, Lender);
            return Math.Max((route.Takes - route.Cost)!.Value, 0);
        }

        var profits = new[] { 0, 1, 1e3, 1e6, 1e9, 1e12, 1e15 }.Select(GetProfit).ToList();

        Assert.Equal(profits.OrderDescending(), profits);
        Assert.True(profits[0] > 3e6 && profits[^1] == 0, string.Join(", ", profits));
    }

    /// <summary>
    /// At T times the price, 4M USD can be borrowed against 5M * T. Fifty blocks cost 5M * (sqrt(T) + 1 / sqrt(T) - 2).
    /// The best T is 0.432.
    /// </summary>
    [Fact]
    public void A_borrowed_asset_is_taken_at_a_lowered_price()
    {
        var file = Path.Combine(Corpus.Root, "tests", "cases", "gate", "borrowed-on-thin-twap.yaml");
        var campaign = CampaignLoader.Load(file, BuiltInComponents.Catalog);
        var routes = new ExactAnalysis(campaign.Instances).GetRoutes("twap");

        var route = Assert.Single(routes, route => route.Name == "low price of a loan at lender");
        AssertClose(1_839_796, route.Takes, 0.02);
        AssertClose(893_389, route.Cost, 0.05);
    }

    [Fact]
    public void An_attacker_reads_the_curve_of_each_configuration()
    {
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: curves
            paths: 8
            scenario:
              horizon: 3m
              tick: 12s
              instances:
                token: {kind: gbm-market, spot: 1 USD, volatility: 0 %/yr}
                pool: {kind: stableswap-venue, market: token, liquidity: 10M USD, fee: 0 bps, {{Arbitraged}}}
                twap: {kind: twap-oracle, venue: pool, window: 30m, cadence: 12s}
              stress: [{name: thief, at: 0s, {{FormatAttack(1.35, blocks: 5)}}}]
            sweep: {pool.amplification: [10, 100]}
            """);
        var measure = campaign.IndexOfMeasure("thief.expectedCost");
        var mean = campaign.Statistics.ToList().IndexOf("mean");

        var together = CellRunner.Run(new ScenarioPlan(campaign), [0, 1]).ToList();

        AssertClose(114_293_634, together[1].At(measure, mean, campaign.Statistics.Count).Value, 0.005);
        Assert.True(together[0].At(measure, mean, campaign.Statistics.Count).Value > 2e8);
    }

    private static string FormatAttack(double multiple, double blocks) =>
        Invariant($"attack: twap-manipulation, target: twap, exposure: 1 token, targetMultiple: {multiple}, ")
        + Invariant($"holdTime: {12 * blocks}s, fixed: [targetMultiple, holdTime]");

    private AttackRoute GetRoute(string pool, string window, string? attack, string reader = "")
    {
        var stress = attack is null ? "" : $"  stress: [{{name: thief, at: 0s, {attack}}}]";
        var oracle = $"twap: {{kind: twap-oracle, venue: subject, window: {window}, cadence: 12s}}";
        var campaign = _folder.Bind(pool, $"    {oracle}\n    {reader}\n{stress}");
        return Assert.Single(new ExactAnalysis(campaign.Instances).GetRoutes("twap"));
    }
}
