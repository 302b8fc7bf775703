namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>An attacker exploits a bridge and sells the stolen tokens in the market for the bridged token.</summary>
public class BridgeScenarioTests
{
    private const string Sale = """
        - {name: thief, at: 0s, attack: stolen-funds-sale, target: bridge, venue: router, market: wrapped,
               pace: 20k USD/s, severity: SEVERITY}
        """;

    private const string Never = "365d";

    [Fact]
    public void Selling_stolen_tokens_moves_the_pool_price()
    {
        // The token does not depend on the bridge here, so that only the sale moves its pool.
        var with = Run(Sale.Replace("SEVERITY", "1", StringComparison.Ordinal), Never, bridgedShare: 0);
        var without = Run("", Never, bridgedShare: 0);
        Assert.True(with("thief.proceeds") > 1e5, $"proceeds {with("thief.proceeds")}");
        Assert.True(with("thief.impact") > 0.001, $"impact {with("thief.impact")}");
        Assert.True(with("pool.mispricingMax") > 2 * without("pool.mispricingMax"),
            $"mispricing is {with("pool.mispricingMax")} with the sale and {without("pool.mispricingMax")} without");
        Assert.Equal(without("bridge.stolen"), with("bridge.stolen"));
        Assert.True(with("thief.proceeds") < with("bridge.stolen"));
    }

    [Fact]
    public void A_sale_with_severity_0_has_no_effect()
    {
        var with = Run(Sale.Replace("SEVERITY", "0", StringComparison.Ordinal));
        var without = Run("");
        Assert.Equal(0, with("thief.proceeds"));
        foreach (var measure in new[] { "pool.mispricingMax", "pool.volume", "pool.tvl", "wrapped.pegRatio" })
        {
            Assert.Equal(without(measure), with(measure));
        }
    }

    [Fact]
    public void Earlier_detection_lowers_the_price_that_the_attacker_receives()
    {
        double PricePerToken(string detectionTime)
        {
            var run = Run(Sale.Replace("SEVERITY", "1", StringComparison.Ordinal), detectionTime);
            return run("thief.proceeds") / run("thief.sold");
        }

        var earlyPrice = PricePerToken("10m");
        var latePrice = PricePerToken("1d");
        Assert.True(
            earlyPrice < 0.99 * latePrice,
            $"{earlyPrice} USD per token with early detection, {latePrice} with late detection");
    }

    private static Func<string, double> Run(string sale, string detectionTime = "6h", int bridgedShare = 1)
    {
        var text = $$"""
            version: 1
            campaign: loot
            description: Test.
            seed: 7
            paths: 32
            scenario:
              horizon: 12h
              tick: 2m
              stressTick: 2m
              instances:
                eth: {kind: gbm-market, spot: 2000 USD}
                bridge: {kind: multisig-bridge, market: eth, tvl: 50M USD, limit: none, commonCause: 1000 /yr,
                         launchRate: 1M /yr, detectionTime: {{detectionTime}}}
                wrapped: {kind: peg-market, underlying: eth, bridge: bridge, spot: 2000 USD, par: 2000 USD,
                          runSpeed: 0 /yr, pegReversion: 20k /yr, bridgedShare: {{bridgedShare}} }
                pool: {kind: constant-product-venue, market: wrapped, liquidity: 20M USD, arbitrageTiming: next-tick}
                router: {kind: optimal-router, venues: [pool]}
              stress:
                - {at: 0s, shock: volatility, market: eth, multiple: 1, for: 1h}
                {{sale}}
            objectives:
              robustness: minimise pool.mispricingMax.mean
              efficiency: maximise pool.volume.mean
            """;
        return CampaignRun.Means(text);
    }
}
