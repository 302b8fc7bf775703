using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Routing;

namespace ScenarioGrid.Models.Bridges;

/// <summary>
/// Custodian that misappropriates part of its customers' funds and publishes periodic proofs of liabilities. A customer
/// who is omitted from a proof can detect the omission.
/// </summary>
/// <remarks>
/// <para>
/// The equations apply per path and tick of D years. L is the liabilities, S the funds held safely, V the value of the
/// misappropriated funds and P the market price.
/// </para>
/// <code>
/// V              = V * P / (P of the previous tick)
/// shortfall      = max(L - S - V, 0)
/// moved          = min(S, lossChasingRate * shortfall * D)   from S to V, in an attempt to recover losses
/// omitted        = shortfall / largestAccount                accounts that a proof must omit to hide the shortfall
/// Pr(detection)  = 1 - (1 - verifyingShare)^omitted          per proof
/// Pr(leak)       = 1 - exp(-leakRate * D)                    per tick; a leak also reveals the shortfall
/// backing        = min((S + V) / L, 1)                       publicly 1 until the shortfall is detected
/// </code>
/// <para>
/// A proof consists of the root of a Merkle sum tree and publicly visible reserves. Only an account's owner can notice
/// that it is missing or understated. Once the shortfall is detected, the misappropriated position is sold and the
/// remaining funds are distributed.
/// </para>
/// <para>
/// The custodian is assumed to omit the largest accounts, whose owners verify as often as others. Deposits are assumed
/// to replace withdrawals. A price recovery closes the shortfall without detection.
/// </para>
/// <para>
/// Sources: Ji and Chalkias, "Generalized proof of liabilities" (2021); FTX, November 2022. The equations are derived
/// for this model.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   custodian: {kind: custodian, market: eth, liabilities: 1B USD,
///     proofInterval: 30d}
/// </code></example>
[Component("custodian", Family.Bridges)]
[Slot(
    "market",
    "Market of the asset in which misappropriated funds are invested. The liabilities are in dollars.",
    IsMarket = true)]
[MainParameters(
    "liabilities", "proofInterval", "verifyingShare", "misappropriatedShare", "proofCost", "largestAccount",
    "leakRate", "lossChasingRate")]
[MainMeasures("lost", "reserveShortfall", "isDetected", "runningCost")]
public sealed class Custodian(Custodian.Parameters p) : Component
{
    private const int ProofDraw = 0;
    private const int LeakDraw = 1;

    private readonly double _logUnverifiedShare = LaneMath.Log(Math.Max(1 - p.VerifyingShare, 1e-300));

    private double _proofsInTick;
    private double _leakProbability;

    public sealed record Parameters
    {
        /// <summary>Total liabilities to customers.</summary>
        [Bounds(1, 1e13)] public Quantity<Usd> Liabilities { get; init; } = new(1e9);

        /// <summary>Share of customer funds misappropriated at the start (assumed; more than half at FTX).</summary>
        [Bounds(0, 1), Uncertain("bolder custodians", AdverseDirection.Higher)]
        public Quantity<Fraction> MisappropriatedShare { get; init; } = new(0.2);

        /// <summary>
        /// Further funds misappropriated per year and per dollar of shortfall, in an attempt to recover losses
        /// (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1000)] public Quantity<PerYear> LossChasingRate { get; init; } = new(12);

        /// <summary>Time between proofs.</summary>
        [RiskTerm(Looser.Higher)] [DelaysLosses]
        [Bounds(3600, 315_360_000)] public Quantity<Second> ProofInterval { get; init; } = new(2_592_000);

        /// <summary>Share of account owners who verify a proof (assumed, not calibrated).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> VerifyingShare { get; init; } = new(0.01);

        /// <summary>
        /// Value of each account that the custodian would omit from a proof (assumed, not calibrated).
        /// </summary>
        [Bounds(1, 1e12)] public Quantity<Usd> LargestAccount { get; init; } = new(1e6);

        /// <summary>
        /// Cost of one proof, including the audit of reserves and customer support (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1e9)] public Quantity<Usd> ProofCost { get; init; } = new(100_000);

        /// <summary>Leaks per year that reveal a shortfall without a proof (assumed, not calibrated).</summary>
        [Bounds(0, 1000)] public Quantity<PerYear> LeakRate { get; init; } = new(0.5);
    }

    /// <summary>Condition that other instances read.</summary>
    public Condition Condition { get; } = new();

    /// <summary>Redemptions of other instances, which it pays at once and at the known backing.</summary>
    public Senders Senders { get; } = new(p.Liabilities, initialBacking: 1);

    /// <summary>The claim on an insurer for the customers' loss.</summary>
    public InsuranceCover InsuranceCover { get; } = new();

    /// <summary>Price of the asset in which the misappropriated funds are invested.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>The error of that price, if it comes from an oracle.</summary>
    public MarketCorrection MarketCorrection { get; } = new();

    /// <summary>Market price in the previous tick.</summary>
    public Lane<UsdPerToken> PreviousPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Customer funds that are held safely.</summary>
    [Bounds(0)] public Lane<Usd> SafeFunds { get; } = Lane.State<Usd>();

