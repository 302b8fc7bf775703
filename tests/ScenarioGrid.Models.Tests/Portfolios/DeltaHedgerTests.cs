using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Portfolios;
using ScenarioGrid.Models.Portfolios.Parts;

namespace ScenarioGrid.Models.Tests.Portfolios;

[Trait("Run", "Nightly")]
public class DeltaHedgerTests
{
    private const double Hour = 3600;

    private static readonly RebalancerParameters IntervalRule =
        new() { Rule = RebalancingRule.Interval, Interval = new(Hour) };

    [Fact]
    public void The_interval_rule_trades_the_whole_gap()
    {
        var (hedger, harness) = Run(IntervalRule with { Interval = new(4 * Hour) });
        harness.Step(5);
        Assert.Equal(100, Value(hedger.Rebalancer.Tokens), 1e-9);
        harness.Set(hedger.BookDelta, 130).Step(2);
        Assert.Equal(0, Value(hedger.Rebalancer.Trades));
        harness.Step(2);
        Assert.Equal(130, Value(hedger.Rebalancer.Tokens), 1e-9);
    }

    [Fact]
    public void The_book_starts_hedged_and_trades_that_hedge_in_the_first_tick()
    {
        var (hedger, harness) = Run(IntervalRule);
        harness.Start().Set(hedger.HedgeAccount.MarketPrice, 2100).Step();
        Assert.Equal(100 * 100, Value(hedger.HedgeAccount.Profit), 1e-6);
        Assert.Equal(100 * 2100, Value(hedger.Rebalancer.Purchases.Order), 1e-6);
    }

    [Fact]
    public void A_book_from_a_file_is_not_hedged_before_the_first_interval_ends()
    {
        var (hedger, harness) = Run(IntervalRule with { Interval = new(4 * Hour) });
        harness.Set(hedger.HedgeAccount.BookIsFromFile, 1).Start().Step(3);
        Assert.Equal(0, Value(hedger.Rebalancer.Tokens));
        harness.Step(2);
        Assert.Equal(100, Value(hedger.Rebalancer.Tokens), 1e-9);
    }

    [Fact]
    public void The_band_rule_trades_to_the_edge_of_the_band()
    {
        var (hedger, harness) = Run(IntervalRule with { Rule = RebalancingRule.Band });

        // The band is 5 % of the book's size of 1000, or 50 tokens on each side of its delta.
        harness.Step(2);
        Assert.Equal(50, Value(hedger.Rebalancer.Tokens), 1e-9);
        harness.Set(hedger.BookDelta, 40).Step(2);
        Assert.Equal(50, Value(hedger.Rebalancer.Tokens), 1e-9);
        harness.Set(hedger.BookDelta, -80).Step(2);
        Assert.Equal(-30, Value(hedger.Rebalancer.Tokens), 1e-9);
    }

    [Fact]
    public void Higher_gamma_widens_the_optimal_band()
    {
        double Held(double gamma)
        {
            var (hedger, harness) = Run(IntervalRule with { Rule = RebalancingRule.Optimal, RiskAversion = new(100) });
            harness.Set(hedger.BookRelativeGamma, gamma).Step(2);
            return Value(hedger.Rebalancer.Tokens);
        }

        Assert.Equal(100, Held(0), 1e-9);
        Assert.True(Held(4) < Held(1));
    }

    /// <summary>The hedging profit is the price move times the tokens held, less fees and gas.</summary>
    [Fact]
    public void The_hedging_profit_is_the_price_move_times_the_position()
    {
        var (hedger, harness) = Run(IntervalRule);
        harness.Set(hedger.Rebalancer.GasCost.GasPrice, 10).Set(hedger.Rebalancer.GasCost.NativePrice, 2000).Step(2);

        // The purchase of 100 tokens at 2000 costs 4 dollars of gas.
        Assert.Equal(-4, Value(hedger.Rebalancer.Cash) + 100 * 2000, 1e-6);
        harness.Set(hedger.HedgeAccount.MarketPrice, 2100).Step();
        Assert.Equal(100 * 100, Value(hedger.HedgeAccount.Profit), 1e-6);
    }

    /// <summary>
    /// Hedging daily or every three hours, at a cost of 0 or 10 bps per trade. The expected mean and standard deviation
    /// of the final profit come from an independent simulation.
    /// </summary>
    [Theory]
    [Trait("Length", "Long")]
    [InlineData(30, 0, 0, 1.4247)]
    [InlineData(30, 0.001, -0.2814, 1.4404)]
    [InlineData(240, 0.001, -0.5978, 0.5610)]
    public void More_frequent_hedging_costs_more_and_reduces_risk(
        int hedges, double cost, double mean, double deviation)
    {
        var profit = Hedge(IntervalRule, hedges, cost, new());
        Assert.Equal((mean, deviation), (profit.Mean, profit.Deviation), Near);
    }

