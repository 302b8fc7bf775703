using ScenarioGrid.Models.Parts.Routing;

namespace ScenarioGrid.Models.Balancers;

/// <summary>
/// A rebalancer that moves liquidity between venues towards a target allocation, through any bridge.
/// </summary>
/// <remarks>
/// <para>
/// The equations apply per path and tick of h seconds, over the n venues that are up. T(v) is the value of the reserves
/// of venue v. Its demand f(v) is its trading volume per demandInterval, smoothed with the half-life
/// demandHalfLife. The root-mean-square target smooths the squared volume and takes the root. The equal target gives
/// every venue the weight 1/n. Under the other targets, nothing is withdrawn until there has been demand.
/// </para>
/// <code>
/// weight(v)    = minShare / n + (1 - minShare) * f(v) / sum of f
/// target(v)    = weight(v) * (sum of T + value in flight)
/// gap(v)       = target(v) - T(v)
/// withdrawn(v) = min((1 - exp(-speed * h)) * max(-gap(v), 0), (1 - exp(-outflowRate * h)) * T(v))
/// deposited(v) = value arrived * max(gap(v), 0) / sum of max(gap, 0)
/// saving       = 2 * sum of f(v)^2 * (1 / T(v) - 1 / target(v))
/// </code>
/// <para>
/// Rebalancing starts when any gap exceeds band times its target, and stops when all are below a tenth of that. The
/// saving is the slippage avoided per demandInterval. Over the payback period (the parameter horizon), it must exceed
/// the cost of the transfers. Withdrawn value, less that cost, joins the bridge's queue. Once the bridge has released
/// it, it arrives after the bridge's transit time plus the delay. Deposits that a venue rejects are retried.
/// </para>
/// <para>
/// Liquidity in flight is unavailable for trading. It is held as a dollar value, so price moves do not affect it.
/// Every transfer counts as an outflow of the bridge, whatever its direction. The model assumes at most one rebalancer
/// per venue.
/// </para>
/// <para>
/// Orders are routed to liquidity and liquidity follows demand, so random fluctuations could empty one venue after
/// another. To prevent this, every venue keeps the fraction minShare of an equal share.
/// </para>
/// <para>
/// Slippage in a constant-product pool costs 2 * f^2 / T. By the Cauchy-Schwarz inequality, the allocation that
/// minimises total slippage is proportional to demand.
/// </para>
/// <para>
/// Source: derived for ScenarioGrid. The separate levels for starting and stopping follow Scarf, "The optimality of (s,
/// S) policies" (1960).
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   pool: {kind: constant-product-venue, market: eth}
///   thin: {kind: constant-product-venue, market: eth, liquidity: 20M USD}
///   rebalancer: {kind: liquidity-rebalancer, venues: [pool, thin],
///     target: demand, band: 20 %, delay: 15m}
/// </code></example>
[Component("liquidity-rebalancer", Family.Balancers)]
[MaxCount("venues", MaxVenues)]
[Slot("bridge", "Bridge that carries the liquidity, which shares its limits, queue, pauses, fee and shortfall.")]
[Slot("venues", "Venues between which liquidity is moved. One that is closed neither gives nor receives any. It moves "
    + "as a dollar value, so pools of different tokens exchange it without a swap.")]
[MainParameters("target", "band", "delay", "cost", "speed", "minShare", "outflowRate", "demandHalfLife")]
[MainMeasures("imbalance", "movingCost", "inFlight")]
public sealed class LiquidityRebalancer(LiquidityRebalancer.Parameters p) : Component
{
    private const int MaxVenues = 16;
    private const double StopBandShare = 0.1;

    private double _closeShare;
    private double _outflowShare;

    /// <summary>The target allocation of liquidity across venues.</summary>
    public enum Rule
    {
        /// <summary>The same value in every venue.</summary>
        Equal,

        /// <summary>In proportion to the mean demand.</summary>
        Demand,

        /// <summary>In proportion to the root mean square of demand, which gives more weight to bursts.</summary>
        RootMeanSquare,
    }

    public sealed record Parameters
    {
        /// <summary>Target allocation of liquidity across venues.</summary>
        public Rule Target { get; init; } = Rule.Demand;

