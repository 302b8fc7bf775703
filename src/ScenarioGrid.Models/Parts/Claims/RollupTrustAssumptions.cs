using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Parts.Claims;

/// <summary>
/// Trust assumptions of a rollup: its validity proofs, and a security council that can upgrade its contracts.
/// </summary>
/// <remarks>
/// <code>
/// exploited breaks = breaks * (1 - exp(-a * (repair time + upgrade delay)))
/// claims           = exploited breaks * a / (exploited breaks + a) + a / (1 + (forgery cost / gain)^rationality)
/// expected loss    = value * (1 - exp(-h * (claims * share taken per claim + other total losses per year)))
///                    + losses to the scenario's attacks and shocks, which the owning component adds
/// </code>
/// <para>
/// Here h is the tick length in years, and a is the rate of fraudulent claims when they are clearly profitable. A break
/// is a flaw in the proof system that makes forgery free. A fall in the forgery cost applies at once, and a rise only
/// after the fixed verifier is deployed. The first term of claims covers future breaks, and the second covers forgery
/// at today's cost. A break that occurs at random on a path counts only in the first term, so the expected loss is the
/// long-run value.
/// </para>
/// <para>Without a prover no proofs are required. Without a council there are no freezes or upgrades.</para>
/// </remarks>
public sealed class RollupTrustAssumptions : Part
{
    /// <summary>Cost of forging a proof.</summary>
    public Lane<Usd> ForgeryCost { get; } = Lane.Input<Usd>("prover.forgeryCost", fallback: 0);

    /// <summary>Time until a transaction executed now is proven.</summary>
    public Lane<Second> ProvingTime { get; } = Lane.Input<Second>("prover.latency", fallback: 0);

    /// <summary>Time between the prover's batches.</summary>
    public Lane<Second> ProofInterval { get; } = Lane.Input<Second>("prover.proofInterval", fallback: 0);

    /// <summary>Time from the closing of the oldest unproven batch to its proof.</summary>
    public Lane<Second> ProofAge { get; } = Lane.Input<Second>("prover.proofAge", fallback: 0);

    /// <summary>True while the chain on which the proofs are verified produces blocks.</summary>
    public FlagLane ProofsAreVerified { get; } = FlagLane.Input("prover/chain.isUp", fallback: true);

    /// <summary>Breaks of the proof system per year.</summary>
    public Lane<PerYear> Breaks { get; } = Lane.Input<PerYear>("prover.breaks", fallback: 0);

    /// <summary>Total cost of the prover in the tick.</summary>
    public Lane<Usd> ProvingCost { get; } = Lane.Input<Usd>("prover.provingCost", fallback: 0);

    /// <summary>Total gas that the prover proves for all its clients.</summary>
    public Lane<Gas> ProverLoad { get; } = Lane.Input<Gas>("prover.load", fallback: 0);

    /// <summary>Time needed to prepare a fixed verifier.</summary>
    public Lane<Second> RepairTime { get; } = Lane.Input<Second>("prover.repairTime", fallback: 0);

    /// <summary>Time until an upgrade takes effect.</summary>
    public Lane<Second> UpgradeWait { get; } = Lane.Input<Second>("council.upgradeWait", fallback: 0);

    /// <summary>Mean time for the council to detect an incident and freeze the rollup.</summary>
    public Lane<Second> Reaction { get; } = Lane.Input<Second>("council.reaction", fallback: InterventionWindow.Never);

    /// <summary>Probability that the council misses an incident.</summary>
    public Lane<Fraction> CouncilMissProbability { get; } =
        Lane.Input<Fraction>("council.missProbability", fallback: 1);

    /// <summary>Gas to be proven.</summary>
    public Lane<Gas> Work { get; } = Lane.Push<Gas>("prover.work");

    /// <summary>Gas per second that was last sent to the prover.</summary>
    public Lane<Gas> WorkPerSecond { get; } = Lane.State<Gas>();

    /// <summary>Share of the prover's load. It is kept while the prover is idle, whose machines still cost.</summary>
    public Lane<Fraction> LoadShare { get; } = Lane.State<Fraction>(1);

