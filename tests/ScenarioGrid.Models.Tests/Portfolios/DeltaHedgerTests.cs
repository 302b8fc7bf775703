using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Portfolios;
using ScenarioGrid.Models.Tests.Kernel;

namespace ScenarioGrid.Models.Tests.Portfolios;

public class DeltaHedgerTests
{
    private const double Hour = 3600;

    private static readonly RebalancerParameters Clock =
        new() { Rule = RebalancingRule.Interval, Interval = new(Hour) };

    [Fact]
    public void By_the_clock_it_trades_all_of_the_gap()
    {
        var (hedger, harness) = Run(Clock with { Interval = new(4 * Hour) });
        harness.Step(2);
        Assert.Equal(100, Value(hedger.Rebalancer.Tokens), 1e-9);
        harness.Set(hedger.BookDelta, 130).Step(1);
        Assert.Equal(0, Value(hedger.Rebalancer.Trades));
        harness.Step(2);
        Assert.Equal(130, Value(hedger.Rebalancer.Tokens), 1e-9);
    }

    [Fact]
    public void By_a_band_it_trades_to_the_edge()
    {
        var (hedger, harness) = Run(Clock with { Rule = RebalancingRule.Band });
        harness.Step(2);
        Assert.Equal(50, Value(hedger.Rebalancer.Tokens), 1e-9);
        harness.Set(hedger.BookDelta, 40).Step(2);
        Assert.Equal(50, Value(hedger.Rebalancer.Tokens), 1e-9);
        harness.Set(hedger.BookDelta, -80).Step(2);
        Assert.Equal(-30, Value(hedger.Rebalancer.Tokens), 1e-9);
    }

    [Fact]
    public void The_more_it_bends_the_wider_the_optimal_band()
    {
        double Held(double bend)
        {
            var (hedger, harness) = Run(Clock with { Rule = RebalancingRule.Optimal, Aversion = new(100) });
            harness.Set(hedger.BookBend, bend).Step(2);
            return Value(hedger.Rebalancer.Tokens);
        }

        Assert.Equal(100, Held(0), 1e-9);
        Assert.True(Held(4) < Held(1));
    }

    /// <summary>A short call is worth less after a rise, and the hedge more: what it brings is the move times what was
    /// held, less fees and gas.</summary>
    [Fact]
    public void Its_profit_is_the_move_of_what_it_holds()
    {
        var (hedger, harness) = Run(Clock);
        harness.Set(hedger.Rebalancer.GasBill.GasPrice, 10).Set(hedger.Rebalancer.GasBill.NativePrice, 2000).Step(2);
        Assert.Equal(-4, Value(hedger.Rebalancer.Cash) + 100 * 2000, 1e-6);
        harness.Set(hedger.Rebalancer.Sales.Spot, 2100).Step();
        Assert.Equal(100 * 100, Value(hedger.Profit), 1e-6);
    }

    /// <summary>Daily or every three hours, at a cost of 0 or 10 bps a trade: mean and deviation of what is left, by an
    /// independent simulation.</summary>
    [Theory]
    [InlineData(30, 0, 0, 1.4247)]
    [InlineData(30, 0.001, -0.2814, 1.4404)]
    [InlineData(240, 0.001, -0.5978, 0.5610)]
    public void Who_hedges_more_often_pays_more_for_less_risk(int times, double cost, double mean, double deviation)
    {
        var left = Hedge(Clock, times, cost, new());
        Assert.Equal((mean, deviation), (left.Mean, left.Deviation), Near);
    }

    /// <summary>The band for an aversion of 1 a dollar, looked at every three hours: less risk than a daily hedge at
    /// the same cost, with 93 trades. The simulation trades to the delta first.</summary>
    [Fact]
    public void A_band_beats_the_clock()
    {
        var left = Hedge(new() { Rule = RebalancingRule.Optimal, Aversion = new(100) }, 240, 0.001, new());
        Assert.Equal((-0.2790, 0.8398), (left.Mean, left.Deviation), Near);
        Assert.Equal(93, left.Trades, 3.0);
    }