        /// <summary>
        /// Fraction of an equal share that a venue keeps regardless of its demand (assumed, not calibrated).
        /// </summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0, 1)] public Quantity<Fraction> MinShare { get; init; } = new(0.2);

        /// <summary>
        /// Rate at which a gap to the target is closed. The default is 24 per day (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1e6)] public Quantity<PerYear> Speed { get; init; } = new(24 * 365);

        /// <summary>
        /// Transfer cost, as a share of the value moved. The default is 5 bps (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 0.1)] public Quantity<Fraction> Cost { get; init; } = new(0.0005);

        /// <summary>Gap, as a share of a venue's target, at which rebalancing starts.</summary>
        [Bounds(0, 10)] public Quantity<Fraction> Band { get; init; } = new(0.2);

        /// <summary>Transfer time, in addition to the delay of the bridge.</summary>
        [DelaysNoLosses]
        [Bounds(0, 2_592_000)] public Quantity<Second> Delay { get; init; } = new(900);

        /// <summary>Highest rate at which a venue's liquidity is withdrawn. Use none for no limit.</summary>
        [Bounds(0, 1e6, AllowsNone = true)] [RiskTerm(Looser.Neither)]
        public Quantity<PerYear> OutflowRate { get; init; } = new(Quantity.None);

        /// <summary>
        /// Payback period within which the saved slippage must cover the transfer cost. Use none to rebalance
        /// regardless of the cost.
        /// </summary>
        [Bounds(0, 31_536_000, AllowsNone = true)] [DelaysNoLosses] [RiskTerm(Looser.Neither)]
        public Quantity<Second> Horizon { get; init; } = new(Quantity.None);

        /// <summary>Half-life of the moving average of demand.</summary>
        [DelaysNoLosses]
        [Bounds(1, 2_592_000)] public Quantity<Second> DemandHalfLife { get; init; } = new(3600);

        /// <summary>
        /// Period over which volume is summed to measure demand. The volume of one period counts as one trade when
        /// slippage is estimated (assumed, not calibrated).
        /// </summary>
        [DelaysNoLosses]
        [Bounds(1, 2_592_000)] public Quantity<Second> DemandInterval { get; init; } = new(60);
    }

    /// <summary>Base reserve of each venue.</summary>
    public LaneList<Token> VenueBase { get; } = Lane.Inputs<Token>("venues.reserveBase");

    /// <summary>Quote reserve of each venue.</summary>
    public LaneList<Usd> VenueQuote { get; } = Lane.Inputs<Usd>("venues.reserveQuote");

    /// <summary>Marginal price of each venue.</summary>
    public LaneList<UsdPerToken> VenueSpot { get; } = Lane.Inputs<UsdPerToken>("venues.spot");

    /// <summary>True for each venue that is trading.</summary>
    public FlagLaneList VenueIsUp { get; } = FlagLane.Inputs("venues.isUp");

    /// <summary>Quote that each venue paid to sell orders.</summary>
    public LaneList<Usd> VenueProceeds { get; } = Lane.Inputs<Usd>("venues.proceeds");

    /// <summary>Quote that each venue received from buy orders.</summary>
    public LaneList<Usd> VenueSpent { get; } = Lane.Inputs<Usd>("venues.spentQuote");

    /// <summary>Total volume of each venue, if it reports one.</summary>
    public LaneList<Usd> VenueVolume { get; } = Lane.Inputs<Usd>("venues.volume");

    /// <summary>Liquidity added to each venue in the previous tick. A negative value is a withdrawal.</summary>
    public LaneList<Usd> VenueMoved { get; } = Lane.Inputs<Usd>("venues.liquidityMoved");

    /// <summary>Liquidity to add to each venue. A negative value is a withdrawal.</summary>
    public LaneList<Usd> Flow { get; } = Lane.Pushes<Usd>("venues.liquidityFlow");

    /// <summary>Liquidity on its way between venues.</summary>
    public BridgeTransfers Transfers { get; } = new(p.Delay);

    /// <summary>Smoothed demand of each venue, or its square.</summary>
    public Lane<Number> Demand { get; } = Lane.State<Number>(rows: MaxVenues);

    /// <summary>Volume of each venue since its demand was last updated.</summary>
    public Lane<Usd> RecentVolume { get; } = Lane.State<Usd>(rows: MaxVenues);

