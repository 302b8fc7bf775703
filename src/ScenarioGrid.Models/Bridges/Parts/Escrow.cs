using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Models.Parts.Custody;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Routing;
using ScenarioGrid.Models.Parts.Services;
using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Bridges.Parts;

/// <summary>Rule that allocates the shortfall after a theft.</summary>
public enum LossAllocation
{
    /// <summary>
    /// First come, first served. Withdrawals are paid in full until the funds run out, so the last holders bear the
    /// loss.
    /// </summary>
    FirstComeFirstServed,

    /// <summary>Pro rata. Each claim is paid at the publicly known backing ratio.</summary>
    ProRata,
}

/// <summary>Parameters of <see cref="Escrow"/>.</summary>
public sealed record EscrowParameters : PartParameters, IDataDependentParameters, IConstrainedParameters
{
    /// <summary>Rate limits on the value that leaves the bridge.</summary>
    public OutflowLimitParameters Limits { get; init; } = new();

    /// <summary>
    /// Share of the deposited value that offsets outflows in the limits, so that honest users and a thief can take
    /// that much more. It is 100 % at Axelar and for IBC. Wormhole's governor nets only listed tokens from listed
    /// chains, and no large transfer.
    /// </summary>
    [DisplayName("netted share of inflows")] [RiskTerm(Looser.Higher, IsBound = true)]
    [Bounds(0, 1)] public Quantity<Fraction> NettedShare { get; init; } = new(0);

    /// <summary>Ownership of the contracts.</summary>
    public OwnerParameters Owner { get; init; } = new();

    /// <summary>Bugs in the contracts.</summary>
    public BugParameters Bugs { get; init; } = new();

    /// <summary>Duration of the pause after a theft, or none if it never ends (unverified).</summary>
    [DelaysLosses(FollowsAttack = true, AffectsOnlyService = true)] [RiskTerm(Looser.Neither)]
    [Bounds(0, 315_360_000, AllowsNone = true)] public Quantity<Second> PauseTime { get; init; } = new(604_800);

    /// <summary>
    /// Share of outgoing value in transfers so large that the daily limiter (governor) holds them for 24 h
    /// (unverified).
    /// </summary>
    [DisplayName("share of large transfers")]
    [Bounds(0, 1)] public Quantity<Fraction> LargeShare { get; init; } = new(0.2);

    /// <summary>
    /// File of recorded withdrawals, with the columns time and amount_usd, which replace the synthetic ones. It sets
    /// the defaults of outflow, inflow and transferSize. Another outflow scales its amounts.
    /// </summary>
    public TransferRecord? Transfers { get; init; }

    /// <summary>Size from which the governor holds a recorded transfer for 24 h. With none, it holds nothing.</summary>
    [DisplayName("size of a large transfer")] [RiskTerm(Looser.Neither)]
    [Bounds(0, 1e12, AllowsNone = true)] public Quantity<Usd> LargeTransfer { get; init; } = new(Quantity.None);

    /// <summary>Value locked at the start. The claims on the other chain are worth tvl / initialBacking.</summary>
    [DisplayName("value locked")]
    [Bounds(0, 1e12)] public Quantity<Usd> Tvl { get; init; } = new(300_000_000);

    /// <summary>
    /// Locked value divided by minted value at the start (assumed). Below 1, the bridge starts with a publicly known
    /// shortfall. It lowers the backing and is a claim on an insurer, but does not count as stolen.
    /// </summary>
    [Bounds(0.01, 1)] public Quantity<Fraction> InitialBacking { get; init; } = new(1);

    /// <summary>Mean value deposited per second (unverified).</summary>
    [Bounds(0, 1e9), Uncertain("more traffic", AdverseDirection.Higher)]
    public Quantity<UsdPerSecond> Inflow { get; init; } = new(50);

    /// <summary>Mean value of withdrawal requests per second (unverified).</summary>
    [Bounds(0, 1e9), Uncertain("more traffic", AdverseDirection.Higher)]
    public Quantity<UsdPerSecond> Outflow { get; init; } = new(50);

    /// <summary>
    /// Additional withdrawal demand in a run, as a multiple of the normal outflow, when the known backing is zero. It
    /// scales in proportion to the known shortfall (assumed, not calibrated).
    /// </summary>
    [Bounds(0, 1e4)] public Quantity<Number> RunMultiplier { get; init; } = new(20);

    /// <summary>Rule that allocates the shortfall after a theft.</summary>
    public LossAllocation LossAllocation { get; init; }

    /// <summary>Mean size of a transfer (unverified). Without a record, a smaller token bucket pays none.</summary>
    [Bounds(1, 1e12)] public Quantity<Usd> TransferSize { get; init; } = new(20_000);

    /// <summary>Confirmation rule for deposits on the source chain.</summary>
    public ConfirmationParameters Confirmations { get; init; } = new();

