using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

namespace ScenarioGrid.Kernel.Numerics;

/// <summary>
/// The counter-based random number generator Philox4x32-10, which maps a counter to four random 32-bit words. It has no
/// state, so the numbers for any path, tick and draw can be computed directly.
/// </summary>
/// <remarks>Source: Salmon, Moraes, Dror, Shaw, "Parallel random numbers: as easy as 1, 2, 3", SC 2011, section 3.3
/// and the Random123 known-answer file.</remarks>
public static class Philox
{
    private const uint Multiplier0 = 0xD2511F53;
    private const uint Multiplier1 = 0xCD9E8D57;
    private const uint Weyl0 = 0x9E3779B9;
    private const uint Weyl1 = 0xBB67AE85;

    /// <summary>
    /// Returns the four words for one counter. This is the scalar reference implementation that the vectorised one is
    /// tested against.
    /// </summary>
    public static PhiloxBlock Generate((uint C0, uint C1, uint C2, uint C3) counter, (uint K0, uint K1) key)
    {
        var (c0, c1, c2, c3) = counter;
        var (k0, k1) = key;
        for (var round = 0; round < 10; round++)
        {
            var p0 = (ulong)Multiplier0 * c0;
            var p1 = (ulong)Multiplier1 * c2;
            c0 = (uint)(p1 >> 32) ^ c1 ^ k0;
            c1 = (uint)p1;
            c2 = (uint)(p0 >> 32) ^ c3 ^ k1;
            c3 = (uint)p0;
            unchecked
            {
                k0 += Weyl0;
                k1 += Weyl1;
            }
        }

        return new PhiloxBlock(c0, c1, c2, c3);
    }

    /// <summary>
    /// Returns the words for a vector of counters that differ only in their first word. Each 64-bit element holds one
    /// 32-bit word.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static RandomWords Generate(
        Vector<ulong> c0, ulong counter1, ulong counter2, ulong counter3, PhiloxKey key)
    {
        // The multiplication reads only the low half of each element, so the high halves are cleared once, at the end.
        var c1 = Vector.Create(counter1);
        var c2 = Vector.Create(counter2);
        var c3 = Vector.Create(counter3);
        var k0 = Vector.Create(key.K0);
        var k1 = Vector.Create(key.K1);
        var weyl0 = Vector.Create(Weyl0);
        var weyl1 = Vector.Create(Weyl1);
        for (var round = 0; round < 10; round++)
        {
            var p0 = Multiply(c0, Multiplier0);
            var p1 = Multiply(c2, Multiplier1);
            c0 = (p1 >>> 32) ^ c1 ^ k0.As<uint, ulong>();
            c2 = (p0 >>> 32) ^ c3 ^ k1.As<uint, ulong>();
            c1 = p1;
            c3 = p0;
            k0 += weyl0;
            k1 += weyl1;
        }

        var low = Vector.Create(0xFFFFFFFFul);
        return new RandomWords(c0 & low, c1 & low, c2 & low, c3 & low);
    }

    /// <summary>Returns the 64-bit product of the low 32 bits of each element and a 32-bit constant.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<ulong> Multiply(Vector<ulong> a, uint b)
    {
        if (Avx512F.IsSupported && Vector<ulong>.Count == 8)
        {
            return Avx512F.Multiply(a.AsVector512().AsUInt32(), Vector512.Create(b)).AsVector();
        }

        if (Avx2.IsSupported && Vector<ulong>.Count == 4)
        {
            return Avx2.Multiply(a.AsVector256().AsUInt32(), Vector256.Create(b)).AsVector();
        }

        return (a & Vector.Create(0xFFFFFFFFul)) * Vector.Create((ulong)b);
    }
}

/// <summary>The four random 32-bit words that Philox generates for one counter.</summary>
public readonly record struct PhiloxBlock(uint W0, uint W1, uint W2, uint W3);

/// <summary>The key of one stream of random numbers.</summary>
public readonly record struct PhiloxKey(uint K0, uint K1)
{
    /// <summary>
    /// Derives the key of an instance from the campaign seed and the instance name. Each instance has a separate
    /// stream, which is the same in every configuration.
    /// </summary>
    /// <remarks>
    /// The name is hashed with FNV-1a and combined with the seed in two rounds of the SplitMix64 finaliser.
    /// </remarks>
    public static PhiloxKey Create(ulong seed, string name)
    {
        unchecked
        {
            var hash = 14695981039346656037ul;
            foreach (var c in name)
            {
                hash = (hash ^ c) * 1099511628211ul;
            }

            var mixed = Mix(Mix(seed + 0x9E3779B97F4A7C15ul) ^ hash);
            return new PhiloxKey((uint)mixed, (uint)(mixed >> 32));
        }
    }

    private static ulong Mix(ulong z)
    {
        unchecked
        {
            z = (z ^ (z >> 30)) * 0xBF58476D1CE4E5B9ul;
            z = (z ^ (z >> 27)) * 0x94D049BB133111EBul;
            return z ^ (z >> 31);
        }
    }
}

/// <summary>
/// The four words of one Philox block for a vector of paths, and the uniform variates derived from them.
/// </summary>
public readonly struct RandomWords
{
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

    /// <summary>First 52-bit uniform variate in (0, 1). Its values are (k + 1/2) 2^-52 for integer k.</summary>
    public Vec Uniform0
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Fine(_w0, _w1);
    }

    /// <summary>Second 52-bit uniform variate of the block, independent of the first.</summary>
    public Vec Uniform1
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Fine(_w2, _w3);
    }

    /// <summary>
    /// One of the four 32-bit uniform variates of the block, (word + 1/2) 2^-32. Use these in hot loops that need no
    /// probability below 1e-6.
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
        var oneToTwo = (fraction | Vector.Create(0x3FF0000000000000ul)).As<ulong, double>();
        return new Vec(oneToTwo - Vector.Create(1.0 - 1.1102230246251565e-16));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vec Coarse(Vector<ulong> word)
    {
        // Placing the word in the low bits of 2^20 gives exactly 2^20 + word 2^-32.
        var shifted = (word | Vector.Create(0x4130000000000000ul)).As<ulong, double>();
        return new Vec(shifted - Vector.Create(1048576.0 - 1.1641532182693481e-10));
    }
}
