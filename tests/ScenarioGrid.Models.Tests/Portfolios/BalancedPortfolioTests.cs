using ScenarioGrid.Models.Portfolios;
using ScenarioGrid.Models.Portfolios.Parts;

namespace ScenarioGrid.Models.Tests.Portfolios;

[Trait("Run", "Nightly")]
public class BalancedPortfolioTests
{
    private const double Day = 86_400;
    private const double Hour = 3600;

    private static readonly BalancedPortfolio.Parameters HalfInTokens = new()
    {
        Value = new(100), Weight = new(0.5),
        Rebalancing = new() { Rule = RebalancingRule.Interval, Interval = new(Day) },
    };

    /// <summary>
    /// The token doubles or halves and then returns to its initial price. A 50 % portfolio that rebalances at each
    /// point gains an eighth, while one that never rebalances gains nothing.
    /// </summary>
    [Theory]
    [InlineData(200, 0.125)]
    [InlineData(50, 0.125)]
    public void Rebalancing_profits_from_a_price_round_trip(double turningPrice, double gain)
    {
        var (portfolio, harness) = Run(HalfInTokens, price: 100);
        StepAt(portfolio, harness, price: turningPrice, ticks: 2);
        StepAt(portfolio, harness, price: 100, ticks: 2);
        Assert.Equal(-gain, Value(portfolio.Performance.Lost), 1e-9);

        RebalancerParameters never = new() { Rule = RebalancingRule.Threshold, Width = new(1) };
        var (idle, idleHarness) = Run(HalfInTokens with { Rebalancing = never }, price: 100);
        StepAt(idle, idleHarness, price: turningPrice, ticks: 2);
        StepAt(idle, idleHarness, price: 100, ticks: 2);
        Assert.Equal(0, Value(idle.Performance.Lost), 1e-12);
    }

    /// <summary>
    /// Expected trades per year for bands of 5 and 2 points on each side, derived from the logit of the weight. Hourly
    /// checks detect a breach late, which the test corrects for.
    /// </summary>
    [Theory]
    [Trait("Length", "Long")]
    [InlineData(0.5, 0.05, 0.8, 15.89322612141)]
    [InlineData(0.6, 0.02, 0.6, 51.77638122404)]
    public void The_portfolio_trades_as_often_as_its_weight_leaves_the_band(
        double weight, double width, double volatility, double expected)
    {
        var p = HalfInTokens with
        {
            Weight = new(weight),
            Rebalancing = new() { Rule = RebalancingRule.Threshold, Width = new(width), Interval = new(Hour) },
        };
        var trades = 0.0;
        RunYear(p, volatility, portfolio => trades += portfolio.Rebalancer.Trades.Mean());
        double LogitDistance(double w) => Math.Abs(Math.Log(w / (1 - w)) - Math.Log(weight / (1 - weight)));

        // Checking at intervals acts like a band that is wider by 0.5826 standard deviations per interval (Siegmund).
        var overshoot = 0.5826 * volatility * Math.Sqrt(Hour / Tick.SecondsPerYear);
        expected /= (1 + overshoot / LogitDistance(weight + width)) * (1 + overshoot / LogitDistance(weight - width));
        Assert.Equal(expected, trades, 0.04 * expected);
    }

    /// <summary>
    /// A 50 % portfolio in a token with 80 % volatility is rebalanced hourly. Its log value grows by 8 % per year more
    /// than half of the log price. This premium is weight * (1 - weight) * volatility^2 / 2.
    /// </summary>
    [Fact]
    [Trait("Length", "Long")]
    public void A_constant_weight_portfolio_earns_the_rebalancing_premium()
    {
        var hourly = HalfInTokens with { Rebalancing = HalfInTokens.Rebalancing with { Interval = new(Hour) } };
        var portfolio = RunYear(hourly, 0.8, _ => { });
        var gains = portfolio.Performance.NetAssetValue.Span.ToArray().Zip(portfolio.OraclePrice.Span.ToArray(),
            (value, price) => Math.Log(value / 100) - 0.5 * Math.Log(price / 100));
        Assert.Equal(0.08, gains.Average(), 4e-4);
    }

    /// <summary>
    /// A daily return of 5 % after a daily variance of 0.0009, with a decay of 0.94, gives an annual volatility of
    /// 0.603. A target of 15 % then puts a quarter of the portfolio in tokens.
    /// </summary>
    [Fact]
    public void Volatility_targeting_lowers_the_weight_after_a_turbulent_day()
    {
        var p = HalfInTokens with
        {
            TargetVolatility = new(0.15), LeverageLimit = new(2),
            Lookback = new(Day * Math.Log(2) / -Math.Log(0.94)),
        };
        var portfolio = new BalancedPortfolio(p);
        var harness = new Harness(portfolio, seconds: Day).Set(portfolio.MarketVariance, 0.0009 * 365);
        SetVenue(portfolio, harness, 100).Start();
        StepAt(portfolio, harness, price: 100 * Math.Exp(0.05), ticks: 1);
        Assert.Equal(0.6029427833551, Math.Sqrt(Value(portfolio.Variance)), 1e-10);
        Assert.Equal(0.15 / 0.6029427833551, Value(portfolio.Target), 1e-10);
    }

