using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Tests.Reporting.Formatting;

public class SpokenTests
{
    [Fact]
    public void Amounts_are_rounded_as_a_person_rounds_them()
    {
        Assert.Equal("2.4M USD", Spoken.Text(2_412_345, Usd.Info));
        Assert.Equal("520k USD", Spoken.Text(522_500, Usd.Info));
        Assert.Equal("64 %", Spoken.Text(0.6357, Fraction.Info));
        Assert.Equal("99.97 %", Spoken.Text(0.9997, Fraction.Info));
        Assert.Equal("15 minutes", Spoken.Text(912, Second.Info));
        Assert.Equal("2.8 days", Spoken.Text(243_000, Second.Info));
        Assert.Equal("300 milliseconds", Spoken.Text(0.3, Second.Info));
        Assert.Equal("1.1 seconds", Spoken.Text(1.1, Second.Info));
    }

    [Fact]
    public void Settings_in_time_are_exact_and_in_words()
    {
        Assert.Equal("1 day", Spoken.Time(86_400));
        Assert.Equal("54 hours", Spoken.Time(54 * 3600));
        Assert.Equal("90 minutes", Spoken.Time(5400));
    }

    [Fact]
    public void Two_values_that_differ_are_told_apart() =>
        Assert.Equal(("2.41M USD", "2.44M USD"), Spoken.Pair(2_410_000, 2_440_000, Usd.Info));
}
