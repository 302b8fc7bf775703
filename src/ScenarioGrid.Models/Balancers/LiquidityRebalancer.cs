using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Balancers;

/// <summary>Moves liquidity between venues towards a target, through a bridge that takes its time.</summary>
/// <remarks>
/// <para>Per path and tick of h seconds, over the venues that are up, value T_v of their reserves, demand f_v (orders
/// and volume of a tick, smoothed with half-life demandMemory; for root-mean-square its square is):</para>
/// <code>
/// total     = sum T_v + in flight   target_v = total w_v,   w_v = 1/V, or k/V + (1 - k) f_v/sum f, f or rms(f)
/// gap_v     = target_v - T_v
/// moving    starts when a |gap_v| is above band * target_v, ends when all are below a tenth of that; and only while
///           2 sum f_v^2 (1/T_v - 1/target_v) * horizon/h > cost * sum of what is to move  (horizon none: always)
/// taken_v   = (1 - exp(-speed h)) * max(-gap_v, 0), at most outflowLimit * T_v
/// in flight grows by taken * (1 - cost) and arrives after delay + bridge.delay, at most delayMax
/// placed_v  = arrived * max(gap_v, 0)/sum max(gap, 0)      what a venue does not take is tried again
/// </code>
/// <para>Liquidity in flight serves nobody. It is kept as value: the price does not move it. What leaves within 1/47 of
/// delayMax travels together, or within a tick where that is longer. Assumes one rebalancer for a venue.</para>
/// <para>Orders go where liquidity is, so demand follows liquidity as liquidity follows demand: every venue keeps k of
/// an equal part, or chance would empty one after the other.</para>
/// <para>The square of demand over liquidity is the slippage of constant-product pools, f^2/y with y = T/2; the target
/// that is best against it is in proportion to demand (Cauchy and Schwarz).</para>
/// <para>Source: own derivation; (s, S) rule after Scarf, "The optimality of (s, S) policies" (1960).</para>
/// </remarks>
[Component("liquidity-rebalancer", Family.Balancers)]
[Most("venues", VenuesMax)]
public sealed class LiquidityRebalancer(LiquidityRebalancer.Parameters p) : Component
{
    private const int VenuesMax = 16, Slots = 48;
    private const double EndsAt = 0.1;

    private double _memory, _pace, _grid;

    /// <summary>Where liquidity shall be.</summary>
    public enum Rule
    {
        /// <summary>The same value in every venue.</summary>
        Equal,

        /// <summary>In proportion to the mean demand.</summary>
        Demand,

        /// <summary>In proportion to the root of the mean squared demand: bursts count.</summary>
        RootMeanSquare,
    }

    public sealed record Parameters : IChecked
    {
        /// <summary>Where liquidity shall be.</summary>
        public Rule Target { get; init; } = Rule.Demand;

        /// <summary>Part of an equal share that a venue keeps whatever its demand, k; 20 %, own choice.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> LeastShare { get; init; } = new(0.2);

        /// <summary>Rate at which a gap is closed; 24 a day, own choice.</summary>
        [Bounds(0, 1e6)] public Quantity<PerYear> Speed { get; init; } = new(24 * 365);

        /// <summary>Cost of moving, as a share of what is moved; 5 bps, own choice.</summary>
        [Bounds(0, 0.1)] public Quantity<Fraction> Cost { get; init; } = new(0.0005);

        /// <summary>Gap over target at which moving starts, 20 %.</summary>
        [Bounds(0, 10)] public Quantity<Fraction> Band { get; init; } = new(0.2);

        /// <summary>Time on the way, besides that of the bridge.</summary>
        [Bounds(0, 2_592_000)] public Quantity<Second> Delay { get; init; } = new(900);

        /// <summary>Longest time on the way: what is later arrives then.</summary>
        [Bounds(1, 2_592_000)] public Quantity<Second> DelayMax { get; init; } = new(14_400);

        /// <summary>Largest share of a venue that is taken out in a tick.</summary>
        [Bounds(0, 0.9)] public Quantity<Fraction> OutflowLimit { get; init; } = new(0.2);

        /// <summary>Time within which the saved slippage must pay for a move; with none it moves regardless of the
        /// cost.</summary>
        [Bounds(0, 31_536_000, AllowsNone = true)]
        public Quantity<Second> Horizon { get; init; } = new(Quantity.None);

        /// <summary>Half-life of the demand that is looked at.</summary>
        [Bounds(1, 2_592_000)] public Quantity<Second> DemandMemory { get; init; } = new(3600);

