using ScenarioGrid.Analysis;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>
/// A thief with a bridge's keys mints tokens and sells them as fast as possible. Nobody refills a venue with a token
/// that cannot be redeemed, and the thief could always have withdrawn the locked asset instead.
/// </summary>
public class StolenTokenBuyersTests
{
    private const string Stableswap = "kind: stableswap-venue, market: token";
    private const string ConstantProduct = "kind: constant-product-venue, market: token";

    /// <summary>Venues whose bids add up to 20M USD.</summary>
    private static readonly Dictionary<string, string> Venues = new()
    {
        ["stableswap"] = $"{Stableswap}, liquidity: 40M USD",
        ["constant product"] = $"{ConstantProduct}, liquidity: 40M USD",
        ["weighted"] = "kind: weighted-venue, market: token, liquidity: 40M USD, weightBase: 50 %",
        ["concentrated"] = "kind: concentrated-liquidity-venue, market: token, liquidity: 40M USD",
        ["aggregator"] = "kind: aggregator-venue, market: token, depthAt2Percent: 20M USD, tailPower: 0",
        ["levels"] = "kind: order-book-venue, market: token, liquidity: 40M USD",
        ["shape"] = "kind: order-book-venue, market: token, liquidity: 40M USD, mode: shape",
        ["hybrid"] = "kind: hybrid-venue, market: token, liquidity: 40M USD, ammCapital: 50 %",
        ["posted orders"] = "kind: hybrid-venue, market: token, liquidity: 40M USD, ammCapital: 50 %, "
            + "ammQuoting: orders, ammSpacing: 2 %",
        ["route"] = "kind: venue-route, market: token, first: first, second: second",
        ["router"] = "kind: optimal-router, venues: [first]",
    };

    public static TheoryData<string> VenueNames => [.. Venues.Keys];

    /// <summary>Tokens of 300M USD take nearly all of the cash. In two hours, a twelfth of it can return.</summary>
    [Theory]
    [MemberData(nameof(VenueNames))]
    public void Every_type_of_venue_pays_little_more_than_its_cash_at_any_tick(string venue)
    {
        const string Hops = """
            first: {kind: stableswap-venue, market: token, quoteMarket: eth, liquidity: 40M USD}
                second: {kind: constant-product-venue, market: eth, liquidity: 20B USD}
            """;
        var others = venue is "route" or "router" ? Hops : "";
        var theft = new Theft(300, "limit: none", Venues[venue]) { Others = others };

        // The attack asks for ticks of at most 72 s.
        string[] ticks = ["6s", "24s", "72s"];

        var proceeds = Array.ConvertAll(ticks, tick => (theft with { Tick = tick }).Run()("thief.proceeds"));

        Assert.All(proceeds, paid => Assert.InRange(paid, 15e6, 25e6));
        Assert.All(proceeds, paid => Assert.Equal(proceeds[0], paid, 0.05 * proceeds[0]));
    }

    [Fact]
    public void Without_a_limit_the_thief_gains_the_escrow_and_the_cash_of_the_pool()
    {
        var mean = new Theft(300, "limit: none", Venues["stableswap"]).Run();

        Assert.InRange(mean("thief.victimLoss"), 315e6, 326e6);
        Assert.InRange(mean("thief.profit"), 315e6, 326e6);
    }

    /// <summary>A pool with the cash Q pays Q * M / (M + Q) for tokens with a par value of M = 150M USD.</summary>
    [Theory]
    [InlineData(2, 0.8e6, 1.3e6)]
    [InlineData(20, 8e6, 12e6)]
    [InlineData(200, 50e6, 72e6)]
    public void The_depth_of_a_pool_bounds_the_sale(int liquidity, double low, double high)
    {
        var mean = new Theft(300, Bucket(150), $"{ConstantProduct}, liquidity: {liquidity}M USD").Run();

        Assert.InRange(mean("thief.proceeds"), low, high);
    }

    [Fact]
    public void A_pool_of_the_locked_asset_refills_and_pays_three_times_its_cash()
    {
        const string Pool = "kind: constant-product-venue, market: eth, liquidity: 20M USD";

        var mean = new Theft(300, Bucket(30), Pool) { Sale = "market: eth, pace: 1M USD/s, sellImpact: 2 %" }.Run();

        Assert.InRange(mean("thief.proceeds"), 26e6, 30.1e6);
        Assert.InRange(mean("thief.victimLoss"), 29.9e6, 30.1e6);
    }

    /// <summary>Near a total theft, the 10M USD of cash in the pool can come on top.</summary>
    [Theory]
    [InlineData(20, 19.9e6, 20.5e6)]
    [InlineData(100, 99e6, 102e6)]
    [InlineData(180, 179e6, 184e6)]
    [InlineData(199, 198e6, 213e6)]
    public void The_victims_lose_what_the_limit_releases(int capacity, double low, double high)
    {
        var mean = new Theft(200, Bucket(capacity), $"{Stableswap}, liquidity: 20M USD").Run();

        Assert.InRange(mean("thief.victimLoss"), low, high);
    }

