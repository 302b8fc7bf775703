using System.Buffers.Binary;
using System.Numerics;

namespace ScenarioGrid.Kernel.Numerics;

/// <summary>
/// The Sobol low-discrepancy sequence with Joe and Kuo's direction numbers and optional seeded scrambling.
/// </summary>
/// <remarks>
/// <para>
/// Each point is computed independently. Bit k of the Gray code of its index selects direction number k, and the
/// selected numbers are combined by XOR. Take any 2^k consecutive points that start at a multiple of 2^k. In each
/// dimension, every interval of length 2^-k contains exactly one of them, with or without scrambling. The number of
/// points should therefore be a power of two.
/// </para>
/// <para>
/// Scrambling is hash-based Owen (nested uniform) scrambling: reverse the bits, apply a hash in which each bit depends
/// only on lower bits, and reverse again (Laine and Karras, EGSR 2011; constants from Burley, "Practical hash-based
/// Owen scrambling", JCGT 9(4), 2020). The seed of each dimension is drawn with Philox.
/// </para>
/// <para>
/// Direction numbers: S. Joe and F. Y. Kuo, "Constructing Sobol sequences with better two-dimensional projections",
/// SIAM J. Sci. Comput. 30 (2008), file new-joe-kuo-6.21201, dimensions 2 to 48, (c) 2008 Frances Y. Kuo and Stephen
/// Joe, BSD licence. Terms: SobolSequence.LICENSE.txt beside this file; https://web.maths.unsw.edu.au/~fkuo/sobol/.
/// </para>
/// </remarks>
public sealed class SobolSequence
{
    /// <summary>Number of dimensions with direction numbers.</summary>
    public const int MaxDimensions = 48;

    /// <summary>Number of points before the sequence repeats.</summary>
    public const long MaxPoints = 1L << 32;

    private const int Bits = 32;
    private const double TwoToMinus32 = 2.3283064365386963e-10;

    /// <summary>
    /// Joe and Kuo's table, with one row per dimension from the second. A row holds the inner coefficients of the
    /// primitive polynomial as the bits of one number, followed by the initial direction numbers.
    /// </summary>
    private static readonly uint[][] JoeKuo =
    [
        [0, 1], [1, 1, 3], [1, 1, 3, 1], [2, 1, 1, 1], [1, 1, 1, 3, 3], [4, 1, 3, 5, 13], [2, 1, 1, 5, 5, 17],
        [4, 1, 1, 5, 5, 5], [7, 1, 1, 7, 11, 19], [11, 1, 1, 5, 1, 1], [13, 1, 1, 1, 3, 11], [14, 1, 3, 5, 5, 31],
        [1, 1, 3, 3, 9, 7, 49], [13, 1, 1, 1, 15, 21, 21], [16, 1, 3, 1, 13, 27, 49], [19, 1, 1, 1, 15, 7, 5],
        [22, 1, 3, 1, 15, 13, 25], [25, 1, 1, 5, 5, 19, 61], [1, 1, 3, 7, 11, 23, 15, 103],
        [4, 1, 3, 7, 13, 13, 15, 69], [7, 1, 1, 3, 13, 7, 35, 63], [8, 1, 3, 5, 9, 1, 25, 53],
        [14, 1, 3, 1, 13, 9, 35, 107], [19, 1, 3, 1, 5, 27, 61, 31], [21, 1, 1, 5, 11, 19, 41, 61],
        [28, 1, 3, 5, 3, 3, 13, 69], [31, 1, 1, 7, 13, 1, 19, 1], [32, 1, 3, 7, 5, 13, 19, 59],
        [37, 1, 1, 3, 9, 25, 29, 41], [41, 1, 3, 5, 13, 23, 1, 55], [42, 1, 3, 7, 3, 13, 59, 17],
        [50, 1, 3, 1, 3, 5, 53, 69], [55, 1, 1, 5, 5, 23, 33, 13], [56, 1, 1, 7, 7, 1, 61, 123],
        [59, 1, 1, 7, 9, 13, 61, 49], [62, 1, 3, 3, 5, 3, 55, 33], [14, 1, 3, 1, 15, 31, 13, 49, 245],
        [21, 1, 3, 5, 15, 31, 59, 63, 97], [22, 1, 3, 1, 11, 11, 11, 77, 249], [38, 1, 3, 1, 11, 27, 43, 71, 9],
        [47, 1, 1, 7, 15, 21, 11, 81, 45], [49, 1, 3, 7, 3, 25, 31, 65, 79], [50, 1, 3, 1, 1, 19, 11, 3, 205],
        [52, 1, 1, 5, 9, 19, 21, 29, 157], [56, 1, 3, 7, 11, 1, 33, 89, 185], [67, 1, 3, 3, 3, 15, 9, 79, 71],
        [70, 1, 3, 7, 11, 15, 39, 119, 27],
    ];

