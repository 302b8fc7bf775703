using System.Numerics;
using ScenarioGrid.Models.Formulas.Options;

namespace ScenarioGrid.Models.Tests.Formulas.Options;

/// <summary>The expected values are exact results of the bytecode of Solady @ab96a830 and of lyra-utils.</summary>
public class OnChainMathTests
{
    [Theory]
    [InlineData("10000000000000000000", "22026465794806716516861")]
    [InlineData("0", "999999999999999999")]
    [InlineData("-35000000000000000000", "630")]
    public void Exp_matches_lyra_utils(string x, string expected) =>
        Assert.Equal(Parse(expected), OnChainMath.Exp(Parse(x)));

    [Theory]
    [InlineData("2718281828459045235", "999999999999999999")]
    [InlineData("1", "-41446531673892822313")]
    [InlineData("11723640096265400935", "2461607324344817918")]
    [InlineData("57896044618658097711785492504343953926634992332820282019728792003956564819967",
        "135305999368893231589")]
    [InlineData("340282366920938463463374607431768211456", "47276307437780177293")]
    [InlineData("1000000000000000000000", "6907755278982137052")]
    [InlineData("500000000000000000", "-693147180559945310")]
    public void Log_matches_both_libraries(string x, string expected) =>
        Assert.Equal(Parse(expected), OnChainMath.Log(Parse(x)));

    [Theory]
    [InlineData("2", "1414213562")]
    [InlineData("2000000000000000000", "1414213562373095048")]
    [InlineData("340282366920938463463374607431768211455", "18446744073709551615999999999")]
    [InlineData("500000000000000000", "707106781186547524")]
    [InlineData("0", "0")]
    public void Sqrt_matches_both_libraries(string x, string expected) =>
        Assert.Equal(Parse(expected), OnChainMath.Sqrt(Parse(x)));

    [Theory]
    [InlineData("1000000000000000000", "841344746068542957")]
    [InlineData("-1000000000000000000", "158655253931457043")]
    [InlineData("2000000000000000000", "977249868051820775")]
    [InlineData("0", "499999999999999999")]
    [InlineData("10000000000000000000", "1000000000000000000")]
    [InlineData("38000000000000000000", "1000000000000000000")]
    public void The_normal_distribution_matches_lyra_utils(string x, string expected) =>
        Assert.Equal(Parse(expected), OnChainMath.Normal(Parse(x)));

    [Theory]
    [InlineData("1000000000000000000", "241970724519143349")]
    [InlineData("500000000000000000", "352065326764299477")]
    public void The_normal_density_matches_lyra_utils(string x, string expected) =>
        Assert.Equal(Parse(expected), OnChainMath.Density(Parse(x)));

    private static BigInteger Parse(string digits) => BigInteger.Parse(digits);
}
