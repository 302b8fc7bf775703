using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace ScenarioGrid.Engine.Inputs.Reduction;

/// <summary>The outcome of each of the <see cref="JointShocks"/> for one account, as two bits per shock.</summary>
/// <remarks>
/// The first half of the bits is set where the account is liquidatable, and the second half where its debt exceeds its
/// collateral. Both conditions are linear in the balances. If accounts agree in a bit, their sum therefore has the same
/// bit, and merging them causes no error under that shock.
/// </remarks>
[InlineArray(Words)]
internal struct ShockOutcomes
{
    /// <summary>The number of bits.</summary>
    public const int Bits = 2 * JointShocks.Count;

    private const int WordBits = 64;
    private const int Words = Bits / WordBits;
    private const int HalfWords = Words / 2;
    private const int GroupsPerWord = WordBits / JointShocks.GroupSize;

    /// <summary>
    /// The weight of a difference in solvency, relative to one in health. Insolvency is rarer, so an equal absolute
    /// error is a larger relative one.
    /// </summary>
    private const int InsolvencyWeight = 2;

    private ulong _firstWord;

    /// <summary>Creates the outcomes from an account's values.</summary>
    public static ShockOutcomes From(ShockedValues values)
    {
        var outcomes = default(ShockOutcomes);
        for (var word = 0; word < HalfWords; word++)
        {
            var debt = values.Debt.AsSpan(word * GroupsPerWord, GroupsPerWord);
            outcomes[word] = FindBelow(values.LiquidationLimit.AsSpan(word * GroupsPerWord, GroupsPerWord), debt);
            outcomes[HalfWords + word] = FindBelow(values.Collateral.AsSpan(word * GroupsPerWord, GroupsPerWord), debt);
        }

        return outcomes;
    }

    /// <summary>Returns whether a bit is set.</summary>
    public readonly bool IsSet(int bit) => ((this[bit / WordBits] >> (bit % WordBits)) & 1) != 0;

    /// <summary>Computes the weighted Hamming distance. It stops counting once the distance reaches a limit.</summary>
    public readonly int ComputeDistance(in ShockOutcomes other, int limit = int.MaxValue)
    {
        var distance = 0;
        for (var word = 0; word < HalfWords && distance < limit; word++)
        {
            distance += BitOperations.PopCount(this[word] ^ other[word]);
            distance += InsolvencyWeight * BitOperations.PopCount(this[HalfWords + word] ^ other[HalfWords + word]);
        }

        return distance;
    }

    /// <summary>Adds a weight to the total of every bit in which two outcomes differ.</summary>
    public readonly void AddDifferences(in ShockOutcomes other, double weight, Span<double> totals)
    {
        for (var word = 0; word < Words; word++)
        {
            for (var bits = this[word] ^ other[word]; bits != 0; bits &= bits - 1)
            {
                totals[word * WordBits + BitOperations.TrailingZeroCount(bits)] += weight;
            }
        }
    }

    private static ulong FindBelow(ReadOnlySpan<Vector256<double>> values, ReadOnlySpan<Vector256<double>> debt)
    {
        var bits = 0UL;
        for (var group = 0; group < values.Length; group++)
        {
            ulong isBelow = Vector256.LessThan(values[group], debt[group]).ExtractMostSignificantBits();
            bits |= isBelow << (group * JointShocks.GroupSize);
        }

        return bits;
    }
}