    /// <summary>
    /// With a leverage of three, a fall of 31 % leaves 7 % of the equity, which is below the maintenance margin.
    /// </summary>
    [Fact]
    public void A_leveraged_portfolio_is_liquidated_after_a_large_fall()
    {
        var p = HalfInTokens with { TargetVolatility = new(3), LeverageLimit = new(3), BorrowRate = new(0) };
        var portfolio = new BalancedPortfolio(p);
        var harness = new Harness(portfolio, seconds: Day).Set(portfolio.MarketVariance, 0.25);
        SetVenue(portfolio, harness, 100).Start();
        Assert.Equal(-200, Value(portfolio.Rebalancer.Cash), 1e-9);
        StepAt(portfolio, harness, price: 69, ticks: 2);
        Assert.Equal((1, 0), (Value(portfolio.IsLiquidated), Value(portfolio.Rebalancer.Tokens)));
        Assert.Equal(0.93, Value(portfolio.Performance.Lost), 1e-9);
        Assert.Equal(0, Value(portfolio.IsActive));
    }

    /// <summary>
    /// With a floor of 80 and a multiplier of four, 80 is held in tokens. A sudden fall of 25 % ends exactly on the
    /// floor, and a fall of 30 % ends 4 below it.
    /// </summary>
    [Theory]
    [InlineData(0.75, 80)]
    [InlineData(0.70, 76)]
    public void The_floor_holds_unless_a_price_gap_exceeds_the_inverse_of_the_multiplier(double move, double value)
    {
        var (portfolio, harness) = Run(HalfInTokens with { Floor = new(0.8), Multiplier = new(4) }, price: 100);
        Assert.Equal(0.8, Value(portfolio.Rebalancer.Tokens), 1e-12);
        StepAt(portfolio, harness, price: 100 * move, ticks: 2);
        Assert.Equal(value, Value(portfolio.Performance.NetAssetValue), 1e-9);
        Assert.Equal(0, Value(portfolio.Rebalancer.Tokens), 1e-12);
    }

    private static double Value(Lane lane) => lane.Span[0];

    private static (BalancedPortfolio Portfolio, Harness Harness) Run(BalancedPortfolio.Parameters p, double price)
    {
        var portfolio = new BalancedPortfolio(p);
        return (portfolio, SetVenue(portfolio, new(portfolio, seconds: Day), price).Start());
    }

    /// <summary>Configures a venue that fills every order at its price without a fee.</summary>
    private static Harness SetVenue(BalancedPortfolio portfolio, Harness harness, double price)
    {
        var sales = portfolio.Rebalancer.Sales;
        var purchases = portfolio.Rebalancer.Purchases;
        foreach (var lane in new Lane[]
            { portfolio.OraclePrice, sales.Spot, sales.AveragePrice, purchases.Spot, purchases.AveragePrice })
        {
            harness.Set(lane, price);
        }

        harness.Set(sales.Reserve, 1e12).Set(sales.IsUp, 1).Set(sales.Latency, 1).Set(sales.Fill, 1);
        return harness.Set(purchases.Reserve, 1e12).Set(purchases.Fill, 1);
    }

    /// <summary>Runs a year of hourly ticks in which the log price has no drift.</summary>
    private static BalancedPortfolio RunYear(
        BalancedPortfolio.Parameters p, double volatility, Action<BalancedPortfolio> afterTick)
    {
        const int Paths = 1024;
        const int Ticks = 8760;
        var portfolio = new BalancedPortfolio(p);
        var harness = SetVenue(portfolio, new(portfolio, Paths, Hour), 100).Start();
        var random = new Random(5);
        for (var tick = 0; tick < Ticks; tick++)
        {
            foreach (ref var price in portfolio.OraclePrice.Span)
            {
                var z = Math.Sqrt(-2 * Math.Log(1 - random.NextDouble())) * Math.Cos(2 * Math.PI * random.NextDouble());
                price *= Math.Exp(volatility * Math.Sqrt(Hour / Tick.SecondsPerYear) * z);
            }

            var sales = portfolio.Rebalancer.Sales;
            var purchases = portfolio.Rebalancer.Purchases;
            foreach (var lane in new Lane[] { sales.Spot, sales.AveragePrice, purchases.Spot, purchases.AveragePrice })
            {
                portfolio.OraclePrice.Span.CopyTo(lane.Span);
            }

            harness.Step();
            afterTick(portfolio);
        }

        return portfolio;
    }

    private static void StepAt(BalancedPortfolio portfolio, Harness harness, double price, int ticks) =>
        SetVenue(portfolio, harness, price).Step(ticks);
}
