using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace ScenarioGrid.Kernel.Numerics;

/// <summary>
/// The four random 32-bit words that one call of <see cref="Philox"/> generates for each path of a vector, and the
/// uniform variates derived from them.
/// </summary>
public readonly struct RandomWords
{
    private const double TwoTo20 = 1048576.0;
    private const double TwoToMinus33 = 1.1641532182693481e-10;
    private const double TwoToMinus53 = 1.1102230246251565e-16;
    private const ulong BitsOfOne = 0x3FF0000000000000ul;
    private const ulong BitsOfTwoTo20 = 0x4130000000000000ul;

    private readonly Vector<ulong> _w0;
    private readonly Vector<ulong> _w1;
    private readonly Vector<ulong> _w2;
    private readonly Vector<ulong> _w3;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal RandomWords(Vector<ulong> w0, Vector<ulong> w1, Vector<ulong> w2, Vector<ulong> w3)
    {
        _w0 = w0;
        _w1 = w1;
        _w2 = w2;
        _w3 = w3;
    }

    /// <summary>First 52-bit uniform variate in (0, 1). Its values are (k + 1/2) * 2^-52 for integer k.</summary>
    public Vec Uniform0
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Fine(_w0, _w1);
    }

    /// <summary>Second 52-bit uniform variate, independent of the first.</summary>
    public Vec Uniform1
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Fine(_w2, _w3);
    }

    /// <summary>
    /// One of the four 32-bit uniform variates, (word + 1/2) * 2^-32. Use these in frequently executed loops that need
    /// no probability below 1e-6.
    /// </summary>
    public Vec Coarse0
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Coarse(_w0);
    }

    /// <inheritdoc cref="Coarse0"/>
    public Vec Coarse1
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Coarse(_w1);
    }

    /// <inheritdoc cref="Coarse0"/>
    public Vec Coarse2
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Coarse(_w2);
    }

    /// <inheritdoc cref="Coarse0"/>
    public Vec Coarse3
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Coarse(_w3);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vec Fine(Vector<ulong> high, Vector<ulong> low)
    {
        // The 52 random bits become the mantissa of a double in [1, 2). Subtracting 1 and adding half a grid step gives
        // a value strictly between 0 and 1.
        var fraction = (high << 20) | (low >>> 12);
        var oneToTwo = (fraction | Vector.Create(BitsOfOne)).As<ulong, double>();
        return new Vec(oneToTwo - Vector.Create(1.0 - TwoToMinus53));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vec Coarse(Vector<ulong> word)
    {
        // Placing the word in the low bits of 2^20 gives exactly 2^20 + word * 2^-32.
        var shifted = (word | Vector.Create(BitsOfTwoTo20)).As<ulong, double>();
        return new Vec(shifted - Vector.Create(TwoTo20 - TwoToMinus33));
    }
}
