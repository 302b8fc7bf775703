using System.Numerics;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>
/// A bit set of the cells of one shard. Cells are identified by their index in the shard, from 0 to 255.
/// </summary>
public sealed class CellSet
{
    private const int WordCount = Shard.Capacity / 64;

    /// <summary>The bits, 64 to a word. Cell i is bit i % 64 of word i / 64.</summary>
    private readonly ulong[] _words = new ulong[WordCount];

    /// <summary>Creates an empty set.</summary>
    public CellSet()
    {
    }

    /// <summary>Creates a set that contains the given indices.</summary>
    public CellSet(IEnumerable<int> indices)
    {
        foreach (var index in indices)
        {
            Add(index);
        }
    }

    /// <summary>Number of cells.</summary>
    public int Count => _words.Sum(BitOperations.PopCount);

    /// <summary>The indices in ascending order.</summary>
    public IEnumerable<int> Indices
    {
        get
        {
            for (var w = 0; w < WordCount; w++)
            {
                for (var bits = _words[w]; bits != 0; bits &= bits - 1)
                {
                    yield return 64 * w + BitOperations.TrailingZeroCount(bits);
                }
            }
        }
    }

    /// <summary>Creates the set of the indices from 0 up to, but excluding, a count.</summary>
    public static CellSet CreateRange(int count)
    {
        var set = new CellSet();
        for (var w = 0; 64 * w < count; w++)
        {
            set._words[w] = ulong.MaxValue >> Math.Max(0, 64 * (w + 1) - count);
        }

        return set;
    }

    public bool Contains(int index) => (_words[index >> 6] >> (index & 63) & 1) != 0;

    public void Add(int index) => _words[index >> 6] |= 1UL << (index & 63);

    public void Remove(int index) => _words[index >> 6] &= ~(1UL << (index & 63));

    /// <summary>Adds every cell of another set.</summary>
    public void Add(CellSet other)
    {
        for (var w = 0; w < WordCount; w++)
        {
            _words[w] |= other._words[w];
        }
    }

    /// <summary>Returns true if the two sets have no cell in common.</summary>
    public bool IsDisjointFrom(CellSet other) =>
        Enumerable.Range(0, WordCount).All(w => (_words[w] & other._words[w]) == 0);

    /// <summary>Returns the cells of this set that are not in the other set.</summary>
    public CellSet Except(CellSet other)
    {
        var difference = new CellSet();
        for (var w = 0; w < WordCount; w++)
        {
            difference._words[w] = _words[w] & ~other._words[w];
        }

        return difference;
    }

    public void Write(BinaryWriter writer)
    {
        foreach (var word in _words)
        {
            writer.Write(word);
        }
    }

    public static CellSet Read(BinaryReader reader)
    {
        var set = new CellSet();
        for (var w = 0; w < WordCount; w++)
        {
            set._words[w] = reader.ReadUInt64();
        }

        return set;
    }
}
