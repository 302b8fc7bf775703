using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Tests how a price manipulation sizes itself, repeats, and reaches a feed through its venues.</summary>
public class PriceAttackScenarioTests
{
    private const string Twap = "kind: twap-oracle, venue: thin, window: 1m, cadence: 12s";
    private const string Loan = "lending: lender, budget: 10M USD, collateral: 5M USD, repeat: false";
    private const string Position = "perpetuals: perpetuals, collateral: 0 USD, budget: 10M USD, unwindImpact: 5 %";

    [Theory]
    [InlineData("10M USD", 1)]
    [InlineData("10k USD", 0)]
    public void An_unpinned_multiple_changes_no_result(string budget, double attempted)
    {
        var attack = $"lending: lender, collateral: 5M USD, budget: {budget}";
        var small = Run(Twap, $"{attack}, targetMultiple: 1.01");
        var large = Run(Twap, $"{attack}, targetMultiple: 300");

        Assert.Equal(attempted, small("push.attempted"));
        string[] measures = ["push.profit", "push.securityMargin", "push.blockedBy", "lender.badDebt"];
        Assert.Equal(measures.Select(small), measures.Select(large));
    }

    [Theory]
    [InlineData("fixed: [targetMultiple]")]
    [InlineData("sizing: fixed")]
    public void A_pinned_multiple_is_used_as_written(string pin)
    {
        var pinned = Run(Twap, $"{Loan}, targetMultiple: 2, {pin}");

        Assert.Equal(2, pinned("push.chosenMultiple"));
        Assert.True(pinned("push.profit") < Run(Twap, Loan)("push.profit"));
    }

    [Fact]
    public void A_loan_in_the_next_block_is_no_larger_if_a_block_has_several_ticks()
    {
        var text = TestCampaigns.ReadCase("relations/lenders-twap")
            .Replace("window: 5m", "window: 1m", StringComparison.Ordinal)
            .Replace("next-tick", "next-tick, refillTime: 0s", StringComparison.Ordinal)
            .Replace("debt: 10M", "debt: 100M", StringComparison.Ordinal)
            .Replace("holdTime: 5m", "holdTime: 1m, bundled: false, repeat: false", StringComparison.Ordinal);

        var blocks = CampaignRun.Means(text)("thief.victimLoss");
        var quarters = CampaignRun.Means(text.Replace("12s", "3s", StringComparison.Ordinal))("thief.victimLoss");

        Assert.True(blocks > 1e6);
        Assert.Equal(blocks, quarters, 0.03 * blocks);
    }

    [Fact]
    public void A_larger_budget_never_lowers_the_loss_from_one_round_and_later_rounds_add_to_it()
    {
        const string Attack = "lending: lender, collateral: 5M USD";
        string[] budgets = ["100k", "500k", "1M", "3M", "10M", "100M"];
        double[] GetLosses(string repeats) => [.. budgets.Select(budget =>
            Run(Twap, $"{Attack}, budget: {budget} USD, repeat: {repeats}")("push.victimLoss"))];

        var losses = GetLosses("false");
        Assert.Equal(0, losses[0]);
        Assert.True(losses[^1] > 1e7);
        Assert.All(losses.Zip(losses.Skip(1)), pair => Assert.True(pair.Second >= 0.999 * pair.First, $"{pair}"));
        Assert.All(losses.Zip(GetLosses("true")), pair => Assert.True(pair.Second >= pair.First, $"{pair}"));
    }

    [Fact]
    public void A_griefer_harms_the_lender_within_the_accepted_loss()
    {
        const string Attack = "lending: lender, budget: 100M USD, collateral: 100k USD";
        var griefer = Run(Twap, $"{Attack}, maxLoss: 1M USD, repeat: false", hasLittleCash: true);

        Assert.Equal(0, Run(Twap, Attack, hasLittleCash: true)("push.attempted"));
        Assert.InRange(griefer("push.profit"), -1.05e6, -0.9e6);
        Assert.True(griefer("push.victimLoss") > 0);
    }

    [Fact]
    public void Loans_fund_the_collateral_of_later_rounds()
    {
        const string Attack = "lending: lender, budget: 1M USD, collateral: 1M USD, unwindImpact: 20 %";
        var once = Run(Twap, $"{Attack}, repeat: false");
        var repeated = Run(Twap, Attack);

        Assert.Equal(1, once("push.rounds"));
        Assert.True(repeated("push.rounds") >= 2);
        Assert.True(repeated("push.profit") > 2 * once("push.profit"));
        Assert.InRange(repeated("push.capital"), 1e6, 2.01e6);
        Assert.Equal(repeated("lender.attackBorrowed"), repeated("push.victimLoss"), 0.5 * repeated("push.victimLoss"));
    }

