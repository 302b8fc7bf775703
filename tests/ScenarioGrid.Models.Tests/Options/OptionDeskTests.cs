using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Options;
using ScenarioGrid.Models.Tests.Kernel;

namespace ScenarioGrid.Models.Tests.Options;

public class OptionDeskTests
{
    private const double Day = 86_400;

    private static readonly OptionDesk.Parameters Flat = new()
    {
        Book = new() { Expiries = new(2), Strikes = new(2), Tenor = new(Day), StrikeSpacing = new(0.5) },
        QuoteSize = new(2e6), RefillTime = new(Day / 24),
    };

    [Fact]
    public void It_quotes_what_black_and_scholes_say()
    {
        var (desk, _) = Run(Flat);
        for (var c = 0; c < 4; c++)
        {
            var expected = OptionGreeks.Of(2000, Value(desk.Book.Strike, c), c < 2 ? 1 / 365.0 : 2 / 365.0, 0.8, 0, 0,
                c % 2 == 0 ? -1 : 1);
            Assert.Equal(expected.Value[0], Value(desk.Mark, c), 1e-9);
            Assert.Equal(expected.Delta[0], Value(desk.Delta, c), 1e-12);
            Assert.Equal(expected.Gamma[0] * 2000, Value(desk.Bend, c), 1e-9);
            Assert.Equal(expected.Vega[0], Value(desk.Vega, c), 1e-9);
            Assert.Equal(2000 * 0.0003 + 0.015 * 0.8 * expected.Vega[0], Value(desk.Cost, c), 1e-9);
        }
    }

    [Fact]
    public void What_was_taken_is_offered_again_in_time()
    {
        var (desk, harness) = Run(Flat);
        harness.Set(desk.Orders, 1, -600).Step();
        Assert.Equal([1000, 400, 1000, 1000], Rows(desk.Offered), (a, b) => Math.Abs(a - b) < 1e-9);
        harness.Set(desk.Orders, 0).Step();
        Assert.Equal(1000 - 600 * Math.Exp(-1), Value(desk.Offered, 1), 1e-9);
    }

    [Fact]
    public void In_a_crisis_fewer_are_offered()
    {
        var (desk, harness) = Run(Flat);
        harness.Set(desk.MarketStress, 2).Step(100);
        Assert.Equal(500, Value(desk.Offered, 0), 1e-3);
    }

    [Fact]
    public void An_option_that_ends_is_paid_and_listed_anew()
    {
        var (desk, harness) = Run(Flat);
        var strike = Value(desk.Book.Strike, 0);
        harness.Set(desk.MarketPrice, 1000).Step(24);
        Assert.Equal([1, 1, 0, 0], Rows(desk.HasEnded));
        Assert.Equal(strike - 1000, Value(desk.Paid, 0), 1e-9);
        Assert.Equal(strike / 2, Value(desk.Book.Strike, 0), 1e-9);
        harness.Step();
        Assert.Equal([0, 0, 0, 0], Rows(desk.HasEnded));
    }

    private static double Value(Lane lane, int row) => lane.Row(row)[0];

    private static double[] Rows(Lane lane) => [.. Enumerable.Range(0, lane.Rows).Select(row => Value(lane, row))];

    /// <summary>A desk at a price of 2000 and one volatility of 80 % for all.</summary>
    private static (OptionDesk Desk, Harness Harness) Run(OptionDesk.Parameters p)
    {
        var desk = new OptionDesk(p);
        var smile = desk.Book.Smile;
        var harness = new Harness(desk, 8, 3600).Set(desk.MarketPrice, 2000).Set(desk.MarketStress, 1)
            .Set(smile.Now, 0.64).Set(smile.Later, 0.64).Set(smile.Return, 1).Set(smile.Fading, 1)
            .Set(smile.Decay, 0.1);
        return (desk, harness.Start());
    }
}
