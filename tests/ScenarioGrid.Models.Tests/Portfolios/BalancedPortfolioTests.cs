using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Portfolios;
using ScenarioGrid.Models.Tests.Kernel;

namespace ScenarioGrid.Models.Tests.Portfolios;

public class BalancedPortfolioTests
{
    private const double Day = 86_400, Hour = 3600;

    private static readonly BalancedPortfolio.Parameters Half = new()
    {
        Value = new(100), Weight = new(0.5),
        Rebalancing = new() { Rule = RebalancingRule.Interval, Interval = new(Day) },
    };

    /// <summary>There and back again: half in a token that doubles, brought back to half at each point, gains an
    /// eighth; who does nothing gains nothing. So it does where the token halves first.</summary>
    [Theory]
    [InlineData(200, 0.125)]
    [InlineData(50, 0.125)]
    public void Who_rebalances_earns_the_swing(double middle, double gain)
    {
        var (portfolio, harness) = Run(Half, 100);
        At(portfolio, harness, middle, 2);
        At(portfolio, harness, 100, 2);
        Assert.Equal(-gain, Value(portfolio.Performance.Lost), 1e-9);

        RebalancerParameters never = new() { Rule = RebalancingRule.Threshold, Width = new(1) };
        var (idle, still) = Run(Half with { Rebalancing = never }, 100);
        At(idle, still, middle, 2);
        At(idle, still, 100, 2);
        Assert.Equal(0, Value(idle.Performance.Lost), 1e-12);
    }

    /// <summary>Trades a year to the target, by the logit of the weight, in bands of 5 and 2 points on each side. Who
    /// looks once an hour sees them late.</summary>
    [Theory]
    [InlineData(0.5, 0.05, 0.8, 15.89322612141)]
    [InlineData(0.6, 0.02, 0.6, 51.77638122404)]
    public void A_band_trades_as_often_as_the_price_leaves_it(
        double weight, double width, double volatility, double expected)
    {
        var p = Half with
        {
            Weight = new(weight),
            Rebalancing = new() { Rule = RebalancingRule.Threshold, Width = new(width), Interval = new(Hour) },
        };
        var trades = 0.0;
        Year(p, volatility, portfolio => trades += portfolio.Rebalancer.Trades.Mean());
        double Edge(double w) => Math.Abs(Math.Log(w / (1 - w)) - Math.Log(weight / (1 - weight)));
        var late = 0.5826 * volatility * Math.Sqrt(Hour / Tick.YearSeconds);
        expected /= (1 + late / Edge(weight + width)) * (1 + late / Edge(weight - width));
        Assert.Equal(expected, trades, 0.04 * expected);
    }

    /// <summary>Half in a token of 80 % a year, half in dollars, hourly: the log of the value grows by 8 % a year more
    /// than half of the log of the price, w (1 - w) sigma^2 / 2.</summary>
    [Fact]
    public void Who_keeps_his_weights_earns_the_variance()
    {
        var portfolio = Year(Half with { Rebalancing = Half.Rebalancing with { Interval = new(Hour) } }, 0.8, _ => { });
        var gains = portfolio.Performance.Worth.Span.ToArray().Zip(portfolio.OraclePrice.Span.ToArray(),
            (worth, price) => Math.Log(worth / 100) - 0.5 * Math.Log(price / 100));
        Assert.Equal(0.08, gains.Average(), 4e-4);
    }

    /// <summary>A return of 5 % in a day after a variance of 0.0009 a day, at a decay of 0.94: 60.3 % a year, and a
    /// goal of 15 % takes a quarter of the money.</summary>
    [Fact]
    public void Who_goes_by_the_volatility_sells_after_a_wild_day()
    {
        var p = Half with
        {
            VolatilityGoal = new(0.15), LeverageLimit = new(2),
            Lookback = new(Day * Math.Log(2) / -Math.Log(0.94)),
        };
        var portfolio = new BalancedPortfolio(p);
        var harness = new Harness(portfolio, seconds: Day).Set(portfolio.MarketVariance, 0.0009 * 365);
        Venue(portfolio, harness, 100).Start();
        At(portfolio, harness, 100 * Math.Exp(0.05), 1);
        Assert.Equal(0.6029427833551, Math.Sqrt(Value(portfolio.Variance)), 1e-10);
        Assert.Equal(0.15 / 0.6029427833551, Value(portfolio.Target), 1e-10);
    }