    /// <summary>Time until the fixed verifier is deployed.</summary>
    public Lane<Second> TimeToFix { get; } = Lane.State<Second>();

    /// <summary>Cost of forging a proof against the verifier that is currently deployed.</summary>
    public Lane<Usd> DeployedForgeryCost { get; } = Lane.State<Usd>();

    /// <summary>The rollup's share of the prover's cost.</summary>
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Usd> ProofCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>
    /// Expected value lost to fraudulent claims, bugs and upgrades. Random events are counted at their rates, and the
    /// scenario's attacks and shocks as simulated. It already includes the stolen value and a bridge's reorg loss, so
    /// do not add them.
    /// </summary>
    [ExpectedLoss] [Bounds(0)] public Lane<Usd> ExpectedLoss { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Initialises the state from the current cost of forging a proof.</summary>
    public void Start(int i) => DeployedForgeryCost[i] = ForgeryCost[i];

    /// <summary>Sends the tick's work to the prover and updates the cost of forgery.</summary>
    public void Step(in Tick tick, int i, Vec work)
    {
        var loadShare = OrderFill.Share(WorkPerSecond[i] * tick.Seconds, ProverLoad[i]);
        LoadShare[i] = Vec.Select(ProverLoad[i] > 0, loadShare, LoadShare[i]);
        WorkPerSecond[i] = work * (1 / tick.Seconds);
        Work[i] = work;
        var isFixed = ForgeryCost[i] > DeployedForgeryCost[i];
        TimeToFix[i] = Vec.Select(isFixed, TimeToFix[i] - tick.Seconds, UpgradeWait[i]);
        DeployedForgeryCost[i] = Vec.Select(isFixed & (TimeToFix[i] > 0), DeployedForgeryCost[i], ForgeryCost[i]);
    }

    /// <summary>Returns the time from the closing of the open batch to its proof.</summary>
    public Vec TimeToProof(int i) => Vec.Max(ProvingTime[i] - ProofInterval[i], 0);

    /// <summary>Returns the probability that the council does not freeze a fraudulent claim within the delay.</summary>
    public Vec ProbabilityNotFrozen(int i, double delay) =>
        InterventionWindow.SuccessProbability(delay, Reaction[i], CouncilMissProbability[i]);

    /// <summary>Publishes the expected loss and the proof cost.</summary>
    /// <param name="tick">The current tick.</param>
    /// <param name="i">The vector of paths.</param>
    /// <param name="value">Value at stake, in USD.</param>
    /// <param name="rate">Fraudulent claims per year when they are clearly profitable.</param>
    /// <param name="tempted">Share of those claims that is made at the current cost of forgery.</param>
    /// <param name="taken">Mean share of the value that one claim steals.</param>
    /// <param name="others">Annual rate of total losses from other causes.</param>
    public void Publish(in Tick tick, int i, Vec value, double rate, Vec tempted, Vec taken, Vec others = default)
    {
        ProofCost[i] = ProvingCost[i] * LoadShare[i];
        var claims = GetClaimRate(i, rate, tempted);
        ExpectedLoss[i] = -LaneMath.Expm1((claims * taken + others) * -tick.Years) * value;
    }

    /// <summary>Returns the fraudulent claims per year. The arguments are those of <see cref="Publish"/>.</summary>
    public Vec GetClaimRate(int i, double rate, Vec tempted)
    {
        var exposedYears = (RepairTime[i] + UpgradeWait[i]) * (1 / Tick.SecondsPerYear);
        var isBroken = (ProvingTime[i] > 0) & (DeployedForgeryCost[i] <= 0);
        var exploitedBreaks = (Breaks[i] > 0).Any ? -Breaks[i] * LaneMath.Expm1(-rate * exposedYears) : 0;
        var claimsFromBreaks = exploitedBreaks * rate / Vec.Max(exploitedBreaks + rate, 1e-300);
        return Vec.Where(!isBroken, rate * tempted) + claimsFromBreaks;
    }
}
