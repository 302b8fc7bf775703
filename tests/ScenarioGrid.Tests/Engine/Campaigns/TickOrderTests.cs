using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Tests.Engine.Campaigns;

/// <summary>Tests that prices which are compared within a tick belong to the same instant.</summary>
public class TickOrderTests
{
    // The names sort against the order of the dependencies.
    private const string DerivedPrices = """
            c-peg: {kind: peg-market, underlying: eth, spot: 2000 USD, par: 2000 USD, pegVolatility: 0 %/yr}
            b-peg: {kind: peg-market, underlying: c-peg, spot: 2000 USD, par: 2000 USD, pegVolatility: 0 %/yr}
            a-bond: {kind: principal-token-market, underlying: b-peg, spot: 2000 USD, yield: 0 /yr,
                     yieldVolatility: 0 %/yr, jumpIntensity: 0 /yr, slashIntensity: 0 /yr}
            z-feed: {kind: push-feed, market: eth, nodes: 1, nodeBias: 0, nodeNoise: 0, nodeDelay: 0s,
                     nodeAvailability: 1, deviation: 0, latency: 0s}
            y-rate: {kind: exchange-rate-oracle, market: c-peg, underlying: z-feed, maxRateGrowth: 9.68 %/yr}
            x-median: {kind: composite-oracle, sources: [y-rate], minSources: 1}
        """;

    private const string Trading = """
            pool: {kind: constant-product-venue, market: eth, arbitrageTiming: next-tick}
            book: {kind: order-book-venue, market: eth}
            router: {kind: optimal-router, market: eth, venues: [pool, book]}
            twap: {kind: twap-oracle, venue: router, window: 30m}
            surface: {kind: volatility-surface, market: eth}
            desk: {kind: option-market-maker, market: eth, surface: surface}
            vault: {kind: option-vault, oracle: z-feed, surface: surface}
            hedger: {kind: option-hedger, book: vault, desk: desk, router: router, interval: 20m, optionInterval: 1h}
        """;

    [Theory]
    [InlineData("b-peg", "price")]
    [InlineData("a-bond", "price")]
    [InlineData("x-median", "price")]
    public void A_chain_of_derived_prices_has_no_lag(string instance, string port)
    {
        var run = new Run(DerivedPrices);
        run.Block.Run(5);

        Assert.Equal(1, run.Read(instance, port) / run.Read("eth", "price"), 1e-6);
    }

    [Fact]
    public void Prices_that_depend_on_each_other_read_the_previous_tick()
    {
        var run = new Run("""
                one: {kind: peg-market, underlying: eth}
                two: {kind: peg-market, underlying: one}
            """);
        var cyclic = new Wiring(Wiring.Substitute(run.Plan.Campaign.Instances, "eth", "two"));

        Assert.NotEmpty(cyclic.Inputs);
        Assert.All(cyclic.Inputs, wire => Assert.True(wire.Delayed));
    }

    [Theory]
    [InlineData("kind: constant-product-venue, fee: 0, turnover: 0 /yr")]
    [InlineData("kind: constant-product-venue, fee: 0, arbitrageTiming: next-tick")]
    [InlineData("kind: concentrated-liquidity-venue, fee: 0")]
    [InlineData("kind: order-book-venue")]
    [InlineData("kind: hybrid-venue")]
    [InlineData("kind: aggregator-venue")]
    public void A_router_quotes_the_market_price_of_the_same_tick(string venue)
    {
        var run = new Run($$"""
                pool: {market: eth, {{venue}}}
                router: {kind: optimal-router, venues: [pool]}
            """);
        run.Block.Run(4);
        var previous = run.Read("eth", "price");
        run.Block.Run(1);

        var move = Math.Abs(run.Read("eth", "price") - previous);
        Assert.Equal(run.Read("eth", "price"), run.Read("router", "spot"), 0.1 * move);
    }

    [Fact]
    public void A_pool_without_arbitrage_keeps_its_price()
    {
        var run = new Run("""
                pool: {kind: constant-product-venue, market: eth, arbitrage: false, turnover: 0 /yr}
                router: {kind: optimal-router, venues: [pool]}
            """);
        run.Block.Run(5);

        Assert.Equal(2000, run.Read("router", "spot"), 1e-9);
    }

    [Theory]
    [InlineData("pool")]
    [InlineData("router")]
    public void An_oracle_sees_the_price_after_the_previous_trades(string venue)
    {
        var run = new Run($$"""
                pool: {kind: constant-product-venue, market: eth, arbitrageTiming: next-tick, turnover: 5000 /yr}
                router: {kind: optimal-router, venues: [pool]}
                twap: {kind: twap-oracle, venue: {{venue}}, window: 30m}
            """);
        run.Block.Run(4);
        var close = run.Read("pool", "spot");
        run.Block.Run(1);

        Assert.Equal(close, run.Read("twap", "venueSpot"), 1e-9);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(5)]
    public void Partitions_give_the_same_bits_as_one_block(int count)
    {
        var run = new Run(DerivedPrices + "\n" + Trading);
        var plan = run.Plan;
        var block = run.Block;
        var settings = plan.Cells.Settings(0);
        var boundary = ScenarioPartition.GetBoundaryLanes(plan, settings, count);
        ScenarioPartition[] parts =
            [.. Enumerable.Range(0, count).Select(p => new ScenarioPartition(plan, settings, 8, block: 0, p, count))];
        for (var tick = 0; tick < plan.Campaign.Ticks; tick++)
        {
            block.Run(1);
            foreach (var (index, phase) in parts[0].Phases.Index())
            {
                Array.ForEach(parts, part => part.Step(tick, index));
                foreach (var address in boundary.Where(a => phase.Instances.Contains(a.Instance)))
                {
                    var sent = parts[ScenarioPartition.GetOwner(address.Instance, count)].Send(address);
                    Array.ForEach(parts, part => part.Receive(address, sent));
                }
            }
        }

        Assert.All(boundary, address => Assert.Equal(block.LaneAt(address).AllRows.ToArray(), parts[0].Send(address)));
    }

    /// <summary>A started block of a very volatile market and the given instances.</summary>
    private sealed class Run
    {
        public Run(string instances)
        {
            Plan = new ScenarioPlan(TestCampaigns.Parse($$"""
                version: 1
                campaign: order
                seed: 1
                paths: 8
                scenario:
                  horizon: 3h
                  tick: 10m
                  instances:
                    eth: {kind: gbm-market, spot: 2000 USD, volatility: 300 %/yr}
                {{instances}}
                objectives:
                  price: maximise eth.price.mean
                """));
            Block = ScenarioFactory.StartBlock(
                Plan, Plan.Cells.Settings(0), ScenarioFactory.CreateInstances(Plan), 0, null);
        }

        public ScenarioPlan Plan { get; }

        public ScenarioBlock Block { get; }

        public double Read(string instance, string port)
        {
            var (index, spec) = Plan.Campaign.Instances.Index().Single(i => i.Item.Name == instance);
            return Block.LaneAt(new LaneAddress(index, spec.Kind.IndexOfPort(port), 0)).Span[0];
        }
    }
}
