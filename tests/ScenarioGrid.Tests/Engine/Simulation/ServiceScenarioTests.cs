namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>A protocol that is closed for four hours loses four hours of service.</summary>
public class ServiceScenarioTests
{
    private const double Closed = 4 * 3600;
    private const double Tolerance = 300;
    private const string Trades = "chain: chain, oracle: feed, router: pool";

    private const string Surroundings = """
        eth: {kind: gbm-market, volatility: 0 %/yr}
        chain: {kind: proof-of-stake-chain, demandDeviation: 0}
        feed: {kind: push-feed, market: eth, nodeNoise: 0, nodeBias: 0, nodeAvailability: 100 %, heartbeat: 5m}
        pool: {kind: constant-product-venue, market: eth}
        surface: {kind: volatility-surface, market: eth}
        service: {kind: service-level, parts: [protocol]}
        """;

    public static TheoryData<string> Protocols =>
    [
        $"cdp-lending, {Trades}",
        $"compound-lending, {Trades}",
        $"maker-lending, {Trades}",
        $"liquity-lending, {Trades}",
        $"perpetual-margin, {Trades}",
        $"portfolio-margin, {Trades}, surface: surface",
        "pool-perpetuals, chain: chain, oracle: feed",
    ];

    [Theory]
    [MemberData(nameof(Protocols))]
    [InlineData("council-treasury, immutable: true")]
    [InlineData("multisig-bridge, immutable: true, availability: 100 %")]
    [InlineData("liquidity-network-bridge")]
    [InlineData("exchange-deposits, chain: chain")]
    public void A_pause_loses_its_whole_duration(string protocol)
    {
        Assert.Equal(Closed, GetLost(protocol, "{at: 1h, shock: pause, target: protocol, for: 4h}"), Tolerance);
        Assert.Equal(0, GetLost(protocol), Tolerance);
    }

    [Theory]
    [MemberData(nameof(Protocols))]
    public void A_halt_of_the_chain_loses_its_whole_duration(string protocol) =>
        Assert.Equal(Closed, GetLost(protocol, "{at: 1h, shock: chain-halt, chain: chain, for: 4h}"), Tolerance);

    [Theory]
    [InlineData($"perpetual-margin, {Trades}")]
    [InlineData($"cdp-lending, {Trades}")]
    public void A_rejected_price_closes_a_protocol_and_an_accepted_old_one_does_not(string protocol)
    {
        const string Outage = "{at: 1h, shock: pause, target: feed, for: 5h}";

        Assert.Equal(Closed, GetLost($"{protocol}, maxPriceAge: 1h", Outage), 2 * Tolerance);
        Assert.Equal(0, GetLost($"{protocol}, maxPriceAge: none", Outage), Tolerance);
    }

    [Fact]
    public void A_token_below_par_serves_in_proportion()
    {
        var mean = InlineScenario.Run("6h", "5m", """
            token: {kind: peg-market, pegVolatility: 0 %/yr, jumpIntensity: 0 /yr, runSpeed: 0 /yr}
            service: {kind: service-level, parts: [token]}
            """, "{at: 1h, shock: price-jump, market: token, size: -61 %, fall: 0s}");

        Assert.Equal(0.39, mean("service.level"), 0.01);
    }

    private static double GetLost(string protocol, params string[] shocks) =>
        InlineScenario.Run("8h", "5m", $"{Surroundings}\nprotocol: {{kind: {protocol}}}", shocks)("service.lost");
}
