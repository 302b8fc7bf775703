using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Defences;

/// <summary>
/// Risk stewards that lower lenders' caps when the market depth for the collateral falls, and raise them when it
/// recovers.
/// </summary>
/// <remarks>
/// <para>
/// The depth is the value of the tokens whose sale lowers the spot price by 10 %. The share is the current caps divided
/// by their initial values:
/// </para>
/// <code>
/// target  = clamp(depth / initial depth, minShare, 1)
/// cut     = share * (1 - maxStep), made if the target is at or below this value
/// raise   = min(share * (1 + maxStep), 1), made if the target is at or above this value
/// </code>
/// <para>
/// There is at most one step per minimumDelay. If governance is connected, a step takes effect after its vote. Existing
/// loans are not affected by a cut. Stewards therefore limit the loss from a later attack, but not the loss from a fall
/// that has already happened.
/// </para>
/// <para>
/// Source: Aave's automated risk stewards (steps of 30 %, 3 days apart; February 2025), which are driven by
/// simulations. This model assumes that they respond to market depth alone.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   feed: {kind: push-feed, market: eth}
///   pool: {kind: constant-product-venue, market: eth}
///   capped: {kind: cdp-lending, oracle: feed, router: pool,
///     borrowCap: 150M USD}
///   steward: {kind: risk-steward, lenders: [capped], venue: pool,
///     maxStep: 30 %, minimumDelay: 3d}
/// </code></example>
[Component("risk-steward", Family.Defences)]
[RequiresAnySlot("lenders")]
[Slot(
    "governance",
    "Body that must approve each change. Only its decision time passes, and a capture of the body changes no cap. "
    + "Without it, no vote is required.")]
[Slot(
    "lenders",
    "Lenders whose caps the steward adjusts. Their supply and borrow caps change by the same factor. A lower cap "
    + "stops new loans and closes none, and a cap of none is unaffected.")]
[Slot(
    "venue",
    "Venue or router whose depth the caps follow. The depth is in dollars and relative to the start, so a lower "
    + "price also cuts the caps. A paused pool keeps its depth. The venue need not be the one at which the lenders "
    + "sell.")]
[MainParameters("maxStep", "minimumDelay", "minShare")]
[MainMeasures("changes", "share")]
public sealed class RiskSteward(RiskSteward.Parameters p) : Component
{
    /// <summary>Index of the depth that a venue reports for a price move of 10 %.</summary>
    private const int TenPercentDepthIndex = 4;

    public sealed record Parameters
    {
        /// <summary>Maximum relative change of a cap in one step (Aave 30 %).</summary>
        [Sourced("Aave")] [RiskTerm(Looser.Neither)]
        [Bounds(0.01, 0.99)] public Quantity<Fraction> MaxStep { get; init; } = new(0.3);

        /// <summary>Minimum time between two changes (Aave 3 days).</summary>
        [Sourced("Aave")] [DelaysNoLosses] [RiskTerm(Looser.Neither)]
        [Bounds(0, 31_536_000)] public Quantity<Second> MinimumDelay { get; init; } = new(259_200);

        /// <summary>Minimum share of its initial value to which a cap can be lowered (Aave 30 %).</summary>
        [Sourced("Aave")] [RiskTerm(Looser.Neither)]
        [Bounds(0, 1)] public Quantity<Fraction> MinShare { get; init; } = new(0.3);
    }

    /// <summary>Token reserve of the monitored venue.</summary>
    public Lane<Token> Reserve { get; } = Lane.Input<Token>("venue.reserveBase");

    /// <summary>
    /// True if the venue reports its depth at several price moves (a liquidity ladder) instead of its reserves.
    /// </summary>
    public FlagLane HasLadder { get; } = FlagLane.Input("venue.hasLadder");

    /// <summary>Tokens that must be sold to lower the spot price to each point on the ladder.</summary>
    public Lane<Token> Depths { get; } = Lane.Input<Token>("venue.sellDepths", rows: LiquidityLadder.ExtendedBins);

    /// <summary>Spot price of the venue.</summary>
    public Lane<UsdPerToken> Spot { get; } = Lane.Input<UsdPerToken>("venue.spot");

    /// <summary>Time that governance needs to approve a change, or 0 if no vote is required.</summary>
    public Lane<Second> DecisionTime { get; } = Lane.Input<Second>("governance.decisionTime", fallback: 0);

    /// <summary>Share of the caps set by the latest decision.</summary>
    public Lane<Fraction> Decided { get; } = Lane.State<Fraction>(1);

    /// <summary>Time until the latest decision takes effect.</summary>
    public Lane<Second> Pending { get; } = Lane.State<Second>();

    /// <summary>Initial market depth in dollars.</summary>
    public Lane<Usd> InitialDepth { get; } = Lane.State<Usd>();

    /// <summary>Time until the caps may be changed again.</summary>
    public Lane<Second> Wait { get; } = Lane.State<Second>();

    /// <summary>Multiplier applied to each supply cap.</summary>
    public LaneList<Number> SupplyCaps { get; } = Lane.Pushes<Number>("lenders.supplyCapMultiple", neutral: 1);

    /// <summary>Multiplier applied to each borrow cap.</summary>
    public LaneList<Number> BorrowCaps { get; } = Lane.Pushes<Number>("lenders.borrowCapMultiple", neutral: 1);

    /// <summary>Current caps as a share of their initial values. The measure is the minimum over time.</summary>
    [DisplayName("share of the caps left")] [Bounds(0, 1)]
    public Lane<Fraction> Share { get; } = Lane.Output<Fraction>(1, Aggregation.Min);

    /// <summary>Number of changes to the caps.</summary>
    [Bounds(0)] public Lane<Count> Changes { get; } = Lane.Output<Count>(0, Aggregation.Total);

    protected override void Start(in Tick tick, int i) => InitialDepth[i] = Depth(i);

    protected override void Step(in Tick tick, int i)
    {
        Wait[i] = Vec.Max(Wait[i] - tick.Seconds, 0);
        Pending[i] = Vec.Max(Pending[i] - tick.Seconds, 0);
        ApplyDecision(i);
        var target = Vec.Clamp(Depth(i) / Vec.Max(InitialDepth[i], 1e-12), p.MinShare, 1);
        var lower = Share[i] * (1 - p.MaxStep);
        var higher = Vec.Min(Share[i] * (1 + p.MaxStep), 1);
        var canChange = (Wait[i] <= 0) & (Pending[i] <= 0);
        var cuts = canChange & (target <= lower);
        var raises = canChange & (target >= higher) & (Share[i] < 1);
        Decided[i] = Vec.Select(cuts, lower, Vec.Select(raises, higher, Decided[i]));
        Pending[i] = Vec.Select(cuts | raises, DecisionTime[i], Pending[i]);
        ApplyDecision(i);
        Changes[i] = (cuts | raises).ToIndicator();
        Wait[i] = Vec.Select(cuts | raises, p.MinimumDelay, Wait[i]);
        for (var lender = 0; lender < SupplyCaps.Count; lender++)
        {
            SupplyCaps[lender][i] = Share[i];
            BorrowCaps[lender][i] = Share[i];
        }
    }

    private void ApplyDecision(int i) => Share[i] = Vec.Select(Pending[i] <= 0, Decided[i], Share[i]);

    private Vec Depth(int i)
    {
        var constantProductDepth = Reserve[i] * (LiquidityLadder.SellRoots[TenPercentDepthIndex] - 1);
        return Spot[i] * Vec.Select(HasLadder[i], Depths[TenPercentDepthIndex, i], constantProductDepth);
    }
}