    /// <summary>
    /// The optimal band for a risk aversion of 1 per dollar is checked every three hours. With 93 trades, it has less
    /// risk than a daily hedge at the same cost. The reference simulation starts fully hedged.
    /// </summary>
    [Fact]
    [Trait("Length", "Long")]
    public void The_optimal_band_has_less_risk_than_interval_hedging_at_equal_cost()
    {
        var rule = new RebalancerParameters { Rule = RebalancingRule.Optimal, RiskAversion = new(100) };
        var profit = Hedge(rule, hedges: 240, cost: 0.001, new());
        Assert.Equal((-0.2790, 0.8398), (profit.Mean, profit.Deviation), Near);
        Assert.Equal(93, profit.Trades, 3.0);
    }

    /// <summary>
    /// J. Hull's 20-week call with spot 49 and strike 50, under a drift of 13 % per year. The expected values are the
    /// standard deviation divided by the option price when hedging every four weeks, every two weeks, weekly and twice
    /// a week. They come from an independent simulation.
    /// </summary>
    [Theory]
    [InlineData(5, 0.3812)]
    [InlineData(10, 0.2736)]
    [InlineData(20, 0.1960)]
    [InlineData(40, 0.1400)]
    public void Risk_falls_with_the_square_root_of_the_number_of_hedges(int hedges, double expected)
    {
        var call = new Call(20 / 52.0, 5000 / 49.0, 0.2, Rate: 0.05, Growth: 0.13);
        var deviation = Hedge(IntervalRule, hedges, cost: 0, call).Deviation;

        // The option's price of 2.40 and its strike are scaled from a spot of 49 to one of 100.
        Assert.Equal(expected, deviation / (2.4005273232717 * 100 / 49), 0.03 * expected);
    }

    /// <summary>
    /// E. Derman and M. Kamal approximate the hedging error as sqrt(pi / 4) * vega * volatility / sqrt(number of
    /// hedges). An independent simulation gives 0.42739 and 0.21843.
    /// </summary>
    [Theory]
    [Trait("Length", "Long")]
    [InlineData(21, 0.44316761914758, 0.42739)]
    [InlineData(84, 0.22158380957379, 0.21843)]
    public void Vega_predicts_the_error_of_interval_hedging(int hedges, double byVega, double simulated)
    {
        var vega = OptionGreeks.Compute(100, 100, 1 / 12.0, 0.2, 0.05, 0, 1).Vega[0];
        Assert.Equal(byVega, Math.Sqrt(Math.PI / 4) * vega * 0.2 / Math.Sqrt(hedges), 1e-12);
        var profit = Hedge(IntervalRule, hedges, cost: 0, new(1 / 12.0, Volatility: 0.2, Rate: 0.05));
        Assert.Equal(simulated, profit.Deviation, 0.03 * simulated);
    }

    /// <summary>
    /// H. Leland shows that hedging with transaction costs is equivalent to hedging at a higher volatility. The first
    /// and last trades are additional costs.
    /// </summary>
    [Theory]
    [Trait("Length", "Long")]
    [InlineData(30)]
    [InlineData(240)]
    public void Hedging_costs_match_the_Leland_volatility_adjustment(int hedges)
    {
        static double Leland(double cost, double volatility, double years) =>
            volatility * Math.Sqrt(1 + Math.Sqrt(2 / Math.PI) * cost / (volatility * Math.Sqrt(years)));
        Assert.Equal(0.615054693305095, Leland(0.002, 0.6, 1 / 365.0), 1e-14);
        Assert.Equal(0.226952097993174, Leland(0.01, 0.2, 1 / 52.0), 1e-14);

        const double Years = 30 / 365.0;
        var call = OptionGreeks.Compute(100, 100, Years, 0.8, 0, 0, 1);
        var adjusted = OptionGreeks.Compute(100, 100, Years, Leland(0.002, 0.8, Years / hedges), 0, 0, 1);
        var firstAndLastCost = 0.1 * (call.Delta[0] + 0.5);
        var expected = call.Value[0] - adjusted.Value[0] - firstAndLastCost;
        Assert.Equal(expected, Hedge(IntervalRule, hedges, cost: 0.001, new()).Mean, 0.03);
    }

    /// <summary>
    /// A straddle is sold at a volatility of 80 % while the realised volatility is 70 or 95 %. It earns or loses the
    /// difference between the two prices.
    /// </summary>
    [Theory]
    [InlineData(0.7, 2.2742633144587)]
    [InlineData(0.95, -3.4042474151635)]
    public void A_hedged_seller_earns_the_gap_between_implied_and_realised_volatility(double realised, double earned) =>
        Assert.Equal(earned, 2 * Hedge(IntervalRule, hedges: 30, cost: 0, new(Realised: realised)).Mean, 0.1);

    [Fact]
    public void The_hedger_does_not_trade_while_the_chain_is_down()
    {
        var (hedger, harness) = Run(IntervalRule);
        harness.Set(hedger.Rebalancer.ChainIsUp, 0).Step(5);
        Assert.Equal((0, 0), (Value(hedger.Rebalancer.Tokens), Value(hedger.Rebalancer.Trades)));
        Assert.Equal(0.1, Value(hedger.OpenShare), 1e-9);
    }

