namespace ScenarioGrid.Models.Parts.Services;

/// <summary>Request statistics of one tick for a vector of paths.</summary>
public struct ServiceFlow
{
    /// <summary>Rate of new requests per second, and the utilisation in the previous tick.</summary>
    public Vec Rate, Utilisation;

    /// <summary>Numbers of attempts by origin and by outcome. An attempt can count as both late and served.</summary>
    public Vec NewRequests, Retries, Attempts, Served, Compromised, Rejected, Lost, Late, Failed;

    /// <summary>
    /// Numbers of all critical attempts, of those that were rejected or lost, and of those that failed for any reason.
    /// </summary>
    public Vec CriticalAttempts, CriticalUnanswered, CriticalFailed;

    /// <summary>Numbers of attempts that were admitted, and of those that used a rate-limit token.</summary>
    public Vec Admitted, Tokens;

    /// <summary>
    /// Number of working servers, their busy share, and the imbalance of their queue lengths and loads.
    /// </summary>
    public Vec Capacity, Busy, HerdIndex, LoadImbalance;

    /// <summary>Latency moments of all answered attempts, and of the critical ones.</summary>
    public LatencyMoments Latency, CriticalLatency;

    /// <summary>
    /// Returns the standard deviation of queue lengths relative to that of independent queues, given their mean and
    /// mean square.
    /// </summary>
    public static Vec ComputeHerdIndex(Vec mean, Vec square) => Vec.Where(mean > 0,
        Vec.Sqrt(Vec.Max(square - mean * mean, 0) / Vec.Max(mean * (1 + mean), 1e-9)));
}
