using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Markets;
using ScenarioGrid.Models.Oracles;
using ScenarioGrid.Models.Parts.Options;

namespace ScenarioGrid.Models.Tests.Oracles;

public class VolatilitySurfaceTests
{
    private const double Day = 86_400;

    [Fact]
    public void The_surface_reflects_the_market_at_the_last_publication()
    {
        var surface = new VolatilitySurface(new() { Premium = new(0), Interval = new(600) });
        var harness = Run(surface, seconds: 60).Start();
        Assert.Equal(0.8, surface.MonthVolatility.Span[0], 1e-12);

        harness.Set(surface.MarketCurrentVariance, 2.56).Step(9);
        Assert.Equal((0.64, 2.56), (surface.CurrentVariance.Span[0], surface.PresentVariance.Span[0]));
        Assert.InRange(surface.MonthVolatility.Span[0], 1.4, 1.6);
        harness.Step();
        Assert.Equal(2.56, surface.CurrentVariance.Span[0]);

        harness.Set(surface.MarketCurrentVariance, 0.64).Set(surface.Halted, 1).Step(10);
        Assert.Equal((2.56, 0.64), (surface.CurrentVariance.Span[0], surface.PresentVariance.Span[0]));
    }

    /// <summary>
    /// The volatility is 1.8 times its usual level for one day on average, which is a thirtieth of the option's life.
    /// </summary>
    [Fact]
    public void A_one_day_shock_has_little_effect_on_a_one_month_option()
    {
        var surface = new VolatilitySurface(new() { Premium = new(0), Interval = new(60), ShockTime = new(Day) });
        Run(surface, seconds: 60).Start().Set(surface.MarketStress, 1.8).Step();
        Assert.Equal(0.64 * 2.24, surface.VarianceAdded.Span[0], 1e-12);
        Assert.Equal(Math.Sqrt(0.64 * (1 + 2.24 / 30)), surface.MonthVolatility.Span[0], 1e-6);
    }

    /// <summary>A log price that falls at the rate r for the time t lies r m (1 - exp(-t / m)) below its average.
    /// </summary>
    [Theory]
    [InlineData(1)]
    [InlineData(96)]
    public void A_steady_fall_adds_the_same_variance_at_any_tick(int ticks)
    {
        var surface = new VolatilitySurface(new());
        var harness = Run(surface, seconds: 2 * Day / ticks).Start();
        for (var tick = 1; tick <= ticks; tick++)
        {
            harness.Set(surface.MarketPrice, 100 * Math.Exp(-0.2 * tick / ticks)).Step();
        }

        var fall = 0.1 * 4 * (1 - Math.Exp(-0.5));
        Assert.Equal(25 * fall * fall, surface.VarianceAdded.Span[0], 1e-12);
    }

    [Theory]
    [InlineData(150, 1, 0)]
    [InlineData(1, 1, 25 * 0.7 * 0.7)]
    [InlineData(99, 2, 3 * 0.64)]
    public void A_rally_adds_nothing_and_a_fall_adds_a_bounded_variance_that_overlaps_with_a_shock(
        double price, double stress, double expected)
    {
        var surface = new VolatilitySurface(new() { Premium = new(0) });
        Run(surface, seconds: 300).Start().Set(surface.MarketPrice, price).Set(surface.MarketStress, stress).Step();
        Assert.Equal(expected, surface.VarianceAdded.Span[0], 1e-12);
    }

    [Fact]
    public void A_fall_during_a_halt_reaches_the_surface_afterwards_and_then_fades()
    {
        var surface = new VolatilitySurface(new());
        var harness = Run(surface, seconds: 3600).Start().Set(surface.Halted, 1).Set(surface.MarketPrice, 80).Step();
        Assert.Equal(0, surface.VarianceAdded.Span[0]);

        harness.Set(surface.Halted, 0).Step();
        var added = surface.VarianceAdded.Span[0];
        Assert.InRange(added, 1.2, 1.25);

        harness.Step(48);
        Assert.Equal(added / Math.E, surface.VarianceAdded.Span[0], 1e-12);
    }

    [Fact]
    public void A_fitted_surface_stays_at_its_quotes_whatever_the_variance_of_the_market()
    {
        var quotes = new FittedSurface(0.3, 0.5, 10, -0.3, 1, 0.4);
        var surface = new VolatilitySurface(new() { Quotes = quotes, Premium = new(0), Interval = new(60) });
        var harness = Run(surface, seconds: 60).Start();
        Assert.Equal(quotes.VolatilityAt(30 / 365.0, 0), surface.MonthVolatility.Span[0], 1e-12);
        harness.Set(surface.MarketCurrentVariance, 4 * 0.64).Set(surface.MarketLongRunVariance, 2 * 0.64).Step();
        Assert.Equal(quotes.VolatilityAt(30 / 365.0, 0), surface.MonthVolatility.Span[0], 1e-12);
    }

