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

    /// <summary>A quota for each fixed period, like Axelar's flow limit and IBC's rate limit.</summary>
    Quota,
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

    /// <summary>
    /// Maximum value that leaves in one period under a quota (assumed). For IBC, multiply its percentage by the
    /// token's supply.
    /// </summary>
    [RiskTerm(Looser.Higher, IsBound = true)]
    [Bounds(0, 1e12)] public Quantity<Usd> Quota { get; init; } = new(2_500_000);

    /// <summary>Length of the fixed periods of a quota: 6 hours at Axelar, and whole hours for IBC.</summary>
    [Sourced("Axelar")] [RiskTerm(Looser.Lower, IsBound = true)] [DelaysNoLosses]
    [Bounds(3600, 31_536_000)] public Quantity<Second> QuotaPeriod { get; init; } = new(21_600);

    /// <summary>Mean value per second that comes in and offsets outflows.</summary>
    internal double NettedInflow { get; init; }

    /// <summary>Mean value of honest requests per second, without those that a governor holds as large.</summary>
    internal double CountedOutflow { get; init; }

    internal bool HasQuota => Limit is Limiter.Quota;

    internal bool NetsDailyLimit => HasGovernor && NettedInflow > 0;

    internal bool HasBucket => Limit is Limiter.TokenBucket or Limiter.Both;

    internal bool HasGovernor => Limit is Limiter.Governor or Limiter.Both;

    /// <summary>The largest transfer that the contract accepts.</summary>
    internal double LargestTransfer => Limit switch
    {
        Limiter.TokenBucket or Limiter.Both => BucketCapacity,
        Limiter.Quota => Quota,
        _ => OutflowLimit.Unlimited,
    };

    /// <summary>Mean refill of the bucket or the quota per second, including the inflow.</summary>
    internal double RefillRate => (HasQuota ? Quota / QuotaPeriod : BucketRate.Value) + NettedInflow;

    /// <summary>Value that a governor releases at once to a thief who chooses the moment.</summary>
    internal double OpeningDailyAllowance =>
        HasGovernor ? DailyLimit + GetSurplus(TimeSpan.SecondsPerDay) : OutflowLimit.Unlimited;

    /// <summary>Value that such a thief finds at the end of a quota's period.</summary>
    internal double ClosingQuota => Quota + GetSurplus(QuotaPeriod);

    /// <summary>Returns the most that the contract releases to such a thief within the given time.</summary>
    /// <remarks>
    /// Later periods of a quota count in proportion to the time, so that a mean time gives a bound on the mean loss.
    /// </remarks>
    internal double GetContractOutflow(double seconds) => Limit switch
    {
        Limiter.TokenBucket or Limiter.Both => BucketCapacity + RefillRate * seconds,
        Limiter.Quota => ClosingQuota + Quota + RefillRate * seconds,
        _ => OutflowLimit.Unlimited,
    };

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

        if (!HasQuota)
        {
            const string Remedy = "set limit to quota";
            yield return ("quota", Remedy);
            yield return ("quotaPeriod", Remedy);
        }
    }

    private double GetSurplus(double seconds) => Math.Max(NettedInflow - CountedOutflow, 0) * seconds;
}

/// <summary>Rate limits on outgoing value: a token bucket, a limit per 24 hours and a quota per period.</summary>
/// <remarks>
/// <code>
/// bucket after h seconds = min(bucketCapacity, bucket + bucketRate * h + netted inflow - outflow)
/// daily allowance        = dailyLimit - outflow + netted inflow, both in the last 24 hours
/// quota left             = quota - outflow + netted inflow, both since the period began
/// </code>
/// <para>
/// Transfers are divisible, so one that exceeds the allowance passes in parts. CCIP, Axelar and IBC instead reject it,
/// and its sender must split it or try again. A quota's first period starts with the scenario, and inflows are never
/// refused.
/// </para>
/// <para>
/// The first thief chooses its moment. It finds the limit unused, together with any surplus of netted inflows over
/// outflows, and starts just before a quota's period ends. It then takes the mean netted inflow ahead of honest users.
/// </para>
/// <para>
/// Sources: smartcontractkit/ccip at dee09c7 (bucket); Wormhole's Native Token Transfers (inflows refill a bucket);
/// wormhole-foundation/wormhole at 640e184 (governor) and its whitepaper 0007 (flow cancelling); FlowLimit.sol of
/// axelarnetwork/interchain-token-service at 01ac8ba, and the rate-limiting module of cosmos/ibc-apps at 7d62083
/// (quota).
/// </para>
/// </remarks>
public sealed class OutflowLimit(OutflowLimitParameters p) : Part
{
    /// <summary>Allowance that stands for no limit.</summary>
    public const double Unlimited = 1e300;

