using System.Collections.Concurrent;
using System.Runtime.InteropServices;

namespace ScenarioGrid.Engine.Sharing;

/// <summary>The fingerprints of recent computations, which show where recording would have saved time.</summary>
/// <remarks>
/// The fingerprints are kept in a direct-mapped table, so a new one can displace an old one. An error in either
/// direction costs time but does not change a result. This class is thread-safe.
/// </remarks>
internal sealed class RepetitionHistory
{
    private const int TableBits = 17;
    private const int MaxRates = 1 << 16;

    private readonly ulong[] _fingerprints = new ulong[1 << TableBits];
    private readonly ConcurrentDictionary<(string Campaign, string Instance), RepetitionRate> _rates = new();

    /// <summary>Combines a fingerprint with a number.</summary>
    public static ulong Mix(ulong fingerprint, ulong value)
    {
        // The multiplier is 2^64 divided by the golden ratio (Fibonacci hashing).
        var product = unchecked((fingerprint ^ value) * 0x9E3779B97F4A7C15);
        return product ^ (product >> 29);
    }

    /// <summary>Combines a fingerprint with the values of a lane.</summary>
    public static ulong Mix(ulong fingerprint, ReadOnlySpan<double> values)
    {
        foreach (var bits in MemoryMarshal.Cast<double, ulong>(values))
        {
            fingerprint = Mix(fingerprint, bits);
        }

        return fingerprint;
    }

    /// <summary>Returns the rate of an instance, over all cases of its campaign.</summary>
    public RepetitionRate GetRate(string campaign, string instance)
    {
        if (_rates.TryGetValue((campaign, instance), out var rate))
        {
            return rate;
        }

        if (_rates.Count >= MaxRates)
        {
            _rates.Clear();
        }

        return _rates.GetOrAdd((campaign, instance), new RepetitionRate());
    }

    public bool Contains(ulong fingerprint) => _fingerprints[fingerprint >> (64 - TableBits)] == fingerprint;

    public void Add(ulong fingerprint) => _fingerprints[fingerprint >> (64 - TableBits)] = fingerprint;
}
