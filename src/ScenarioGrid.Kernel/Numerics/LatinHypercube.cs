namespace ScenarioGrid.Kernel.Numerics;

/// <summary>A Latin hypercube: in every dimension each of the N slices of [0, 1) holds exactly one of the N
/// points.</summary>
/// <remarks>
/// <para>
/// The points are not stored. The slice of point i in dimension d comes from a pseudo-random permutation of 0..N-1 that
/// can be evaluated for a single i. The permutation is a six-round Feistel network on the next power of four, with
/// Philox as the round function. It is applied repeatedly until the result is below N (cycle walking: Black and
/// Rogaway, "Ciphers with arbitrary finite domains", CT-RSA 2002), which takes fewer than four steps on average.
/// </para>
/// <para>Source of the design: McKay, Beckman and Conover, Technometrics 21 (1979).</para>
/// </remarks>
public sealed class LatinHypercube
{
    private const int Rounds = 6;
    private const uint PermutationDraws = 0;
    private const uint JitterDraws = 1;
    private const double TwoToMinus32 = 2.3283064365386963e-10;
    private const double LargestBelowOne = 1 - 1.1102230246251565e-16;

    private readonly PhiloxKey _key;
    private readonly int _halfBits;

    /// <param name="points">Number of points N, 1 to 2^40.</param>
    /// <param name="dimensions">Number of dimensions, at least 1.</param>
    /// <param name="seed">Seed of the campaign.</param>
    public LatinHypercube(long points, int dimensions, ulong seed)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(points, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(points, 1L << 40);
        ArgumentOutOfRangeException.ThrowIfLessThan(dimensions, 1);
        Points = points;
        Dimensions = dimensions;
        _key = PhiloxKey.Create(seed, "latin-hypercube");
        _halfBits = 1;
        while (1L << (2 * _halfBits) < points)
        {
            _halfBits++;
        }
    }

    /// <summary>Number of points.</summary>
    public long Points { get; }

    /// <summary>Number of dimensions.</summary>
    public int Dimensions { get; }

    /// <summary>Returns a coordinate of a point, in (0, 1), at a random position within its slice.</summary>
    public double Coordinate(long point, int dimension)
    {
        var slice = Slice(point, dimension);
        var words = Philox.Generate(new((uint)point, (uint)(point >> 32), (uint)dimension, JitterDraws), _key);
        // With a 32-bit offset and at most 2^40 slices, the sum is precise enough to stay within the slice.
        return Math.Min((slice + (words.W0 + 0.5) * TwoToMinus32) / Points, LargestBelowOne);
    }

    /// <summary>Returns the index of a point's slice, from 0 to <see cref="Points"/> - 1.</summary>
    public long Slice(long point, int dimension)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(point);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(point, Points);
        ArgumentOutOfRangeException.ThrowIfNegative(dimension);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(dimension, Dimensions);
        // The network permutes the numbers below a power of four. Repeating it until the result is below N gives a
        // permutation of 0..N-1.
        do
        {
            point = Shuffle(point, dimension);
        }
        while (point >= Points);
        return point;
    }

    private long Shuffle(long value, int dimension)
    {
        var mask = (1u << _halfBits) - 1;
        var left = (uint)(value >> _halfBits);
        var right = (uint)value & mask;
        for (var round = 0u; round < Rounds; round++)
        {
            var words = Philox.Generate(new(right, round, (uint)dimension, PermutationDraws), _key);
            left ^= words.W0 & mask;
            (left, right) = (right, left);
        }

        return ((long)left << _halfBits) | right;
    }
}
