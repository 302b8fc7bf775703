using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Sellers at one venue lose together what one seller with all their positions loses.</summary>
public class SharedDepthTests
{
    private const double Tolerance = 0.03;
    private const string Pool = "constant-product-venue, liquidity: 20M USD, refillTime: 1m";
    private const string Direct = "";
    private const string Router = "optimal-router, venues: [pool]";
    private const string WideRouter = "optimal-router, venues: [pool, other]";
    private const string Route = "venue-route, market: lst, first: hop, second: pool";

    private static readonly double[] UnequalParts = [0.4, 0.25, 0.15, 0.1, 0.06, 0.04];

    [Theory]
    [InlineData("lender", Direct)]
    [InlineData("lender", Router)]
    [InlineData("lender", WideRouter)]
    [InlineData("lender", Route)]
    [InlineData("selling borrowers", Direct)]
    [InlineData("compound", Direct)]
    [InlineData("maker", Direct)]
    [InlineData("book", Direct)]
    [InlineData("book", Router)]
    [InlineData("perpetuals", Direct)]
    [InlineData("perpetuals", Router)]
    [InlineData("perpetuals", Route)]
    [InlineData("options", Direct)]
    public void Splitting_a_seller_and_its_router_keeps_the_loss(string seller, string exit) =>
        AssertSameLoss(Create(Split(seller, [1], exit)), Create(Split(seller, UnequalParts, exit)));

    [Theory]
    [InlineData("aggregator-venue, depthAt2Percent: 150k USD")]
    [InlineData("order-book-venue, liquidity: 1M USD")]
    [InlineData("hybrid-venue, liquidity: 1M USD")]
    [InlineData("weighted-venue, liquidity: 20M USD, refillTime: 1m")]
    [InlineData("stableswap-venue, liquidity: 10M USD, amplification: 1, refillTime: 1m")]
    [InlineData("concentrated-liquidity-venue, liquidity: 5M USD, refillTime: 1m")]
    public void Every_venue_divides_its_depth(string venue) => AssertSameLoss(
        Create(Split("lender", [1], Direct), venue), Create(Split("lender", UnequalParts, Direct), venue));

    [Fact]
    public void Direct_and_routed_sellers_share_one_depth() =>
        AssertSameLoss(Create(Split("lender", [1], Direct)), Create(Split("lender", UnequalParts, Direct, Router)));

    [Fact]
    public void Sellers_share_the_depth_of_one_router()
    {
        string[] Lenders(double[] parts) =>
            [$"exit: {{kind: {WideRouter}}}", .. parts.Select((part, n) => Seller($"s{n}", "lender", part, "exit"))];

        AssertSameLoss(Create(Lenders([1])), Create(Lenders(UnequalParts)));
    }

    [Fact]
    public void Exchanges_share_the_asks_when_they_close_short_positions() => AssertSameLoss(
        Create(Split("perpetuals", [1], Direct), move: "+50 %"),
        Create(Split("perpetuals", UnequalParts, Direct), move: "+50 %"));

    [Fact]
    public void Routers_share_a_slippage_limit_for_orders_that_nobody_announced()
    {
        const string Tight = Router + ", slippageLimit: 5 bps";
        AssertSameLoss(
            Create(Split("liquity", [1], Tight), loss: "exit*.backlog"),
            Create(Split("liquity", UnequalParts, Tight), loss: "exit*.backlog"));
    }

    [Theory]
    [InlineData("lender", Direct)]
    [InlineData("lender", WideRouter)]
    [InlineData("book", Direct)]
    [InlineData("maker", Direct)]
    [InlineData("perpetuals", Route)]
    [InlineData("options", Direct)]
    public void An_idle_seller_changes_no_bit(string seller, string exit)
    {
        string[] idle =
        [
            "fixed: {kind: fixed-price-oracle, market: eth}",
            "idle: {kind: cdp-lending, oracle: fixed, router: pool, debt: 5B USD, policy: passive}",
        ];
        var alone = Split(seller, [1], exit);

        Assert.Equal(GetLoss(Create(alone)), GetLoss(Create([.. alone, .. idle])));
    }

    [Theory]
    [InlineData("lender")]
    [InlineData("book")]
    [InlineData("perpetuals")]
    public void A_busy_seller_delays_nobody_at_a_deep_venue(string seller)
    {
        const string Deep = "constant-product-venue, liquidity: 100B USD";
        var alone = Split(seller, [0.1], Direct);
        string[] together = [.. alone, Seller("busy", "compound", 1, "pool")];

        AssertSameLoss(Create(alone, Deep, loss: "s*.liquidated"), Create(together, Deep, loss: "s*.liquidated"));
    }

    [Fact]
    public void A_sole_seller_exchanges_no_claims()
    {
        var wiring = new Wiring(Create(Split("lender", [1], WideRouter)).Instances);

        Assert.All(wiring.Phases, phase => Assert.True(phase.Action is PhaseAction.Step or PhaseAction.Quote));
    }

    [Fact]
    public void Shares_do_not_depend_on_the_block_size_or_on_partitions()
    {
        string[] sellers = ["book", "compound", "maker", "perpetuals", "options"];
        var others = sellers.Select(seller => Seller($"s-{seller}", seller, 0.2, "pool"));
        var campaign = Create([.. Split("lender", [0.3, 0.2], WideRouter, Route), .. others]);

        var whole = RunFirstPaths(new ScenarioPlan(campaign), partitions: 1);

        Assert.Equal(whole, RunFirstPaths(new ScenarioPlan(campaign, 8), partitions: 3));
    }

