using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>Parameters of <see cref="Attendance"/>.</summary>
public sealed record AttendanceParameters : PartParameters
{
    /// <summary>Share of time each signer is online (unverified).</summary>
    [Bounds(0.01, 1)] public Quantity<Fraction> Availability { get; init; } = new(0.95);

    /// <summary>Mean outage of a signer (unverified).</summary>
    [Bounds(60, 31_536_000)] public Quantity<Second> OutageTime { get; init; } = new(14_400);

    /// <summary>Mean time one signer takes (unverified).</summary>
    [Bounds(0, 86_400)] public Quantity<Second> SigningTime { get; init; } = new(30);
}

/// <summary>Signers that fail and return, and how long k of those online take to sign.</summary>
/// <remarks>
/// <code>
/// signing = (H_m - H_{m-k}) signing time, m signers online         below k nothing is signed
/// </code>
/// </remarks>
/// <param name="signers">Signers n.</param>
/// <param name="threshold">Signatures needed k.</param>
/// <param name="p">Parameters.</param>
public sealed class Attendance(double signers, double threshold, AttendanceParameters p) : Part
{
    private const int FirstDraw = 2000;

    private readonly double _return = 1 / p.OutageTime,
        _failure = 1 / p.OutageTime * (1 - p.Availability) / p.Availability;

    /// <summary>Failures and returns.</summary>
    public HazardClock SignerClock { get; } = new();

    /// <summary>Signers online.</summary>
    [Bounds(0, 64)] public Lane<Count> SignersOnline { get; } = Lane.Output<Count>(0, Over.Mean);

    /// <summary>Mean time until k of the signers online have signed.</summary>
    public Lane<Second> Signing { get; } = Lane.State<Second>();

    /// <summary>Paths on which enough signers are online.</summary>
    public Mask HasQuorum(int i) => SignersOnline[i] >= threshold;

    /// <summary>Draws who is online at the start.</summary>
    public void Start(in Tick tick, int i, int draw, int clockDraw)
    {
        SignersOnline[i] = Counts.Binomial(signers, p.Availability, tick.PathUniform(draw, i));
        SignerClock.Start(tick, i, clockDraw);
        TimeSignatures(i);
    }

    /// <summary>Failures and returns of a tick.</summary>
    public void Step(in Tick tick, int i)
    {
        Vec left = tick.Seconds, before = SignersOnline[i];
        for (var draw = FirstDraw; draw < FirstDraw + HazardClock.EventsMost; draw++)
        {
            var failures = SignersOnline[i] * _failure;
            var hazard = failures + (signers - SignersOnline[i]) * _return;
            var fires = SignerClock.Next(tick, i, draw, hazard, ref left, out var what);
            if (fires.None)
            {
                break;
            }

            SignersOnline[i] += Vec.Where(fires, Vec.Select(what * hazard < failures, -1, 1));
        }

        if (!Vec.Equal(before, SignersOnline[i]).All)
        {
            TimeSignatures(i);
        }
    }

    private void TimeSignatures(int i)
    {
        var sum = Vec.Zero;
        for (var signed = 0; signed < threshold; signed++)
        {
            sum += 1 / Vec.Max(SignersOnline[i] - signed, 1);
        }

        Signing[i] = sum * p.SigningTime;
    }
}