    /// <summary>Current value of the misappropriated funds.</summary>
    [HasExposure] [Bounds(0)] public Lane<Usd> Misappropriated { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Liabilities minus assets, whether or not the shortfall has been detected.</summary>
    [BorneBy("customers", "lost", "linked.unpaid")] [Peak]
    [DisplayName("customers' money missing")]
    [HasExposure] [Bounds(0)] public Lane<Usd> ReserveShortfall { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Largest reserveShortfall so far.</summary>
    public Lane<Usd> PeakShortfall { get; } = Lane.State<Usd>();

    /// <summary>Probability that the next proof reveals the shortfall.</summary>
    [DisplayName("probability that a proof reveals the shortfall")]
    [Bounds(0, 1)] public Lane<Fraction> DetectionProbability { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>True once the shortfall has been detected.</summary>
    [DisplayName("a detected shortfall", IsEvent = true)]
    public FlagLane IsDetected { get; } = FlagLane.Output(false, Aggregation.Final);

    /// <summary>Customers' loss once the shortfall has been detected.</summary>
    [BorneBy("customers", "reserveShortfall", "isDetected", "linked.unpaid")] [Peak(nameof(ReserveShortfall))]
    [Loss] [DisplayName("customers' money lost")]
    [Bounds(0)] public Lane<Usd> Lost { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Assets as a share of liabilities.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Backing { get; } = Lane.Output<Fraction>(1);

    /// <summary>Publicly known assets as a share of liabilities.</summary>
    [Peak(nameof(Backing), IsLowest = true)]
    [Bounds(0, 1)] public Lane<Fraction> KnownBacking { get; } = Lane.Output<Fraction>(1, Aggregation.Min);

    /// <summary>Cost of the proofs, which end when a shortfall is detected.</summary>
    [DisplayName("cost of proofs")]
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Usd> RunningCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => p.Liabilities.Value;

    protected override void Start(in Tick tick, int i)
    {
        PreviousPrice[i] = MarketCorrection.Apply(MarketPrice, i);
        Misappropriated[i] = p.Liabilities * p.MisappropriatedShare;
        SafeFunds[i] = p.Liabilities * (1 - p.MisappropriatedShare);
    }

    protected override void BeginTick(in Tick tick)
    {
        _proofsInTick = Math.Floor(tick.End / p.ProofInterval) - Math.Floor(tick.Start / p.ProofInterval);
        _leakProbability = -LaneMath.Expm1(-p.LeakRate * tick.Years);
    }

    protected override void Step(in Tick tick, int i)
    {
        var price = MarketCorrection.Apply(MarketPrice, i);
        Misappropriated[i] *= price / Vec.Max(PreviousPrice[i], 1e-300);
        PreviousPrice[i] = price;
        var shortfall = Vec.Max(p.Liabilities - SafeFunds[i] - Misappropriated[i], 0);
        var isHidden = (shortfall > 0) & !IsDetected[i];
        var moved = Vec.Where(isHidden, Vec.Min(SafeFunds[i], shortfall * (p.LossChasingRate * tick.Years)));
        SafeFunds[i] -= moved;
        Misappropriated[i] += moved;

        var logUndetected = shortfall * (_logUnverifiedShare / p.LargestAccount);
        DetectionProbability[i] = Vec.Where(isHidden, -LaneMath.Expm1(logUndetected));
        var isRevealedByProof = tick.Uniform(ProofDraw, i) < -LaneMath.Expm1(logUndetected * _proofsInTick);
        var isLeaked = tick.Uniform(LeakDraw, i) < _leakProbability;
        var isDetected = isHidden & (isRevealedByProof | isLeaked);
        RunningCost[i] = Vec.Where(!IsDetected[i], _proofsInTick * p.ProofCost);
        IsDetected[i] |= isDetected;
        SafeFunds[i] += Vec.Where(isDetected, Misappropriated[i]);
        Misappropriated[i] = Vec.Where(!isDetected, Misappropriated[i]);
        ReserveShortfall[i] = Vec.Max(p.Liabilities - SafeFunds[i] - Misappropriated[i], 0);
        Lost[i] = Vec.Where(IsDetected[i], ReserveShortfall[i]);
        PeakShortfall[i] = Vec.Max(PeakShortfall[i], ReserveShortfall[i]);
        InsuranceCover.Claim(i, tick.IsLast ? ReserveShortfall[i] : Lost[i]);
        InsuranceCover.ErasedShortfall[i] = tick.IsLast ? PeakShortfall[i] - ReserveShortfall[i] : 0;
        Backing[i] = 1 - Vec.Min(ReserveShortfall[i] / p.Liabilities, 1);
        KnownBacking[i] = 1 - Vec.Min(Lost[i] / p.Liabilities, 1);
        Condition.HeldShare[i] = Backing[i];
        var sent = Senders.Admit(i, room: double.PositiveInfinity);
        Senders.Release(i, sent, (sent, 0), payoutRatio: KnownBacking[i], transitTime: 0);
    }
}
