using ScenarioGrid.Models.Formulas.Options;

namespace ScenarioGrid.Models.Tests.Formulas.Options;

public class GenericGridTests
{
    private const double Call = 1;
    private const double Put = -1;

    /// <summary>Square root of the straddle's time to expiry, which is 30 days.</summary>
    private static readonly double SqrtYears = Math.Sqrt(30 / 365.0);

    /// <summary>
    /// Deribit's grid on ten short calls at 2200, five long puts at 1800 and two perpetuals, with a price of 2000 and
    /// 14 days to expiry. The worst scenario is a rise of 500 % with a weight of 3.2 %. This value and those of the
    /// next two tests were computed independently.
    /// </summary>
    [Fact]
    public void Extreme_moves_set_the_margin_of_a_short_call_portfolio() => Assert.Equal(2488.9399127545,
        Margin(DeriveMarginRules.CreateGrid35(range: 0.16), ShortCalls, days: 14, price: 2000), 1e-6);

    /// <summary>
    /// The grid of the exchange Aevo moves the price by 10 and 20 %, and the volatility up by 50 and down by 25 points.
    /// </summary>
    [Fact]
    public void A_grid_supports_absolute_volatility_shifts()
    {
        double[] moves = [-0.2, -0.1, 0, 0.1, 0.2];
        var grid = DeriveMarginRules.CreateGrid16(range: 0.2) with
        {
            Scenarios = [.. moves.Select(move => new DeriveScenario(move, DeriveVolatilityShock.Up))],
            VolatilityAdded = 0.5,
        };
        Assert.Equal(2126.4501622119, Margin(grid, ShortCalls, days: 14, price: 2000), 1e-6);
    }

    /// <summary>CME's SPAN margin with a range of 15 %. Its extreme moves have a weight of one third.</summary>
    [Fact]
    public void The_SPAN_margin_is_set_by_the_edge_of_its_price_range() =>
        Assert.Equal(
            1087.64750496,
            Margin(DeriveMarginRules.CreateGrid16(range: 0.15), ShortCalls, days: 14, price: 2000),
            1e-6);

    /// <summary>
    /// Deribit's grids of 10 %, 12.5 % and 16 % without extreme moves, on a 30-day straddle at a volatility of 70 %.
    /// The expected values were calculated separately, in per cent of the underlying.
    /// </summary>
    [Theory]
    [InlineData(0.10, 9.6)]
    [InlineData(0.125, 10.3)]
    [InlineData(0.16, 11.6)]
    public void A_short_straddle_needs_about_a_tenth_of_its_notional_as_margin(double range, double percent)
    {
        (double, double, double, double)[] straddle = [(Call, 100, 0.7, -1), (Put, 100, 0.7, -1)];

        // The regular scenarios are 9 price moves times 3 volatility moves.
        var grid = DeriveMarginRules.CreateGrid35(range);
        grid = grid with { Scenarios = [.. grid.Scenarios.Take(27)] };
        Assert.Equal(percent, Margin(grid, straddle, days: 30, price: 100, isHedged: true), 0.1);
    }

    /// <summary>
    /// On 12 March 2020 bitcoin closed 37 % lower. The same straddle, hedged only at the start, loses 24 % of the
    /// underlying at an unchanged volatility and 28 % at twice the volatility. Both losses exceed twice its margin.
    /// </summary>
    [Theory]
    [InlineData(0.7, 24)]
    [InlineData(1.4, 28)]
    public void One_day_can_cost_more_than_twice_the_margin(double volatility, double percent)
    {
        double Straddle(double price, double sigma)
        {
            var log = Math.Log(price / 100);
            return Black76.Price(price, 100, log, sigma * SqrtYears, 1, out _)[0]
                + Black76.Price(price, 100, log, sigma * SqrtYears, -1, out _)[0];
        }

        Black76.Price(100, 100, 0, 0.7 * SqrtYears, 1, out var delta);
        var hedge = 2 * delta[0] - 1;
        Assert.Equal(percent, Straddle(63, volatility) - Straddle(100, 0.7) + hedge * 37, 1.0);
    }

    /// <summary>Positions as call or put sign, strike, volatility and amount.</summary>
    private static (double, double, double, double)[] ShortCalls => [(Call, 2200, 0.7, -10), (Put, 1800, 0.75, 5)];

    /// <summary>Returns the worst loss, with two perpetuals or with a hedge of the delta.</summary>
    private static double Margin(
        DeriveMarginRules grid, (double Sign, double Strike, double Volatility, double Amount)[] held, double days,
        double price, bool isHedged = false)
    {
        var years = days / 365;
        DeriveOption[] options = [.. held.Select(option => new DeriveOption(
            option.Strike, Math.Log(price / option.Strike), option.Volatility * Math.Sqrt(years), option.Sign))];
        Vec tokens = isHedged ? 0 : 2;
        foreach (var (option, position) in options.Zip(held))
        {
            Black76.Price(price, option.Strike, option.LogMoneyness, option.StdDev, option.Sign, out var delta);
            tokens -= isHedged ? position.Amount * delta : 0;
        }

        var margin = new DeriveMargin(grid with { NakedShorts = default });
        var market = new DeriveMarket(price, new[] { new DeriveExpiry(0, options.Length, years, price) }, options);
        var worst = new Vec[1];
        margin.Price(market);
        Holding[] holdings = [.. held.Select((position, contract) => new Holding(contract, position.Amount))];
        margin.Compute(market, holdings, [new DeriveAccount(tokens * price, 0, 0)], worst, new Vec[1]);
        return worst[0][0];
    }
}