    /// <summary>
    /// Three quarters of the variance are missing, with a time constant of 15 days. That is 43.2 % of a month on
    /// average, so the month keeps 67.6 % of its variance and 82.2 % of its volatility.
    /// </summary>
    [Fact]
    public void Half_the_volatility_lowers_a_flat_surface_until_the_shock_ends()
    {
        var surface = new VolatilitySurface(new() { Premium = new(0) });
        var harness = Run(surface, seconds: 300).Start().Set(surface.MarketStress, 0.5).Step();
        Assert.Equal(0.822 * 0.8, surface.MonthVolatility.Span[0], 1e-3);

        harness.Set(surface.MarketStress, 1).Step();
        Assert.Equal(0.8, surface.MonthVolatility.Span[0], 1e-12);
    }

    [Theory]
    [InlineData(0.2, 1.5)]
    [InlineData(1.5, 0.2)]
    public void Total_variance_grows_with_the_expiry_even_if_a_shock_stops_the_market(double near, double far)
    {
        var quotes = new FittedSurface(near, far, 300, -0.3, 1, 0.4);
        var surface = new VolatilitySurface(new() { Quotes = quotes });
        Run(surface, seconds: 300).Start().Set(surface.MarketStress, 0).Step();

        var previous = 0.0;
        for (var years = 1e-9; years < 2; years *= 1.5)
        {
            var total = Ssvi.AtTheMoney(
                surface.CurrentVariance[0], surface.LongRunVariance[0], surface.VarianceReversionSpeed[0],
                surface.VarianceAdded[0], surface.ShockFading[0], years)[0];
            Assert.True(total > previous, $"The total variance falls from {previous} to {total} at {years} years.");
            previous = total;
        }
    }

    [Fact]
    public void A_smile_with_arbitrage_is_rejected() => Assert.Contains("above 2 the surface has arbitrage",
        Assert.Single(new VolatilitySurface.Parameters { Curvature = new(1.9) }.Check()).Message);

    /// <summary>Nothing is published or paid for while the chain is down.</summary>
    [Fact]
    public void Every_publication_costs_gas()
    {
        var surface = new VolatilitySurface(new() { Interval = new(120), PublicationGas = new(500_000) });
        var harness = Run(surface, seconds: 60)
            .Set(surface.GasCost.GasPrice, 20).Set(surface.GasCost.NativePrice, 3000);
        harness.Start().Step();
        Assert.Equal(0, surface.GasPaid.Span[0]);
        harness.Step();
        Assert.Equal(30, surface.GasPaid.Span[0], 1e-9);
        harness.Set(surface.ChainIsUp, 0).Set(surface.MarketCurrentVariance, 1).Step(2);
        Assert.Equal((0, 0.64 * 1.1), (surface.GasPaid.Span[0], surface.CurrentVariance.Span[0]));
    }

    /// <summary>
    /// Compares the smile with the implied volatilities of Heston option prices, for expiries from two days to three
    /// months and strikes within two standard deviations of the money.
    /// </summary>
    [Theory]
    [InlineData(2)]
    [InlineData(7)]
    [InlineData(30)]
    [InlineData(90)]
    public void A_smile_with_little_decay_is_close_to_that_of_the_Heston_market(double days)
    {
        var market = new HestonMarket.Parameters();
        var quoted = new VolatilitySurface.Parameters { Skew = new(-0.37), Curvature = new(0.65), Decay = new(0.09) };
        var years = days / 365;
        var option = new HestonOption(years, new(market.Variance.MeanReversion, market.Variance.VarianceMean,
            market.Variance.VolatilityOfVariance, market.Variance.Leverage), 0, default,
                market.Variance.InitialVariance);
        var atTheMoney = Ssvi.AtTheMoney(
            market.Variance.InitialVariance, market.Variance.VarianceMean, market.Variance.MeanReversion, 0, 365,
            years);
        var phi = quoted.Curvature / (LaneMath.Pow(atTheMoney, quoted.Decay)
            * LaneMath.Pow(1 + atTheMoney, 1 - quoted.Decay));
        var slice = new SmileSlice(atTheMoney, phi, quoted.Skew);
        for (var z = -2; z <= 2; z++)
        {
            var strike = Math.Exp(z * Math.Sqrt(atTheMoney[0]));
            var implied = ImpliedVolatility.ComputeStdDev(
                option.Price(1, strike, market.Variance.InitialVariance, z < 0 ? -1 : 1), 1, strike, z < 0 ? -1 : 1)[0];
            Assert.Equal(implied / Math.Sqrt(years),
                Math.Sqrt(slice.Variance(Math.Log(strike))[0] / years), 0.026);
        }
    }

    private static Harness Run(VolatilitySurface surface, double seconds) => new Harness(surface, seconds: seconds)
        .Set(surface.MarketCurrentVariance, 0.64).Set(surface.MarketLongRunVariance, 0.64)
        .Set(surface.MarketMeanReversion, 3).Set(surface.MarketStress, 1).Set(surface.MarketPrice, 100);
}
