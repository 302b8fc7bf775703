using System.Globalization;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Tests.Engine.Yaml;

public class NumberTextTests
{
    [Theory]
    [InlineData("0", 0)]
    [InlineData("-0", 0)]
    [InlineData("0.80", 0.8)]
    [InlineData("+0.35", 0.35)]
    [InlineData("-12.5e-3", -0.0125)]
    [InlineData("1E+6", 1e6)]
    [InlineData("99999999999999999999", 1e20)]
    public void Plain_decimal_digits_are_a_number(string text, double expected)
    {
        var number = NumberText.ParseReal("vol", text);
        Assert.Null(number.Error);
        Assert.Equal(BitConverter.DoubleToInt64Bits(expected), BitConverter.DoubleToInt64Bits(number.Value));
    }

    [Theory]
    [InlineData("", 0)]
    [InlineData("010", 0)]
    [InlineData("-00.5", 0)]
    [InlineData("0x10", 1)]
    [InlineData("0o17", 1)]
    [InlineData("1_000", 1)]
    [InlineData("1,000", 1)]
    [InlineData("1:30", 1)]
    [InlineData("12.", 2)]
    [InlineData("1e", 1)]
    [InlineData("1e+", 1)]
    [InlineData(".5", 0)]
    [InlineData("+-5", 0)]
    [InlineData("--5", 0)]
    [InlineData("1 ", 1)]
    [InlineData("１９４", 0)]
    [InlineData("1９", 1)]
    [InlineData("٣", 0)]
    [InlineData("abc", 0)]
    public void Any_other_notation_is_a_format_error(string text, int offset) =>
        Assert.Equal(
            new Fault("NUMBER_FORMAT", "write plain decimal digits", offset), NumberText.ParseReal("vol", text).Error);

    [Theory]
    [InlineData(".nan")]
    [InlineData(".NaN")]
    [InlineData("nan")]
    [InlineData(".inf")]
    [InlineData("-.inf")]
    [InlineData("+.INF")]
    [InlineData("Infinity")]
    [InlineData("1e999")]
    [InlineData("-1e999")]
    public void Non_finite_numbers_are_reported_as_such(string text) =>
        Assert.Equal(new Fault("NOT_FINITE", "vol must be a finite number"), NumberText.ParseReal("vol", text).Error);

    [Fact]
    public void A_number_that_would_underflow_to_zero_is_an_error()
    {
        Assert.Equal(new Fault("RANGE", "vol is too close to 0"), NumberText.ParseReal("vol", "1e-999").Error);
        Assert.Equal(0, NumberText.ParseReal("vol", "0e-999").Value);
        Assert.Null(NumberText.ParseReal("vol", "0.0e5").Error);
    }

    [Fact]
    public void Every_finite_number_round_trips() => Gen.Double.Sample(value =>
    {
        if (double.IsFinite(value) && value != 0)
        {
            Assert.Equal(value, NumberText.ParseReal("x", value.ToString("R", CultureInfo.InvariantCulture)).Value);
        }
    });

    [Theory]
    [InlineData("1", 1)]
    [InlineData("4096", 4096)]
    [InlineData("10000000", 10_000_000)]
    [InlineData("32k", 32_000)]
    [InlineData("10M", 10_000_000)]
    public void An_integer_within_its_bounds_is_parsed(string text, long expected)
    {
        var number = NumberText.ParseInteger("paths", text, 1, 10_000_000);
        Assert.Null(number.Error);
        Assert.Equal(expected, number.Value);
    }

    [Theory]
    [InlineData("0", "INT_RANGE: paths must be between 1 and 10000000")]
    [InlineData("-1", "INT_RANGE: paths must be between 1 and 10000000")]
    [InlineData("10000001", "INT_RANGE: paths must be between 1 and 10000000")]
    [InlineData("99999999999999999999", "INT_RANGE: paths must be between 1 and 10000000")]
    [InlineData("1.5", "NUMBER_FORMAT: paths needs a whole number; write plain decimal digits")]
    [InlineData("1e3", "NUMBER_FORMAT: paths needs a whole number; write plain decimal digits")]
    [InlineData("007", "NUMBER_FORMAT: paths needs a whole number; write plain decimal digits")]
    [InlineData("1.5k", "NUMBER_FORMAT: paths needs a whole number; write plain decimal digits")]
    [InlineData("4 k", "NUMBER_FORMAT: paths needs a whole number; write plain decimal digits")]
    [InlineData("9223372036854775807M", "INT_RANGE: paths must be between 1 and 10000000")]
    [InlineData("", "NUMBER_FORMAT: paths needs a whole number; write plain decimal digits")]
    [InlineData(".inf", "NOT_FINITE: paths must be a finite number")]
    public void An_invalid_integer_is_an_error(string text, string expected)
    {
        var error = NumberText.ParseInteger("paths", text, 1, 10_000_000).Error;
        Assert.Equal(expected, $"{error?.Code}: {error?.Message}");
    }

    [Fact]
    public void Only_true_and_false_are_Boolean_values()
    {
        Assert.True(NumberText.ParseBoolean("true").Value);
        Assert.Null(NumberText.ParseBoolean("false").Error);
        Assert.All(
            ["yes", "no", "on", "True", "TRUE", "1", "", "true "],
            text => Assert.Equal(new Fault("BOOL_FORMAT", "write true or false"), NumberText.ParseBoolean(text).Error));
    }
}