    /// <summary>Annual cost of capital for value waiting in transfers (unverified).</summary>
    [DisplayName("cost of capital")]
    [Bounds(0, 2)] public Quantity<PerYear> CapitalCost { get; init; } = new(0.05);

    /// <summary>Factor by which the recorded amounts are multiplied.</summary>
    internal double RecordScale => Outflow.Value / Transfers?.MeanRate ?? 1;

    /// <summary>The rate limits, with the mean flows that they net.</summary>
    internal OutflowLimitParameters NettingLimits => NettedShare > 0
        ? Limits with { NettedInflow = NettedShare * Inflow, CountedOutflow = Outflow * (1 - GetHeldShare()) }
        : Limits;

    /// <inheritdoc/>
    public void Adapt(ParameterChanges changes)
    {
        if (Transfers is { } record)
        {
            changes.SetDefault("outflow", record.MeanRate);
            changes.SetDefault("inflow", record.MeanRate);
            changes.SetDefault("transferSize", Math.Max(record.Total / record.Transfers.Count, 1));
            changes.Exclude("largeShare", "largeTransfer selects the recorded transfers that are held");
        }
    }

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> Check() => [];

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Reason)> GetOverridden() => Transfers is null
        ? [("largeTransfer", "it applies to recorded transfers; name a file in transfers, or set largeShare")]
        : [];

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Remedy)> GetInactive()
    {
        if (Transfers is not null && !Limits.HasGovernor)
        {
            yield return ("largeTransfer", "set limit to governor or both");
        }

        if (Limits.Limit == Limiter.None)
        {
            yield return ("nettedShare", "set limit to governor, quota, token-bucket or both");
        }
    }

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> GetWarnings()
    {
        var oversized = Transfers?.Transfers.Count(row => row.Amount * RecordScale > Limits.BucketCapacity);
        if (Limits.HasBucket && oversized > 0)
        {
            var capacity = FormattableString.Invariant($"{Limits.BucketCapacity.Value:N0} USD");
            yield return ("bucketCapacity", $"a capacity of {capacity} is below {oversized} of the recorded transfers. "
                + "They are paid in parts, but CCIP's limiter rejects them; raise the capacity if yours does");
        }
    }

    /// <summary>Creates the figure of the amount that false messages from the source chain take.</summary>
    internal ExactFigure CreateFalseDataLoss(DetectionParameters detection)
    {
        const string Definition = "The mean amount that false messages from a faulty source chain take until the "
            + "bridge pauses. It ignores a guardian's pause. Their rate is unknown, so the annual loss omits them.";
        double? Compute() => new FalseMessages(NettingLimits, detection).GetMeanLoss(Tvl)[0];
        return new ExactFigure("falseDataLoss", "loss to false source data", Usd.Info, Definition, Compute) { Low = 0 };
    }

    /// <summary>Returns the recorded transfers that a governor holds, or null if either is absent.</summary>
    internal TransferRecord? FindLargeTransfers() =>
        Limits.HasGovernor ? Transfers?.Filter(row => row.Amount * RecordScale >= LargeTransfer) : null;

    private double GetHeldShare() =>
        Limits.HasGovernor ? FindLargeTransfers()?.Total / Transfers?.Total ?? LargeShare.Value : 0;
}

/// <summary>
/// Lock-and-mint escrow of a bridge: the value locked on one chain, the claims minted on another, and the transfers
/// between them. It is independent of how the bridge verifies transfers.
/// </summary>
/// <remarks>
/// <para>
/// Deposits arrive in Poisson numbers. Requests for withdrawals are capped at the minted value that is not yet
/// requested. Claims minted for deposits that a reorg removes after confirmation are still paid. Until a theft is
/// detected, the known backing is that from before the theft.
/// </para>
/// <code>
/// minted      = tvl / initialBacking                                   at the start
/// paid        = min(queue, allowance of the outflow limits, V)         while the bridge is up
/// backing     = V / minted
/// requests    = outflow * (1 + runMultiplier * (1 - known backing - insured share))
/// </code>
/// <para>
/// In a run, requests are paid at par, so each dollar withdrawn lowers the backing by (1 - backing) / minted. With pro
/// rata loss allocation, a dollar is paid at the known backing, and there is no run.
/// </para>
/// <para>
/// V is the value locked. Locked and minted value are the same asset, so its price moves both. Requested transfers keep
/// their dollar value. The governor is a limit per 24 hours that also holds large transfers for 24 hours. It releases
/// any transfer after that time, even above the limit. Its window advances in whole hours, rounded so that the limit is
/// stricter. With nettedShare, deposits offset outflows in every limit. They keep their rate in a run.
/// </para>
/// <para>
/// Value that other instances send joins the same queue, and always counts as an outflow. These senders split their
/// transfers, so the governor holds none as large. Holders who redeem the bridged token are part of a run, so the
/// additional requests of the run are lower by their redemptions.
/// </para>
/// <para>Source: wormhole-foundation/wormhole at 640e184 (governor). The rest is derived for this model.</para>
/// </remarks>
[Slot("chain", "Source chain, whose finality, halts and reorganisations affect transfers. Its gas price does not. A "
    + "theft from a rollup takes the same share of the escrow.")]
