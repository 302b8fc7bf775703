namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/markets.txt.
/// </summary>
public class MertonCumulantsTests
{
    [Fact]
    public void One_day_has_the_cumulants_of_the_closed_form()
    {
        var day = MertonCumulants.Compute(
            1.0 / 365, drift: 0, volatility: 0.7, intensity: 12, mean: -0.03, deviation: 0.07);

        ReferenceCases.Check("E10", day.First, day.Second, day.Skewness, day.ExcessKurtosis);
    }

    [Fact]
    public void Without_jumps_the_return_is_normal() =>
        Gen.Select(Gen.Double[0, 5], Gen.Double[-2, 2], Gen.Double[0.01, 3]).Sample((years, drift, volatility) =>
        {
            var normal = MertonCumulants.Compute(years, drift, volatility, intensity: 0, mean: -0.1, deviation: 0.2);
            Assert.Equal((drift - volatility * volatility / 2) * years, normal.First, 1e-12);
            Assert.Equal(volatility * volatility * years, normal.Second, 1e-12);
            Assert.Equal((0.0, 0.0), (normal.Third, normal.Fourth));
        });

    [Fact]
    public void Cumulants_of_consecutive_periods_add_up()
    {
        var a = At(0.2);
        var b = At(0.7);
        var both = At(0.9);

        Assert.Equal(a.First + b.First, both.First, 1e-14);
        Assert.Equal(a.Second + b.Second, both.Second, 1e-14);
        Assert.Equal(a.Third + b.Third, both.Third, 1e-14);
        Assert.Equal(a.Fourth + b.Fourth, both.Fourth, 1e-14);

        static Cumulants At(double years) => MertonCumulants.Compute(
            years, drift: 0.1, volatility: 0.7, intensity: 46.4, mean: -0.00556, deviation: 0.0975);
    }
}
