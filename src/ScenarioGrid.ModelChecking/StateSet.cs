using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics.X86;

namespace ScenarioGrid.ModelChecking;

/// <summary>The exact set of visited states: a hash table with open addressing.</summary>
/// <remarks>
/// A state consists of a low and a high 64-bit word. For a given high word, the key is a bijection of the low word. The
/// key and the high word therefore identify a state, and two states are never confused.
/// </remarks>
/// <param name="isWide">True for states of two words. Otherwise the high word is 0 and is not stored.</param>
internal sealed class StateSet(bool isWide)
{
    private const double MaxLoadFactor = 0.6;
    private const int InitialIndexBits = 10;

    // The high words of the states whose key is 0, which marks an empty slot.
    private readonly HashSet<ulong> _zeroKeys = [];
    private ulong[] _slots = new ulong[1 << InitialIndexBits];
    private ulong[]? _highs = isWide ? new ulong[1 << InitialIndexBits] : null;
    private int _shift = 64 - InitialIndexBits;
    private long _count;

    /// <summary>States in the set.</summary>
    public long Count => _count + _zeroKeys.Count;

    /// <summary>Bytes of memory.</summary>
    public long Bytes => (isWide ? 16L : 8L) * _slots.Length;

    /// <summary>Returns the hash key of a state.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ulong ComputeKey(ulong low, ulong high)
    {
        // For high = 0 every step is invertible, so different states have different keys (Steele et al., SplitMix).
        var key = low + high * 0x9E3779B97F4A7C15;
        key = (key ^ (key >> 30)) * 0xBF58476D1CE4E5B9;
        key = (key ^ (key >> 27)) * 0x94D049BB133111EB;
        return key ^ (key >> 31);
    }

    /// <summary>Prefetches the slot of a key into the CPU cache.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public unsafe void Prefetch(ulong key)
    {
        if (Sse.IsSupported)
        {
            Sse.Prefetch0(Unsafe.AsPointer(ref _slots[key >> _shift]));
            if (_highs is not null)
            {
                Sse.Prefetch0(Unsafe.AsPointer(ref _highs[key >> _shift]));
            }
        }
    }

    /// <summary>Adds a state, given by its key and its high word.</summary>
    /// <returns>False if the state was already in the set.</returns>
    public bool Add(ulong key, ulong high)
    {
        if (key == 0)
        {
            return _zeroKeys.Add(high);
        }

        var slots = _slots;
        var index = (int)(key >> _shift);
        for (; slots[index] != 0; index = (index + 1) & (slots.Length - 1))
        {
            if (slots[index] == key && (_highs is null || _highs[index] == high))
            {
                return false;
            }
        }

        slots[index] = key;
        _highs?[index] = high;
        if (++_count > MaxLoadFactor * slots.Length)
        {
            Grow();
        }

        return true;
    }

    private void Grow()
    {
        var oldSlots = _slots;
        var oldHighs = _highs;
        _slots = new ulong[2 * oldSlots.Length];
        _highs = isWide ? new ulong[_slots.Length] : null;
        _shift--;
        for (var i = 0; i < oldSlots.Length; i++)
        {
            var key = oldSlots[i];
            if (key != 0)
            {
                var index = (int)(key >> _shift);
                while (_slots[index] != 0)
                {
                    index = (index + 1) & (_slots.Length - 1);
                }

                _slots[index] = key;
                _highs?[index] = oldHighs![i];
            }
        }
    }
}
