using ScenarioGrid.Models.Formulas.Risk;

namespace ScenarioGrid.Models.Tests.Formulas.Risk;

public class MintSpiralTests
{
    [Fact]
    public void The_price_change_satisfies_the_clearing_equation() => Gen.Double[0, 0.36].Sample(q =>
    {
        var z = Fall(q);
        Assert.InRange(z, -1, 0);
        Assert.Equal(-q * Math.Exp(-z), z, 1e-13);
    });

    [Fact]
    public void Damped_iteration_finds_the_same_price() => Gen.Double[0, 0.25].Sample(q =>
    {
        var z = 0.0;
        for (var n = 0; n < 200; n++)
        {
            z = 0.5 * z - 0.5 * q * Math.Exp(-z);
        }

        Assert.Equal(z, Fall(q), 1e-12);
    });

    [Fact]
    public void The_price_falls_by_at_most_a_factor_of_e()
    {
        Assert.Equal(-1, Fall(MintSpiral.MaxPressure), 1e-5);
        Assert.Equal(Fall(MintSpiral.MaxPressure), Fall(5));
        Assert.Equal(0, Fall(0));
    }

    private static double Fall(double q) => MintSpiral.LogPriceChange(q)[0];
}
