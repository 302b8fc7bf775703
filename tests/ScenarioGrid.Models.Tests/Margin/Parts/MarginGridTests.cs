using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Margin.Parts;
using ScenarioGrid.Models.Parts.Options;

namespace ScenarioGrid.Models.Tests.Margin.Parts;

public class MarginGridTests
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
        Margin(MarginGrid.Create35(range: 0.16), ShortCalls, days: 14, price: 2000), 1e-6);

    /// <summary>
    /// The grid of the exchange Aevo moves the price by 10 and 20 %, and the volatility up by 50 and down by 25 points.
    /// </summary>
    [Fact]
    public void A_grid_supports_absolute_volatility_shifts()
    {
        StressPoint[] up = [.. new[] { -0.2, -0.1, 0, 0.1, 0.2 }.Select(move => new StressPoint(move, Volatility: 1))];
        var grid = new MarginGrid(up, new VolatilityMove(Up: 0, Down: 0, Added: 0.5));
        Assert.Equal(2126.4501622119, Margin(grid, ShortCalls, days: 14, price: 2000), 1e-6);
    }

    /// <summary>CME's SPAN margin with a range of 15 %. Its extreme moves have a weight of one third.</summary>
    [Fact]
    public void The_SPAN_margin_is_set_by_the_edge_of_its_price_range() =>
        Assert.Equal(1087.64750496, Margin(MarginGrid.Create16(range: 0.15), ShortCalls, days: 14, price: 2000), 1e-6);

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
        var regular = MarginGrid.Create35(range).Points.Take(27).ToArray();
        var grid = new MarginGrid(regular, new VolatilityMove(Up: 0.5, Down: 0.25, MinVolatility: 0.5));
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

    private static double Margin(MarginGrid grid, (double Sign, double Strike, double Volatility, double Amount)[] held,
        double days, double price, bool isHedged = false)
    {
        var book = new OptionBook(new() { Expiries = new(1), Strikes = new(2), Tenor = new(days * 86_400) });
        var smile = book.Smile;
        var harness = book.CreateHarness().Set(smile.CurrentVariance, 1).Set(smile.LongRunVariance, 1)
            .Set(smile.ReversionSpeed, 1).Set(smile.Fading, 1);
        book.Open(harness.Tick, 0, price);
        var amounts = new double[2];
        Vec tokens = isHedged ? 0 : 2;
        foreach (var (sign, strike, volatility, amount) in held)
        {
            var c = sign > 0 ? 1 : 0;
            book.Strike[c, 0] = strike;
            book.LogMoneyness[c, 0] = Math.Log(price / strike);
            book.StdDev[c, 0] = volatility * Math.Sqrt(days / 365);
            book.Mark[c, 0] = book.ValueAt(c, 0, price, 0, book.StdDev[c, 0]);
            amounts[c] = amount;
            var step = price * 1e-5;
            var slope = (book.ValueAt(c, 0, price + step, 1e-5, book.StdDev[c, 0]) - book.Mark[c, 0]) / step;
            tokens -= isHedged ? amount * slope : 0;
        }

        grid.Begin(book);
        var worst = new Vec[1];
        grid.ComputeWorstLosses(book, 0, price, [amounts], [tokens], worst);
        return worst[0][0];
    }
}
