using ScenarioGrid.Models.Parts.Claims;

namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>Parameters of <see cref="Theft"/>.</summary>
public sealed record TheftParameters : PartParameters
{
    /// <summary>
    /// Annual rate at which an attacker who holds enough keys starts a theft, when it is clearly profitable
    /// (unverified).
    /// </summary>
    [DelaysLosses(Multiple = 3, FollowsAttack = true)]
    [Bounds(0, 1e9)] public Quantity<PerYear> LaunchRate { get; init; } = new(365);

    /// <summary>Cost of a theft to the attacker, such as laundering and the risk of prosecution (unverified).</summary>
    [Bounds(0, 1e12)] public Quantity<Usd> TheftCost { get; init; } = new(1_000_000);

    /// <summary>
    /// Exponent of the logit decision to steal. At 0, thefts start at half the launch rate regardless of profit. At
    /// high values, only profitable thefts start.
    /// </summary>
    [DisplayName("sensitivity of attackers to profit")]
    [Bounds(0, 32)] public Quantity<Number> Rationality { get; init; } = new(4);

    /// <summary>Mean time until a theft is noticed (unverified; six days at Ronin).</summary>
    [DelaysLosses(Multiple = 5, FollowsAttack = true)]
    [Bounds(0, 31_536_000)] public Quantity<Second> DetectionTime { get; init; } = new(1800);

    /// <summary>Time from detection until the pause (unverified).</summary>
    [DelaysLosses(FollowsAttack = true)]
    [Bounds(0, 31_536_000)] public Quantity<Second> ResponseTime { get; init; } = new(600);
}

/// <summary>
/// Theft by an attacker who holds enough keys and withdraws as much as the rate limits allow until stopped.
/// </summary>
/// <remarks>
/// <code>
/// start rate      = launchRate / (1 + (theftCost / V)^rationality)
/// stolen          = min(V, allowance of the outflow limits from the start of the theft until it is stopped)
/// </code>
/// <para>
/// V is the value that the keys control. A theft ends after an exponential detection time plus the response time. The
/// daily limit no longer applies once a theft has run for 24 hours.
/// </para>
/// </remarks>
public sealed class Theft(TheftParameters p) : Part
{
    private const double DaySeconds = 86_400;

    /// <summary>Funds stolen so far.</summary>
    public StolenFunds StolenFunds { get; } = new();

    /// <summary>Number of attackers who start a theft as soon as they hold enough keys.</summary>
    public Lane<Count> ReadyAttackers { get; } = Lane.Inbox<Count>();

    /// <summary>True while a theft is in progress.</summary>
    public FlagLane IsDraining { get; } = FlagLane.Output();

    /// <summary>Time since the theft began. It is negative if the theft begins later in the tick.</summary>
    public Lane<Second> DrainAge { get; } = Lane.State<Second>();

    /// <summary>Time until the theft is stopped.</summary>
    public Lane<Second> TimeToStop { get; } = Lane.State<Second>();

    /// <summary>Attacker's net gain from a theft that is detected after the mean detection time.</summary>
    [Bounds(0)] public Lane<Usd> Prize { get; } = Lane.Output<Usd>();

    /// <summary>
    /// Expected value lost to thefts and, for a bridge, to reorganised deposits. Random thefts are counted at their
    /// rates, and all other losses as simulated, including the scenario's attacks. It already includes the stolen value
    /// and the reorg loss, so do not add them.
    /// </summary>
    [Bounds(0)] public Lane<Usd> ExpectedLoss { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>
    /// Starts a theft where the attacker holds enough keys, funds can leave and the attacker decides to act. Returns
    /// the paths on which a theft is in progress.
    /// </summary>
    public Mask Launch(in Tick tick, int i, Mask canSign, Mask isOpen, Vec value)
    {
        var drains = IsDraining[i] & canSign;
        if (canSign.Any)
        {
            var launchProbability = -LaneMath.Expm1(-p.LaunchRate * tick.Years);
            var launchDraw = tick.Uniform(0, i);
            var isImmediate = ReadyAttackers[i] > 0;
            var starts = canSign & isOpen & !drains & (isImmediate | (launchDraw < launchProbability));
            if (starts.Any)
            {
                var isWilling = LogitAttackChoice.Attacks(tick.Uniform(1, i), p.TheftCost, value, p.Rationality);
                starts &= isImmediate | isWilling;
                var waitingTime = LaneMath.Log1p(-launchDraw) * (-Tick.SecondsPerYear / p.LaunchRate);
                var launchTime = Vec.Where(!isImmediate, waitingTime);
                var timeToStop = launchTime - LaneMath.Log(tick.Uniform(2, i)) * p.DetectionTime + p.ResponseTime;
                TimeToStop[i] = Vec.Select(starts, timeToStop, TimeToStop[i]);
                DrainAge[i] = Vec.Select(starts, -launchTime, DrainAge[i]);
                drains |= starts;
            }
        }

        IsDraining[i] = drains;
        return drains;
    }

    /// <summary>Steals as much as the rate limits allow in the tick, and returns that value.</summary>
    public Vec Take(in Tick tick, int i, Mask takes, OutflowLimit limit, Vec value)
    {
        var stopTime = Vec.Min(Vec.Max(TimeToStop[i], 0), tick.Seconds);
        var activeSeconds = Vec.Max(stopTime + Vec.Min(DrainAge[i], 0), 0);
        var isPastHold = DrainAge[i] + stopTime >= DaySeconds;
        var withinDailyLimit = limit.DailyAllowance(i, activeSeconds / tick.Seconds);
        var dailyAllowance = Vec.Select(isPastHold, OutflowLimit.Unlimited, withinDailyLimit);
        var maxTheft = Vec.Min(limit.BucketAllowance(i, activeSeconds, tick.Seconds), dailyAllowance);
        var taken = Vec.Where(takes, Vec.Min(value, Vec.Max(maxTheft, 0)));
        limit.Tokens[i] -= taken;
        limit.RecordOutflow(i, Vec.Where(!isPastHold, taken));
        StolenFunds.Add(i, taken);
        return taken;
    }

    /// <summary>
    /// Advances the detection timer and returns the paths on which the theft is stopped. It is stopped immediately
    /// where operations are already halted for an investigation.
    /// </summary>
    public Mask AdvanceDetection(in Tick tick, int i, Mask drains, Mask isInvestigated)
    {
        DrainAge[i] += Vec.Where(drains, tick.Seconds);
        TimeToStop[i] -= Vec.Where(drains, tick.Seconds);
        var isStopped = drains & ((TimeToStop[i] <= 0) | isInvestigated);
        IsDraining[i] &= !isStopped;
        return isStopped;
    }

    /// <summary>
    /// Publishes the net gain from stealing the accessible value, and the expected loss at the given annual rate of
    /// thefts.
    /// </summary>
    public void Publish(in Tick tick, int i, OutflowLimit limit, Vec value, Vec rate)
    {
        var maxTheft = Vec.Min(value, limit.MaxOutflow(p.DetectionTime + p.ResponseTime));
        Prize[i] = Vec.Max(maxTheft - p.TheftCost, 0);
        ExpectedLoss[i] = rate * maxTheft * tick.Years;
    }
}