    private readonly uint[][] _directions;
    private readonly uint[]? _seeds;

    /// <param name="dimensions">Number of dimensions, 1 to 48.</param>
    /// <param name="seed">
    /// Seed of the scrambling, or null for the unscrambled sequence, which starts at the origin.
    /// </param>
    public SobolSequence(int dimensions, ulong? seed)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(dimensions, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(dimensions, MaxDimensions);
        _directions = [.. Enumerable.Range(0, dimensions).Select(Directions)];
        if (seed is { } value)
        {
            var key = PhiloxKey.Create(value, "sobol");
            _seeds = [.. Enumerable.Range(0, dimensions).Select(d => Philox.Generate(new((uint)d, 0, 0, 0), key).W0)];
        }
    }

    /// <summary>Number of dimensions.</summary>
    public int Dimensions => _directions.Length;

    /// <summary>
    /// Returns a coordinate of a point, in (0, 1). It is the midpoint of an interval of length 2^-32.
    /// </summary>
    /// <param name="point">Index of the point, from 0 to 2^32 - 1.</param>
    /// <param name="dimension">Zero-based index of the dimension.</param>
    public double Coordinate(long point, int dimension) => (Word(point, dimension) + 0.5) * TwoToMinus32;

    /// <summary>Returns a coordinate of a point in units of 2^-32.</summary>
    /// <inheritdoc cref="Coordinate"/>
    public uint Word(long point, int dimension)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(point);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(point, MaxPoints);
        var directions = _directions[dimension];
        var word = 0u;
        for (var gray = (uint)(point ^ (point >> 1)); gray != 0; gray &= gray - 1)
        {
            word ^= directions[BitOperations.TrailingZeroCount(gray)];
        }

        return _seeds is null ? word : Scramble(word, _seeds[dimension]);
    }

    /// <summary>
    /// Computes the 32 direction numbers by the recurrence of the dimension's primitive polynomial.
    /// </summary>
    internal static uint[] Directions(int dimension)
    {
        var directions = new uint[Bits];
        if (dimension == 0)
        {
            for (var k = 0; k < Bits; k++)
            {
                directions[k] = 1u << (Bits - 1 - k);
            }

            return directions;
        }

        var row = JoeKuo[dimension - 1];
        var degree = row.Length - 1;
        for (var k = 0; k < Bits; k++)
        {
            if (k < degree)
            {
                directions[k] = row[k + 1] << (Bits - 1 - k);
                continue;
            }

            directions[k] = directions[k - degree] ^ (directions[k - degree] >> degree);
            for (var j = 1; j < degree; j++)
            {
                directions[k] ^= ((row[0] >> (degree - 1 - j)) & 1) * directions[k - j];
            }
        }

        return directions;
    }

    private static uint Scramble(uint word, uint seed)
    {
        unchecked
        {
            var x = Reverse(word) + seed;
            x ^= x * 0x6C50B47Cu;
            x ^= x * 0xB82F1E52u;
            x ^= x * 0xC7AFE638u;
            x ^= x * 0x8D22F6E6u;
            return Reverse(x);
        }
    }

    private static uint Reverse(uint x)
    {
        x = ((x >> 1) & 0x55555555u) | ((x & 0x55555555u) << 1);
        x = ((x >> 2) & 0x33333333u) | ((x & 0x33333333u) << 2);
        x = ((x >> 4) & 0x0F0F0F0Fu) | ((x & 0x0F0F0F0Fu) << 4);
        return BinaryPrimitives.ReverseEndianness(x);
    }
}