    /// <summary>Time at which the demand was last updated.</summary>
    public Lane<Second> DemandTime { get; } = Lane.State<Second>();

    /// <summary>True while liquidity is being moved.</summary>
    public FlagLane IsMoving { get; } = FlagLane.State();

    /// <summary>Value in transit or offered to a venue, averaged over time.</summary>
    [Balance("usd")] [Bounds(0)] public Lane<Usd> InFlight { get; } = Lane.Output<Usd>(0, Aggregation.Mean);

    /// <summary>Value that was offered to venues in this tick.</summary>
    public Lane<Usd> Offered { get; } = Lane.State<Usd>();

    /// <summary>Value withdrawn from venues.</summary>
    [Bounds(0)] [Inflow("usd")] public Lane<Usd> Withdrawn { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Value deposited in venues.</summary>
    [Bounds(0)] [Outflow("usd")] public Lane<Usd> Deposited { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Total transfer cost, including the bridge's fee and any shortfall that it passes on.</summary>
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] [Outflow("usd")] public Lane<Usd> MovingCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Largest gap of any venue as a share of its target, averaged over time.</summary>
    [Bounds(0)] public Lane<Number> Imbalance { get; } = Lane.Output<Number>(0, Aggregation.Mean);

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds)
    {
        var delay = p.Delay + Math.Max(Transfers.BridgeTransitTime.Span[0], 0);
        yield return new(Math.Max(0.1 * delay, p.DemandInterval), "its transfers arrive only at the end of a tick");
        if (p.Target == Rule.RootMeanSquare)
        {
            yield return new(p.DemandInterval, "it measures bursts of demand over demandInterval");
        }
    }

    protected override void BeginTick(in Tick tick)
    {
        _closeShare = -LaneMath.Expm1(-p.Speed * tick.Years);
        _outflowShare = p.OutflowRate.IsNone ? 1 : -LaneMath.Expm1(-p.OutflowRate * tick.Years);
    }

    protected override void Step(in Tick tick, int i)
    {
        var venues = VenueBase.Count;
        Span<Vec> value = stackalloc Vec[venues];
        Span<Vec> gap = stackalloc Vec[venues];
        Span<Vec> squaredDemand = stackalloc Vec[venues];
        Offered[i] = Receive(tick, i);
        UpdateDemand(tick, i);
        ObserveVenues(i, value, squaredDemand);
        ComputeGaps(i, value, squaredDemand, gap);
        SendFlows(i, value, squaredDemand, gap);
    }

    /// <summary>
    /// Records the withdrawals and deposits of the previous tick. Returns the value that has arrived.
    /// </summary>
    private Vec Receive(in Tick tick, int i)
    {
        Vec totalWithdrawn = 0;
        Vec totalDeposited = 0;
        for (var v = 0; v < Flow.Count; v++)
        {
            var flow = Flow[v][i];
            var moved = VenueMoved[v][i];
            totalWithdrawn += Vec.Max(Vec.Min(-flow, -moved), 0);
            totalDeposited += Vec.Max(Vec.Min(flow, moved), 0);
        }

        Withdrawn[i] = totalWithdrawn;
        Deposited[i] = totalDeposited;
        var ownCost = totalWithdrawn * p.Cost;
        var (arrived, lost) = Transfers.Step(tick, i, totalWithdrawn - ownCost);
        MovingCost[i] = ownCost + lost;

        // Amounts that a venue rejected are offered again together with the new arrivals.
        arrived += Vec.Max(Offered[i] - totalDeposited, 0);
        InFlight[i] = Transfers.GetUnderWay(i) + arrived;
        return arrived;
    }

    /// <summary>Adds the previous tick's volume, and updates the smoothed demand if that tick ended a period.</summary>
    private void UpdateDemand(in Tick tick, int i)
    {
        for (var v = 0; v < Flow.Count && !tick.IsFirst; v++)
        {
            RecentVolume[v, i] += Vec.Max(VenueVolume[v][i], VenueProceeds[v][i] + VenueSpent[v][i]);
        }

        if (Math.Floor(tick.Start / p.DemandInterval) <= Math.Floor(Math.Max(tick.PreviousStart, 0) / p.DemandInterval))
        {
            return;
        }

        var seconds = tick.Start - DemandTime[i];
        var weight = -LaneMath.Expm1(seconds * (-LaneMath.Log(2) / p.DemandHalfLife));
        for (var v = 0; v < Flow.Count; v++)
        {
            var volume = RecentVolume[v, i] * (p.DemandInterval / seconds);
            Demand[v, i] += weight * ((p.Target == Rule.RootMeanSquare ? volume * volume : volume) - Demand[v, i]);
            RecentVolume[v, i] = 0;
        }

        DemandTime[i] = tick.Start;
    }

