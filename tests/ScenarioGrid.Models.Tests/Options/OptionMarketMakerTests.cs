using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Options;

namespace ScenarioGrid.Models.Tests.Options;

public class OptionMarketMakerTests
{
    private const double Day = 86_400;

    private static readonly OptionMarketMaker.Parameters TwoExpiries = new()
    {
        Book = new() { Expiries = new(2), Strikes = new(2), Tenor = new(Day), StrikeSpacing = new(0.5) },
        QuoteSize = new(2e6), RefillTime = new(Day / 24),
    };

    [Fact]
    public void Quotes_match_the_Black_Scholes_values()
    {
        var (maker, _) = Run(TwoExpiries);
        for (var c = 0; c < 4; c++)
        {
            // The contracts are a put and a call for one day, followed by the same for two days. Interest is zero.
            var years = c < 2 ? 1 / 365.0 : 2 / 365.0;
            var callPutSign = c % 2 == 0 ? -1 : 1;
            var expected = OptionGreeks.Compute(2000, Value(maker.Book.Strike, c), years, 0.8, 0, 0, callPutSign);
            Assert.Equal(expected.Value[0], Value(maker.Mark, c), 1e-9);
            Assert.Equal(expected.Delta[0], Value(maker.Delta, c), 1e-12);
            Assert.Equal(expected.Gamma[0] * 2000, Value(maker.RelativeGamma, c), 1e-9);
            Assert.Equal(expected.Vega[0], Value(maker.Vega, c), 1e-9);

            // The fee is 3 basis points of the price, and the spread is 1.5 % of the volatility of 80 %.
            Assert.Equal(2000 * 0.0003 + 0.015 * 0.8 * expected.Vega[0], Value(maker.Cost, c), 1e-9);
        }
    }

    [Fact]
    public void A_traded_quote_is_replenished_over_time()
    {
        var (maker, harness) = Run(TwoExpiries);
        harness.Set(maker.Orders, 1, -600).Step();
        Assert.Equal([1000, 400, 1000, 1000], Rows(maker.Offered), (a, b) => Math.Abs(a - b) < 1e-9);
        harness.Set(maker.Orders, 0).Step();
        Assert.Equal(1000 - 600 * Math.Exp(-1), Value(maker.Offered, 1), 1e-9);
    }

    [Fact]
    public void Quoted_sizes_shrink_in_a_crisis()
    {
        var (maker, harness) = Run(TwoExpiries);
        harness.Set(maker.MarketStress, 2).Step(100);
        Assert.Equal(500, Value(maker.Offered, 0), 1e-3);
    }

    [Fact]
    public void An_expired_option_is_settled_and_relisted()
    {
        var (maker, harness) = Run(TwoExpiries);
        var strike = Value(maker.Book.Strike, 0);
        harness.Set(maker.MarketPrice, 1000).Step(24);
        Assert.Equal([1, 1, 0, 0], Rows(maker.HasExpired));
        Assert.Equal(strike - 1000, Value(maker.SettlementValue, 0), 1e-9);
        Assert.Equal(strike / 2, Value(maker.Book.Strike, 0), 1e-9);
        harness.Step();
        Assert.Equal([0, 0, 0, 0], Rows(maker.HasExpired));
    }

    private static double Value(Lane lane, int row) => lane.Row(row)[0];

    private static double[] Rows(Lane lane) => [.. Enumerable.Range(0, lane.Rows).Select(row => Value(lane, row))];

    /// <summary>Starts a market maker at a price of 2000 with a flat volatility of 80 %.</summary>
    private static (OptionMarketMaker Maker, Harness Harness) Run(OptionMarketMaker.Parameters p)
    {
        var maker = new OptionMarketMaker(p);
        var smile = maker.Book.Smile;
        var harness = new Harness(maker, paths: 8, seconds: 3600).Set(maker.MarketPrice, 2000)
            .Set(maker.MarketStress, 1).Set(smile.CurrentVariance, 0.64).Set(smile.LongRunVariance, 0.64)
            .Set(smile.ReversionSpeed, 1).Set(smile.Fading, 1).Set(smile.Decay, 0.1);
        return (maker, harness.Start());
    }
}
