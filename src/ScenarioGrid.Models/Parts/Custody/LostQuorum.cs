using ScenarioGrid.Models.Parts.Claims;

namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>Parameters of a theft with the keys of a quorum.</summary>
public sealed record TheftParameters : DetectionParameters
{
    /// <summary>
    /// Annual rate at which an attacker who holds enough keys starts a theft, when it is clearly profitable
    /// (unverified). The theft of a shock starts at once.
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
}

/// <summary>The use that an attacker makes of the keys of a quorum, and the resulting loss.</summary>
internal readonly struct LostQuorum(TheftParameters p, KeyHolders keys, Theft theft, OutflowLimit limit)
{
    private const int LaunchDraw = 0;
    private const int ChoiceDraw = 1;

    /// <summary>Mean detection times within which 95 % of all thefts are detected.</summary>
    private const double SlowDetection = 3;

    /// <summary>Returns the access that the compromised keys give in this tick.</summary>
    public Intrusion GetIntrusion(in Tick tick, int i, Vec value)
    {
        var canSign = keys.CanSign(i);
        if (canSign.None)
        {
            return default;
        }

        var isStaged = canSign & keys.AreKeysShocked[i];
        var waitingTime = LaneMath.Log1p(-tick.Uniform(LaunchDraw, i)) * (-Tick.SecondsPerYear / p.LaunchRate);
        var isWilling = LogitAttackChoice.Attacks(tick.Uniform(ChoiceDraw, i), p.TheftCost, value, p.Rationality);
        var launches = canSign & !isStaged & isWilling & (waitingTime < tick.Seconds);
        return new Intrusion(canSign, isStaged | launches, isStaged)
        {
            StartTime = Vec.Where(launches, waitingTime),
            IsOwner = canSign & theft.UpgradeOwner.IsSigners(i),
        };
    }

    /// <summary>Returns the expected loss per year.</summary>
    public Vec GetAnnualLoss(int i, Vec value) => keys.KeyTheftRate[i] * GetLoss(i, value, detectionTimes: 1);

    /// <summary>Returns the figure quorumLoss.</summary>
    public double GetSlowlyDetectedLoss(double value) => GetLoss(0, value, SlowDetection)[0];

    /// <summary>Returns the route of the signers.</summary>
    public AttackRoute GetRoute(IWiredInstance self, KeyParameters signers, double value)
    {
        var takes = GetLoss(0, value, detectionTimes: 1)[0];
        return new AttackRoute("signers", signers.DescribeQuorum(), takes, keys.KeyTheftRate.Initial)
        {
            IsLostQuorum = true,
            Note = DescribeBypass(),
        };
    }

    /// <summary>Returns the route of an owner other than the signers, whose own route covers their upgrades.</summary>
    public IEnumerable<AttackRoute> GetOwnerRoutes(IWiredInstance self, double value) =>
        theft.UpgradeOwner.IsSigners(0).Any ? [] : theft.UpgradeOwner.GetRoutes(self, value);

    private Vec GetLoss(int i, Vec value, double detectionTimes) =>
        Vec.Select(theft.UpgradeOwner.IsSigners(i), value, theft.GetLimitedLoss(limit, value, detectionTimes));

    private string? DescribeBypass()
    {
        if (theft.UpgradeOwner.IsSigners(0).Any)
        {
            return "Without 'council' or 'immutable', the signers own the contracts, so no outflow limit binds them.";
        }

        return limit.HasGovernor ? "A quorum overrides the governor." : null;
    }
}
