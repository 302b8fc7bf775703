using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Venues;
using ScenarioGrid.Models.Venues.Parts;

namespace ScenarioGrid.Models.Tests.Parts.Trading;

/// <summary>Tests that compare long and short ticks with ticks of one block, for every kind of venue.</summary>
[Trait("Run", "Nightly")]
public class PoolImpactTests
{
    private const double Price = 2000;
    private const double Block = 12;
    private const double Horizon = 3600;

    private static readonly ProviderParameters Passive = new() { LiquiditySpeed = new(0) };

    public static TheoryData<string, double> Cases
    {
        get
        {
            var cases = new TheoryData<string, double>();
            string[] kinds =
                ["constant", "weighted", "stable", "concentrated", "aggregator", "book", "shape", "hybrid"];
            foreach (var kind in kinds)
            {
                cases.Add(kind, Block);
                cases.Add(kind, 300);
            }

            return cases;
        }
    }

    [Theory]
    [Trait("Length", "Long")]
    [MemberData(nameof(Cases))]
    public void A_limit_price_gives_the_same_sales_and_purchases_at_any_tick(string kind, double refillTime)
    {
        AssertConverges(kind, refillTime, (sender, tick) =>
            sender.Sales.SendWithLimit(tick, 0, 1e12, 0.99 * Price));
        AssertConverges(kind, refillTime, (sender, tick) =>
            sender.Purchases.SendWithLimit(tick, 0, 1e15, 1.01 * Price));
    }

    [Theory]
    [Trait("Length", "Long")]
    [MemberData(nameof(Cases))]
    public void A_steady_flow_costs_the_same_at_any_tick(string kind, double refillTime) =>
        AssertConverges(kind, refillTime, (sender, tick) =>
            sender.Sales.SendSteadily(tick, 0, 500 * Math.Max(tick.Seconds, Block) / refillTime));

    [Theory]
    [MemberData(nameof(Cases))]
    public void A_market_order_costs_the_same_at_any_tick(string kind, double refillTime) =>
        AssertConverges(kind, refillTime, (sender, tick) => sender.Sales.Send(0, tick.IsFirst ? 1000 : 0));

    [Fact]
    public void An_order_uses_no_more_blocks_than_its_limit_price_requires()
    {
        // The depth down to 4 % below the price is 25,000 * (1 / sqrt(0.96) - 1) = 515.5 tokens.
        var limited = Run("constant", Block, Horizon, (s, tick) => s.Sales.SendWithLimit(tick, 0, 500, 0.96 * Price));
        var market = Run("constant", Block, Horizon, (s, _) => s.Sales.Send(0, 500));
        Assert.Equal(market, limited);
    }

    [Fact]
    public void Arbitrageurs_remove_the_same_share_of_the_impact_after_every_block()
    {
        var venue = Create("constant", 120);
        var ports = venue.VenuePorts;
        var harness = new Harness(venue).Set(ports.MarketPrice, Price).Start();
        harness.Set(ports.Sell, 2500).Step().Set(ports.Sell, 0).Step(9);
        var remaining = 2500 * Math.Pow(0.9, 10);
        Assert.Equal(remaining, ports.RefillPorts.SellConsumed.Span[0], 1e-9);
        Assert.Equal(Price * Math.Pow(25_000 / (25_000 + remaining), 2), ports.Spot.Span[0], 0.001 * Price);
    }

    [Fact]
    public void A_market_order_and_a_steady_flow_together_cost_as_much_as_block_by_block() =>
        AssertConverges("constant", Block, (sender, tick) =>
        {
            var flow = 2 * Math.Max(tick.Seconds, Block);
            sender.Sales.Send(0, flow + (tick.IsFirst ? 2000 : 0));
            sender.Sales.SetSteady(tick, 0, flow);
        });

    [Fact]
    public void An_outflow_limit_applies_per_block()
    {
        foreach (var seconds in (double[])[3, Block, 300])
        {
            var venue = new ConstantProductVenue(
                new() { Turnover = new(0), OutflowLimitPerBlock = new(0.01), RefillTime = new(0) });
            var ports = venue.VenuePorts;
            var harness = new Harness(venue, seconds: seconds).Set(ports.MarketPrice, Price).Start();
            var proceeds = 0.0;
            while (harness.Tick.Start < 300)
            {
                harness.Set(ports.Sell, 1e6).Step();
                proceeds += ports.Proceeds.Span[0];
            }

            Assert.Equal(25 * 500_000, proceeds, 0.01 * proceeds);
        }
    }

