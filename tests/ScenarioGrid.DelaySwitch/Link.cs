namespace ScenarioGrid.DelaySwitch;

/// <summary>
/// A one-way link between two ports. A seeded generator decides whether each frame is delayed, dropped, duplicated or
/// reordered.
/// </summary>
/// <remarks>With the same seed and rule, the n-th frame of a link is treated the same way in every run.</remarks>
internal sealed class Link(ulong seed)
{
    private ulong _state = seed;
    private long _lastDue;

    /// <summary>Decides how many copies of a frame are delivered, and when.</summary>
    /// <param name="rule">The rule for this link.</param>
    /// <param name="now">The current time, in milliseconds.</param>
    /// <param name="due">
    /// Receives the delivery times of up to two copies, on the same clock as <paramref name="now"/>.
    /// </param>
    /// <returns>The number of copies to deliver: 0, 1 or 2.</returns>
    public int Decide(Rule rule, long now, Span<long> due)
    {
        // Every frame uses exactly four draws, so that one decision does not shift the random numbers of the others.
        var loss = Next();
        var copy = Next();
        var reorder = Next();
        var jitter = Next();
        if (loss < rule.Loss)
        {
            return 0;
        }

        if (reorder < rule.Reorder)
        {
            due[0] = now;
        }
        else
        {
            var delay = Math.Max(0, rule.DelayMs + (((2 * jitter) - 1) * rule.JitterMs));
            _lastDue = Math.Max(_lastDue, now + (long)delay);
            due[0] = _lastDue;
        }

        due[1] = due[0];
        return copy < rule.Copy ? 2 : 1;
    }

    // SplitMix64: Steele, Lea, Flood, Fast splittable pseudorandom number generators (2014), figure 16.
    private double Next()
    {
        _state += 0x9E3779B97F4A7C15;
        var z = (_state ^ (_state >> 30)) * 0xBF58476D1CE4E5B9;
        z = (z ^ (z >> 27)) * 0x94D049BB133111EB;
        return ((z ^ (z >> 31)) >> 11) * (1.0 / (1UL << 53));
    }
}