    private static double[] RunFirstPaths(ScenarioPlan plan, int partitions)
    {
        var settings = plan.Cells.Settings(0);
        var boundary = ScenarioPartition.GetBoundaryLanes(plan, settings, partitions);
        var parts = Enumerable.Range(0, partitions)
            .Select(part => new ScenarioPartition(plan, settings, plan.Campaign.Paths, 0, part, partitions)).ToList();
        for (var tick = 0; tick < plan.Campaign.Ticks; tick++)
        {
            foreach (var (index, phase) in parts[0].Phases.Index())
            {
                parts.ForEach(part => part.Step(tick, index));
                foreach (var lane in boundary.Where(lane => phase.Instances.Contains(lane.Instance)))
                {
                    var owner = parts[ScenarioPartition.GetOwner(lane.Instance, partitions)];
                    parts.FindAll(part => part != owner).ForEach(part => part.Receive(lane, owner.Send(lane)));
                }
            }
        }

        var measures = parts.SelectMany(part => part.ReadMeasures()).OrderBy(measure => measure.Measure);
        return [.. measures.SelectMany(measure => measure.Values.Take(8))];
    }

    private static void AssertSameLoss(Campaign whole, Campaign split)
    {
        var expected = GetLoss(whole);

        Assert.True(expected > 100_000, $"a loss of {expected} USD is too small to compare");
        Assert.InRange(GetLoss(split), (1 - Tolerance) * expected, (1 + Tolerance) * expected);
    }

    private static double GetLoss(Campaign campaign) => CampaignRun.Means(campaign)("loss");

    /// <summary>Returns one seller for each part. They take the exits in turn, and each has its own router.</summary>
    private static List<string> Split(string seller, double[] parts, params string[] exits)
    {
        List<string> instances = [];
        foreach (var (n, part) in parts.Index())
        {
            var exit = exits[n % exits.Length];
            var oracle = exit == Route ? "lst-feed" : "feed";
            instances.Add(Seller($"s{n}", seller, part, exit == Direct ? "pool" : $"exit{n}", oracle));
            instances.AddRange(exit == Direct ? [] : [$"exit{n}: {{kind: {exit}}}"]);
        }

        return instances;
    }

    private static string Seller(string name, string seller, double part, string exit, string oracle = "feed")
    {
        string Dollars(double millions) => $"{Math.Round(part * millions * 1e6)} USD";
        var slots = $"oracle: {oracle}, router: {exit}";
        var loans = $"debt: {Dollars(60)}, keeperCapital: {Dollars(50)}";
        var passive = $"{slots}, {loans}, cohorts: 8, policy: passive";
        var positions = $"{slots}, openInterest: {Dollars(60)}, initialInsuranceFund: {Dollars(50)}";
        var terms = seller switch
        {
            "lender" => $"cdp-lending, {passive}, liquidationThreshold: 80 %",
            "selling borrowers" => $"cdp-lending, {slots}, {loans}, cohorts: 8, policy: sell, responsiveShare: 100 %",
            "compound" => $"compound-lending, {passive}, targetReserves: {Dollars(1000)}",
            "maker" => $"maker-lending, {passive}, hole: {Dollars(100)}, liquidationRatio: 1.2",
            "liquity" => $"liquity-lending, {passive}",
            "perpetuals" => $"perpetual-margin, {positions}, responsiveShare: 0 %",
            "options" => $"portfolio-margin, {positions}, surface: vol",
            _ => $"cdp-lending, debt: {Dollars(300)}, keeperCapital: {Dollars(50)}, policy: passive, "
                + $"oracles: {{ETH: feed, STETH: lst-feed}}, routers: {{ETH: {exit}, STETH: hop}}, positions: "
                + "{file: sample-positions.csv, assets: sample-assets.csv, modes: sample-modes.csv, rows: 32}",
        };
        return $"{name}: {{kind: {terms}}}";
    }

    private static Campaign Create(
        IEnumerable<string> sellers, string venue = Pool, string move = "-45 %", string loss = "s*.badDebt") =>
        SampleBook.Bind($$"""
            version: 1
            campaign: shared-depth
            paths: 16
            scenario:
              horizon: 2h
              tick: 2m
              stressTick: 2m
              instances:
                eth: {kind: gbm-market, spot: 2000 USD, volatility: 10 %/yr}
                lst: {kind: peg-market, underlying: eth, spot: 2300 USD, par: 2300 USD, runSpeed: 0 /yr}
                vol: {kind: volatility-surface, market: eth}
                feed: {kind: push-feed, market: eth}
                lst-feed: {kind: push-feed, market: lst}
                pool: {market: eth, kind: {{venue}}}
                other: {kind: aggregator-venue, market: eth, depthAt2Percent: 50k USD}
                hop: {kind: stableswap-venue, market: lst, quoteMarket: eth, liquidity: 10M USD, refillTime: 1m}
                {{string.Join("\n    ", sellers)}}
              stress:
                - {name: move, at: 10m, shock: price-jump, market: eth, size: {{move}}, fall: 1h, recovery: 0s}
            measures: {loss: {{loss}}}
            """);
}