    /// <summary>J. Hull's call on 49 at 50 over 20 weeks, while the price rises by 13 % a year: deviation over the
    /// price of the option, hedged every four weeks, two, one, and twice in a week; independent simulation.</summary>
    [Theory]
    [InlineData(5, 0.3812)]
    [InlineData(10, 0.2736)]
    [InlineData(20, 0.1960)]
    [InlineData(40, 0.1400)]
    public void Risk_falls_with_the_root_of_the_number_of_hedges(int times, double expected)
    {
        var call = new Call(20 / 52.0, 5000 / 49.0, 0.2, Rate: 0.05, Growth: 0.13);
        Assert.Equal(expected, Hedge(Clock, times, 0, call).Deviation / (2.4005273232717 * 100 / 49), 0.03 * expected);
    }

    /// <summary>E. Derman and M. Kamal: root of pi / 4, times vega and volatility, over the root of the number of
    /// hedges; an independent simulation leaves 0.42739 and 0.21843.</summary>
    [Theory]
    [InlineData(21, 0.44316761914758, 0.42739)]
    [InlineData(84, 0.22158380957379, 0.21843)]
    public void Vega_tells_what_hedging_by_the_clock_leaves(int times, double byVega, double simulated)
    {
        var vega = OptionGreeks.Of(100, 100, 1 / 12.0, 0.2, 0.05, 0, 1).Vega[0];
        Assert.Equal(byVega, Math.Sqrt(Math.PI / 4) * vega * 0.2 / Math.Sqrt(times), 1e-12);
        var left = Hedge(Clock, times, 0, new(1 / 12.0, Volatility: 0.2, Rate: 0.05));
        Assert.Equal(simulated, left.Deviation, 0.03 * simulated);
    }

    /// <summary>H. Leland: hedging at a cost of k there and back is worth as much as a higher volatility; beside that
    /// come the first trade and the last.</summary>
    [Theory]
    [InlineData(30)]
    [InlineData(240)]
    public void Hedging_costs_what_a_higher_volatility_is_worth(int times)
    {
        static double Leland(double cost, double volatility, double years) =>
            volatility * Math.Sqrt(1 + Math.Sqrt(2 / Math.PI) * cost / (volatility * Math.Sqrt(years)));
        Assert.Equal(0.615054693305095, Leland(0.002, 0.6, 1 / 365.0), 1e-14);
        Assert.Equal(0.226952097993174, Leland(0.01, 0.2, 1 / 52.0), 1e-14);

        const double Years = 30 / 365.0;
        var (call, dearer) = (OptionGreeks.Of(100, 100, Years, 0.8, 0, 0, 1),
            OptionGreeks.Of(100, 100, Years, Leland(0.002, 0.8, Years / times), 0, 0, 1));
        var ends = 0.1 * (call.Delta[0] + 0.5);
        Assert.Equal(call.Value[0] - dearer.Value[0] - ends, Hedge(Clock, times, 0.001, new()).Mean, 0.03);
    }

    /// <summary>A straddle sold at a volatility of 80 %, while the market moves by 70 or 95 %, earns or loses the
    /// difference of its prices.</summary>
    [Theory]
    [InlineData(0.7, 2.2742633144587)]
    [InlineData(0.95, -3.4042474151635)]
    public void Who_sells_volatility_dear_earns_it(double realised, double earned) =>
        Assert.Equal(earned, 2 * Hedge(Clock, 30, 0, new(Realised: realised)).Mean, 0.1);

    [Fact]
    public void It_waits_while_the_chain_is_down()
    {
        var (hedger, harness) = Run(Clock);
        harness.Set(hedger.Rebalancer.ChainIsUp, 0).Step(5);
        Assert.Equal((0, 0), (Value(hedger.Rebalancer.Tokens), Value(hedger.Rebalancer.Trades)));
        Assert.Equal(0.1, Value(hedger.OpenShare), 1e-9);
    }

    private static bool Near((double Mean, double Deviation) a, (double Mean, double Deviation) b) =>
        Math.Abs(a.Mean - b.Mean) < 0.04 && Math.Abs(a.Deviation / b.Deviation - 1) < 0.03;

