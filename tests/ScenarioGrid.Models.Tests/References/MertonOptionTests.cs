namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/markets.txt.
/// </summary>
public class MertonOptionTests
{
    [Theory]
    [InlineData("E1", 80, 0.10, 1, 0.25)]
    [InlineData("E2", 90, 0.25, 1, 0.25)]
    [InlineData("E3", 100, 0.50, 1, 0.25)]
    public void Calls_from_Haugs_table_match_the_high_precision_values(
        string row, double strike, double years, double intensity, double share) =>
        ReferenceCases.Check(row, PriceHaugCase(strike, years, intensity, share));

    /// <summary>
    /// Source: Haug, "Option pricing formulas" (1998), page 9, as corrected in QuantLib, test-suite/jumpdiffusion.cpp.
    /// The share is the part of the variance that comes from jumps.
    /// </summary>
    [Theory]
    [InlineData(80, 0.10, 1, 0.25, 20.67)]
    [InlineData(90, 0.25, 1, 0.25, 12.74)]
    [InlineData(100, 0.50, 1, 0.25, 8.95)]
    [InlineData(80, 0.25, 5, 0.25, 21.70)]
    [InlineData(100, 0.10, 5, 0.50, 3.39)]
    [InlineData(110, 0.25, 1, 0.75, 1.69)]
    [InlineData(120, 0.50, 10, 0.75, 2.23)]
    public void Calls_match_the_printed_values_of_Haugs_table(
        double strike, double years, double intensity, double share, double expected) =>
        Assert.Equal(expected, PriceHaugCase(strike, years, intensity, share), 1e-2);

    [Theory]
    [InlineData("E4", 100, 100, 1, 0.05, 0.2, 1, -0.1, 0.15)]
    [InlineData("E5", 2000, 1800, 30.0 / 365, 0, 0.7, 12, -0.03, 0.07)]
    public void Calls_match_the_high_precision_values(
        string row, double spot, double strike, double years, double rate, double volatility, double intensity,
        double mean, double deviation) => ReferenceCases.Check(
            row, MertonOption.Call(spot, strike, years, rate, volatility, intensity, mean, deviation));

    [Fact]
    public void A_call_lies_between_its_forward_value_and_the_spot() =>
        Gen.Select(Gen.Double[0.2, 5], Gen.Double[0, 2], Gen.Double[0, 2], Gen.Double[0, 100], Gen.Double[-0.3, 0.3],
            Gen.Double[0, 0.3]).Sample((strike, years, volatility, intensity, mean, deviation) =>
        {
            var call = MertonOption.Call(spot: 1, strike, years, rate: 0.03, volatility, intensity, mean, deviation);
            Assert.InRange(call, Math.Max(0, 1 - strike * Math.Exp(-0.03 * years)) - 1e-12, 1 + 1e-12);
        });

    [Fact]
    public void Put_call_parity_holds()
    {
        var call = MertonOption.Call(
            spot: 100, strike: 110, years: 0.5, rate: 0.05, volatility: 0.3, intensity: 5, mean: -0.1, deviation: 0.2);
        var put = MertonOption.Put(
            spot: 100, strike: 110, years: 0.5, rate: 0.05, volatility: 0.3, intensity: 5, mean: -0.1, deviation: 0.2);

        Assert.Equal(100 - 110 * Math.Exp(-0.025), call - put, 1e-12);
    }

    [Fact]
    public void Frequent_small_jumps_approximate_a_diffusion()
    {
        var jumps = MertonOption.Call(
            spot: 100,
            strike: 105,
            years: 0.5,
            rate: 0.02,
            volatility: 0,
            intensity: 1200,
            mean: 0,
            0.5 / Math.Sqrt(1200));
        var diffusion = MertonOption.Call(
            spot: 100, strike: 105, years: 0.5, rate: 0.02, volatility: 0.5, intensity: 0, mean: 0, deviation: 0);

        Assert.Equal(diffusion, jumps, 0.01 * diffusion);
    }

    [Fact]
    public void Too_many_expected_jumps_are_rejected() =>
        Assert.Throws<ArgumentOutOfRangeException>(() => MertonOption.Call(100, 100, 1, 0, 0.5, 701, 0, 0.1));

    private static double PriceHaugCase(double strike, double years, double intensity, double share)
    {
        const double TotalVolatility = 0.25;
        var deviation = Math.Sqrt(share * TotalVolatility * TotalVolatility / intensity);
        var volatility = TotalVolatility * Math.Sqrt(1 - share);
        return MertonOption.Call(
            100, strike, years, 0.08, volatility, intensity, -deviation * deviation / 2, deviation);
    }
}
