using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Parts.Custody;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Governance;

/// <summary>
/// Protocol treasury that holds one asset and pays expenses with the approval of a k-of-n multisig council.
/// </summary>
/// <remarks>
/// <para>
/// The equations apply per path and tick of h seconds. V is the treasury's value at the asset's price, and A is the
/// amount that the outflow limits allow.
/// </para>
/// <code>
/// due    = unpaid bills + spending * h
/// paid   = min(due - bills still being signed, V, A)     while k signers are online and the council is not halted
/// stolen = V                                             if an attacker holds k keys, or after a hostile upgrade
/// runway = max(V - unpaid bills, 0) / spending
/// </code>
/// <para>
/// Bills are fixed in dollars and accumulate while there is no quorum. After a theft, the council halts and replaces
/// its keys. A token bucket binds the signers only if another council owns it or it is immutable. A governor never
/// binds them.
/// </para>
/// <para>Source: derived for this model. Keys, limits and thefts are modelled as for bridges.</para>
/// </remarks>
/// <example><code>
/// instances:
///   treasury: {kind: council-treasury, value: 100M USD, signers: 7,
///     threshold: 4}
/// </code></example>
[Component("council-treasury", Family.Governance)]
[Protocol(
    "Safe", "Gnosis Safe", Scope = "Generic model of k of n signers. Contract bugs and modules are not modelled.")]
[Slot(
    "market",
    "Market of the asset that is held, or dollars without it. Payments sell it without price impact.",
    IsMarket = true)]
[MainParameters(
    "value", "signers", "threshold", "largestOrganisation", "availability", "limit", "bucketCapacity", "bucketRate",
    "immutable", "detectionTime")]
[MainMeasures("stolen", "expectedLoss", "isCompromised", "unpaid")]
[HasOneOwner]
[LimiterSizesStated]
public sealed class CouncilTreasury(CouncilTreasury.Parameters p) : Component
{
    public sealed record Parameters : IAttackRoutes, IExactFigures
    {
        /// <summary>Key holders and their breach rates.</summary>
        public KeyParameters Keys { get; init; } = new() { Signers = new(7), Threshold = new(4) };

        /// <summary>Availability of the signers.</summary>
        public SignerAvailabilityParameters Attendance { get; init; } = new() { Availability = new(0.6) };

        /// <summary>Rate limits on outgoing value.</summary>
        public OutflowLimitParameters Limits { get; init; } = new();

        /// <summary>Start and detection of a theft with compromised keys.</summary>
        public TheftParameters Theft { get; init; } = new();

        /// <summary>Ownership of the contracts.</summary>
        public OwnerParameters Owner { get; init; } = new();

        /// <summary>Initial value of the treasury.</summary>
        [Bounds(1, 1e12)] public Quantity<Usd> Value { get; init; } = new(100e6);

        /// <summary>Expenses of the protocol. 1 USD per second is 31.5M USD a year (assumed, not calibrated).</summary>
        [Bounds(0, 1e9)] public Quantity<UsdPerSecond> Spending { get; init; } = new(1);

        /// <summary>Duration of the halt after a theft, or none if it never ends (assumed).</summary>
        [DelaysLosses(FollowsAttack = true, AffectsOnlyService = true)] [RiskTerm(Looser.Neither)]
        [Bounds(0, 315_360_000, AllowsNone = true)] public Quantity<Second> PauseTime { get; init; } = new(604_800);

        /// <inheritdoc/>
        public IEnumerable<AttackRoute> GetRoutes(IWiredInstance self) =>
            InitialRoutes.List<CouncilTreasury>(self, started => started.ListRoutes(self));

        /// <inheritdoc/>
        public IEnumerable<ExactFigure> GetFigures(IWiredInstance self) =>
        [
            ExactFigure.ForAnnualLoss(() => GetRoutes(self)),
            ExactFigure.ForQuorumLoss(
                () => InitialRoutes.Start<CouncilTreasury>(self)?.LostQuorum.GetSlowlyDetectedLoss(Value)),
        ];
    }