    /// <summary>Time after which a fully used daily limit is available again, given its hourly buckets.</summary>
    private const double WindowSeconds = 90_000;

    private double _refill;
    private double _windowsInTick;

    /// <summary>Value in the token bucket, or left of the quota.</summary>
    public Lane<Usd> Tokens { get; } = Lane.State<Usd>(p.BucketCapacity);

    /// <summary>Value counted against the daily limit.</summary>
    public DayWindow Counted { get; } = new();

    /// <summary>Inflows that offset it.</summary>
    public DayWindow Netted { get; } = new(isUsed: p.NetsDailyLimit);

    /// <summary>The periods of the quota.</summary>
    public QuotaPeriods QuotaPeriods { get; } = new(p.QuotaPeriod);

    /// <summary>True if a thief has already taken the netted inflow of the tick.</summary>
    public FlagLane IsInflowTaken { get; } = FlagLane.State();

    /// <summary>Growth of the daily allowance in each hour of the tick, the last hour first.</summary>
    public Lane<Usd> ExpiringByHour { get; } = Lane.State<Usd>(0, DayWindow.Buckets);

    /// <summary>True if a limit per 24 hours applies.</summary>
    public bool HasGovernor { get; } = p.HasGovernor;

    /// <summary>Mean value per second that comes in and offsets outflows.</summary>
    internal double NettedInflow { get; } = p.NettedInflow;

    /// <summary>Mean refill of the bucket or the quota per second, including that inflow.</summary>
    internal double RefillRate { get; } = p.RefillRate;

    private bool HasBucket { get; } = p.HasBucket;

    private bool HasQuota { get; } = p.HasQuota;

    private bool NetsDailyLimit { get; } = p.NetsDailyLimit;

    /// <summary>Computes the tick's refill and advances the 24-hour window.</summary>
    public void Begin(in Tick tick)
    {
        _refill = p.BucketRate * tick.Seconds;
        Counted.Begin(tick);
        Netted.Begin(tick);
        QuotaPeriods.Begin(tick);
        _windowsInTick = Math.Max(tick.Seconds / WindowSeconds, 1);
    }

    /// <summary>
    /// Drops outflows older than a day and refills the bucket or the quota for the whole tick. <see cref="Take"/> later
    /// discards any excess over the capacity.
    /// </summary>
    public void Refill(int i)
    {
        for (var age = 0; age < Counted.Hours.OpenedCount; age++)
        {
            ExpiringByHour[age, i] = Counted.Hours[age, i] - (NetsDailyLimit ? Netted.Hours[age, i] : 0);
        }

        Counted.RemoveExpired(i);
        Netted.RemoveExpired(i);
        IsInflowTaken[i] = false;
        if (!HasQuota)
        {
            Tokens[i] = HasBucket ? Tokens[i] + _refill : Unlimited;
            return;
        }

        var periods = QuotaPeriods.Advance(i);
        Tokens[i] = Vec.Select(periods > 0, periods * p.Quota, Tokens[i]);
    }

    /// <summary>Returns the value that the daily limit still allows until the end of the tick.</summary>
    public Vec DailyAllowance(int i) => HasGovernor ? Vec.Max(GetDailyRoom(i), 0) * _windowsInTick : Unlimited;

