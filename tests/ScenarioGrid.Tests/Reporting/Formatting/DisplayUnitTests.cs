using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Tests.Reporting.Formatting;

public class DisplayUnitTests
{
    [Fact]
    public void The_unit_suits_the_largest_value()
    {
        Assert.Equal("M USD", DisplayUnit.Choose(Usd.Info, [1, -2.5e6]).Name);
        Assert.Equal("h", DisplayUnit.Choose(Second.Info, [60, 43_200]).Name);
        Assert.Equal("min", DisplayUnit.Choose(Second.Info, [5400]).Name);
        Assert.Equal("%", DisplayUnit.Choose(Fraction.Info, [0.83]).Name);
        Assert.Equal("bps", DisplayUnit.Choose(Fraction.Info, [0.0003]).Name);
        Assert.Equal("%/yr", DisplayUnit.Choose(Volatility.Info, [0.93]).Name);
        Assert.Equal("/yr", DisplayUnit.Choose(PerYear.Info, [0.93, 780]).Name);
        Assert.Equal("", DisplayUnit.Choose(null, [7]).Name);
    }

    [Fact]
    public void Finite_values_are_converted_and_others_become_null()
    {
        var unit = DisplayUnit.Choose(Usd.Info, [2.5e6]);
        Assert.Equal(-1.23457, unit.Convert(-1_234_567.8));
        Assert.Null(unit.Convert(double.PositiveInfinity));
        Assert.Null(unit.Convert(double.NaN));
        Assert.Equal("vaults.badDebt (M USD)", unit.Label("vaults.badDebt"));
        Assert.Equal("93 %/yr", QuantityFormat.Input(0.93, Volatility.Info));
        Assert.Equal("780 /yr", QuantityFormat.Input(780, PerYear.Info));
    }
}
