namespace ScenarioGrid.Models.Services.Parts;

/// <summary>Parameters of admission control, which protects overloaded servers by rejecting requests early.</summary>
public sealed record AdmissionParameters : PartParameters
{
    /// <summary>
    /// Enables adaptive client-side throttling, in which clients send less when few of their requests are accepted.
    /// </summary>
    public bool Throttle { get; init; }

    /// <summary>
    /// Number of requests that a throttled client sends for each accepted one. The Site Reliability Engineering book
    /// recommends 2.
    /// </summary>
    [Sourced("Site Reliability Engineering")]
    [Bounds(1, 100)] public Quantity<Number> ThrottleMultiple { get; init; } = new(2);

    /// <summary>
    /// Time constant of the moving window over which the throttle and the circuit breaker count requests.
    /// </summary>
    [DelaysNoLosses]
    [Bounds(0.1, 3600)] public Quantity<Second> Window { get; init; } = new(10);

    /// <summary>Enables a circuit breaker, which blocks all requests for a while when too many fail.</summary>
    public bool Breaker { get; init; }

    /// <summary>Share of failed requests above which the circuit breaker opens.</summary>
    [RiskTerm(Looser.Neither)]
    [Bounds(0.01, 1)] public Quantity<Fraction> BreakerThreshold { get; init; } = new(0.5);

    /// <summary>Time for which the circuit breaker stays open. It doubles after each failed probe.</summary>
    [DelaysNoLosses]
    [Bounds(0.1, 3600)] public Quantity<Second> BreakerPause { get; init; } = new(5);

    /// <summary>
    /// Refill rate of the token bucket, in requests per second. With 0 the bucket never refills, and none disables the
    /// rate limit.
    /// </summary>
    [Bounds(0, 1e7, AllowsNone = true)] [RiskTerm(Looser.Neither)]
    public Quantity<PerSecond> RateLimit { get; init; } = new(Quantity.None);

    /// <summary>Capacity of the token bucket, which is the largest burst of requests that it admits.</summary>
    [Bounds(1, 1e7)] public Quantity<Count> BucketSize { get; init; } = new(1000);
}

/// <summary>
/// Admission control in front of servers, made of a circuit breaker, a client-side throttle and a token bucket.
/// </summary>
/// <remarks>
/// <code>
/// breaker pause   = breakerPause * 2^(consecutive trips)
/// throttled share = max(0, (requested - throttleMultiple * accepted) / (requested + 1))
/// </code>
/// <para>
/// The breaker opens (trips) if the share of failures exceeds breakerThreshold. After the pause it is half-open, and
/// admits 10 % of the requests as probes.
/// </para>
/// <para>
/// An attempt is a new request or a retry. A step is the tick, or the part of it that the queue simulation advances at
/// a time.
/// </para>
/// <para>Source: Beyer et al., "Site Reliability Engineering" (2016), chapter 21.</para>
/// </remarks>
/// <param name="p">Parameters of admission control.</param>
/// <param name="exempt">Share of requests that bypass the throttle and the token bucket, but not the breaker.</param>
public sealed class AdmissionGate(AdmissionParameters p, double exempt) : Part
{
    /// <summary>Share of requests that a half-open breaker admits to test whether the servers have recovered.</summary>
    private const double ProbeShare = 0.1;

    /// <summary>Maximum number of times that the pause of the breaker doubles.</summary>
    private const double MaxTrips = 6;

    private double _seconds;
    private double _decay;

    /// <summary>
    /// Tokens left in the bucket. The value is negative if more requests were admitted than there were tokens.
    /// </summary>
    public Lane<Count> Bucket { get; } = Lane.State<Count>(p.BucketSize);

    /// <summary>
    /// Counts over the moving window. The rows hold all requests, successful requests, and requests that failed after
    /// admission.
    /// </summary>
    public Lane<Count> WindowCounts { get; } = Lane.State<Count>(0, 3);

    /// <summary>
    /// State of the circuit breaker. The rows hold the time until it is half-open and the number of consecutive trips.
    /// </summary>
    public Lane<Number> BreakerState { get; } = Lane.State<Number>(0, 2);

    /// <summary>Sets the length of a step.</summary>
    public void Begin(double seconds)
    {
        _decay = DecayFactor(seconds);
        _seconds = seconds;
    }

    /// <summary>Returns the factor by which the window counts decay over the given time.</summary>
    public double DecayFactor(double seconds) => LaneMath.Exp(-seconds / p.Window);