    /// <summary>Three times its money in tokens: a fall of 30 % leaves a tenth, a further one nothing.</summary>
    [Fact]
    public void Borrowed_dollars_end_in_a_forced_sale()
    {
        var p = Half with { VolatilityGoal = new(3), LeverageLimit = new(3), BorrowRate = new(0) };
        var portfolio = new BalancedPortfolio(p);
        var harness = new Harness(portfolio, seconds: Day).Set(portfolio.MarketVariance, 0.25);
        Venue(portfolio, harness, 100).Start();
        Assert.Equal(-200, Value(portfolio.Rebalancer.Cash), 1e-9);
        At(portfolio, harness, 69, 2);
        Assert.Equal((1, 0), (Value(portfolio.IsLiquidated), Value(portfolio.Rebalancer.Tokens)));
        Assert.Equal(0.93, Value(portfolio.Performance.Lost), 1e-9);
        Assert.Equal(0, Value(portfolio.IsActive));
    }

    /// <summary>Four times what is above a floor of 80: 80 in tokens. A fall of a quarter at once ends on the floor;
    /// one of 30 % goes through it, by four.</summary>
    [Theory]
    [InlineData(0.75, 80)]
    [InlineData(0.70, 76)]
    public void A_floor_holds_what_falls_slower_than_it_sells(double move, double worth)
    {
        var (portfolio, harness) = Run(Half with { Floor = new(0.8), Multiplier = new(4) }, 100);
        Assert.Equal(0.8, Value(portfolio.Rebalancer.Tokens), 1e-12);
        At(portfolio, harness, 100 * move, 2);
        Assert.Equal(worth, Value(portfolio.Performance.Worth), 1e-9);
        Assert.Equal(0, Value(portfolio.Rebalancer.Tokens), 1e-12);
    }

    private static double Value(Lane lane) => lane.Span[0];

    private static (BalancedPortfolio Portfolio, Harness Harness) Run(BalancedPortfolio.Parameters p, double price)
    {
        var portfolio = new BalancedPortfolio(p);
        return (portfolio, Venue(portfolio, new(portfolio, seconds: Day), price).Start());
    }

    /// <summary>A venue without fee that takes everything at its price.</summary>
    private static Harness Venue(BalancedPortfolio portfolio, Harness harness, double price)
    {
        var (sales, purchases) = (portfolio.Rebalancer.Sales, portfolio.Rebalancer.Purchases);
        foreach (var lane in new Lane[]
            { portfolio.OraclePrice, sales.Spot, sales.AveragePrice, purchases.Spot, purchases.AveragePrice })
        {
            harness.Set(lane, price);
        }

        return harness.Set(portfolio.Rebalancer.Sales.Reserve, 1e12).Set(portfolio.Rebalancer.Purchases.Reserve, 1e12)
            .Set(portfolio.Rebalancer.Sales.IsUp, 1).Set(portfolio.Rebalancer.Sales.Latency, 1)
            .Set(portfolio.Rebalancer.Sales.Fill, 1).Set(portfolio.Rebalancer.Purchases.Fill, 1);
    }

    /// <summary>A year of hours in which the log of the price has no drift.</summary>
    private static BalancedPortfolio Year(
        BalancedPortfolio.Parameters p, double volatility, Action<BalancedPortfolio> afterTick)
    {
        const int Paths = 1024, Ticks = 8760;
        var portfolio = new BalancedPortfolio(p);
        var harness = Venue(portfolio, new(portfolio, Paths, Hour), 100).Start();
        var random = new Random(5);
        for (var tick = 0; tick < Ticks; tick++)
        {
            foreach (ref var price in portfolio.OraclePrice.Span)
            {
                var z = Math.Sqrt(-2 * Math.Log(1 - random.NextDouble())) * Math.Cos(2 * Math.PI * random.NextDouble());
                price *= Math.Exp(volatility * Math.Sqrt(Hour / Tick.YearSeconds) * z);
            }

            foreach (var lane in new Lane[] { portfolio.Rebalancer.Sales.Spot, portfolio.Rebalancer.Sales.AveragePrice,
                portfolio.Rebalancer.Purchases.Spot, portfolio.Rebalancer.Purchases.AveragePrice })
            {
                portfolio.OraclePrice.Span.CopyTo(lane.Span);
            }

            harness.Step();
            afterTick(portfolio);
        }

        return portfolio;
    }

    private static void At(BalancedPortfolio portfolio, Harness harness, double price, int ticks) =>
        Venue(portfolio, harness, price).Step(ticks);
}
