using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>Parameters of <see cref="SignerAvailability"/>.</summary>
public sealed record SignerAvailabilityParameters : PartParameters
{
    /// <summary>Share of time each signer is online (unverified).</summary>
    [Bounds(0.01, 1)] public Quantity<Fraction> Availability { get; init; } = new(0.95);

    /// <summary>Mean duration of a signer's outage (unverified).</summary>
    [DelaysNoLosses]
    [Bounds(60, 31_536_000)] public Quantity<Second> OutageTime { get; init; } = new(14_400);

    /// <summary>Mean time that one signer takes to sign (unverified).</summary>
    [DelaysNoLosses]
    [Bounds(0, 86_400)] public Quantity<Second> SigningTime { get; init; } = new(30);
}

/// <summary>Availability of signers that fail and recover, and the time needed to collect k signatures.</summary>
/// <remarks>
/// <code>
/// time to quorum = signingTime * (1 / m + 1 / (m - 1) + ... + 1 / (m - k + 1))
/// </code>
/// <para>Here m is the number of signers online. Nothing is signed while m is below k.</para>
/// </remarks>
/// <param name="signers">Signers n.</param>
/// <param name="threshold">Signatures needed k.</param>
/// <param name="p">Parameters.</param>
public sealed class SignerAvailability(double signers, double threshold, SignerAvailabilityParameters p) : Part
{
    private const int FirstDraw = 2000;

    private readonly double _recoveryRate = 1 / p.OutageTime;
    private readonly double _failureRate = 1 / p.OutageTime * (1 - p.Availability) / p.Availability;

    /// <summary>Clock of signer failures and recoveries.</summary>
    public HazardClock SignerClock { get; } = new();

    /// <summary>Signers online.</summary>
    [Bounds(0, 64)] public Lane<Count> SignersOnline { get; } = Lane.Output<Count>(0, Aggregation.Mean);

    /// <summary>Mean time until k of the signers online have signed.</summary>
    public Lane<Second> TimeToQuorum { get; } = Lane.State<Second>();

    /// <summary>Time within the tick for which too few signers were online.</summary>
    public Lane<Second> StalledSeconds { get; } = Lane.State<Second>();

    /// <summary>Time since enough signers were last online, at the end of the tick.</summary>
    public Lane<Second> StallAge { get; } = Lane.State<Second>();

    /// <summary>Greatest age that a period without enough signers reached in the tick.</summary>
    public Lane<Second> LongestStall { get; } = Lane.State<Second>();

    /// <summary>Paths on which enough signers were online at some time in a tick of the given length.</summary>
    public Mask HadQuorum(int i, double seconds) => HasQuorum(i) | (StallAge[i] < seconds);

    /// <summary>Paths on which enough signers are online at the end of the tick.</summary>
    public Mask HasQuorum(int i) => SignersOnline[i] >= threshold;

    /// <summary>Draws the number of signers that are online at the start.</summary>
    public void Start(in Tick tick, int i, int draw, int clockDraw)
    {
        SignersOnline[i] = Counts.Binomial(signers, p.Availability, tick.PathUniform(draw, i));
        SignerClock.Start(tick, i, clockDraw);
        UpdateSigningTime(i);
    }

    /// <summary>Simulates the failures and recoveries of one tick.</summary>
    public void Step(in Tick tick, int i)
    {
        Vec remaining = tick.Seconds;
        var before = SignersOnline[i];
        StalledSeconds[i] = 0;
        LongestStall[i] = 0;
        for (var draw = FirstDraw; draw < FirstDraw + HazardClock.MaxEvents; draw++)
        {
            var failures = SignersOnline[i] * _failureRate;
            var hazard = failures + (signers - SignersOnline[i]) * _recoveryRate;
            var remainingBefore = remaining;
            var fires = SignerClock.NextEvent(tick, i, draw, hazard, ref remaining, out var eventDraw);
            var stalled = Vec.Where(!HasQuorum(i), remainingBefore - Vec.Where(fires, remaining));
            StalledSeconds[i] += stalled;
            StallAge[i] += stalled;
            LongestStall[i] = Vec.Max(LongestStall[i], StallAge[i]);
            if (fires.None)
            {
                break;
            }

            SignersOnline[i] += Vec.Where(fires, Vec.Select(eventDraw * hazard < failures, -1, 1));
            StallAge[i] = Vec.Where(!HasQuorum(i), StallAge[i]);
        }

        if (!Vec.Equal(before, SignersOnline[i]).All)
        {
            UpdateSigningTime(i);
        }
    }

    private void UpdateSigningTime(int i)
    {
        var sum = Vec.Zero;
        for (var signed = 0; signed < threshold; signed++)
        {
            sum += 1 / Vec.Max(SignersOnline[i] - signed, 1);
        }

        TimeToQuorum[i] = sum * p.SigningTime;
    }
}
