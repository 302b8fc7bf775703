namespace ScenarioGrid.Models.Parts.Services;

/// <summary>Request statistics of one tick for a vector of paths.</summary>
public struct ServiceFlow
{
    /// <summary>Rate of new requests per second, and the utilisation in the previous tick.</summary>
    public Vec Rate;
    public Vec Utilisation;

    /// <summary>Numbers of attempts by origin and by outcome. An attempt can count as both late and served.</summary>
    public Vec NewRequests;
    public Vec Retries;
    public Vec Attempts;
    public Vec Served;
    public Vec Compromised;
    public Vec Rejected;
    public Vec Lost;
    public Vec Late;
    public Vec Failed;

    /// <summary>
    /// Numbers of all critical attempts, of those that were rejected or lost, and of those that failed for any reason.
    /// </summary>
    public Vec CriticalAttempts;
    public Vec CriticalUnanswered;
    public Vec CriticalFailed;

    /// <summary>Numbers of attempts that were admitted, and of those that used a rate-limit token.</summary>
    public Vec Admitted;
    public Vec Tokens;

    /// <summary>
    /// Number of working servers, their busy share, and the imbalance of their queue lengths and loads.
    /// </summary>
    public Vec Capacity;
    public Vec Busy;
    public Vec HerdIndex;
    public Vec LoadImbalance;

    /// <summary>Latency moments of all answered attempts, and of the critical ones.</summary>
    public LatencyMoments Latency;
    public LatencyMoments CriticalLatency;

    /// <summary>
    /// Returns the standard deviation of queue lengths relative to that of independent queues, given their mean and
    /// mean square.
    /// </summary>
    public static Vec ComputeHerdIndex(Vec mean, Vec square) => Vec.Where(mean > 0,
        Vec.Sqrt(Vec.Max(square - mean * mean, 0) / Vec.Max(mean * (1 + mean), 1e-9)));
}
