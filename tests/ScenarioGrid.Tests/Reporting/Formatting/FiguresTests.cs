using System.Globalization;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Tests.Reporting.Formatting;

public class FiguresTests
{
    [Theory]
    [InlineData(1_962_000, 8e6, "$1.96M")]
    [InlineData(999_700, 8e6, "$1M")]
    [InlineData(7_999_000, 8e6, "$7.999M")]
    [InlineData(8_000_400, 8e6, "$8.0004M")]
    [InlineData(8e6, 8e6, "$8M")]
    [InlineData(1_234_600, 1_234_500, "$1.235M")]
    [InlineData(-53_749, 0, "-$53.7k")]
    [InlineData(1e-9, 100, "< $0.01")]
    [InlineData(1e-9, 0, "$1e-9")]
    public void An_amount_has_three_digits_unless_its_limit_needs_more(double value, double limit, string expected) =>
        Assert.Equal(expected, Figures.Format(value, Usd.Info, limit));

    [Theory]
    [InlineData(0.8446, 0.8504, "84.4 to 85.1 %")]
    [InlineData(0.844, 0.851, "84.4 to 85.1 %")]
    public void An_interval_is_rounded_outwards(double low, double high, string expected) =>
        Assert.Equal(expected, Figures.FormatInterval(new Estimate(0.8504, low, high, 0.001, 512), Fraction.Info, []));

    [Fact]
    public void A_printed_share_is_always_on_the_same_side_of_the_limit_as_the_value()
    {
        var random = new Random(1);
        for (var i = 0; i < 2000; i++)
        {
            var limit = random.Next(1, 9999) / 1e4;
            var value = limit * (1 + (random.NextDouble() - 0.5) * Math.Pow(10, -random.Next(1, 5)));
            var text = Figures.Format(value, Fraction.Info, limit);
            var shown = decimal.Parse(text[..^2], CultureInfo.InvariantCulture) / 100;
            Assert.True(shown.CompareTo((decimal)limit) == value.CompareTo(limit), $"{value} is {text}; limit {limit}");
        }
    }

    [Theory]
    [InlineData(0.9993, "0.9993")]
    [InlineData(0.999_97, "0.99997")]
    [InlineData(1.0002, "1.0002")]
    [InlineData(1.0143, "1.014")]
    [InlineData(1 - 1e-15, "1")]
    public void A_peg_or_a_health_factor_keeps_its_distance_from_one(double value, string expected)
    {
        Assert.Equal(expected, Figures.Format(value, Number.Info));
        Assert.Equal($"${expected}", Figures.FormatPrecise(value, UsdPerToken.Info));
    }

    [Fact]
    public void Close_values_get_enough_digits_to_differ() =>
        Assert.Equal(("$2.406M", "$2.414M"), Figures.FormatPair(2_406_000, 2_414_000, Usd.Info));

    [Theory]
    [InlineData(-0.01, "1 point")]
    [InlineData(0.0004, "0.04 points")]
    [InlineData(-4e-7, "1 in 2.5M")]
    [InlineData(double.NaN, "no data")]
    public void The_distance_between_shares_is_shown_however_small(double difference, string expected) =>
        Assert.Equal(expected, Figures.FormatDistance(difference, Fraction.Info));

    [Theory]
    [InlineData(50 * 3600, "50 h")]
    [InlineData(54 * 3600, "2.25 d")]
    [InlineData(130 * 60, "130 min")]
    [InlineData(3600, "1 h")]
    public void A_limit_on_a_duration_has_a_unit_in_which_it_is_short(double seconds, string expected) =>
        Assert.Equal(expected, Figures.FormatExact(seconds, Second.Info));

    [Fact]
    public void A_flow_of_money_and_its_limit_are_given_per_day()
    {
        Assert.Equal("$20M/d", Figures.FormatExact(20e6 / 86_400, UsdPerSecond.Info));
        Assert.Equal("$24M/d", Figures.Format(24e6 / 86_400, UsdPerSecond.Info, 20e6 / 86_400));
    }

    [Fact]
    public void Durations_and_shares_have_natural_units()
    {
        Assert.Equal("1.5 s", Figures.Format(1.5, Second.Info));
        Assert.Equal("5.1 d", Figures.Format(440_640, Second.Info));
        Assert.Equal("15.2 min", Figures.Format(912, Second.Info));
        Assert.Equal("0.04 %", Figures.Format(0.0004, Fraction.Info));
        Assert.Equal("93 %/yr", Figures.Format(0.93, Volatility.Info));
        Assert.Equal("99.97 %", Figures.Format(0.9997, Fraction.Info));
        Assert.Equal("1 in 2.5M", Figures.Format(4e-7, Fraction.Info));
        Assert.Equal("1 in 25k", Figures.Format(4e-5, Fraction.Info, 1e-6));
        Assert.Equal("-2.5 points", Figures.FormatChange(-0.025, Fraction.Info));
    }
}
