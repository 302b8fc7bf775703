using System.Numerics;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Output;

public class JsonOutputTests
{
    [Theory]
    [InlineData(double.NaN)]
    [InlineData(double.PositiveInfinity)]
    [InlineData(double.NegativeInfinity)]
    public async Task A_number_that_is_not_finite_is_null(double value) => Assert.Equal(
        """{"value":null,"optional":null}""", await PrintAsync(new { Value = value, Optional = (double?)value }));

    [Fact]
    public async Task A_null_property_is_omitted_unless_it_is_explicit() => Assert.Equal(
        """{"kept":null}""", await PrintAsync(new { Omitted = (string?)null, Kept = JsonOutput.Null }));

    [Fact]
    public async Task A_constant_keeps_its_name_and_all_its_digits() => Assert.Equal(
        """{"Ray":1000000000000000000000000001}""",
        await PrintAsync(new Dictionary<string, BigInteger> { ["Ray"] = BigInteger.Pow(10, 27) + 1 }));

    /// <summary>Returns the printed text without white space.</summary>
    private static async Task<string> PrintAsync(object value)
    {
        var result = await ConsoleRun.RunAsync(() =>
        {
            JsonOutput.PrintValue(value);
            return Task.FromResult(ExitCode.Ok);
        });
        return string.Concat(result.Out.Split(' ', '\n'));
    }
}