    /// <summary>The k-of-n signing keys.</summary>
    public KeyHolders KeyHolders { get; } = new(p.Keys);

    /// <summary>Availability of the signers.</summary>
    public SignerAvailability SignerAvailability { get; } = new(p.Keys.Signers, p.Keys.Threshold, p.Attendance);

    /// <summary>Rate limits on outgoing value.</summary>
    public OutflowLimit OutflowLimit { get; } = new(p.Limits);

    /// <summary>Theft with compromised keys.</summary>
    public Theft Theft { get; } = new(p.Theft, p.Owner);

    /// <summary>Share of the funds that is left after the thefts that have been detected.</summary>
    [Bounds(0, 1)] public Lane<Fraction> KnownBacking { get; } = Lane.Output<Fraction>(1);

    /// <summary>Payments that wait, published for a guard.</summary>
    [Bounds(0)] public Lane<Usd> Queue { get; } = Lane.Output<Usd>();

    /// <summary>Condition that other instances read.</summary>
    public Condition Condition { get; } = new();

    /// <summary>The claim on an insurer for the value stolen.</summary>
    public InsuranceCover InsuranceCover { get; } = new();

    /// <summary>Price of the asset, or 1 for a treasury held in dollars. Only its changes matter.</summary>
    public Lane<UsdPerToken> Price { get; } = Lane.Input<UsdPerToken>("market.price", fallback: 1);

    /// <summary>The error of that price, if it comes from an oracle.</summary>
    public MarketCorrection MarketCorrection { get; } = new();