    /// <summary>The keys release 3M USD at once, and 10M or 15M more in the half hour until the pause.</summary>
    [Theory]
    [InlineData(20, RunStatus.Pass)]
    [InlineData(30, RunStatus.Fail)]
    public async Task A_limit_of_16M_on_the_victims_loss_covers_what_the_thief_could_withdraw(
        int hourlyRate, RunStatus expected)
    {
        var limit = $"{Bucket(3, hourlyRate)}, detectionTime: 0s, responseTime: 30m";
        var theft = new Theft(60, limit, $"{ConstantProduct}, liquidity: 1M USD") { Paths = 128 };
        var campaign = TestCampaigns.Parse(
            theft.Format() + "\nlimits: [thief.victimLoss.p95 < 16M USD, bridge.annualLoss < 10B USD]");

        var result = await CampaignRunner.RunAsync(campaign, new CampaignRunOptions { Workers = 1 });

        Assert.Equal(expected, result.Assessment.Status);
    }

    /// <summary>
    /// The thief mints 12M USD over four hours, and the pool holds 1.5M of cash. It pledges about 10.5M at 90 %, and
    /// each token is then worth 60 / 72 of par. The lender loses about 10.5M * (0.9 - 0.833) = 0.7M.
    /// </summary>
    [Fact]
    public void A_thin_pool_sends_the_thief_to_the_lender()
    {
        var limit = $"{Bucket(4, hourlyRate: 2)}, detectionTime: 0s, responseTime: 4h";
        var theft = new Theft(60, limit, $"{Stableswap}, quoteMarket: eth, liquidity: 3M USD")
        {
            Horizon = "6h",
            Sale = "market: token, pace: 100k USD/s",
            Others = """
                feed: {kind: push-feed, market: eth}
                    lender: {kind: cdp-lending, oracle: feed, router: venue, borrowed: eth, policy: passive,
                      debt: 3M USD, initialUtilisation: 15 %, liquidationThreshold: 93 %, ltv: 90 %, cohorts: 4}
                """,
        };

        var mean = theft.Run();

        Assert.InRange(mean("thief.proceeds"), 1e6, 1.9e6);
        Assert.InRange(mean("thief.lenderLoss"), 620e3, 800e3);
    }

    /// <summary>
    /// The token falls to 60 / 72 of par, so every loan with a health factor below 1.2 is liquidatable. The thief's
    /// tokens of 12M USD have taken most of the pool's cash before that, so keepers depend on new buyers.
    /// </summary>
    [Fact]
    public void Loans_are_liquidated_once_the_price_has_fallen_to_the_backing()
    {
        var limit = $"{Bucket(12)}, detectionTime: 0s, responseTime: 10m";
        var theft = new Theft(60, limit, $"{ConstantProduct}, liquidity: 10M USD")
        {
            Horizon = "6h",
            Sale = "market: token, pace: 1M USD/s, sellImpact: 50 %, lenders: []",
            Others = """
                feed: {kind: push-feed, market: token}
                    lender: {kind: cdp-lending, oracle: feed, router: venue, policy: passive, debt: 10M USD}
                """,
        };

        var inThinPool = theft.Run()("lender.liquidated");
        var inDeepPool = (theft with { Venue = $"{ConstantProduct}, liquidity: 10B USD" }).Run()("lender.liquidated");

        Assert.True(inDeepPool > 100e3, $"{inDeepPool}");
        Assert.InRange(inThinPool, 0.75 * inDeepPool, 10e6);
    }

    private static string Bucket(int capacity, int hourlyRate = 0) =>
        $"limit: token-bucket, bucketCapacity: {capacity}M USD, bucketRate: {hourlyRate}M USD/h";

    /// <summary>The system under attack.</summary>
    /// <param name="Locked">The value locked, in millions of dollars.</param>
    /// <param name="Limit">The settings of the bridge's outflow limit.</param>
    /// <param name="Venue">The settings of the venue.</param>
    private sealed record Theft(int Locked, string Limit, string Venue)
    {
        public int Paths { get; init; } = 8;

        public string Horizon { get; init; } = "3h";

        public string Tick { get; init; } = "1m";

        public string Others { get; init; } = "";

        public string Sale { get; init; } = "market: token, pace: 1M USD/s, sellImpact: 50 %";

        public Func<string, double> Run() => CampaignRun.Means(Format());

        public string Format() => $$"""
            version: 1
            campaign: buyers
            paths: {{Paths}}
            scenario:
              horizon: {{Horizon}}
              tick: {{Tick}}
              stressTick: {{Tick}}
              instances:
                eth: {kind: gbm-market, spot: 2000 USD, volatility: 1 %/yr}
                bridge: {kind: multisig-bridge, market: eth, tvl: {{Locked}}M USD, inflow: 0 USD/s, outflow: 0 USD/s,
                  immutable: true, pauseTime: none, {{Limit}} }
                token: {kind: peg-market, underlying: eth, bridge: bridge, spot: 2000 USD, par: 2000 USD,
                  supply: {{Locked * 500}} token, runSpeed: 0 /yr, pegReversion: 20k /yr}
                venue: { {{Venue}} }
                {{Others}}
              stress:
                - {at: 1h, shock: key-compromise, target: bridge}
                - {name: thief, at: 1h, attack: stolen-funds-sale, target: bridge, venue: venue, laundering: 0 %,
                   {{Sale}} }
            """;
    }
}
