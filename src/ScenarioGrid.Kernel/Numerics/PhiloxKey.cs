namespace ScenarioGrid.Kernel.Numerics;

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