    /// <summary>Computes each venue's value and squared demand.</summary>
    private void ObserveVenues(int i, Span<Vec> value, Span<Vec> squaredDemand)
    {
        for (var v = 0; v < value.Length; v++)
        {
            value[v] = VenueBase[v][i] * VenueSpot[v][i] + VenueQuote[v][i];
            squaredDemand[v] = p.Target == Rule.RootMeanSquare ? Demand[v, i] : Demand[v, i] * Demand[v, i];
        }
    }

    /// <summary>Computes each venue's gap to its target, which is 0 for a venue that is down.</summary>
    private void ComputeGaps(int i, ReadOnlySpan<Vec> value, ReadOnlySpan<Vec> squaredDemand, Span<Vec> gap)
    {
        var total = InFlight[i];
        Vec weights = 0;
        Vec count = 0;
        Vec maxRelativeGap = 0;
        for (var v = 0; v < value.Length; v++)
        {
            var up = IsUp(v, i);
            total += Vec.Where(up, value[v]);
            gap[v] = Vec.Where(up, p.Target == Rule.Equal ? 1.0 : Vec.Sqrt(squaredDemand[v]));
            weights += gap[v];
            count += up.ToIndicator();
        }

        for (var v = 0; v < value.Length; v++)
        {
            // If there is no demand at all, the venues get equal weights.
            var equalShare = 1 / count;
            var weight = Vec.Select(weights > 0, gap[v] / weights, equalShare);
            weight += p.MinShare * (equalShare - weight);
            var target = total * weight;
            gap[v] = Vec.Where(IsUp(v, i), target - value[v]);
            maxRelativeGap = Vec.Max(maxRelativeGap, Vec.Where(target > 0, Vec.Abs(gap[v]) / target));
        }

        // Cap the relative gap, which is unbounded when a target is near 0.
        maxRelativeGap = Vec.Min(maxRelativeGap, 100);
        Imbalance[i] = maxRelativeGap;
        var starts = (weights > 0) & (maxRelativeGap > p.Band);
        IsMoving[i] = starts | (IsMoving[i] & (maxRelativeGap > StopBandShare * p.Band));
    }

    private void SendFlows(int i, ReadOnlySpan<Vec> value, ReadOnlySpan<Vec> squaredDemand, ReadOnlySpan<Vec> gap)
    {
        Vec deficit = 0;
        Vec surplus = 0;
        Vec saved = 0;
        Vec upCount = 0;
        for (var v = 0; v < gap.Length; v++)
        {
            deficit += Vec.Max(gap[v], 0);
            surplus += Vec.Max(-gap[v], 0);
            var target = value[v] + gap[v];
            var hasLiquidity = (value[v] > 0) & (target > 0);
            saved += Vec.Where(hasLiquidity, 2 * squaredDemand[v] * (1 / value[v] - 1 / target));
            upCount += IsUp(v, i).ToIndicator();
        }

        var paysBack = saved * (p.Horizon / p.DemandInterval) > p.Cost * surplus;
        var moves = IsMoving[i];
        moves = p.Horizon.IsNone ? moves : moves & paysBack;
        for (var v = 0; v < gap.Length; v++)
        {
            var equalShare = Vec.Where(IsUp(v, i), 1 / upCount);
            var share = Vec.Select(deficit > 0, Vec.Max(gap[v], 0) / deficit, equalShare);
            var outflow = Vec.Min(_closeShare * Vec.Max(-gap[v], 0), _outflowShare * value[v]);
            var inflow = Vec.Where(Offered[i] > 0, Offered[i] * share);
            Flow[v][i] = inflow - Vec.Where(moves & (inflow <= 0), outflow);
        }
    }

    private Mask IsUp(int venue, int i) => VenueIsUp[venue][i];
}
