using ScenarioGrid.Models.Formulas.Risk;

namespace ScenarioGrid.Models.Tests.Formulas.Risk;

public class MintSpiralTests
{
    [Fact]
    public void The_price_change_satisfies_the_clearing_equation() => Gen.Double[0, 0.36].Sample(pressure =>
    {
        var z = LogPriceChange(pressure);
        Assert.InRange(z, -1, 0);
        Assert.Equal(-pressure * Math.Exp(-z), z, 1e-13);
    });

    [Fact]
    public void Damped_iteration_finds_the_same_price() => Gen.Double[0, 0.25].Sample(pressure =>
    {
        var z = 0.0;
        for (var n = 0; n < 200; n++)
        {
            z = 0.5 * z - 0.5 * pressure * Math.Exp(-z);
        }

        Assert.Equal(z, LogPriceChange(pressure), 1e-12);
    });

    [Fact]
    public void The_price_falls_by_at_most_a_factor_of_e()
    {
        Assert.Equal(-1, LogPriceChange(MintSpiral.MaxPressure), 1e-5);
        Assert.Equal(LogPriceChange(MintSpiral.MaxPressure), LogPriceChange(5));
        Assert.Equal(0, LogPriceChange(0));
    }

    private static double LogPriceChange(double pressure) => MintSpiral.LogPriceChange(pressure)[0];
}
