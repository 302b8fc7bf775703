using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Defences;

/// <summary>Stewards who lower the caps of lenders when less collateral could be sold, and raise them again.</summary>
/// <remarks>
/// <code>
/// depth   = value of the tokens whose sale lowers the spot by 10 %, over that at the start
/// wanted  = clip(depth, leastShare, 1)       share of the caps that the depth supports
/// share'  = share (1 - largestStep)          once wanted is as low
///         = min(share (1 + largestStep), 1)  once wanted is as high          at most one step in a minimumDelay
/// in force  after the time that a vote takes, where the caps are left to one
/// </code>
/// <para>Shapes: every lane is [paths]. What was borrowed before the cut stays: stewards limit what an attack can still
/// take, not what a fall has done already.</para>
/// <para>Source: Aave's automated risk stewards (steps of 30 %, 3 days apart; February 2025), which follow simulations;
/// that they follow depth alone is an assumption.</para>
/// </remarks>
[Component("risk-steward", Family.Defences)]
[Needs("lenders")]
public sealed class RiskSteward(RiskSteward.Parameters p) : Component
{
    /// <summary>Point of the liquidity ladder that depth is taken from: a spot 10 % lower.</summary>
    private const int DepthPoint = 4;

    public sealed record Parameters
    {
        /// <summary>Largest change of a cap at a time (Aave 30 %).</summary>
        [Bounds(0.01, 0.99)] public Quantity<Fraction> LargestStep { get; init; } = new(0.3);

        /// <summary>Least time between two changes (Aave 3 days).</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> MinimumDelay { get; init; } = new(259_200);

        /// <summary>Share below which no cap is lowered (Aave 30 %).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> LeastShare { get; init; } = new(0.3);
    }

    /// <summary>Tokens in the pool whose depth is watched.</summary>
    public Lane<Token> Reserve { get; } = Lane.Input<Token>("venue.reserveBase");

    /// <summary>1 where the venue tells its depth by a ladder and not by its reserves.</summary>
    public Lane<Number> Curve { get; } = Lane.Input<Number>("venue.curve");

    /// <summary>Tokens that lower the spot to the points of the ladder.</summary>
    public Lane<Token> Depths { get; } = Lane.Input<Token>("venue.sellDepths", rows: LiquidityLadder.Points);

    /// <summary>Spot of the venue.</summary>
    public Lane<UsdPerToken> Spot { get; } = Lane.Input<UsdPerToken>("venue.spot");

    /// <summary>Time that a decision takes where it is left to a vote.</summary>
    public Lane<Second> DecisionTime { get; } = Lane.Input<Second>("governance.decisionTime", absent: 0);

    /// <summary>Share that was decided on.</summary>
    public Lane<Fraction> Decided { get; } = Lane.State<Fraction>(1);

    /// <summary>Time until it is in force.</summary>
    public Lane<Second> Pending { get; } = Lane.State<Second>();

    /// <summary>Value of those that lowered the spot as far at the start.</summary>
    public Lane<Usd> DepthStart { get; } = Lane.State<Usd>();

    /// <summary>Time until the caps may be changed again.</summary>
    public Lane<Second> Wait { get; } = Lane.State<Second>();

    /// <summary>Multiple of each supply cap.</summary>
    public LaneList<Number> SupplyCaps { get; } = Lane.Pushes<Number>("lenders.supplyCapMultiple", neutral: 1);

    /// <summary>Multiple of each borrow cap.</summary>
    public LaneList<Number> BorrowCaps { get; } = Lane.Pushes<Number>("lenders.borrowCapMultiple", neutral: 1);

    /// <summary>Share of the caps that is left; the smallest as a measure.</summary>
    [Called("share of the caps left")] [Bounds(0, 1)]
    public Lane<Fraction> Share { get; } = Lane.Output<Fraction>(1, Over.Min);

    /// <summary>Changes of the caps.</summary>
    [Bounds(0)] public Lane<Count> Changes { get; } = Lane.Output<Count>(0, Over.Total);

    protected override void Start(in Tick tick, int i) => DepthStart[i] = Depth(i);

    protected override void Step(in Tick tick, int i)
    {
        Wait[i] = Vec.Max(Wait[i] - tick.Seconds, 0);
        Pending[i] = Vec.Max(Pending[i] - tick.Seconds, 0);
        Enforce(i);
        var wanted = Vec.Clamp(Depth(i) / Vec.Max(DepthStart[i], 1e-12), p.LeastShare, 1);
        Vec lower = Share[i] * (1 - p.LargestStep), higher = Vec.Min(Share[i] * (1 + p.LargestStep), 1);
        Mask may = (Wait[i] <= 0) & (Pending[i] <= 0), cuts = may & (wanted <= lower), raises = may
            & (wanted >= higher) & (Share[i] < 1);
        Decided[i] = Vec.Select(cuts, lower, Vec.Select(raises, higher, Decided[i]));
        Pending[i] = Vec.Select(cuts | raises, DecisionTime[i], Pending[i]);
        Enforce(i);
        Changes[i] = (cuts | raises).AsOne();
        Wait[i] = Vec.Select(cuts | raises, p.MinimumDelay, Wait[i]);
        for (var lender = 0; lender < SupplyCaps.Count; lender++)
        {
            SupplyCaps[lender][i] = BorrowCaps[lender][i] = Share[i];
        }
    }

    private void Enforce(int i) => Share[i] = Vec.Select(Pending[i] <= 0, Decided[i], Share[i]);

    private Vec Depth(int i) => Spot[i] * Vec.Select(
        Curve[i] >= 0.5, Depths[DepthPoint, i], Reserve[i] * (LiquidityLadder.SellRoots[DepthPoint] - 1));
}
