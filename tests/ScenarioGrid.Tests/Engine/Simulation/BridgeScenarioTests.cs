namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>A robbed bridge, the market of the token that it backs, and the thief who sells there.</summary>
public class BridgeScenarioTests
{
    private const string Sale = """
        - {name: thief, at: 0s, attack: loot-sale, target: bridge, venue: router, market: wrapped, pace: 20k USD/s,
               severity: SEVERITY}
        """;

    private const string Never = "365d";

    [Fact]
    public void A_thief_who_sells_moves_the_price_of_the_pool()
    {
        var (with, without) = (Run(Sale.Replace("SEVERITY", "1", StringComparison.Ordinal), Never), Run("", Never));
        Assert.True(with("thief.proceeds") > 1e5, $"proceeds {with("thief.proceeds")}");
        Assert.True(with("thief.impact") > 0.001, $"impact {with("thief.impact")}");
        Assert.True(with("pool.mispricingMax") > 2 * without("pool.mispricingMax"),
            $"mispricing {with("pool.mispricingMax")} with him, {without("pool.mispricingMax")} without");
        Assert.Equal(without("bridge.stolen"), with("bridge.stolen"));
        Assert.True(with("thief.proceeds") < with("bridge.stolen"));
    }

    [Fact]
    public void A_thief_of_severity_0_sells_nothing_and_changes_nothing()
    {
        var (with, without) = (Run(Sale.Replace("SEVERITY", "0", StringComparison.Ordinal)), Run(""));
        Assert.Equal(0, with("thief.proceeds"));
        foreach (var measure in new[] { "pool.mispricingMax", "pool.volume", "pool.tvl", "wrapped.pegRatio" })
        {
            Assert.Equal(without(measure), with(measure));
        }
    }

    [Fact]
    public void A_theft_that_is_noticed_sooner_leaves_the_thief_tokens_that_are_worth_less()
    {
        double PerDollar(string noticed)
        {
            var run = Run(Sale.Replace("SEVERITY", "1", StringComparison.Ordinal), noticed);
            return run("thief.proceeds") / run("thief.sold");
        }

        var (soon, late) = (PerDollar("10m"), PerDollar("1d"));
        Assert.True(soon < 0.99 * late, $"{soon} USD a token when noticed soon, {late} when late");
    }

    private static Func<string, double> Run(string sale, string noticed = "6h")
    {
        var text = $$"""
            version: 1
            campaign: loot
            about: Test.
            seed: 7
            paths: 32
            scenario:
              horizon: 12h
              tick: 2m
              instances:
                eth: {kind: gbm-market, spot: 2000 USD}
                bridge: {kind: multisig-bridge, market: eth, tvl: 50M USD, limit: none, commonCause: 1000 /yr,
                         launchRate: 1M /yr, detectionTime: {{noticed}}}
                wrapped: {kind: peg-market, underlying: eth, bridge: bridge, spot: 2000 USD, par: 2000 USD,
                          supply: 25k token, runSpeed: 0 /yr, pegReversion: 20k /yr}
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
