namespace ScenarioGrid.Models.Parts.Services;

/// <summary>What happens to the requests of some paths in a tick.</summary>
public struct ServiceFlow
{
    /// <summary>Fresh requests a second, and the utilisation of the tick before.</summary>
    public Vec Rate, Utilisation;

    /// <summary>Tries by where they come from and how they end; one may come late and be served.</summary>
    public Vec Fresh, Again, Tries, Served, Tainted, Rejected, Lost, Late, Failed;

    /// <summary>Critical tries, those turned away or lost, and those that failed.</summary>
    public Vec CriticalTries, CriticalUnanswered, CriticalFailed;

    /// <summary>Tries that got past the gate, and those of them that took a token.</summary>
    public Vec Passed, Tokens;

    /// <summary>Servers that work, the share of them that is busy, and how unequal their lines and loads are.</summary>
    public Vec Capacity, Busy, Herd, Fairness;

    /// <summary>Times of the tries that are answered.</summary>
    public TimeSums Times, CriticalTimes;

    /// <summary>Deviation of line lengths over that of independent lines, from their mean and mean square.</summary>
    public static Vec HerdOf(Vec mean, Vec square) => Vec.Where(mean > 0,
        Vec.Sqrt(Vec.Max(square - mean * mean, 0) / Vec.Max(mean * (1 + mean), 1e-9)));
}
