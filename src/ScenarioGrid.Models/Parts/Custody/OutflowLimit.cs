using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>What limits the value that leaves.</summary>
public enum Limiter
{
    /// <summary>Nothing.</summary>
    None,

    /// <summary>A token bucket.</summary>
    TokenBucket,

    /// <summary>A limit per 24 hours, and a hold of large transfers.</summary>
    Governor,

    /// <summary>Both.</summary>
    Both,
}

/// <summary>Parameters of <see cref="OutflowLimit"/>.</summary>
public sealed record OutflowLimitParameters : PartParameters
{
    /// <summary>What limits the value that leaves.</summary>
    public Limiter Limit { get; init; } = Limiter.Both;

    /// <summary>Most value in the token bucket (unverified).</summary>
    [Bounds(0, 1e12)] public Quantity<Usd> BucketCapacity { get; init; } = new(5_000_000);

    /// <summary>Value that comes back into the token bucket (unverified).</summary>
    [Bounds(0, 1e9)] public Quantity<UsdPerSecond> BucketRate { get; init; } = new(200);

    /// <summary>Value the governor lets out in 24 hours: 10M USD for Ethereum at Wormhole.</summary>
    [Bounds(0, 1e12)] public Quantity<Usd> DailyLimit { get; init; } = new(10_000_000);
}

/// <summary>A token bucket, and a limit per 24 hours, on the value that leaves.</summary>
/// <remarks>
/// <code>
/// tokens  = min(capacity, tokens + rate h - taken)
/// today   = limit - what was counted in the last 24 hours
/// </code>
/// <para>Sources: smartcontractkit/ccip at dee09c7 (bucket); wormhole-foundation/wormhole at 640e184 (governor).</para>
/// </remarks>
public sealed class OutflowLimit(OutflowLimitParameters p) : Part
{
    /// <summary>No limit.</summary>
    public const double Endless = 1e300;

    private const double DaySeconds = 86_400;

    private double _refill;

    /// <summary>Value in the token bucket.</summary>
    public Lane<Usd> Tokens { get; } = Lane.State<Usd>(p.BucketCapacity);

    /// <summary>What counts against the limit of the day.</summary>
    public DayWindow Counted { get; } = new();

    /// <summary>True with a limit per 24 hours.</summary>
    public bool HasGovernor { get; } = p.Limit is Limiter.Governor or Limiter.Both;

    private bool HasBucket { get; } = p.Limit is Limiter.TokenBucket or Limiter.Both;

    /// <summary>Tells the time.</summary>
    public void Begin(in Tick tick)
    {
        _refill = p.BucketRate * tick.Seconds;
        Counted.Begin(tick);
    }

    /// <summary>Forgets what left more than a day ago, and refills the bucket for the whole tick; <see cref="Take"/>
    /// loses what is over the capacity.</summary>
    public void Refill(int i)
    {
        Counted.Turn(i);
        Tokens[i] = HasBucket ? Tokens[i] + _refill : Endless;
    }

    /// <summary>What the limit of the day leaves.</summary>
    public Vec Today(int i) => HasGovernor ? Vec.Max(p.DailyLimit - Counted.Sum[i], 0) : Endless;

    /// <summary>What the bucket lets through in a part of a tick.</summary>
    public Vec Within(int i, Vec time, double seconds) =>
        HasBucket ? Tokens[i] - p.BucketRate * (seconds - time) : Endless;

    /// <summary>Counts against the limit of the day.</summary>
    public void Count(int i, Vec value)
    {
        if (HasGovernor)
        {
            Counted.Add(i, value);
        }
    }

    /// <summary>Takes from the bucket at the end of a tick.</summary>
    public void Take(int i, Vec value) => Tokens[i] = Vec.Min(Vec.Max(Tokens[i] - value, 0), p.BucketCapacity);

    /// <summary>Most that leaves within some time.</summary>
    public double Most(double seconds) => Math.Min(
        HasBucket ? p.BucketCapacity + p.BucketRate * seconds : Endless,
        HasGovernor && seconds < DaySeconds ? p.DailyLimit : Endless);
}