    /// <summary>Switch with which a shock or a guardian halts the council.</summary>
    public Lane<Fraction> Halted { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Price in the previous tick.</summary>
    public Lane<UsdPerToken> PreviousPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Time until the halt after a theft ends.</summary>
    public Lane<Second> PauseRemaining { get; } = Lane.State<Second>();

    /// <summary>Gain or loss from the price change in the tick.</summary>
    [Inflow("usd")] public Lane<Usd> Revalued { get; } = Lane.State<Usd>();

    /// <summary>Outflow during the tick.</summary>
    [Outflow("usd")] [Bounds(0)] public Lane<Usd> Outgoing { get; } = Lane.Output<Usd>();

    /// <summary>True while payments are paused.</summary>
    [CensoredWhen(Closure.Flag)]
    [DisplayName("share of time paused")] public FlagLane IsPaused { get; } = FlagLane.Output(false, Aggregation.Mean);

    /// <summary>Remaining value of the treasury.</summary>
    [Peak(IsLowest = true)] [PaidFrom("funds", "unpaid")]
    [Balance("usd")] [Bounds(0)] public Lane<Usd> Funds { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Bills that wait for signatures, limits or money.</summary>
    [DisplayName("unpaid bills")] [Bounds(0)]
    [CensoredWhen(Closure.Flag)]
    public Lane<Usd> Unpaid { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Time for which the funds, net of unpaid bills, cover the expenses, capped at ten years.</summary>
    [PaidFrom("funds", "unpaid")]
    [Goal(MeasureGoal.Security)]
    [Reserve] [Bounds(0, 315_360_000)] public Lane<Second> Runway { get; } = Lane.Output<Second>(0, Aggregation.Min);

    /// <summary>
    /// Expected value lost to thefts. Random thefts are counted at their rates, and those of shocks as simulated. It
    /// already includes the stolen value, so do not add them.
    /// </summary>
    [ExpectedLoss] [Bounds(0)] public Lane<Usd> ExpectedLoss { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    private LostQuorum LostQuorum => new(p.Theft, KeyHolders, Theft, OutflowLimit);

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => p.Value.Value;

    protected override void Start(in Tick tick, int i)
    {
        Funds[i] = p.Value;
        Theft.UpgradeOwner.Secured[i] = p.Value;
        PreviousPrice[i] = MarketCorrection.Apply(Price, i);
        SignerAvailability.Start(tick, i, draw: 0, clockDraw: 2);
        KeyHolders.Start(tick, i, draw: 1);
        Publish(tick, i);
    }

    protected override void BeginTick(in Tick tick) => OutflowLimit.Begin(tick);

    protected override void Step(in Tick tick, int i)
    {
        var price = MarketCorrection.Apply(Price, i);
        Revalued[i] = Funds[i] * (price / Vec.Max(PreviousPrice[i], 1e-300) - 1);
        Funds[i] += Revalued[i];
        PreviousPrice[i] = price;
        OutflowLimit.Refill(i);
        KeyHolders.Step(tick, i);
        SignerAvailability.Step(tick, i);

        var isOpen = (PauseRemaining[i] <= 0) & !Halted.IsOn(i);
        IsPaused[i] = !isOpen;
        Condition.IsOperating[i] = isOpen;
        PauseRemaining[i] = Vec.Max(PauseRemaining[i] - tick.Seconds, 0);
        var target = new Theft.Target(Funds[i], OutflowLimit, isOpen, Halted.IsOn(i));
        var theft = Theft.Step(tick, i, LostQuorum.GetIntrusion(tick, i, Funds[i]), target);
        Outgoing[i] = theft.Stolen;
        InsuranceCover.Claim(i, Theft.StolenFunds.Stolen[i]);
        PauseRemaining[i] = Condition.Pause(p.PauseTime, theft.IsStopped, PauseRemaining[i], i);
        KeyHolders.RenewAll(i, theft.IsStopped);

        Unpaid[i] += p.Spending * tick.Seconds;
        var allowance = Vec.Min(OutflowLimit.Tokens[i], OutflowLimit.DailyAllowance(i));
        var payable = Vec.Min(Funds[i] - Outgoing[i], allowance);
        var unsignedTime = Vec.Max(SignerAvailability.TimeToQuorum[i], SignerAvailability.StallAge[i]);
        var signed = Vec.Max(Unpaid[i] - p.Spending * unsignedTime, 0);
        var canPay = isOpen & SignerAvailability.HadQuorum(i, tick.Seconds);
        var paid = Vec.Where(canPay, Vec.Min(signed, Vec.Max(payable, 0)));
        OutflowLimit.RecordOutflow(i, paid);
        OutflowLimit.Take(i, paid);
        Unpaid[i] -= paid;
        Outgoing[i] += paid;
        Funds[i] = Vec.Max(Funds[i] - Outgoing[i], 0);
        Publish(tick, i);
        ExpectedLoss[i] += theft.StagedLoss;
    }

    private void Publish(in Tick tick, int i)
    {
        var stolen = Theft.StolenFunds.Stolen[i];
        Condition.HeldShare[i] = Vec.Select(stolen > 0, Funds[i] / (Funds[i] + stolen), 1);
        KnownBacking[i] = Vec.Select(Theft.IsDraining[i], KnownBacking[i], Condition.HeldShare[i]);
        Queue[i] = Unpaid[i];
        var freeFunds = Vec.Max(Funds[i] - Unpaid[i], 0);
        Runway[i] = Vec.Min(freeFunds / Math.Max(p.Spending, 1e-9), 10 * Tick.SecondsPerYear);
        var upgradeLoss = Theft.UpgradeOwner.CaptureRate[i] * Funds[i];
        ExpectedLoss[i] = (LostQuorum.GetAnnualLoss(i, Funds[i]) + upgradeLoss) * tick.Years;
    }

    private IEnumerable<AttackRoute> ListRoutes(IWiredInstance self) =>
        [LostQuorum.GetRoute(self, p.Keys, p.Value), .. LostQuorum.GetOwnerRoutes(self, p.Value)];
}
