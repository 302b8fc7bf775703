using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Tests.Reporting.Formatting;

public class QuantityFormatterTests
{
    [Fact]
    public void Amounts_are_rounded_as_a_person_rounds_them()
    {
        Assert.Equal("2.4M USD", QuantityFormatter.Text(2_412_345, Usd.Info));
        Assert.Equal("520k USD", QuantityFormatter.Text(522_500, Usd.Info));
        Assert.Equal("64 %", QuantityFormatter.Text(0.6357, Fraction.Info));
        Assert.Equal("99.97 %", QuantityFormatter.Text(0.9997, Fraction.Info));
        Assert.Equal("15 minutes", QuantityFormatter.Text(912, Second.Info));
        Assert.Equal("2.8 days", QuantityFormatter.Text(243_000, Second.Info));
        Assert.Equal("300 milliseconds", QuantityFormatter.Text(0.3, Second.Info));
        Assert.Equal("1.1 seconds", QuantityFormatter.Text(1.1, Second.Info));
    }

    [Fact]
    public void Settings_in_time_are_exact_and_in_words()
    {
        Assert.Equal("1 day", QuantityFormatter.Time(86_400));
        Assert.Equal("54 hours", QuantityFormatter.Time(54 * 3600));
        Assert.Equal("90 minutes", QuantityFormatter.Time(5400));
    }

    [Fact]
    public void Two_values_that_differ_are_told_apart() =>
        Assert.Equal(("2.41M USD", "2.44M USD"), QuantityFormatter.Pair(2_410_000, 2_440_000, Usd.Info));
}
