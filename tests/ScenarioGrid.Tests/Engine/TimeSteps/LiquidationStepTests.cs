using ScenarioGrid.Tests.Engine.Simulation;

namespace ScenarioGrid.Tests.Engine.TimeSteps;

/// <summary>Liquidations on uniform grids, compared with the result at one block per tick.</summary>
public class LiquidationStepTests
{
    private const string Lender = "debt: 120M USD, cohorts: 16, policy: top-up";
    private const string Exchange = "kind: perpetual-margin, openInterest: 100M USD, leverage: 2.5, "
        + "leverageSpread: 0.8, initialMargin: 10 %, initialInsuranceFund: 100M USD";

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("kind: cdp-lending, keeperLatency: 0s", "12s", "liquidated", 0.05, 0.05)]
    [InlineData("kind: cdp-lending, keeperCapital: 50k USD", "12s", "badDebt", 0.1, 0.25)]
    [InlineData("kind: cdp-lending", "2m", "badDebt", 0.1, 0.25)]
    [InlineData("kind: compound-lending", "1m", "badDebt", 0.1, 0.25)]
    [InlineData("kind: liquity-lending", "12s", "bonusPaid", 0.1, 0.25)]
    [InlineData("kind: maker-lending", "1m", "bonusPaid", 0.1, 0.25)]
    [InlineData("kind: maker-lending, auction: flip", "12s", "bonusPaid", 0.1, 0.25)]
    public void A_lender_in_a_steady_fall_agrees_with_one_block_per_tick(
        string lender, string refillTime, string measure, double atOneMinute, double atFiveMinutes)
    {
        double Mean(string tick) => Run(tick, $"{lender}, {Lender}", refillTime, "size: -40 %, fall: 4h")(measure);

        var expected = Mean("12s");

        Assert.True(expected > 1e6, $"{expected}");
        Assert.Equal(expected, Mean("1m"), atOneMinute * expected);
        Assert.Equal(expected, Mean("5m"), atFiveMinutes * expected);
    }

    [Theory]
    [InlineData("12s")]
    [InlineData("2m")]
    public void Perpetual_liquidations_after_a_jump_cost_the_same_at_any_tick(string refillTime)
    {
        double Loss(string tick) => Run(tick, Exchange, refillTime, "size: -15 %, fall: 0s", "2h")("badDebt");

        var expected = Loss("12s");

        Assert.True(expected > 1e5, $"{expected}");
        Assert.Equal(expected, Loss("5m"), 0.1 * expected);
    }

    [Fact]
    public void A_long_tick_gives_borrowers_no_time_to_rescue_their_loans_after_a_jump()
    {
        const string Attentive =
            $"kind: cdp-lending, responsiveShare: 100 %, borrowerCash: 100 %, keeperCapital: 1B USD, {Lender}";
        double Liquidated(string tick) =>
            Run(tick, Attentive, "12s", "size: -15 %, fall: 0s", "2h", liquidity: "100B USD")("liquidated");

        var expected = Liquidated("12s");

        Assert.True(expected > 1e6, $"{expected}");
        Assert.Equal(expected, Liquidated("30m"), 0.15 * expected);
    }

    /// <summary>Each round closes a tenth of a bankrupt position, so its rest soon is too small to represent.</summary>
    [Fact]
    public void The_rest_of_a_bankrupt_short_position_causes_no_fault()
    {
        var mean = Run("2h", Exchange, "12s", "size: +60 %, fall: 0s", horizon: "4d");

        Assert.True(mean("badDebt") > 1e6);
    }

    private static Func<string, double> Run(
        string tick, string protocol, string refillTime, string fall, string horizon = "6h",
        string liquidity = "20M USD")
    {
        var means = CampaignRun.Means($$"""
            version: 1
            campaign: liquidations
            seed: 1
            paths: 16
            scenario:
              horizon: {{horizon}}
              tick: {{tick}}
              stressTick: {{tick}}
              instances:
                eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
                ethereum: {kind: proof-of-stake-chain, demandDeviation: 0}
                pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: {{liquidity}},
                       fee: 5 bps, refillTime: {{refillTime}}, turnover: 0 /yr, liquiditySpeed: 0 /yr}
                feed: {kind: push-feed, market: eth, nodes: 1, nodeAvailability: 100 %, nodeBias: 0, nodeNoise: 0,
                       nodeDelay: 0s, latency: 0s, deviation: 0 %}
                protocol: { {{protocol}}, chain: ethereum, oracle: feed, router: pool}
              stress:
                - {at: 1h, shock: price-jump, market: eth, {{fall}}, recovery: 0s}
            objectives:
              loss: minimise protocol.badDebt.mean
            """);
        return measure => means("protocol." + measure);
    }
}