    [Theory]
    [InlineData("1m")]
    [InlineData("10m")]
    public void Long_ticks_lose_no_rounds_against_an_exchange(string tick)
    {
        const string Attack = Position + ", targetMultiple: 1.02, sizing: fixed";
        var blocks = Run(Twap, Attack, horizon: "6h");
        var ticks = Run(Twap, Attack, tick, horizon: "6h");

        Assert.True(blocks("push.rounds") > 50);
        Assert.Equal(blocks("push.victimLoss"), blocks("perpetuals.manipulated"), 0.02 * blocks("push.victimLoss"));
        Assert.InRange(ticks("perpetuals.manipulated") / blocks("perpetuals.manipulated"), 0.9, 2);
    }

    [Theory]
    [InlineData("venues: [thin]")]
    [InlineData("venues: [thin], latency: 0s")]
    [InlineData("venues: [thin], latency: 5m, nodeDelay: 30s")]
    [InlineData("venues: [thin], osmDelay: 20m")]
    [InlineData("venues: [thin, deep, deeper]")]
    [InlineData("venues: [deeper, deep, thin], venueAverage: median")]
    [InlineData("venues: [thin, deep], marketWeight: 50 %")]
    public void A_feed_is_moved_to_the_target_through_its_venues(string settings)
    {
        var run = Run(Feed(settings), $"{Loan}, targetMultiple: 3, sizing: fixed");

        Assert.Equal(Math.Log(3), run("push.oracleShift"), 0.15);
        Assert.InRange(run("push.success"), 0.85, 1);
        Assert.Equal(run("push.expectedCost"), run("push.cost"), 0.1 * run("push.cost"));
        Assert.True(run("lender.badDebt") > 1e6);
    }

    [Theory]
    [InlineData("")]
    [InlineData(", osmDelay: 20m")]
    public void A_feed_is_moved_in_long_ticks_too(string settings)
    {
        var run = Run(Feed("venues: [thin]" + settings), Loan, tick: "2m, stressTick: 2m");

        Assert.Equal(1, run("push.success"));
    }

    [Fact]
    public void A_median_costs_the_depth_of_the_thinner_half_of_its_venues_in_any_order()
    {
        const string Attack = Loan + ", targetMultiple: 3, sizing: fixed";
        double Cost(string venues) => Run(Feed($"venues: [{venues}], venueAverage: median"), Attack)("push.cost");

        var single = Cost("thin");
        Assert.Equal(3 * single, Cost("thin, deep, deeper"), 0.03 * single);
        Assert.Equal(3 * single, Cost("deeper, thin, deep"), 0.03 * single);
    }

    [Fact]
    public void A_median_that_the_market_dominates_is_out_of_reach()
    {
        var run = Run(Feed("venues: [thin, deep], venueAverage: median, marketWeight: 60 %"), Loan);

        Assert.Equal((int)AttackBlocker.Unreachable, run("push.blockedBy"));
    }

    [Theory]
    [InlineData("0s", 0)]
    [InlineData("30m", 1)]
    public void A_move_within_the_deviation_threshold_must_wait_for_the_heartbeat(string maxWait, double success)
    {
        var run = Run(
            Feed("venues: [thin], deviation: 5 %, heartbeat: 25m"),
            $"{Position}, targetMultiple: 1.03, sizing: fixed, repeat: false, maxWait: {maxWait}");

        Assert.Equal(success, run("push.success"));
    }

    private static string Feed(string settings) => $"kind: push-feed, market: token, {settings}";

    private static Func<string, double> Run(
        string oracle, string attack, string tick = "12s", string horizon = "90m", bool hasLittleCash = false)
    {
        const string Pool = "kind: constant-product-venue, market: token, fee: 10 bps, arbitrageTiming: next-tick, "
            + "liquiditySpeed: 0 /yr, refillTime: 0s";
        return CampaignRun.Means($$"""
            version: 1
            campaign: price-attack
            description: Test.
            seed: 7
            paths: 8
            scenario: {
              horizon: {{horizon}}, tick: {{tick}},
              instances: {
                token: {kind: gbm-market, spot: 17 USD, volatility: 1 %/yr},
                thin: { {{Pool}}, liquidity: 400k USD },
                deep: { {{Pool}}, liquidity: 800k USD },
                deeper: { {{Pool}}, liquidity: 2M USD },
                exchange: { {{Pool}}, liquidity: 100M USD },
                oracle: { {{oracle}} },
                lender: {kind: cdp-lending, oracle: oracle, router: exchange, debt: 2M USD, policy: top-up,
                         initialUtilisation: {{(hasLittleCash ? 95 : 5)}} %},
                perpetuals: {kind: pool-perpetuals, oracle: oracle, openInterestCap: 100k USD} },
              stress: [{name: push, at: 10m, attack: twap-manipulation, target: oracle, holdTime: 0s, {{attack}} }] }
            objectives:
              loss: minimise lender.badDebt.mean
            """);
    }
}
