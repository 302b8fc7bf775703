namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Order and request volumes that exceed the capacity of the chain and the gateway.</summary>
[Trait("Run", "Nightly")]
public class BurstScenarioTests
{
    [Fact]
    [Trait("Length", "Long")]
    public void A_burst_of_orders_raises_the_gas_price_and_the_delay()
    {
        var normal = Run("volume: 100M USD/d");
        var burst = Run("volume: 5B USD/d");
        Assert.True(burst("ethereum.gasPrice") > 1.5 * normal("ethereum.gasPrice"));
        Assert.True(burst("ethereum.delay") >= normal("ethereum.delay"));
    }

    [Fact]
    [Trait("Length", "Long")]
    public void A_gateway_with_too_few_servers_makes_trades_more_expensive()
    {
        var many = Run("volume: 100M USD/d", servers: 16);
        var few = Run("volume: 100M USD/d", servers: 5);
        Assert.True(few("gateway.delay") > 3 * many("gateway.delay"));
        Assert.True(few("book.quotedHalfSpread") > 1.1 * many("book.quotedHalfSpread"));
        Assert.True(few("book.makerLoss") > 10 * many("book.makerLoss"));
    }

    private static Func<string, double> Run(string volume, int servers = 16) => CampaignRun.Means($$"""
        version: 1
        campaign: burst
        description: Test.
        seed: 7
        paths: 16
        scenario:
          horizon: 1h
          tick: 12s
          instances:
            eth: {kind: gbm-market, spot: 3000 USD, volatility: 90 %/yr}
            ethereum: {kind: proof-of-stake-chain, market: eth}
            gateway: {kind: service-pool, market: eth, servers: {{servers}}, serviceRate: 10 /s, baseLoad: 60 /s,
                      priority: fifo, burstMultiple: 1}
            book: {kind: order-book-venue, market: eth, gateway: gateway}
            router: {kind: optimal-router, chain: ethereum, venues: [book]}
            traders: {kind: order-flow, market: eth, router: router, chain: ethereum, {{volume}}}
        """);
}
