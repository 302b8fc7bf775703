namespace ScenarioGrid.Models.Parts.Services;

/// <summary>What keeps requests away from servers that cannot serve them.</summary>
public sealed record AdmissionParameters : PartParameters
{
    /// <summary>Clients hold back when little of what they send is accepted.</summary>
    public bool Throttle { get; init; }

    /// <summary>Requests that a throttled client sends for each accepted one (SRE: 2).</summary>
    [Bounds(1, 100)] public Quantity<Number> ThrottleMultiple { get; init; } = new(2);

    /// <summary>Time over which throttle and breaker count.</summary>
    [Bounds(0.1, 3600)] public Quantity<Second> Window { get; init; } = new(10);

    /// <summary>Nothing is sent for a while when too much fails.</summary>
    public bool Breaker { get; init; }

    /// <summary>Share of failures that opens the breaker.</summary>
    [Bounds(0.01, 1)] public Quantity<Fraction> BreakerThreshold { get; init; } = new(0.5);

    /// <summary>Time that the breaker stays open; doubled each time that the probe fails.</summary>
    [Bounds(0.1, 3600)] public Quantity<Second> BreakerPause { get; init; } = new(5);

    /// <summary>Requests per second with which the token bucket refills. With 0 it never refills; none is no
    /// limit.</summary>
    [Bounds(0, 1e7, AllowsNone = true)]
    public Quantity<PerSecond> RateLimit { get; init; } = new(Quantity.None);

    /// <summary>Requests that the token bucket lets in at once.</summary>
    [Bounds(1, 1e7)] public Quantity<Count> BucketSize { get; init; } = new(1000);
}

/// <summary>Circuit breaker, client throttle and token bucket in front of servers.</summary>
/// <remarks>
/// <code>
/// breaker   open when failures pass the threshold, for pause 2^trips; then a tenth probes
/// throttle  turns away max(0, (asked - K accepted)/(asked + 1))
/// </code>
/// <para>Source: Beyer et al., "Site Reliability Engineering" (2016), chapter 21.</para>
/// </remarks>
/// <param name="p">Parameters.</param>
/// <param name="exempt">Share of the requests that only the breaker holds back; 0 when all are alike.</param>
public sealed class AdmissionGate(AdmissionParameters p, double exempt) : Part
{
    /// <summary>Share of the requests that an open breaker lets through to see whether they succeed.</summary>
    private const double ProbeShare = 0.1;

    /// <summary>Most times that the pause of the breaker doubles.</summary>
    private const double TripsMost = 6;

    private double _seconds, _keeps;

    /// <summary>Requests that the token bucket still lets in; below 0 those it let in too early.</summary>
    public Lane<Count> Bucket { get; } = Lane.State<Count>(p.BucketSize);

    /// <summary>Requests, those that succeeded, and those that failed past the gate, over the window.</summary>
    public Lane<Count> Counted { get; } = Lane.State<Count>(0, 3);

    /// <summary>Time left of the open breaker, and how often it has opened in a row.</summary>
    public Lane<Number> Breaking { get; } = Lane.State<Number>(0, 2);

    /// <summary>Sets the length of a step.</summary>
    public void Begin(double seconds) => (_seconds, _keeps) = (seconds, Remembered(seconds));

    /// <summary>What some time leaves of the counts of the window.</summary>
    public double Remembered(double seconds) => LaneMath.Exp(-seconds / p.Window);

    /// <summary>Share of the tries of a step that gets past the gate, and that of exempt ones.</summary>
    public Vec Admit(int i, Vec tries, out Vec exempted)
    {
        var gate = !p.Breaker ? 1
            : Vec.Select(Breaking[0, i] > 0, 0, Vec.Select(Breaking[1, i] > 0, ProbeShare, 1));
        var shared = !p.Throttle ? 1 : 1 - Throttled(Counted[0, i], Counted[1, i], p.ThrottleMultiple);
        if (!p.RateLimit.IsNone)
        {
            // What a step brings may be used within it; the bucket holds its size from one step to the next.
            Bucket[i] += p.RateLimit * _seconds;
            shared *= Vec.Clamp(Bucket[i] / Vec.Max(tries * (1 - exempt), 1), 0, 1);
        }

        exempted = exempt > 0 ? gate : gate * shared;
        return gate * shared;
    }

    /// <summary>Share of requests that clients themselves turn away; the multiple is K.</summary>
    public static Vec Throttled(Vec asked, Vec accepted, double multiple) =>
        Vec.Max((asked - multiple * accepted) / (asked + 1), 0);

    /// <summary>Counts the tries of a step: those that got past the gate, that took a token, and that failed at the
    /// gate or behind it.</summary>
    public void Learn(int i, Vec tries, Vec passed, Vec tokens, Vec failed)
    {
        // Chance may let in a few too many; they are owed.
        Bucket[i] = Vec.Min(Bucket[i] - tokens, p.BucketSize);

        // A probe lasts until one has passed, however long that takes. Until the breaker has closed the throttle counts
        // only what passed, or it would turn away the probes.
        ref Vec pause = ref Breaking[0, i], trips = ref Breaking[1, i];
        var isOpen = pause > 0;
        var isProbing = !isOpen & (trips > 0);
        var keeps = Vec.Select(isProbing, 1, _keeps);
        var asked = Counted[0, i] * keeps + Vec.Select(trips > 0, passed, tries);
        var succeeded = Counted[1, i] * keeps + Vec.Max(tries - failed, 0);
        var broken = Counted[2, i] * keeps + Vec.Max(failed - (tries - passed), 0);
        var clears = isOpen & !isOpen;
        if (p.Breaker)
        {
            // What the gate itself turns away says nothing about the servers.
            var isJudged = !isOpen & (succeeded + broken >= 1);
            var opens = isJudged & (broken > p.BreakerThreshold * (succeeded + broken));
            clears = opens | (isJudged & isProbing);
            pause = Vec.Select(opens, p.BreakerPause * LaneMath.Pow(2, trips), Vec.Max(pause - _seconds, 0));
            trips = Vec.Select(opens, Vec.Min(trips + 1, TripsMost), Vec.Where(!clears, trips));
        }

        Counted[0, i] = Vec.Where(!clears, asked);
        Counted[1, i] = Vec.Where(!clears, succeeded);
        Counted[2, i] = Vec.Where(!clears, broken);
    }
}