[Slot(
    "market",
    "Market of the locked asset, not of the bridged token. Its price moves the value locked and the claims alike, "
    + "so a crash does not lower the backing. Without it, the bridge locks dollars.",
    IsMarket = true)]
[Slot("rollup", "Source rollup, for whose finality transfers wait. They stop while it is down, and a theft from it "
    + "takes the same share of the escrow.")]
public sealed class Escrow(EscrowParameters p, DetectionParameters detection) : Part
{
    private const int HoldHours = 24;
    private const double Hour = 3600;

    // With pro rata loss allocation, withdrawing early gains nothing, so there is no run.
    private readonly double _runMultiplier =
        p.LossAllocation == LossAllocation.FirstComeFirstServed ? p.RunMultiplier : 0;

    /// <summary>Rate limits on the value that leaves the bridge.</summary>
    public OutflowLimit OutflowLimit { get; } = new(p.NettingLimits);

    /// <summary>Bugs in the contracts.</summary>
    public ContractBugs ContractBugs { get; } = new(p.Bugs);

    /// <summary>The false messages that the bridge has accepted.</summary>
    public FalseMessages FalseMessages { get; } = new(p.NettingLimits, detection);

    /// <summary>Requests for withdrawals.</summary>
    public WithdrawalDemand WithdrawalDemand { get; } = new(p);

    /// <summary>Normal-sized transfers requested in the last 24 hours.</summary>
    public DayWindow RecentRequests { get; } = new();

    /// <summary>Large transfers that the governor is holding.</summary>
    public DayWindow Large { get; } = new();

    /// <summary>Transfers of other instances.</summary>
    public Senders Senders { get; } = new(p.Tvl / p.InitialBacking, p.InitialBacking);

    /// <summary>The nodes through which the bridge observes the chains.</summary>
    public Hosting Hosting { get; } = new();

    /// <summary>Deposits on the source chain.</summary>
    public Confirmations Confirmations { get; } = new(p.Confirmations);

    /// <summary>Delays of withdrawals, and their cost.</summary>
    public Waits Waits { get; } = new(p.CapitalCost, p.TransferSize);

    /// <summary>The waits of all requests, weighted by their value.</summary>
    public MeanWait MeanWait { get; } = new();

    /// <summary>Condition that other instances read.</summary>
    public Condition Condition { get; } = new();

    /// <summary>The claim holders' shortfall and the insurance that covers it.</summary>
    public InsuranceCover InsuranceCover { get; } = new();

    /// <summary>True while the source chain produces blocks.</summary>
    public FlagLane ChainIsUp { get; } = FlagLane.Input("chain.isUp", fallback: true);

    /// <summary>Price of the locked asset. Only its changes matter.</summary>
    public Lane<UsdPerToken> Price { get; } = Lane.Input<UsdPerToken>("market.price", 1);

    /// <summary>The error of that price, if it comes from an oracle.</summary>
    public MarketCorrection MarketCorrection { get; } = new();

    /// <summary>Time to finality of the source rollup, if the source is a rollup.</summary>
    public Lane<Second> RollupFinality { get; } = Lane.Input<Second>("rollup.finalityDelay", 0);

    /// <summary>True while the source rollup operates.</summary>
    public FlagLane RollupIsOperating { get; } = FlagLane.Input("rollup.isOperating", fallback: true);

    /// <summary>Thefts from the source chain.</summary>
    public InheritedLoss ChainLoss { get; } = new("chain");

    /// <summary>Thefts from the source rollup.</summary>
    public InheritedLoss RollupLoss { get; } = new("rollup");

    /// <summary>Time to finality of the source rollup when transfers last ran.</summary>
    public Lane<Second> UsualRollupFinality { get; } = Lane.State<Second>();