    /// <summary>
    /// Returns the value that the bucket or the quota allows in the first <paramref name="time"/> seconds of a tick
    /// that lasts <paramref name="seconds"/>, including the mean netted inflow.
    /// </summary>
    public Vec BucketAllowance(int i, Vec time, double seconds)
    {
        if (HasQuota)
        {
            // The first period of a tick replaces what was left of the previous one, so it is available at once.
            var started = Tokens[i] - p.Quota * QuotaPeriods.CountAfter(i, time);
            return Vec.Max(started, Vec.Min(Tokens[i], p.Quota)) + NettedInflow * time;
        }

        return HasBucket ? Tokens[i] - p.BucketRate * (seconds - time) + NettedInflow * time : Unlimited;
    }

    /// <summary>Lets the tick's inflow offset outflows. Returns the value that it adds to a bucket or quota.</summary>
    internal Vec RecordInflow(int i, Vec value)
    {
        if (NetsDailyLimit)
        {
            Netted.Add(i, value);
            for (var age = 0; age < Netted.TouchedHours - 1; age++)
            {
                ExpiringByHour[age, i] += value * Netted.GetShare(age);
            }
        }

        var added = Vec.Where(!IsInflowTaken[i], value);
        Tokens[i] += added;
        return added;
    }

    /// <summary>Returns the value that the governor releases at once to a new thief.</summary>
    internal Vec GetThiefsAllowance(int i, Mask isFirst)
    {
        var whole = Vec.Max(GetDailyRoom(i), p.OpeningDailyAllowance);
        return Vec.Select(isFirst, whole, Vec.Min(DailyAllowance(i), whole));
    }

    /// <summary>Returns the value by which outflows exceed the daily limit because inflows have expired.</summary>
    internal Vec GetOverdraft(int i) => NetsDailyLimit ? Vec.Max(-GetDailyRoom(i), 0) : 0;

    /// <summary>Returns the mean growth of the daily allowance in the hour in which a given age expires.</summary>
    internal Vec GetFreed(int age, int i) => NetsDailyLimit
        ? Vec.Max(Counted.Hours[age, i] - Netted.Hours[age, i] + NettedInflow * TimeSpan.SecondsPerHour, 0)
        : Counted.Hours[age, i];

    /// <summary>Returns the wait of a request from the middle of the tick behind a queue at the quota.</summary>
    internal Vec GetQuotaWait(int i, Vec queue) => QuotaPeriods.GetWait(i, queue - Tokens[i], p.Quota, NettedInflow);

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

    /// <summary>Removes an outflow from the bucket or the quota at the end of a tick.</summary>
    public void Take(int i, Vec value)
    {
        var left = Vec.Max(Tokens[i] - value, 0);
        Tokens[i] = HasQuota ? left * QuotaPeriods.ShareOfTick : Vec.Min(left, p.BucketCapacity);
    }

    /// <summary>Treats the bucket as full at the start of the tick, or the quota as unused and about to end.</summary>
    public void Fill(int i, Mask where)
    {
        if (!HasQuota)
        {
            Tokens[i] = Vec.Max(Tokens[i], Vec.Where(where, p.BucketCapacity + _refill));
            return;
        }

        var closing = Vec.Max(Tokens[i] * QuotaPeriods.ShareOfTick, p.ClosingQuota);
        Tokens[i] = Vec.Select(where, closing + p.Quota * QuotaPeriods.Restart(i, where), Tokens[i]);
    }

    /// <summary>Removes a theft from the bucket or the quota. A thief that bypasses it empties it.</summary>
    public void RecordTheft(int i, Vec value)
    {
        IsInflowTaken[i] = value > Vec.Max(Tokens[i], 0);
        Tokens[i] -= Vec.Min(value, Vec.Max(Tokens[i], 0));
    }

    /// <summary>Returns the most that the bucket or the quota releases to a thief within the given time.</summary>
    public double MaxBucketOutflow(double seconds) => p.GetContractOutflow(seconds);

    private Vec GetDailyRoom(int i) => p.DailyLimit - Counted.Sum[i] + Netted.Sum[i];
}
