using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>Type of rate limit on outgoing value.</summary>
public enum Limiter
{
    /// <summary>No limit.</summary>
    None,

    /// <summary>A token bucket: an allowance that refills at a constant rate up to a capacity.</summary>
    TokenBucket,

    /// <summary>A limit per 24 hours and a hold on large transfers, like Wormhole's Governor.</summary>
    Governor,

    /// <summary>Both a token bucket and a governor.</summary>
    Both,
}

/// <summary>Parameters of <see cref="OutflowLimit"/>.</summary>
public sealed record OutflowLimitParameters : PartParameters, IConstrainedParameters
{
    /// <summary>
    /// Type of rate limit on outgoing value. Bugs and lost quorums bypass a governor. No limit binds the owner of the
    /// contracts.
    /// </summary>
    [RiskTerm(Looser.Neither, IsBound = true)]
    public Limiter Limit { get; init; } = Limiter.None;

    /// <summary>Capacity of the token bucket (unverified).</summary>
    [RiskTerm(Looser.Higher, IsBound = true)]
    [Bounds(0, 1e12)] public Quantity<Usd> BucketCapacity { get; init; } = new(5_000_000);

    /// <summary>Refill rate of the token bucket (unverified).</summary>
    [RiskTerm(Looser.Higher, IsBound = true)]
    [Bounds(0, 1e9)] public Quantity<UsdPerSecond> BucketRate { get; init; } = new(200);

    /// <summary>Maximum value that the governor releases in 24 hours: 10M USD for Ethereum at Wormhole.</summary>
    [Sourced("Wormhole")] [RiskTerm(Looser.Higher, IsBound = true)]
    [Bounds(0, 1e12)] public Quantity<Usd> DailyLimit { get; init; } = new(10_000_000);

    internal bool HasBucket => Limit is Limiter.TokenBucket or Limiter.Both;

    internal bool HasGovernor => Limit is Limiter.Governor or Limiter.Both;

    /// <summary>Returns the most that a full bucket releases within the given time.</summary>
    internal double GetBucketOutflow(double seconds) =>
        HasBucket ? BucketCapacity + BucketRate * seconds : OutflowLimit.Unlimited;

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> Check() => [];

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Remedy)> GetInactive()
    {
        if (!HasBucket)
        {
            const string Remedy = "set limit to token-bucket or both";
            yield return ("bucketCapacity", Remedy);
            yield return ("bucketRate", Remedy);
        }

        if (!HasGovernor)
        {
            yield return ("dailyLimit", "set limit to governor or both");
        }
    }
}

/// <summary>Rate limits on outgoing value: a token bucket and a limit per 24 hours.</summary>
/// <remarks>
/// <code>
/// bucket after h seconds = min(bucketCapacity, bucket + bucketRate * h - outflow)
/// daily allowance        = dailyLimit - outflow in the last 24 hours
/// </code>
/// <para>
/// Transfers are divisible, so one that exceeds the allowance passes in parts. The bucket of CCIP instead rejects it,
/// and its sender must split it or try again.
/// </para>
/// <para>Sources: smartcontractkit/ccip at dee09c7 (bucket); wormhole-foundation/wormhole at 640e184 (governor).</para>
/// </remarks>
public sealed class OutflowLimit(OutflowLimitParameters p) : Part
{
    /// <summary>Allowance that stands for no limit.</summary>
    public const double Unlimited = 1e300;

    /// <summary>Time after which a fully used daily limit is available again, given its hourly buckets.</summary>
    private const double WindowSeconds = 90_000;

    private double _refill;
    private double _windowsInTick;

    /// <summary>Value in the token bucket.</summary>
    public Lane<Usd> Tokens { get; } = Lane.State<Usd>(p.BucketCapacity);

    /// <summary>Value counted against the daily limit.</summary>
    public DayWindow Counted { get; } = new();

    /// <summary>Value that stops counting in each hour of the tick, the last hour first.</summary>
    public Lane<Usd> ExpiringByHour { get; } = Lane.State<Usd>(0, DayWindow.Buckets);

