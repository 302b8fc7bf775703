namespace ScenarioGrid.Models.Services.Parts;

/// <summary>Request statistics of one tick for a vector of paths.</summary>
public struct ServiceFlow
{
    /// <summary>Rate of new requests per second.</summary>
    public Vec Rate;

    /// <summary>Utilisation in the previous tick.</summary>
    public Vec Utilisation;

    /// <summary>Time for which the chain has been halted, in seconds. No request waits less.</summary>
    public Vec HaltAge;

    /// <summary>Number of first attempts.</summary>
    public Vec NewRequests;

    /// <summary>Number of repeated attempts.</summary>
    public Vec Retries;

    /// <summary>Number of all attempts.</summary>
    public Vec Attempts;

    /// <summary>Number of attempts that were served.</summary>
    public Vec Served;

    /// <summary>Number of attempts that a compromised server answered.</summary>
    public Vec Compromised;

    /// <summary>Number of attempts that were rejected.</summary>
    public Vec Rejected;

    /// <summary>Number of attempts that were lost at a failed server.</summary>
    public Vec Lost;

    /// <summary>Number of attempts that timed out. An attempt can count as both late and served.</summary>
    public Vec Late;

    /// <summary>Number of attempts that failed for any reason.</summary>
    public Vec Failed;

    /// <summary>Number of all critical attempts, such as liquidations and oracle updates.</summary>
    public Vec CriticalAttempts;

    /// <summary>Number of critical attempts that were rejected or lost.</summary>
    public Vec CriticalUnanswered;

    /// <summary>Number of critical attempts that failed for any reason.</summary>
    public Vec CriticalFailed;

    /// <summary>Number of attempts that were admitted.</summary>
    public Vec Admitted;

    /// <summary>Number of attempts that used a rate-limit token.</summary>
    public Vec Tokens;

    /// <summary>Number of working servers. The request-by-request simulation weights each by its speed.</summary>
    public Vec Capacity;

    /// <summary>Share of the working servers that are busy.</summary>
    public Vec Busy;

    /// <summary>Imbalance of the servers' queue lengths. See <see cref="ComputeHerdIndex"/>.</summary>
    public Vec HerdIndex;

    /// <summary>Load of the busiest server divided by the mean load. 1 means an even load.</summary>
    public Vec LoadImbalance;

    /// <summary>Latency moments of all answered attempts.</summary>
    public LatencyMoments Latency;

    /// <summary>Latency moments of the answered critical attempts.</summary>
    public LatencyMoments CriticalLatency;

    /// <summary>
    /// Returns the standard deviation of queue lengths relative to that of independent queues, given their mean and
    /// mean square.
    /// </summary>
    public static Vec ComputeHerdIndex(Vec mean, Vec square)
    {
        var variance = Vec.Max(square - mean * mean, 0);
        var independentVariance = Vec.Max(mean * (1 + mean), 1e-9);
        return Vec.Where(mean > 0, Vec.Sqrt(variance / independentVariance));
    }
}
