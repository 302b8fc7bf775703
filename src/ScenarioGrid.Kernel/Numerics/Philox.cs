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
    public static PhiloxBlock Generate(PhiloxBlock counter, PhiloxKey key)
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
            c0 = (p1 >>> 32) ^ (c1 ^ k0.As<uint, ulong>());
            c2 = (p0 >>> 32) ^ (c3 ^ k1.As<uint, ulong>());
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

/// <summary>Four 32-bit words, which are either a counter or the random words generated from one.</summary>
public readonly record struct PhiloxBlock(uint W0, uint W1, uint W2, uint W3);