        public IEnumerable<(string Parameter, string Message)> Check()
        {
            if (Delay > DelayMax)
            {
                yield return ("delay", FormattableString.Invariant(
                    $"delay is {Delay.Value} s; it must not be above delayMax, {DelayMax.Value} s"));
            }
        }
    }

    /// <summary>Base reserve of each venue.</summary>
    public LaneList<Token> VenueBase { get; } = Lane.Inputs<Token>("venues.reserveBase");

    /// <summary>Quote reserve of each venue.</summary>
    public LaneList<Usd> VenueQuote { get; } = Lane.Inputs<Usd>("venues.reserveQuote");

    /// <summary>Marginal price of each venue.</summary>
    public LaneList<UsdPerToken> VenueSpot { get; } = Lane.Inputs<UsdPerToken>("venues.spot");

    /// <summary>1 for each venue that trades.</summary>
    public LaneList<Fraction> VenueIsUp { get; } = Lane.Inputs<Fraction>("venues.isUp");

    /// <summary>Quote that each venue paid for orders that sold.</summary>
    public LaneList<Usd> VenueProceeds { get; } = Lane.Inputs<Usd>("venues.proceeds");

    /// <summary>Quote that each venue took from orders that bought.</summary>
    public LaneList<Usd> VenueSpent { get; } = Lane.Inputs<Usd>("venues.spentQuote");

    /// <summary>All volume of each venue, where it tells it.</summary>
    public LaneList<Usd> VenueVolume { get; } = Lane.Inputs<Usd>("venues.volume");

    /// <summary>What each venue took in or gave out in the last tick.</summary>
    public LaneList<Usd> VenueMoved { get; } = Lane.Inputs<Usd>("venues.liquidityMoved");

    /// <summary>Value that each venue shall take in, or give out where negative.</summary>
    public LaneList<Usd> Flow { get; } = Lane.Pushes<Usd>("venues.liquidityFlow");

    /// <summary>Delay of the bridge that the liquidity goes through; 0 without one.</summary>
    public Lane<Second> BridgeDelay { get; } = Lane.Input<Second>("bridge.delay", absent: 0);

    /// <summary>Smoothed demand of each venue, or its square.</summary>
    public Lane<Number> Demand { get; } = Lane.State<Number>(rows: VenuesMax);

    /// <summary>Value on the way, by the time that it left.</summary>
    public Ring<Usd> Way { get; } = new(Slots);

    /// <summary>1 while liquidity is being moved.</summary>
    public Lane<Fraction> IsMoving { get; } = Lane.State<Fraction>();

    /// <summary>Value on the way or offered to a venue, mean over time.</summary>
    [Holds("usd")] [Bounds(0)] public Lane<Usd> InFlight { get; } = Lane.Output<Usd>(0, Over.Mean);

    /// <summary>Value that was offered to venues in this tick.</summary>
    public Lane<Usd> Offered { get; } = Lane.State<Usd>();