    /// <summary>A call that is sold at its price by Black and Scholes, the underlying at 100.</summary>
    private sealed record Call(double Years = 30 / 365.0, double Strike = 100, double Volatility = 0.8,
        double? Realised = null, double Rate = 0, double Growth = 0)
    {
        /// <summary>In money of today, in which there is no interest.</summary>
        public double StrikeNow { get; } = Strike * Math.Exp(-Rate * Years);
    }

    /// <summary>Sells a call and hedges it to the end: what is left then.</summary>
    private static (double Mean, double Deviation, double Trades) Hedge(
        RebalancerParameters rule, int times, double cost, Call call)
    {
        const int Paths = 16_384;
        var seconds = call.Years * Tick.YearSeconds / times;
        var hedger = new DeltaHedger(new() { Rebalancing = rule with { Interval = new(seconds) } });
        var desk = hedger.Rebalancer;
        var harness = Venue(hedger, Paths, seconds, 100, cost).Set(hedger.BookSize, 1).Start();
        var root = (call.Realised ?? call.Volatility) * Math.Sqrt(call.Years / times);
        var drift = (call.Growth - call.Rate) * call.Years / times - 0.5 * root * root;
        var (random, trades) = (new Random(5), 0.0);
        for (var k = 0; k <= times + 1; k++)
        {
            for (var path = 0; path < Paths; path++)
            {
                ref var price = ref desk.Sales.Spot.Span[path];
                desk.Sales.AveragePrice.Span[path] = price * (1 - cost);
                desk.Purchases.AveragePrice.Span[path] = price * (1 + cost);
                var z = Math.Sqrt(-2 * Math.Log(1 - random.NextDouble())) * Math.Cos(2 * Math.PI * random.NextDouble());
                price *= k == 0 || k > times ? 1 : Math.Exp(root * z + drift);
                desk.Purchases.Spot.Span[path] = price;
            }

            for (var i = 0; i < Paths / Vec.Width; i++)
            {
                var (price, years) = (desk.Sales.Spot[i], Math.Max(times - k, 1e-9) * call.Years / times);
                var greeks = OptionGreeks.Of(price, call.StrikeNow, years, call.Volatility, 0, 0, 1);
                hedger.BookDelta[i] = k < times ? greeks.Delta : 0;
                hedger.BookBend[i] = k < times ? greeks.Gamma * price : 0;
            }

            harness.Step();
            trades += desk.Trades.Mean();
        }

        var premium = OptionGreeks.Of(100, call.StrikeNow, call.Years, call.Volatility, 0, 0, 1).Value[0];
        double Left(double cash, double price) =>
            Math.Exp(call.Rate * call.Years) * (premium + cash - Math.Max(price - call.StrikeNow, 0));
        double[] left = [.. desk.Cash.Span.ToArray().Zip(desk.Sales.Spot.Span.ToArray(), Left)];
        var mean = left.Average();
        return (mean, Math.Sqrt(left.Average(x => (x - mean) * (x - mean))), trades);
    }

    private static double Value(Lane lane) => lane.Span[0];

    private static (DeltaHedger Hedger, Harness Harness) Run(RebalancerParameters rule)
    {
        var hedger = new DeltaHedger(new() { Rebalancing = rule });
        var harness = Venue(hedger, 8, Hour, 2000, 0.0005).Set(hedger.BookDelta, 100).Set(hedger.BookSize, 1000);
        return (hedger, harness.Start());
    }

    /// <summary>A venue that takes everything at its price.</summary>
    private static Harness Venue(DeltaHedger hedger, int paths, double seconds, double price, double fee)
    {
        var (sales, purchases) = (hedger.Rebalancer.Sales, hedger.Rebalancer.Purchases);
        var harness = new Harness(hedger, paths, seconds);
        foreach (var lane in new Lane[] { sales.Spot, sales.AveragePrice, purchases.Spot, purchases.AveragePrice })
        {
            harness.Set(lane, price);
        }

        return harness.Set(sales.Reserve, 1e12).Set(purchases.Reserve, 1e12).Set(sales.IsUp, 1).Set(purchases.IsUp, 1)
            .Set(sales.Latency, 1).Set(sales.Fill, 1).Set(purchases.Fill, 1).Set(sales.Fee, fee);
    }
}
