using ScenarioGrid.Models.Parts.Options;

namespace ScenarioGrid.Models.Tests.Parts.Options;

public class OptionBookTests
{
    private const double Day = 86_400;

    private static readonly OptionBookParameters TwoExpiries = new()
    {
        Expiries = new(2), Strikes = new(4), Tenor = new(7 * Day), StrikeSpacing = new(0.1),
    };

    [Fact]
    public void Puts_are_listed_below_the_price_and_calls_above_it()
    {
        var (book, harness) = Book(TwoExpiries);
        book.Open(harness.Tick, i: 0, price: 2000);
        Assert.Equal(8, book.Contracts);
        Assert.Equal([-1, -1, 1, 1], Enumerable.Range(4, 4).Select(book.CallPutSign));

        // The lowest strike of the two-week expiry is 1.5 steps of 0.1 below the price.
        Assert.Equal(2000 * Math.Exp(-0.15 * Math.Sqrt(14 / 30.0)), book.Strike[4, 0][0], 1e-9);
        Assert.True(book.Strike[2, 0][0] > 2000 && book.Delta[2, 0][0] is > 0 and < 0.5 && book.Delta[1, 0][0] < 0);
    }

    /// <summary>The tenors are one and two weeks. After a week, the first expiry is settled and relisted.</summary>
    [Fact]
    public void An_expiry_settles_at_its_payoff_and_is_relisted()
    {
        var (book, harness) = Book(TwoExpiries);
        book.Open(harness.Tick, i: 0, price: 2000);
        for (var day = 0; day < 7; day++)
        {
            harness.Step();
            book.Begin(TickOnDay(day));
            Assert.Equal(day == 6, book.Ends(0));
            Assert.False(book.Ends(1));
            Assert.Equal((day == 6 ? 7 : 6 - day) / 365.0, book.YearsToExpiry(0), 1e-12);
        }

        book.Settle(i: 0, expiry: 0, price: 1000);
        Assert.Equal(book.Strike[0, 0][0] - 1000, book.Mark[0, 0][0], 1e-9);
        Assert.Equal(0, book.Mark[3, 0][0]);
    }

    [Fact]
    public void A_roll_two_days_before_expiry_pays_the_market_value()
    {
        var (book, harness) = Book(TwoExpiries with { RollTime = new(2 * Day) });
        book.Open(harness.Tick, i: 0, price: 2000);
        book.Begin(TickOnDay(4));
        Assert.True(book.Ends(0));
        book.Settle(i: 0, expiry: 0, price: 1990);
        var intrinsic = Math.Max(book.Strike[1, 0][0] - 1990, 0);
        Assert.True(book.Mark[1, 0][0] > intrinsic + 1);
    }

    /// <summary>Returns a tick of a run of 100 days on 8 paths.</summary>
    private static Tick TickOnDay(int day) => new(day, 100, Day, 0, 8, default, default);

    private static (OptionBook Book, Harness Harness) Book(OptionBookParameters p)
    {
        var book = new OptionBook(p);
        var smile = book.Smile;
        var harness = book.CreateHarness().Set(smile.CurrentVariance, 0.64).Set(smile.LongRunVariance, 0.64)
            .Set(smile.ReversionSpeed, 1).Set(smile.Fading, 365).Set(smile.Curvature, 0.65)
            .Set(smile.Skew, -0.37).Set(smile.Decay, 0.09);
        return (book, harness);
    }
}