    /// <summary>Switch with which a shock or a guardian pauses the bridge.</summary>
    public Lane<Fraction> Halted { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Multiplier on withdrawal demand, used to model a run on the bridge.</summary>
    public Lane<Number> OutflowMultiple { get; } = Lane.StressInput<Number>(1);

    /// <summary>Time until the pause ends.</summary>
    public Lane<Second> PauseRemaining { get; } = Lane.State<Second>();

    /// <summary>Requested transfers that are waiting for the rate limiter.</summary>
    public Lane<Usd> AwaitingLimiter { get; } = Lane.State<Usd>();

    /// <summary>Transfers whose hold is over.</summary>
    public Lane<Usd> Ready { get; } = Lane.State<Usd>();

    /// <summary>Price of the locked asset in the previous tick.</summary>
    public Lane<UsdPerToken> PreviousPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>
    /// Value lost in the tick that no rate accounts for: reorganised deposits, and thefts by the scenario's attacks and
    /// shocks. The bridge adds it to its expected loss.
    /// </summary>
    public Lane<Usd> ScenarioLoss { get; } = Lane.State<Usd>();

    /// <summary>Inflow during the tick: deposits, and the revaluation of the locked asset.</summary>
    [Inflow("usd")] public Lane<Usd> Entered { get; } = Lane.State<Usd>();

    /// <summary>Outflow during the tick: transfers, stolen funds and reorg losses.</summary>
    [Outflow("usd")] [Bounds(0)] public Lane<Usd> Outgoing { get; } = Lane.Output<Usd>();

    /// <summary>Value locked.</summary>
    [Balance("usd")] [Peak(IsLowest = true)]
    [Bounds(0)] public Lane<Usd> Locked { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Value of the claims minted on the other chain.</summary>
    [Bounds(0)] public Lane<Usd> Minted { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Locked value divided by minted value. It is 1 while every claim is fully backed.</summary>
    [Reserve] [Bounds(0, 1)] public Lane<Fraction> Backing { get; } = Lane.Output<Fraction>(1, Aggregation.Min);

    /// <summary>Publicly known backing ratio. It reflects a theft only after the theft is detected.</summary>
    [Goal(MeasureGoal.Security)]
    [Bounds(0, 1)] public Lane<Fraction> KnownBacking { get; } = Lane.Output<Fraction>(1, Aggregation.Min);

    /// <summary>Stolen value divided by the value locked at the start.</summary>
    [Cumulative]
    [Bounds(0)] public Lane<Fraction> LossRate { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Mean time until a dollar arrives, including finality, signing, holds, stoppages and queueing.</summary>
    [CensoredWhen(Closure.Flag)]
    [MeanOver(MeanWait.Weight, Total = MeanWait.Total)]
    [Bounds(0)] public Lane<Second> Delay { get; } = Lane.Output<Second>(0, Aggregation.Mean);

    /// <summary>Longest delay of a withdrawal, including the foreseeable wait beyond the horizon.</summary>
    [DisplayName("longest delay")]
    [CensoredWhen(Closure.Flag)]
    [Bounds(0)] public Lane<Second> DelayMax { get; } = Lane.Output<Second>(0, Aggregation.Max);

    /// <summary>Value of withdrawals that a limit, a hold or a stoppage keeps waiting.</summary>
    [CensoredWhen(Closure.Flag)]
    [Goal(MeasureGoal.Scalability)]
    [Bounds(0)] public Lane<Usd> Queue { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Value of large transfers on hold.</summary>
    [Bounds(0)] public Lane<Usd> Held { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Seconds of the tick in which no transfer could leave.</summary>
    [CensoredWhen(Closure.Flag)]
    [Bounds(0)] public Lane<Second> Downtime { get; } = Lane.Output<Second>(0, Aggregation.Total);

    /// <summary>True while the bridge is paused.</summary>
    [DisplayName("share of time paused")]
    [CensoredWhen(Closure.Flag)]
    public FlagLane IsPaused { get; } = FlagLane.Output(false, Aggregation.Mean);

    /// <summary>Value requested over the refill of the token bucket or quota, including netted inflows, or 0 without
    /// one. Above 100 %, any bucket runs dry if the demand of the horizon, including any rush, repeats.</summary>
    [DisplayName("share of the refill used")]
    [Goal(MeasureGoal.Scalability)]
    [Bounds(0)] public Lane<Fraction> RefillUsed { get; } = Lane.Output<Fraction>(0, Aggregation.Mean);

    /// <summary>True until the queue from a halt is paid. Its age has the halt, so finality must omit it.</summary>
    public FlagLane HasHaltBacklog { get; } = FlagLane.State();

    /// <summary>Cumulative capital cost of withdrawals that are queued, held or in transit.</summary>
    [DisplayName("cost of waiting capital")]
    [CensoredWhen(Closure.Flag)]
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Usd> LivenessCost { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Cost of verifying transfers, such as keys, block headers and proofs.</summary>
    [DisplayName("cost of running the bridge")]
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Usd> RunningCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Returns the value locked with its expected growth, or for reorgs one double spend.</summary>
    public double GetExposure(Lane? loss, double horizon)
    {
        var locked = p.Tvl + Math.Max(0, p.Inflow - p.Outflow) * horizon;
        return loss == Confirmations.ReorgLoss ? Math.Min(locked, p.Confirmations.DoubleSpendAmount) : locked;
    }

    /// <summary>Sets the initial locked and minted value, and publishes any shortfall.</summary>
    public void Start(in Tick tick, int i)
    {
        ContractBugs.Start(tick, i);
        WithdrawalDemand.Start(tick, i);
        Confirmations.Observe(i, chainIsUp: true);
        UsualRollupFinality[i] = RollupFinality[i];
        Locked[i] = p.Tvl;
        Minted[i] = p.Tvl / p.InitialBacking;
        Backing[i] = p.InitialBacking;
        KnownBacking[i] = Backing[i];
        Condition.HeldShare[i] = Backing[i];
        InsuranceCover.Shortfall[i] = Minted[i] - Locked[i];
        PreviousPrice[i] = MarketCorrection.Apply(Price, i);
        InheritBacklog(i);
    }

    /// <summary>Prepares the rolling windows and rate limits for the tick.</summary>
    public void Begin(in Tick tick)
    {
        RecentRequests.Begin(tick);
        Large.Begin(tick);
        OutflowLimit.Begin(tick);
    }

    /// <summary>Starts the accounting of a tick. Returns the paths on which the bridge is not paused.</summary>
    public Mask Open(in Tick tick, int i)
    {
        Entered[i] = InsuranceCover.CoverPaid[i];
        Outgoing[i] = 0;
        ScenarioLoss[i] = 0;
        Locked[i] += InsuranceCover.CoverPaid[i];
        RecentRequests.RemoveExpired(i);
        Revalue(i);
        OutflowLimit.Refill(i);
        var isOpen = !(PauseRemaining[i] > 0) & !Halted.IsOn(i);
        PauseRemaining[i] = Vec.Max(PauseRemaining[i] - tick.Seconds, 0);
        return isOpen;
    }

    /// <summary>Removes lost value from the escrow.</summary>
    public void RealiseLoss(int i, Vec value)
    {
        Locked[i] -= value;
        Outgoing[i] += value;
    }

    /// <summary>
    /// Applies thefts at the source, and through bugs, false messages, upgrades and any keys. Returns the paths on
    /// which one is stopped.
    /// </summary>
    public Mask Drain(in Tick tick, int i, Theft theft, Mask isOpen, in Intrusion keys = default)
    {
        var lostAtSource = Locked[i] * Vec.Max(ChainLoss.Step(i), RollupLoss.Step(i));
        RealiseLoss(i, lostAtSource);
        ScenarioLoss[i] += lostAtSource;
        theft.StolenFunds.Add(i, lostAtSource);

        var direct = ContractBugs.Step(tick, i).Combine(keys);
        var intrusion = direct.Combine(FalseMessages.GetIntrusion(i));
        var target = new Theft.Target(Locked[i], OutflowLimit, isOpen & ChainIsUp[i], Halted.IsOn(i))
        {
            Bound = FalseMessages.GetBound(i, direct.HasAccess),
        };
        var outcome = theft.Step(tick, i, intrusion with { IsOwner = intrusion.IsOwner & ChainIsUp[i] }, target);
        RealiseLoss(i, outcome.Stolen);
        if (FalseMessages.HasFalseMessages[i].Any)
        {
            OutflowLimit.RecordOutflow(i, Vec.Where(target.Bound.Applies, outcome.Stolen));
            FalseMessages.Record(tick, i, outcome);
        }

        ScenarioLoss[i] += outcome.StagedLoss;
        Pause(i, outcome.IsStopped);
        ContractBugs.Fix(i, outcome.IsStopped);
        return outcome.IsStopped;
    }

    /// <summary>Returns the tick's expected loss to bugs, to hostile upgrades and to the scenario.</summary>
    public Vec GetExpectedLoss(in Tick tick, int i, Theft theft)
    {
        var bugLoss = p.Bugs.BugRate * theft.GetLimitedLoss(OutflowLimit, Locked[i]);
        var upgradeLoss = theft.UpgradeOwner.CaptureRate[i] * Locked[i];
        return (bugLoss + upgradeLoss) * tick.Years + ScenarioLoss[i];
    }

    /// <summary>Returns the routes that do not depend on who verifies transfers or owns the contracts.</summary>
    internal IEnumerable<AttackRoute> GetRoutes(IWiredInstance self, Theft theft) =>
    [
        ContractBugs.GetRoute(self, theft.GetLimitedLoss(OutflowLimit, p.Tvl)[0]),
        .. Confirmations.GetRoutes(self, p.Tvl),
    ];

    /// <summary>Returns the mean loss from a theft by false messages.</summary>
    public Vec MaxTheft(int i) => FalseMessages.GetMeanLoss(Locked[i]);

    /// <summary>Accepts false messages, on which <see cref="Drain"/> then acts.</summary>
    /// <param name="i">The vector of paths.</param>
    /// <param name="where">The paths on which they are accepted.</param>
    /// <param name="isStaged">The paths on which a shock or an attack is the cause.</param>
    /// <param name="claim">Their value. A thief who claims the whole mean loss takes whatever can leave.</param>
    public void AcceptFalseMessages(int i, Mask where, Mask isStaged, Vec claim)
    {
        if (where.Any)
        {
            var amount = Vec.Select(claim >= (1 - 1e-9) * MaxTheft(i), Locked[i], claim);
            FalseMessages.Accept(i, where, isStaged, amount, OutflowLimit.GetThiefsAllowance(i, !(LossRate[i] > 0)));
        }
    }

    /// <summary>Accepts the transfers that the verifiers' nodes invent if all of them are compromised.</summary>
    public void AcceptFromNodes(int i, Mask isOpen) =>
        AcceptFalseMessages(i, isOpen & ChainIsUp[i] & Hosting.WasDeceived(i), Hosting.IsOutsideRate(i), Locked[i]);

    /// <summary>Pauses the bridge after a theft.</summary>
    public void Pause(int i, Mask where) =>
        PauseRemaining[i] = Condition.Pause(p.PauseTime, where, PauseRemaining[i], i);

    /// <summary>
    /// Processes the tick's transfers on paths where they can be verified. Arrivals use one random draw.
    /// </summary>
    /// <param name="tick">The current tick.</param>
    /// <param name="i">The vector of paths.</param>
    /// <param name="draw">Draw number of the arrivals.</param>
    /// <param name="isServed">Paths on which the verifiers' infrastructure works.</param>
    /// <param name="verificationTime">Mean time to verify a transfer.</param>
    /// <param name="signers">Any signers, without a quorum of whom requests wait.</param>
    public void Transfer(
        in Tick tick, int i, int draw, Mask isServed, Vec verificationTime, SignerAvailability? signers = null)
    {
        Confirmations.Observe(i, ChainIsUp[i]);
        IsPaused[i] = (PauseRemaining[i] > 0) | Halted.IsOn(i);
        var isRunning = !IsPaused[i] & ChainIsUp[i] & RollupIsOperating[i] & isServed & !Confirmations.IsStalled(i);
        var up = isRunning & (signers?.HadQuorum(i, tick.Seconds) ?? true);
        Condition.IsOperating[i] = isRunning;
        var stallAge = signers?.StallAge[i] ?? Vec.Zero;
        Downtime[i] = Vec.Select(up, Vec.Min(signers?.StalledSeconds[i] ?? Vec.Zero, tick.Seconds), tick.Seconds);
        var arrivals = tick.Words(draw, i);
        var expectedDeposits = (tick.Seconds - Downtime[i]) * p.Inflow / p.TransferSize;
        var arrived = Vec.Where(up, Counts.Poisson(expectedDeposits, arrivals.Uniform0) * p.TransferSize);
        Locked[i] += arrived;
        Minted[i] += arrived;
        Entered[i] += arrived;
        var netted = OutflowLimit.NettedInflow > 0 ? OutflowLimit.RecordInflow(i, arrived * p.NettedShare) : 0;
        var openingQueue = Ready[i] + AwaitingLimiter[i];
        Ready[i] += Large.RemoveExpired(i);
        var demand = WithdrawalDemand.Draw(tick, i, GetDemandMultiple(tick, i), arrivals.Uniform1);
        var notRequested = Vec.Max(Minted[i] - AwaitingLimiter[i] - Ready[i] - Large.Sum[i], 0);
        var sent = Senders.Admit(i, notRequested);
        var byUsers = Vec.Min(demand.Value, notRequested - sent);
        var requested = byUsers + sent;
        var large = OutflowLimit.HasGovernor ? byUsers * demand.LargeShare : 0;
        var notHeld = requested - large;
        Enqueue(i, notHeld, large);
        var joined = Vec.Max(Ready[i] + AwaitingLimiter[i] - openingQueue, 0);
        Mask fitsBucket = p.Transfers is not null || p.Limits.LargestTransfer >= p.TransferSize;
        var recorded = Vec.Where(up, (byUsers - large) * demand.RecordedShare);
        var burstWait = MeetBurst(tick, i, openingQueue + netted, joined - netted, recorded);
        var lacksFunds = Pay(i, up & fitsBucket, notHeld, Vec.Min(stallAge * (1 / tick.Seconds), 1));
        var reorgLoss = Confirmations.ApplyReorg(i, up, Locked[i]);
        RealiseLoss(i, reorgLoss);
        ScenarioLoss[i] += reorgLoss;

        HasHaltBacklog[i] = !ChainIsUp[i] | (HasHaltBacklog[i] & (Ready[i] + AwaitingLimiter[i] > 0));
        UsualRollupFinality[i] = Vec.Select(isRunning & !HasHaltBacklog[i], RollupFinality[i], UsualRollupFinality[i]);
        var capacity = p.Limits.HasBucket ? p.Limits.BucketCapacity : OutflowLimit.Unlimited;
        var allowance = p.Limits.HasBucket ? OutflowLimit.Tokens[i] : capacity;
        var service = new Waits.Service(allowance, capacity, OutflowLimit.RefillRate)
        {
            TransitTime = Confirmations.GetUsualTime(i) + UsualRollupFinality[i] + verificationTime,
            IsStopped = !isRunning | !fitsBucket | lacksFunds,
            Pause = PauseRemaining[i],
            StallAge = stallAge,
            LongestStall = signers?.LongestStall[i] ?? Vec.Zero,
        };
        Condition.ServedShare[i] = (fitsBucket & !lacksFunds).ToIndicator();
        PublishWaits(tick, i, new Waits.Demand(requested, joined, Ready[i] + AwaitingLimiter[i]), service);
        DelayMax[i] = Vec.Max(DelayMax[i], service.TransitTime + burstWait);
        Senders.Release(i, sent, (notHeld, Ready[i] + AwaitingLimiter[i]), GetPayoutRatio(i), service.TransitTime);

        // The halt also held up the value that was already in transit, which the queue does not contain.
        var heldUp = Vec.Where(isRunning, requested * Vec.Max(RollupFinality[i] - UsualRollupFinality[i], 0));
        LivenessCost[i] += heldUp * (p.CapitalCost / Tick.SecondsPerYear);
    }

    /// <summary>
    /// Publishes the tick's results, given the cumulative value stolen. A hidden theft does not change the publicly
    /// known backing.
    /// </summary>
    public void Publish(in Tick tick, int i, Vec stolen, Mask isHidden = default)
    {
        var minted = Vec.Max(Minted[i], 1e-300);
        Backing[i] = Vec.Select(Minted[i] > 0, Vec.Min(Locked[i] / minted, 1), 1);
        Condition.HeldShare[i] = Backing[i];
        KnownBacking[i] = Vec.Select(isHidden, KnownBacking[i], Backing[i]);
        InsuranceCover.Shortfall[i] = Minted[i] * (1 - (tick.IsLast ? Backing[i] : KnownBacking[i]));
        LossRate[i] = stolen * (p.Tvl > 0 ? 1 / p.Tvl : 0);
        RunningCost[i] = Hosting.Pay(i);
    }

    /// <summary>Locks an insurer's payment of the last tick, which no later tick can receive.</summary>
    internal void SettleCover(in Tick tick, int i) => Locked[i] += tick.IsLast ? InsuranceCover.CoverPaid[i] : 0;

    /// <summary>Returns the demand of the bridge's own users as a multiple of the normal outflow.</summary>
    private Vec GetDemandMultiple(in Tick tick, int i)
    {
        var coveredShare = InsuranceCover.CoverLeft[i] / Vec.Max(Minted[i], 1e-300);
        var run = _runMultiplier * Vec.Max(1 - KnownBacking[i] - coveredShare, 0);
        var redeemed = Senders.SentByHolders[i] / Math.Max(p.Outflow * tick.Seconds, 1e-9);
        return (1 + Vec.Max(run - redeemed, 0)) * Vec.Max(OutflowMultiple[i], 0);
    }

    private void PublishWaits(in Tick tick, int i, in Waits.Demand demand, in Waits.Service service)
    {
        var hold = Confirmations.GetHold(tick, i, service.IsStopped, demand.Requested);
        if (OutflowLimit.HasGovernor)
        {
            var held = hold.Value + 0.5 * (Held[i] + Large.Sum[i]);
            var minWait = hold.MinWait + GetGovernorWait(i);
            hold = new Waits.Hold(minWait, held, WithdrawalDemand.LargeShare, HoldHours * Hour);
        }
        else if (p.Limits.HasQuota)
        {
            hold = hold with { MinWait = hold.MinWait + OutflowLimit.GetQuotaWait(i, demand.Queue) };
        }

        var waits = Waits.Step(tick, i, demand, service, hold);
        var refill = OutflowLimit.RefillRate * tick.Seconds;
        RefillUsed[i] = p.Limits.HasBucket || p.Limits.HasQuota ? demand.Requested / Math.Max(refill, 1e-9) : 0;
        Held[i] = Large.Sum[i];
        Queue[i] = demand.Queue + Held[i] + Senders.SentExcess[i];

        // Value beyond the claims waits for deposits. Like any stoppage of unknown length, it counts by its age.
        var excessAge = Senders.FollowExcess(tick, i);
        Delay[i] = waits.Delay + excessAge;
        Condition.ServiceDelay[i] = Delay[i];
        var requested = demand.Requested + Senders.ExcessChange[i];
        MeanWait.Record(tick, i, requested, waits.Foreseen, waits.HeldUp + Senders.SentExcess[i], Delay[i]);
        DelayMax[i] = Vec.Max(waits.LongestDelay, Vec.Where(excessAge > 0, Delay[i]));
        LivenessCost[i] += waits.Cost + Senders.SentExcess[i] * (tick.Years * p.CapitalCost);
    }

    /// <summary>Discards the refill that came too early for recorded transfers. Returns their longest wait.</summary>
    /// <remarks>The bucket already has the netted inflow, so the caller moves it from the start into the tick.
    /// </remarks>
    private Vec MeetBurst(in Tick tick, int i, Vec openingQueue, Vec joined, Vec recorded)
    {
        if (!p.Limits.HasBucket || p.Transfers is null)
        {
            return 0;
        }

        double capacity = p.Limits.BucketCapacity;
        var deficit = capacity - OutflowLimit.BucketAllowance(i, time: 0, tick.Seconds) + openingQueue;
        var burst = WithdrawalDemand.FollowBucket(tick, i, deficit, recorded, joined - recorded);
        OutflowLimit.Tokens[i] -= burst.LostRefill;
        var wait = (burst.PeakDeficit - capacity) / Math.Max(OutflowLimit.RefillRate, 1e-9);
        return Vec.Clamp(wait, 0, Tick.SecondsPerYear);
    }

    /// <summary>Returns the time until the governor releases the last transfer in its queue.</summary>
    private Vec GetGovernorWait(int i)
    {
        var ahead = AwaitingLimiter[i] - OutflowLimit.DailyAllowance(i);
        var overdraft = Vec.Where(ahead > 0, OutflowLimit.GetOverdraft(i));
        var notOverdue = RecentRequests.Sum[i] + overdraft;
        ahead += overdraft;
        var hours = Vec.Zero;
        for (var age = HoldHours; age > 0 && (ahead > 0).Any; age--)
        {
            // In each hour, old payments stop counting against the limit, and old requests bypass it.
            var freed = OutflowLimit.GetFreed(age, i);
            hours += Vec.Where(ahead > 0, Vec.Select(freed > ahead, ahead / freed, 1));
            notOverdue -= RecentRequests.Hours[age, i];
            ahead = Vec.Min(ahead, notOverdue) - freed;
        }

        return hours * Hour;
    }

    private void Revalue(int i)
    {
        var price = MarketCorrection.Apply(Price, i);
        var priceReturn = price / Vec.Max(PreviousPrice[i], 1e-300) - 1;
        var change = Locked[i] * priceReturn;
        Locked[i] += change;
        Minted[i] += Minted[i] * priceReturn;
        Entered[i] += change;
        PreviousPrice[i] = price;
    }

    /// <summary>Starts with the bucket and the queue that the earlier days of a record have left.</summary>
    private void InheritBacklog(int i)
    {
        var deficit = WithdrawalDemand.GetOpeningDeficit(i);
        double capacity = p.Limits.BucketCapacity;
        OutflowLimit.Tokens[i] = Vec.Max(capacity - deficit, 0);
        Ready[i] = Vec.Clamp(deficit - capacity, 0, Minted[i]);
    }

    /// <summary>Queues the tick's requests, and holds the large ones.</summary>
    private void Enqueue(int i, Vec small, Vec large)
    {
        if (!OutflowLimit.HasGovernor)
        {
            AwaitingLimiter[i] += small;
            return;
        }

        Ready[i] += Large.Add(i, large);
        RecentRequests.Add(i, small);

        // Transfers are served in order, so any queue beyond the last 24 hours of demand is over 24 hours old.
        var overdue = Vec.Max(AwaitingLimiter[i] + small - RecentRequests.Sum[i], 0);
        AwaitingLimiter[i] += small - overdue;
        Ready[i] += overdue;
    }

    private Vec GetPayoutRatio(int i) =>
        p.LossAllocation == LossAllocation.ProRata ? Vec.Max(KnownBacking[i], 1e-9) : 1;

    /// <summary>Pays the waiting transfers, except for the given last share of those requested in the tick.</summary>
    /// <returns>The paths on which transfers are left because the escrow is empty.</returns>
    private Mask Pay(int i, Mask up, Vec requested, Vec unverifiedShare)
    {
        var payoutRatio = GetPayoutRatio(i);
        var payable = Vec.Min(Locked[i] / payoutRatio, Minted[i]);
        var available = Vec.Where(up, Vec.Min(OutflowLimit.Tokens[i], payable));
        var paidAfterHold = Vec.Min(Ready[i], available);
        var verified = Vec.Max(AwaitingLimiter[i] - requested * unverifiedShare, 0);
        var paidWithinLimit = Vec.Min(Vec.Min(verified, available - paidAfterHold), OutflowLimit.DailyAllowance(i));
        var paid = paidAfterHold + paidWithinLimit;
        OutflowLimit.RecordOutflow(i, paidWithinLimit, AwaitingLimiter[i], requested);
        Ready[i] -= paidAfterHold;
        AwaitingLimiter[i] = Vec.Max(AwaitingLimiter[i] - paidWithinLimit, 0);
        Locked[i] = Vec.Max(Locked[i] - paid * payoutRatio, 0);
        Minted[i] = Vec.Max(Minted[i] - paid, 0);
        Outgoing[i] += paid * payoutRatio;
        OutflowLimit.Take(i, paid);
        return (paid >= (1 - 1e-9) * payable) & (Ready[i] + AwaitingLimiter[i] > 0);
    }
}