    [Fact]
    public void Arbitrageurs_pay_the_same_fees_in_long_ticks_as_in_ticks_of_one_block()
    {
        var fees = SumFees(Block);
        Assert.Equal(fees, SumFees(300), 0.05 * fees);
        Assert.Equal(fees, SumFees(3600), 0.05 * fees);

        static double SumFees(double seconds)
        {
            const int Paths = 64;
            const double Sigma = 0.9;
            var venue = Create("constant", Block, fee: 0.003);
            var ports = venue.VenuePorts;
            var harness = new Harness(venue, Paths, seconds).Set(ports.MarketPrice, Price);
            harness.Set(ports.MarketVolatility, Sigma).Start();
            var horizon = 600 * seconds;
            var total = 0.0;
            while (harness.Tick.Start < horizon)
            {
                var tick = harness.Tick;
                for (var i = 0; i < tick.Vectors; i++)
                {
                    ports.MarketPrice[i] *= LaneMath.Exp(Sigma * Math.Sqrt(tick.Years) * tick.SharedNormal(0, i));
                }

                harness.Step();

                // The pool starts in the middle of its fee band, so the first ticks are not typical.
                for (var path = 0; path < Paths && tick.Index >= 100; path++)
                {
                    total += ports.Fees.Span[path] / ports.ReserveQuote.Span[path];
                }
            }

            return total / horizon;
        }
    }

    private static void AssertConverges(string kind, double refillTime, Action<Sender, Tick> send)
    {
        var expected = Run(kind, refillTime, Block, send);
        foreach (var seconds in (double[])[3, 60, 300, 1800])
        {
            var actual = Run(kind, refillTime, seconds, send);
            var message = $"{kind}, refill {refillTime} s, tick {seconds} s: {actual} instead of {expected}";
            Assert.True(Math.Abs(actual.Value / expected.Value - 1) < 0.05, message);
            Assert.True(Math.Abs(actual.Cost / expected.Cost - 1) < 0.1, message);
        }
    }

    /// <summary>Returns the value traded and its cost against the market price, and checks the balances.</summary>
    private static (double Value, double Cost) Run(
        string kind, double refillTime, double seconds, Action<Sender, Tick> send)
    {
        var venue = Create(kind, refillTime);
        var ports = venue.VenuePorts;
        var harness = new Harness(venue, seconds: seconds).Set(ports.MarketPrice, Price);
        var sender = new Sender(send);
        var senderHarness = new Harness(sender, seconds: seconds).Connect("venue", venue);
        harness.Start();
        BalanceChecker[] balances = [new(venue, "base", 8), new(venue, "usd", 8)];
        var value = 0.0;
        var cost = 0.0;
        while (harness.Tick.Start < Horizon)
        {
            harness.Quote();
            senderHarness.Step();
            harness.Step();
            Array.ForEach(balances, balance => balance.Check());
            var given = ports.SoldBase.Span[0] * Price + ports.SpentQuote.Span[0];
            value += given;
            cost += given - ports.Proceeds.Span[0] - ports.BoughtBase.Span[0] * Price;
        }

        return (value, cost);
    }

    private static Venue Create(string kind, double refillTime, double fee = 0.0005)
    {
        TParameters Pool<TParameters>(TParameters p)
            where TParameters : PoolParameters =>
            p with { Fee = new(fee), Turnover = new(0), Providers = Passive, RefillTime = new(refillTime) };

        TParameters Book<TParameters>(TParameters p)
            where TParameters : BookParameters =>
            p with { Turnover = new(0), SettlementFailure = new(0), RefillHalfLife = new(0.7 * refillTime) };

        return kind switch
        {
            "constant" => new ConstantProductVenue(Pool(new ConstantProductVenue.Parameters())),
            "weighted" => new WeightedVenue(Pool(new WeightedVenue.Parameters())),
            "stable" => new StableswapVenue(Pool(new StableswapVenue.Parameters { Amplification = new(5) })),
            "concentrated" => new ConcentratedLiquidityVenue(Pool(new ConcentratedLiquidityVenue.Parameters())),
            "aggregator" => new AggregatorVenue(new() { RefillHalfLife = new(0.7 * refillTime) }),
            "book" => new OrderBookVenue(Book(new OrderBookVenue.Parameters())),
            "shape" => new OrderBookVenue(Book(new OrderBookVenue.Parameters { Mode = BookMode.Shape })),
            _ => new HybridVenue(Book(new HybridVenue.Parameters())),
        };
    }

    /// <summary>A sender that acts once per block, or once per tick if ticks are longer.</summary>
    private sealed class Sender(Action<Sender, Tick> send) : Component
    {
        public Orders<Token> Sales { get; } = new("venue");

        public Orders<Usd> Purchases { get; } = new("venue");

        public override void Step(in Tick tick)
        {
            Sales.Send(0, 0);
            Purchases.Send(0, 0);
            if (tick.Start % Block == 0)
            {
                send(this, tick);
            }
        }
    }
}
