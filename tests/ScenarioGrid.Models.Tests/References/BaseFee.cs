namespace ScenarioGrid.Models.Tests.References;

/// <summary>Base fees of gas and blobs, in the exact integer arithmetic of the protocol.</summary>
/// <remarks>
/// <para>All divisions round down. A fake exponential is the protocol's integer approximation of exp.</para>
/// <code>
/// target      = gasLimit / elasticity
/// change      = baseFee * |gasUsed - target| / target / denominator
/// next excess = max(0, excess + blobGasUsed - targetBlobGas)
/// blob fee    = FakeExponential(1, excess, updateFraction)
/// </code>
/// <para>
/// If the gas used is above the target, the fee rises by the change, and by at least 1 wei. Otherwise it falls by the
/// change.
/// </para>
/// <para>Source: EIP-1559, EIP-4844 and EIP-7691; go-ethereum, consensus/misc/eip1559 and eip4844.</para>
/// </remarks>
public static class BaseFee
{
    /// <summary>Blob update fraction of Cancun (target 3 blobs, maximum 6).</summary>
    public const long CancunUpdateFraction = 3_338_477;

    /// <summary>Blob update fraction of Prague (target 6 blobs, maximum 9).</summary>
    public const long PragueUpdateFraction = 5_007_716;

    /// <summary>Returns the base fee of the next block in wei.</summary>
    /// <param name="baseFee">Base fee of this block in wei.</param>
    /// <param name="gasLimit">Gas limit of this block, at least <paramref name="elasticity"/>.</param>
    /// <param name="gasUsed">Gas used by this block, from 0 to the limit.</param>
    /// <param name="denominator">Divisor that bounds the change per block, at least 1.</param>
    /// <param name="elasticity">Ratio of the gas limit to the gas target, at least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">An argument is outside its range.</exception>
    /// <exception cref="OverflowException">Fee times gas does not fit into 128 bits.</exception>
    public static UInt128 Next(
        UInt128 baseFee, long gasLimit, long gasUsed, int denominator = 8, int elasticity = 2)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(denominator, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(elasticity, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(gasLimit, elasticity);
        ArgumentOutOfRangeException.ThrowIfNegative(gasUsed);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(gasUsed, gasLimit);
        var target = gasLimit / elasticity;
        var distance = (UInt128)Math.Abs(gasUsed - target);
        var change = checked(baseFee * distance) / (UInt128)target / (UInt128)denominator;
        return gasUsed > target ? checked(baseFee + UInt128.Max(change, 1)) : baseFee - change;
    }

    /// <summary>Returns the excess blob gas after a block.</summary>
    /// <param name="excess">Excess blob gas before the block, at least 0.</param>
    /// <param name="blobGasUsed">Blob gas used by the block, at least 0.</param>
    /// <param name="targetBlobGas">Target of blob gas per block, at least 0.</param>
    /// <exception cref="ArgumentOutOfRangeException">An argument is negative.</exception>
    public static long NextExcessBlobGas(long excess, long blobGasUsed, long targetBlobGas)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(excess);
        ArgumentOutOfRangeException.ThrowIfNegative(blobGasUsed);
        ArgumentOutOfRangeException.ThrowIfNegative(targetBlobGas);
        return Math.Max(0, checked(excess + blobGasUsed) - targetBlobGas);
    }

    /// <summary>Returns the base fee of blob gas in wei.</summary>
    /// <param name="excess">Excess blob gas, at least 0.</param>
    /// <param name="updateFraction">Excess that multiplies the fee by e, at least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">An argument is outside its range.</exception>
    /// <exception cref="OverflowException">A term of the sum does not fit into 128 bits.</exception>
    public static UInt128 Blob(long excess, long updateFraction)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(excess);
        ArgumentOutOfRangeException.ThrowIfLessThan(updateFraction, 1);
        return FakeExponential(1, (UInt128)excess, (UInt128)updateFraction);
    }

    /// <summary>
    /// Approximates factor * exp(numerator / denominator) with an integer Taylor series in which every term is rounded
    /// down.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The denominator is 0.</exception>
    /// <exception cref="OverflowException">A term of the sum does not fit into 128 bits.</exception>
    public static UInt128 FakeExponential(UInt128 factor, UInt128 numerator, UInt128 denominator)
    {
        ArgumentOutOfRangeException.ThrowIfZero(denominator);
        var sum = UInt128.Zero;
        var term = checked(factor * denominator);
        for (var i = UInt128.One; term > 0; i++)
        {
            sum = checked(sum + term);
            term = checked(term * numerator) / checked(denominator * i);
        }

        return sum / denominator;
    }
}
