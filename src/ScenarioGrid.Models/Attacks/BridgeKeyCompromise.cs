using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Attacks;

/// <summary>A paid attack on the keys of a bridge: every organisation is breached more often while it lasts.</summary>
/// <remarks>
/// <code>
/// at the onset, where it is rational: begun when P prize > cost of the time T that is paid for
/// P      = min(P(Binomial(sound organisations, 1 - exp(-effort T)) >= breaches missing), 1 - exp(-T/mean time))
///          mean time until so many are in wrong hands at once, with the renewals of the bridge
/// from the onset on, for a time, until the budget is spent or something is stolen:
/// paid   = min(spending h, budget - cost),  hazard pushed = effort paid / (spending h)
/// profit = stolen since the onset - cost,     success when anything is stolen since the onset
/// </code>
/// <para>Shapes: all lanes [paths]. The bridge feels the effort one tick later. A theft by others after the onset
/// counts as the attacker's. Keys taken stay taken when the attack ends.</para>
/// <para>Source: attacker's account c, V of a common decision rule, own derivation; cf. the post-mortem of
/// Ronin.</para>
/// </remarks>
[Component("bridge-key-compromise", Family.Attacks)]
public sealed class BridgeKeyCompromise(BridgeKeyCompromise.Parameters p) : Attack
{
    /// <summary>What a campaign file may set.</summary>
    public sealed record Parameters
    {
        /// <summary>Extra breaches per year of each organisation while fully paid (unverified).</summary>
        [Bounds(0, 100_000), Means] public Quantity<PerYear> Effort { get; init; } = new(5);

        /// <summary>How long the attack lasts (unverified).</summary>
        [Bounds(0, 315_360_000)] public Quantity<Second> For { get; init; } = new(7_776_000);

        /// <summary>What the attacker spends; 20,000 USD a day (unverified).</summary>
        [Bounds(0, 1e9), Means] public Quantity<UsdPerSecond> Spending { get; init; } = new(20_000 / 86_400.0);

        /// <summary>Most it may cost.</summary>
        [Bounds(0, 1e12), Means] public Quantity<Usd> Budget { get; init; } = new(2_000_000);

        /// <summary>True when the attack is begun only where it is expected to pay.</summary>
        public bool Rational { get; init; } = true;
    }

    /// <summary>Value stolen from the bridge so far.</summary>
    [Sole] public Lane<Usd> TargetStolen { get; } = Lane.Input<Usd>("target.stolen");

    /// <summary>Organisations with a sound key.</summary>
    public Lane<Count> TargetSound { get; } = Lane.Input<Count>("target.sound");

    /// <summary>Breaches after which enough keys are in wrong hands.</summary>
    public Lane<Count> TargetMissing { get; } = Lane.Input<Count>("target.breachesMissing");

    /// <summary>Renewals per year of breached keys.</summary>
    public Lane<PerYear> TargetRenewals { get; } = Lane.Input<PerYear>("target.renewals");

    /// <summary>What a theft would bring.</summary>
    public Lane<Usd> TargetPrize { get; } = Lane.Input<Usd>("target.prize");

    /// <summary>Time from the use of stolen keys to the loss: a council's upgrade delay, otherwise 0.</summary>
    public Lane<Second> TargetDelay { get; } = Lane.Input<Second>("target.upgradeWait?", absent: 0);

    /// <summary>Extra hazard of each organisation of the bridge.</summary>
    public Lane<PerYear> Hazard { get; } = Lane.Push<PerYear>("target.compromiseRate");

    /// <summary>Value stolen before the onset.</summary>
    public Lane<Usd> StolenBefore { get; } = Lane.State<Usd>();

    /// <summary>What the attacker has paid so far.</summary>
    [Bounds(0)] public Lane<Usd> Cost { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Value stolen since the onset less the cost.</summary>
    public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Seconds of effort that the budget pays for.</summary>
    private double PaidTime => p.Spending > 0 ? Math.Min(p.For, p.Budget / p.Spending) : p.For;

    protected override void Step(in Tick tick, int i)
    {
        Act(tick, i);
        if (tick.IsLast)
        {
            AttackHorizon.Block(this, i, IsUnfinished(tick, i));
        }
    }

    private void Act(in Tick tick, int i)
    {
        var lasts = tick.Start >= Onset && tick.Start < Onset + p.For;
        if (tick.StartBefore < Onset)
        {
            StolenBefore[i] = TargetStolen[i];
            if (lasts)
            {
                Weigh(i);
            }
        }

        var loot = TargetStolen[i] - StolenBefore[i];
        var acts = !(loot > 0) & (Engaged[i] > 0);
        var price = lasts ? p.Spending * tick.Seconds : 0;
        var paid = Vec.Where(acts, Vec.Min(price, Vec.Max(p.Budget - Cost[i], 0)));
        Hazard[i] = lasts ? Vec.Where(acts, p.Effort * (price > 0 ? paid / price : 1)) : 0;
        Cost[i] += paid;
        Profit[i] = loot - Cost[i];
        Success[i] = (loot > 0).AsOne();
    }

    /// <summary>Returns the paths on which the scenario does not cover the paid time and the target's delay, or ends
    /// while the attacker holds enough keys and has not used them yet.</summary>
    private Mask IsUnfinished(in Tick tick, int i)
    {
        // The target feels the effort one tick later, so even the shortest attack takes two ticks.
        var duration = Vec.Max(PaidTime + TargetDelay[i], 2 * tick.Seconds);
        var isCutShort = Onset + duration > tick.Count * tick.Seconds;
        var holdsKeys = (TargetMissing[i] <= 0) & (TargetPrize[i] > 0);
        var isOutOfReach = Vec.Equal(Obstacle[i], (int)Kernel.Components.Obstacle.Reach);
        return (Engaged[i] > 0) & (holdsKeys | (isCutShort & !isOutOfReach));
    }

    /// <summary>Weighs the attack, once.</summary>
    private void Weigh(int i)
    {
        var time = PaidTime;
        var brings = Brings(i, time);
        var pays = brings > p.Spending * time;
        var why = pays.All ? 0 : Vec.Where(!pays,
            Vec.Select(Brings(i, p.For) > p.Spending * p.For, (int)Kernel.Components.Obstacle.Means, (int)Kernel.Components.Obstacle.Cost));
        Obstacle[i] = Vec.Select(brings <= 0, (int)Kernel.Components.Obstacle.Reach, why);
        Engaged[i] = p.Rational ? pays.AsOne() : 1;
    }

    /// <summary>What so much time of effort is expected to bring.</summary>
    private Vec Brings(int i, double seconds)
    {
        Span<double> chance = stackalloc double[Vec.Width];
        for (var path = 0; path < Vec.Width; path++)
        {
            chance[path] = Chance((int)TargetSound[i][path], (int)TargetMissing[i][path], p.Effort,
                TargetRenewals[i][path], seconds / Tick.YearSeconds);
        }

        return TargetPrize[i] * Vec.Load(chance, 0);
    }

    /// <summary>Chance that enough organisations are in wrong hands at once within some years: the smaller of two that
    /// are not too low, one right without renewals, the other with fast ones.</summary>
    private static double Chance(int sound, int missing, double effort, double renewals, double years)
    {
        if (missing <= 0 || missing > sound || effort <= 0)
        {
            return missing <= 0 ? 1 : 0;
        }

        var kept = BinomialTail.AtLeast(sound, missing, -LaneMath.Expm1(-effort * years));
        return Math.Min(kept, -LaneMath.Expm1(-years / BirthDeath.MeanTime(sound, missing, effort, renewals)));
    }
}