    private static bool Near((double Mean, double Deviation) a, (double Mean, double Deviation) b) =>
        Math.Abs(a.Mean - b.Mean) < 0.04 && Math.Abs(a.Deviation / b.Deviation - 1) < 0.03;

    /// <summary>A call sold at its Black-Scholes price, with the underlying at 100.</summary>
    private sealed record Call(double Years = 30 / 365.0, double Strike = 100, double Volatility = 0.8,
        double? Realised = null, double Rate = 0, double Growth = 0)
    {
        /// <summary>
        /// Present value of the strike. The simulation uses discounted prices, so it needs no interest.
        /// </summary>
        public double PresentStrike { get; } = Strike * Math.Exp(-Rate * Years);
    }

    /// <summary>Sells a call, hedges it until expiry and returns statistics of the final profit.</summary>
    private static (double Mean, double Deviation, double Trades) Hedge(
        RebalancerParameters rule, int hedges, double cost, Call call)
    {
        const int Paths = 16_384;
        var seconds = call.Years * Tick.SecondsPerYear / hedges;
        var hedger = new DeltaHedger(new() { Rebalancing = rule with { Interval = new(seconds) } });
        var rebalancer = hedger.Rebalancer;
        var harness = SetUpVenue(hedger, Paths, seconds, price: 100, fee: cost).Set(hedger.BookSize, 1).Start();
        var stepStdDev = (call.Realised ?? call.Volatility) * Math.Sqrt(call.Years / hedges);
        var drift = (call.Growth - call.Rate) * call.Years / hedges - 0.5 * stepStdDev * stepStdDev;
        var random = new Random(5);
        var trades = 0.0;
        for (var k = 0; k <= hedges + 1; k++)
        {
            for (var path = 0; path < Paths; path++)
            {
                ref var price = ref rebalancer.Sales.Spot.Span[path];
                rebalancer.Sales.AveragePrice.Span[path] = price * (1 - cost);
                rebalancer.Purchases.AveragePrice.Span[path] = price * (1 + cost);
                var z = Math.Sqrt(-2 * Math.Log(1 - random.NextDouble())) * Math.Cos(2 * Math.PI * random.NextDouble());
                price *= k == 0 || k > hedges ? 1 : Math.Exp(stepStdDev * z + drift);
                rebalancer.Purchases.Spot.Span[path] = price;
                hedger.HedgeAccount.MarketPrice.Span[path] = price;
            }

            for (var i = 0; i < Paths / Vec.Width; i++)
            {
                var price = rebalancer.Sales.Spot[i];
                var years = Math.Max(hedges - k, 1e-9) * call.Years / hedges;
                var greeks = OptionGreeks.Compute(price, call.PresentStrike, years, call.Volatility, 0, 0, 1);
                hedger.BookDelta[i] = k < hedges ? greeks.Delta : 0;
                hedger.BookRelativeGamma[i] = k < hedges ? greeks.Gamma * price : 0;
            }

            harness.Step();
            trades += rebalancer.Trades.Mean();
        }

        var premium = OptionGreeks.Compute(100, call.PresentStrike, call.Years, call.Volatility, 0, 0, 1).Value[0];
        double FinalProfit(double cash, double price) =>
            Math.Exp(call.Rate * call.Years) * (premium + cash - Math.Max(price - call.PresentStrike, 0));
        var prices = rebalancer.Sales.Spot.Span.ToArray();
        double[] profit = [.. rebalancer.Cash.Span.ToArray().Zip(prices, FinalProfit)];
        var mean = profit.Average();
        return (mean, Math.Sqrt(profit.Average(x => (x - mean) * (x - mean))), trades);
    }

    private static double Value(Lane lane) => lane.Span[0];

    private static (DeltaHedger Hedger, Harness Harness) Run(RebalancerParameters rule)
    {
        var hedger = new DeltaHedger(new() { Rebalancing = rule });
        var harness = SetUpVenue(hedger, paths: 8, Hour, price: 2000, fee: 0.0005);
        return (hedger, harness.Start().Set(hedger.BookDelta, 100).Set(hedger.BookSize, 1000));
    }

    /// <summary>Configures a venue that fills every order at its price.</summary>
    private static Harness SetUpVenue(DeltaHedger hedger, int paths, double seconds, double price, double fee)
    {
        var sales = hedger.Rebalancer.Sales;
        var purchases = hedger.Rebalancer.Purchases;
        var harness = new Harness(hedger, paths, seconds).Set(hedger.HedgeAccount.MarketPrice, price);
        foreach (var lane in new Lane[] { sales.Spot, sales.AveragePrice, purchases.Spot, purchases.AveragePrice })
        {
            harness.Set(lane, price);
        }

        return harness.Set(sales.Reserve, 1e12).Set(purchases.Reserve, 1e12).Set(sales.IsUp, 1).Set(purchases.IsUp, 1)
            .Set(sales.Latency, 1).Set(sales.Fill, 1).Set(purchases.Fill, 1).Set(sales.Fee, fee);
    }
}
