using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Models.Tests.Lending.Parts;

/// <summary>
/// Tests of the interest rate curves of Aave and Compound v3 (Comet). Reference cases are in
/// src/ScenarioGrid.Models/References/lending.txt.
/// </summary>
public class RateCurveTests
{
    /// <summary>Aave v3 rateStrategyStableOne.</summary>
    private static readonly RateCurve StableOne = new(Base: 0, Kink: 0.9, Slope: 0.04, SlopeHigh: 0.6);

    /// <summary>Aave v3 rateStrategyStableTwo.</summary>
    private static readonly RateCurve StableTwo = new(Base: 0, Kink: 0.8, Slope: 0.04, SlopeHigh: 0.75);

    /// <summary>Aave v3 rateStrategyVolatileOne.</summary>
    private static readonly RateCurve VolatileOne = new(Base: 0, Kink: 0.45, Slope: 0.07, SlopeHigh: 3);

    [Fact]
    public void Aave_stablecoin_rates_are_as_published()
    {
        double[] utilisations = [0.8, 0.9, 1];
        var rules = new LoanRules(Threshold: 0.8, LoanToValue: 0.75, PenaltyPerDebt: 0, StableTwo)
        {
            ReserveFactor = 0.1,
        };
        var borrowRates = utilisations.Select(u => StableTwo.At(u)[0]);
        var supplyRates = utilisations.Select(u => rules.SupplyRateAt(u, StableTwo.At(u))[0]);
        ReferenceCases.Check("C1", [.. borrowRates, .. supplyRates]);
    }

    [Fact]
    public void Aave_volatile_rates_are_as_computed() =>
        ReferenceCases.Check("C2", VolatileOne.At(0.7)[0], VolatileOne.At(0.95)[0]);

    // Aave compounds every second, using the first three terms of the binomial expansion.
    [Fact]
    public void A_year_compounds_as_the_cubic_binomial() => ReferenceCases.Check("C3",
        [.. new[] { 0.05, 0.20, 0.79 }.Select(r => 1 + RateCurve.Growth(r, Tick.SecondsPerYear)[0])]);

    // The curve parameters are those of Comet's own tests (unverified).
    [Fact]
    public void Comet_test_rates_are_as_published()
    {
        var supply = RateCurve.Comet(rateBase: 0, kink: 0.8, low: 0.04, high: 0.4);
        var borrow = RateCurve.Comet(rateBase: 0.01, kink: 0.8, low: 0.05, high: 0.3);
        ReferenceCases.Check("C4", supply.At(0.1)[0], supply.At(0.9)[0], borrow.At(0.1)[0], borrow.At(0.9)[0]);
    }

    // These are the rate curves of Compound v3 USDC on mainnet.
    [Fact]
    public void Comet_dollar_rates_are_as_configured()
    {
        var borrow = RateCurve.Comet(rateBase: 0.015, kink: 0.8, low: 0.035, high: 0.25);
        var supply = RateCurve.Comet(rateBase: 0, kink: 0.8, low: 0.0325, high: 0.4);
        ReferenceCases.Check("C5", borrow.At(0.85)[0], borrow.At(0.95)[0], supply.At(0.85)[0], supply.At(0.95)[0]);
    }

    [Fact]
    public void The_stable_one_curve_has_its_kink_at_ninety_percent()
    {
        Assert.Equal(0.04, StableOne.At(0.9)[0], 1e-15);
        Assert.Equal(0.34, StableOne.At(0.95)[0], 1e-13);
        Assert.Equal(0.64, StableOne.At(1)[0], 1e-13);
    }

    [Fact]
    public void Compounding_lies_between_simple_and_continuous_interest() =>
        Gen.Select(Gen.Double[0.0, 3], Gen.Double[1.0, Tick.SecondsPerYear]).Sample((rate, seconds) =>
        {
            var growth = RateCurve.Growth(rate, seconds)[0];
            var simple = rate * seconds / Tick.SecondsPerYear;
            Assert.InRange(growth, simple * (1 - 1e-15), Math.Exp(simple) - 1 + 1e-12);
        });

    [Fact]
    public void Rates_never_fall_as_utilisation_rises() =>
        Gen.Select(Gen.Double[0.0, 1], Gen.Double[0.0, 1], Gen.Double[0.05, 0.99]).Sample((a, b, kink) =>
        {
            var low = Math.Min(a, b);
            var high = Math.Max(a, b);
            var curve = new RateCurve(Base: 0.01, kink, Slope: 0.04, SlopeHigh: 0.75);
            Assert.True(curve.At(low)[0] <= curve.At(high)[0] + 1e-15);
        });

    [Fact]
    public void A_flat_rate_is_the_same_at_any_utilisation() => Gen.Double[0.0, 1]
        .Sample(utilisation => Assert.Equal(0.04, RateCurve.Flat(0.04).At(utilisation)[0], 1e-15));

    [Fact]
    public void The_Comet_factory_uses_slopes_per_unit_of_utilisation() =>
        Gen.Select(Gen.Double[0.0, 1], Gen.Double[0.05, 0.95]).Sample((utilisation, kink) =>
        {
            var expected = 0.01 + 0.05 * Math.Min(utilisation, kink) + 0.3 * Math.Max(utilisation - kink, 0);
            Assert.Equal(expected, RateCurve.Comet(0.01, kink, 0.05, 0.3).At(utilisation)[0], 1e-15);
        });
}
