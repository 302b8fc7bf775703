using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Parts.Claims;

/// <summary>What a rollup takes on trust: validity proofs, and a council that may change its contracts.</summary>
/// <remarks>
/// <code>
/// forgery = what a false proof costs: a fall counts at once, a rise once an upgrade has brought the mended verifier
/// used    = breaks (1 - exp(-a (repair + upgrade delay)))
/// claims  = used a / (used + a) + a / (1 + (cost / prize)^rationality)
/// loss    = value (1 - exp(-h (claims x share taken + hostile upgrades)))
///           + what the scenario's attacks and shocks take, which the owner of this part adds
/// </code>
/// <para>a is the rate of false claims that pay for certain. The first term is what breaks to come will bring, the
/// second what can be done today; a break that chance has brought counts in the first only, so that the expected loss
/// is that of the long run. Without a prover nothing has to be proven, without a council nobody freezes or
/// upgrades.</para>
/// </remarks>
public sealed class Trust : Part
{
    /// <summary>What it costs to forge a proof.</summary>
    public Lane<Usd> ForgeryCost { get; } = Lane.Input<Usd>("prover.forgeryCost", absent: 0);

    /// <summary>Time until what is done now is proven.</summary>
    public Lane<Second> ProvingTime { get; } = Lane.Input<Second>("prover.latency", absent: 0);

    /// <summary>Breaks of the proofs per year.</summary>
    public Lane<PerYear> Breaks { get; } = Lane.Input<PerYear>("prover.breaks", absent: 0);

    /// <summary>What the prover costs in a tick.</summary>
    public Lane<Usd> ProvingCost { get; } = Lane.Input<Usd>("prover.provingCost", absent: 0);

    /// <summary>Gas that it proves for all.</summary>
    public Lane<Gas> AllWork { get; } = Lane.Input<Gas>("prover.load", absent: 0);

    /// <summary>Time until a mended verifier is ready.</summary>
    public Lane<Second> RepairTime { get; } = Lane.Input<Second>("prover.mendingTime", absent: 0);

    /// <summary>Time until an upgrade takes effect.</summary>
    public Lane<Second> UpgradeWait { get; } = Lane.Input<Second>("council.upgradeWait", absent: 0);

    /// <summary>Mean time in which a council notices what is wrong and freezes.</summary>
    public Lane<Second> Reaction { get; } = Lane.Input<Second>("council.reaction", absent: Reprieve.Never);

    /// <summary>Share of what is wrong that it overlooks.</summary>
    public Lane<Fraction> Overlooked { get; } = Lane.Input<Fraction>("council.overlooks", absent: 1);

    /// <summary>Hostile upgrades per year that nobody stops.</summary>
    public Lane<PerYear> CaptureRate { get; } = Lane.Input<PerYear>("council.captureRate", absent: 0);

    /// <summary>Hostile upgrades that took effect in the last tick.</summary>
    public Lane<Count> Captures { get; } = Lane.Input<Count>("council.captures", absent: 0);

    /// <summary>1 when such an upgrade was made with keys that an attack of the scenario stole.</summary>
    public Lane<Fraction> IsAttackCapture { get; } = Lane.Input<Fraction>("council.isAttackCapture", absent: 0);

    /// <summary>Gas to be proven.</summary>
    public Lane<Gas> Work { get; } = Lane.Push<Gas>("prover.work");

    /// <summary>What whoever has the keys of the council can take.</summary>
    public Lane<Usd> Secured { get; } = Lane.Push<Usd>("council.secured");

    /// <summary>Time until a mended verifier is in place.</summary>
    public Lane<Second> MendLeft { get; } = Lane.State<Second>();

    /// <summary>What a false proof costs as the contracts stand.</summary>
    public Lane<Usd> Forgery { get; } = Lane.State<Usd>();

    /// <summary>Its share of what the prover costs.</summary>
    [Bounds(0)] public Lane<Usd> ProofCost { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Value lost to false claims and hostile upgrades. Random ones count at their rates, and the
    /// scenario's attacks and shocks as simulated. Do not add stolen, or a bridge's undone, to it.</summary>
    [Bounds(0)] public Lane<Usd> ExpectedLoss { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Begins with the proofs as they are.</summary>
    public void Start(int i) => Forgery[i] = ForgeryCost[i];

    /// <summary>Sends the work of the tick, and learns what a false proof costs; paths on which a hostile upgrade took
    /// effect.</summary>
    public Mask Step(in Tick tick, int i, Vec work)
    {
        Work[i] = work;
        var isMended = ForgeryCost[i] > Forgery[i];
        MendLeft[i] = Vec.Select(isMended, MendLeft[i] - tick.Seconds, UpgradeWait[i]);
        Forgery[i] = Vec.Select(isMended & (MendLeft[i] > 0), Forgery[i], ForgeryCost[i]);
        return Captures[i] > 0;
    }

    /// <summary>Returns the paths on which an attack's hostile upgrade took effect, which no rate counts.</summary>
    public Mask IsCapturedByAttack(int i) => IsAttackCapture[i] > 0;

    /// <summary>Chance that something false gets through a delay.</summary>
    public Vec Unfrozen(int i, double delay) => Reprieve.Chance(delay, Reaction[i], Overlooked[i]);

    /// <summary>Tells the loss to be expected, and the council what value hangs on it. False claims come at a rate per
    /// year while they pay for certain; the share tempted is made as things are, and each takes a share of the value in
    /// the mean. Others are losses of everything, per year.</summary>
    public void Publish(in Tick tick, int i, Vec value, double rate, Vec tempted, Vec taken, Vec others = default)
    {
        Secured[i] = value;
        ProofCost[i] = ProvingCost[i] * OrderFill.Share(Work[i], AllWork[i]);
        var open = (RepairTime[i] + UpgradeWait[i]) * (1 / Tick.YearSeconds);
        var isCounted = (ProvingTime[i] > 0) & (Forgery[i] <= 0);
        var used = (Breaks[i] > 0).Any ? -Breaks[i] * LaneMath.Expm1(-rate * open) : 0;
        var claims = Vec.Where(!isCounted, rate * tempted) + used * rate / Vec.Max(used + rate, 1e-300);
        ExpectedLoss[i] = -LaneMath.Expm1((claims * taken + CaptureRate[i] + others) * -tick.Years) * value;
    }
}