    /// <summary>Value taken out of venues.</summary>
    [Enters("usd")] public Lane<Usd> Taken { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Value placed in venues.</summary>
    [Leaves("usd")] public Lane<Usd> Placed { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Cost of moving.</summary>
    [Leaves("usd")] public Lane<Usd> MovingCost { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Largest gap of a venue over its target, mean over time.</summary>
    [Bounds(0)] public Lane<Number> Imbalance { get; } = Lane.Output<Number>(0, Over.Mean);

    protected override void Begin(in Tick tick)
    {
        _memory = -LaneMath.Expm1(-LaneMath.Log(2) * tick.Seconds / p.DemandMemory);
        _pace = -LaneMath.Expm1(-p.Speed * tick.Years);
        _grid = Math.Max(tick.Seconds, p.DelayMax / (Slots - 1));
        Way.Begin(tick, _grid);
    }

    protected override void Step(in Tick tick, int i)
    {
        var venues = VenueBase.Count;
        Span<Vec> value = stackalloc Vec[venues], gap = stackalloc Vec[venues], square = stackalloc Vec[venues];
        Offered[i] = Receive(i);
        Watch(i, value, square);
        Aim(i, value, square, gap);
        Move(i, tick.Seconds, value, square, gap);
    }

    /// <summary>Books what the venues did with the flows of the last tick; returns what has arrived.</summary>
    private Vec Receive(int i)
    {
        Vec takenAll = 0, placedAll = 0;
        for (var v = 0; v < Flow.Count; v++)
        {
            Vec flow = Flow[v][i], moved = VenueMoved[v][i];
            takenAll += Vec.Max(Vec.Min(-flow, -moved), 0);
            placedAll += Vec.Max(Vec.Min(flow, moved), 0);
        }

        Taken[i] = takenAll;
        MovingCost[i] = takenAll * p.Cost;
        Placed[i] = placedAll;
        if ((InFlight[i] + takenAll > 0).None)
        {
            return 0;
        }

        // What a venue did not take waits no longer than what arrives now.
        var arrived = Vec.Max(Offered[i] - placedAll, 0) + Way.Open(i, 0);
        Way[0, i] += takenAll - MovingCost[i];
        var delay = p.Delay + Vec.Max(BridgeDelay[i], 0);
        var onTheWay = Vec.Zero;
        for (var row = 0; row < Slots; row++)
        {
            ref var slot = ref Way.Slots[row, i];
            var isThere = delay <= Way.AgeOf(row) * _grid;
            arrived += Vec.Where(isThere, slot);
            slot = Vec.Where(!isThere, slot);
            onTheWay += slot;
        }

        InFlight[i] = onTheWay + arrived;
        return arrived;
    }

    /// <summary>Value and squared demand of each venue.</summary>
    private void Watch(int i, Span<Vec> value, Span<Vec> square)
    {
        for (var v = 0; v < value.Length; v++)
        {
            value[v] = VenueBase[v][i] * VenueSpot[v][i] + VenueQuote[v][i];
            var now = Vec.Max(VenueVolume[v][i], VenueProceeds[v][i] + VenueSpent[v][i]);
            now = p.Target == Rule.RootMeanSquare ? now * now : now;
            Demand[v, i] += _memory * (now - Demand[v, i]);
            square[v] = p.Target == Rule.RootMeanSquare ? Demand[v, i] : Demand[v, i] * Demand[v, i];
        }
    }

    /// <summary>Gap of each venue that is up, 0 of the others.</summary>
    private void Aim(int i, ReadOnlySpan<Vec> value, ReadOnlySpan<Vec> square, Span<Vec> gap)
    {
        Vec total = InFlight[i], weights = 0, count = 0, worst = 0;
        for (var v = 0; v < value.Length; v++)
        {
            var up = IsUp(v, i);
            total += Vec.Where(up, value[v]);
            gap[v] = Vec.Where(up, p.Target == Rule.Equal ? 1.0 : Vec.Sqrt(square[v]));
            weights += gap[v];
            count += up.AsOne();
        }

        for (var v = 0; v < value.Length; v++)
        {
            // Nobody asks for anything: then all are equal.
            var equal = 1 / count;
            var weight = Vec.Select(weights > 0, gap[v] / weights, equal);
            weight += p.LeastShare * (equal - weight);
            var target = total * weight;
            gap[v] = Vec.Where(IsUp(v, i), target - value[v]);
            worst = Vec.Max(worst, Vec.Where(target > 0, Vec.Abs(gap[v]) / target));
        }

        // A target near 0 is an infinite gap: a hundred times is far enough.
        worst = Vec.Min(worst, 100);
        Imbalance[i] = worst;
        var starts = worst > p.Band;
        IsMoving[i] = Vec.Where(starts | ((IsMoving[i] > 0) & (worst > EndsAt * p.Band)), 1);
    }

    private void Move(
        int i, double seconds, ReadOnlySpan<Vec> value, ReadOnlySpan<Vec> square, ReadOnlySpan<Vec> gap)
    {
        Vec lacking = 0, surplus = 0, saved = 0, up = 0;
        for (var v = 0; v < gap.Length; v++)
        {
            lacking += Vec.Max(gap[v], 0);
            surplus += Vec.Max(-gap[v], 0);
            var target = value[v] + gap[v];
            var counts = (value[v] > 0) & (target > 0);
            saved += Vec.Where(counts, 2 * square[v] * (1 / value[v] - 1 / target));
            up += IsUp(v, i).AsOne();
        }

        var pays = saved * (p.Horizon / seconds) > p.Cost * surplus;
        var moves = IsMoving[i] > 0;
        moves = p.Horizon.IsNone ? moves : moves & pays;
        for (var v = 0; v < gap.Length; v++)
        {
            var evenly = Vec.Where(IsUp(v, i), 1 / up);
            var share = Vec.Select(lacking > 0, Vec.Max(gap[v], 0) / lacking, evenly);
            var leaves = Vec.Min(_pace * Vec.Max(-gap[v], 0), p.OutflowLimit * value[v]);
            var comes = Vec.Where(Offered[i] > 0, Offered[i] * share);
            Flow[v][i] = comes - Vec.Where(moves & (comes <= 0), leaves);
        }
    }

    private Mask IsUp(int venue, int i) => VenueIsUp[venue][i] >= 0.5;
}