    /// <summary>True if a limit per 24 hours applies.</summary>
    public bool HasGovernor { get; } = p.HasGovernor;

    private bool HasBucket { get; } = p.HasBucket;

    /// <summary>Computes the tick's refill and advances the 24-hour window.</summary>
    public void Begin(in Tick tick)
    {
        _refill = p.BucketRate * tick.Seconds;
        Counted.Begin(tick);
        _windowsInTick = Math.Max(tick.Seconds / WindowSeconds, 1);
    }

    /// <summary>
    /// Drops outflows older than a day and refills the bucket for the whole tick. <see cref="Take"/> later discards any
    /// excess over the capacity.
    /// </summary>
    public void Refill(int i)
    {
        for (var age = 0; age < Counted.Hours.OpenedCount; age++)
        {
            ExpiringByHour[age, i] = Counted.Hours[age, i];
        }

        Counted.RemoveExpired(i);
        Tokens[i] = HasBucket ? Tokens[i] + _refill : Unlimited;
    }

    /// <summary>Returns the value that the daily limit still allows until the end of the tick.</summary>
    public Vec DailyAllowance(int i) =>
        HasGovernor ? Vec.Max(p.DailyLimit - Counted.Sum[i], 0) * _windowsInTick : Unlimited;

    /// <summary>
    /// Returns the value that the bucket allows in the first <paramref name="time"/> seconds of a tick that lasts
    /// <paramref name="seconds"/>.
    /// </summary>
    public Vec BucketAllowance(int i, Vec time, double seconds) =>
        HasBucket ? Tokens[i] - p.BucketRate * (seconds - time) : Unlimited;

    /// <summary>Counts an outflow against the daily limit.</summary>
    public void RecordOutflow(int i, Vec value)
    {
        if (HasGovernor)
        {
            Counted.Add(i, value);
        }
    }

    /// <summary>
    /// Counts the outflow from a queue against the daily limit, in the hours of the tick in which it left. It leaves as
    /// soon as it is both requested and allowed, so a fully used limit keeps its pattern from one day to the next.
    /// </summary>
    /// <param name="i">The vector of paths.</param>
    /// <param name="value">Outflow in the tick.</param>
    /// <param name="queue">Value that was requested by the end of the tick.</param>
    /// <param name="requested">Part of the queue that was requested during the tick, at an even rate.</param>
    public void RecordOutflow(int i, Vec value, Vec queue, Vec requested)
    {
        if (!HasGovernor || _windowsInTick > 1)
        {
            RecordOutflow(i, value);
            return;
        }

        // Go back through the hours. The three amounts then refer to the time before the hour.
        var allowance = DailyAllowance(i);
        var firstHour = Counted.TouchedHours - 1;
        for (var age = 0; age < firstHour; age++)
        {
            allowance -= ExpiringByHour[age, i];
            queue -= requested * Counted.GetShare(age);
            var earlier = Vec.Clamp(Vec.Min(allowance, queue), 0, value);
            Counted.AddToHour(age, i, value - earlier);
            value = earlier;
        }

        Counted.AddToHour(firstHour, i, value);
    }

    /// <summary>Removes an outflow from the bucket at the end of a tick.</summary>
    public void Take(int i, Vec value) => Tokens[i] = Vec.Min(Vec.Max(Tokens[i] - value, 0), p.BucketCapacity);

    /// <summary>Treats the bucket as having been full at the start of the tick.</summary>
    public void Fill(int i, Mask where) =>
        Tokens[i] = Vec.Max(Tokens[i], Vec.Where(where, p.BucketCapacity + _refill));

    /// <summary>Removes a theft from the bucket. A thief that bypasses the bucket empties it.</summary>
    public void RecordTheft(int i, Vec value) => Tokens[i] -= Vec.Min(value, Vec.Max(Tokens[i], 0));

    /// <summary>Returns the most that a full bucket releases within the given time.</summary>
    public double MaxBucketOutflow(double seconds) => p.GetBucketOutflow(seconds);
}
