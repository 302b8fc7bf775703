using System.Runtime.CompilerServices;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Tests.Kernel.Numerics;

public class VecTests
{
    private static readonly double[] Edges =
        [0.0, -0.0, 1, -1, double.Epsilon, double.PositiveInfinity, double.NegativeInfinity, double.NaN];

    /// <summary>
    /// The test is fully optimised and uses constants, because that is when the JIT compiler might swap the operands.
    /// </summary>
    [Fact]
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Min_and_Max_return_the_second_operand_if_the_operands_are_equal_or_unordered()
    {
        foreach (var a in Edges)
        {
            AssertBits(a > 0 ? a : 0, Vec.Max(a, 0));
            AssertBits(0 > a ? 0 : a, Vec.Max(0, a));
            AssertBits(a < 1 ? a : 1, Vec.Min(a, 1));
            AssertBits(1 < a ? 1 : a, Vec.Min(1, a));
            foreach (var b in Edges)
            {
                AssertBits(a < b ? a : b, Vec.Min(a, b));
                AssertBits(a > b ? a : b, Vec.Max(a, b));
            }
        }
    }

    private static void AssertBits(double expected, Vec actual) =>
        Assert.Equal(BitConverter.DoubleToInt64Bits(expected), BitConverter.DoubleToInt64Bits(actual[0]));
}
