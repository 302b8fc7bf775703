using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Tests.Reporting.Formatting;

public class QuantityFormatterTests
{
    [Fact]
    public void Amounts_are_rounded_to_two_significant_digits()
    {
        Assert.Equal("2.4M USD", QuantityFormatter.Format(2_412_345, Usd.Info));
        Assert.Equal("520k USD", QuantityFormatter.Format(522_500, Usd.Info));
        Assert.Equal("64 %", QuantityFormatter.Format(0.6357, Fraction.Info));
        Assert.Equal("99.97 %", QuantityFormatter.Format(0.9997, Fraction.Info));
        Assert.Equal("15 minutes", QuantityFormatter.Format(912, Second.Info));
        Assert.Equal("2.8 days", QuantityFormatter.Format(243_000, Second.Info));
        Assert.Equal("300 milliseconds", QuantityFormatter.Format(0.3, Second.Info));
        Assert.Equal("1.1 seconds", QuantityFormatter.Format(1.1, Second.Info));
    }

    [Fact]
    public void Durations_in_settings_are_exact_and_spelled_out()
    {
        Assert.Equal("1 day", QuantityFormatter.FormatDuration(86_400));
        Assert.Equal("54 hours", QuantityFormatter.FormatDuration(54 * 3600));
        Assert.Equal("90 minutes", QuantityFormatter.FormatDuration(5400));
    }

    [Fact]
    public void Close_values_get_enough_digits_to_differ() =>
        Assert.Equal(("2.41M USD", "2.44M USD"), QuantityFormatter.FormatPair(2_410_000, 2_440_000, Usd.Info));
}