    /// <summary>
    /// Returns the share of ordinary attempts that are admitted in a step, and sets <paramref name="exemptAdmitted"/>
    /// to the admitted share of exempt attempts.
    /// </summary>
    public Vec Admit(int i, Vec attempts, out Vec exemptAdmitted)
    {
        Vec breakerShare = 1;
        if (p.Breaker)
        {
            breakerShare = Vec.Select(BreakerState[0, i] > 0, 0, Vec.Select(BreakerState[1, i] > 0, ProbeShare, 1));
        }

        var limitShare = p.Throttle
            ? 1 - ThrottledShare(WindowCounts[0, i], WindowCounts[1, i], p.ThrottleMultiple)
            : 1;
        if (!p.RateLimit.IsNone)
        {
            // Tokens added in a step can be used within it. The bucket is capped only between steps.
            Bucket[i] += p.RateLimit * _seconds;
            limitShare *= Vec.Clamp(Bucket[i] / Vec.Max(attempts * (1 - exempt), 1), 0, 1);
        }

        exemptAdmitted = exempt > 0 ? breakerShare : breakerShare * limitShare;
        return breakerShare * limitShare;
    }

    /// <summary>
    /// Returns the share of a Poisson stream that the token bucket rejects in addition to any excess over its rate. A
    /// model that treats requests as a steady flow lacks these random rejections.
    /// </summary>
    /// <param name="rate">Requests per second that need a token.</param>
    /// <remarks>The tokens follow a Brownian motion between two barriers (Harrison, 1985, chapter 5).</remarks>
    public Vec GetRandomRejections(Vec rate)
    {
        if (p.RateLimit.IsNone)
        {
            return 0;
        }

        const double MaxExponent = 50;
        var gap = Vec.Clamp(Vec.Abs(p.RateLimit / Vec.Max(rate, 1e-9) - 1), 1e-9, MaxExponent);
        return gap / LaneMath.Expm1(Vec.Min(2 * p.BucketSize * gap, MaxExponent));
    }

    /// <summary>
    /// Returns the share of requests that throttled clients reject locally.
    /// </summary>
    public static Vec ThrottledShare(Vec requested, Vec accepted, double multiple) =>
        Vec.Max((requested - multiple * accepted) / (requested + 1), 0);

    /// <summary>
    /// Updates the state from the outcome of a step: the number of attempts, and how many were admitted, used a token,
    /// and failed before or after admission.
    /// </summary>
    public void RecordOutcome(int i, Vec attempts, Vec admitted, Vec tokens, Vec failed)
    {
        // Random admission can slightly exceed the available tokens. The excess is carried as a negative balance.
        Bucket[i] = Vec.Min(Bucket[i] - tokens, p.BucketSize);

        // The probing phase lasts until at least one request has been admitted. Until the breaker closes, the throttle
        // counts only admitted requests, because it would otherwise reject the probes.
        ref var pause = ref BreakerState[0, i];
        ref var trips = ref BreakerState[1, i];
        var isOpen = pause > 0;
        var isProbing = !isOpen & (trips > 0);
        var decay = Vec.Select(isProbing, 1, _decay);
        var requested = WindowCounts[0, i] * decay + Vec.Select(trips > 0, admitted, attempts);
        var succeeded = WindowCounts[1, i] * decay + Vec.Max(attempts - failed, 0);
        var serverFailures = WindowCounts[2, i] * decay + Vec.Max(failed - (attempts - admitted), 0);
        Mask resets = false;
        if (p.Breaker)
        {
            // Rejections by the gate carry no information about the servers, so the breaker ignores them.
            var hasSample = !isOpen & (succeeded + serverFailures >= 1);
            var opens = hasSample & (serverFailures > p.BreakerThreshold * (succeeded + serverFailures));
            resets = opens | (hasSample & isProbing);
            pause = Vec.Select(opens, p.BreakerPause * LaneMath.Pow(2, trips), Vec.Max(pause - _seconds, 0));
            trips = Vec.Select(opens, Vec.Min(trips + 1, MaxTrips), Vec.Where(!resets, trips));
        }

        WindowCounts[0, i] = Vec.Where(!resets, requested);
        WindowCounts[1, i] = Vec.Where(!resets, succeeded);
        WindowCounts[2, i] = Vec.Where(!resets, serverFailures);
    }
}
