using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Markets;

/// <summary>Reference price of one asset that is calm, busy or wild for hours on end, and says so to others.</summary>
/// <remarks>
/// <para>Per path, over a tick of D years, in state s drawn at its start; v, the systemic jumps and the feedback are
/// those of every market:</para>
/// <code>
/// s  ~ row s of exp(Q D)                            Q: the six rates between the three states
/// Z  = sqrt(1-w) Zown + sqrt(w) Zshared,            w = 1 - (1 - dial)(1 - stress(s))
/// N  ~ Poisson(lambda(s) v^2 D),   J = N m + sqrt(N) d Z'
/// x += mu D - v^2 (sigma(s)^2/2 + lambda(s) k) D + v sigma(s) sqrt(D) Z + J,   k = exp(m + d^2/2) - 1
/// liquidityScale = liquidity(s),   demandScale = demand(s)
/// </code>
/// <para>The start is drawn from the long run. A state lasts whole ticks, so ticks should be short against hours.
/// Venues in this market multiply their depth by liquidityScale, chains the demand for blocks by demandScale.</para>
/// <para>Each state has a correlation of its own: two markets with the same stress w correlate by (1-w) rho + w. With
/// weights w and u, as in different states, it is sqrt((1-w)(1-u)) rho + sqrt(w u): less than rho where only one of the
/// two is stressed, as is any market without regimes beside this one. Share the states of markets that should move
/// together, and strike the others by a shock to the correlation.</para>
/// <para>Source: J. D. Hamilton, "A new approach to the economic analysis of nonstationary time series", Econometrica
/// 57 (1989). Defaults: hidden Markov model with three states on hourly ETH/USD 2020-01 to 2023-06: volatilities 0.294,
/// 0.803, 2.242; mean stays of 9.9, 10.4, 6.4 hours; shares of time 0.370, 0.534, 0.096; the rates are the logarithm of
/// its hourly matrix, whose one negative rate (wild to calm, -0.007 per hour) is 0. Jumps, liquidity, demand and
/// stress by state: own assumptions.</para>
/// </remarks>
[Component("regime-market", Family.Markets)]
public sealed class RegimeMarket(RegimeMarket.Parameters p) : Market(new(p.Market))
{
    private const int States = 3, StateDraw = 1, StartDraw = 2;

    // Shared draws 8001 to 8003 are those of every market.
    private const int SharedState = 8004, SharedStart = 8005;

    private readonly double[] _rates =
        [0, p.CalmToBusy, p.CalmToWild, p.BusyToCalm, 0, p.BusyToWild, p.WildToCalm, p.WildToBusy, 0];

    private readonly double[] _share = new double[States], _transition = new double[States * States];
    private readonly NormalJumps _jumps = new(p.JumpMean, p.JumpVolatility);

    private OwnRisk _own;
    private double _years, _root, _growth;

    public sealed record Parameters
    {
        /// <summary>What all markets share.</summary>
        public MarketParameters Market { get; init; } = new();

        /// <summary>Rate at which calm turns busy.</summary>
        [Bounds(0.01, 1e6)] public Quantity<PerYear> CalmToBusy { get; init; } = new(958);

        /// <summary>Rate at which calm turns wild.</summary>
        [Bounds(0, 1e6)] public Quantity<PerYear> CalmToWild { get; init; } = new(6.4);

        /// <summary>Rate at which busy turns calm.</summary>
        [Bounds(0.01, 1e6)] public Quantity<PerYear> BusyToCalm { get; init; } = new(681);

        /// <summary>Rate at which busy turns wild.</summary>
        [Bounds(0, 1e6)] public Quantity<PerYear> BusyToWild { get; init; } = new(266);

        /// <summary>Rate at which wild turns calm.</summary>
        [Bounds(0, 1e6)] public Quantity<PerYear> WildToCalm { get; init; } = new(0);

        /// <summary>Rate at which wild turns busy.</summary>
        [Bounds(0.01, 1e6)] public Quantity<PerYear> WildToBusy { get; init; } = new(1514);

        /// <summary>True when all markets with the same rates are in the same state at all times; false for a state of
        /// its own.</summary>
        public bool IsShared { get; init; } = true;

        /// <summary>Volatility while calm.</summary>
        [Bounds(0, 20)] public Quantity<Volatility> CalmVolatility { get; init; } = new(0.294);

        /// <summary>Volatility while busy.</summary>
        [Bounds(0, 20)] public Quantity<Volatility> BusyVolatility { get; init; } = new(0.803);

        /// <summary>Volatility while wild.</summary>
        [Bounds(0, 20)] public Quantity<Volatility> WildVolatility { get; init; } = new(2.242);

        /// <summary>Expected own jumps per year of calm time.</summary>
        [Bounds(0, 10_000)] public Quantity<PerYear> CalmJumpIntensity { get; init; } = new(0);

        /// <summary>Expected own jumps per year of busy time.</summary>
        [Bounds(0, 10_000)] public Quantity<PerYear> BusyJumpIntensity { get; init; } = new(0);

        /// <summary>Expected own jumps per year of wild time.</summary>
        [Bounds(0, 10_000)] public Quantity<PerYear> WildJumpIntensity { get; init; } = new(0);

        /// <summary>Mean of the log of an own jump.</summary>
        [Bounds(-5, 2)] public Quantity<Number> JumpMean { get; init; } = new(-0.05);

        /// <summary>Standard deviation of the log of an own jump.</summary>
        [Bounds(0, 1)] public Quantity<Number> JumpVolatility { get; init; } = new(0.08);

        /// <summary>Multiple of the liquidity while calm.</summary>
        [Bounds(0.001, 100)] public Quantity<Number> CalmLiquidity { get; init; } = new(1);

        /// <summary>Multiple of the liquidity while busy.</summary>
        [Bounds(0.001, 100)] public Quantity<Number> BusyLiquidity { get; init; } = new(0.8);

        /// <summary>Multiple of the liquidity while wild.</summary>
        [Bounds(0.001, 100)] public Quantity<Number> WildLiquidity { get; init; } = new(0.4);

        /// <summary>Multiple of the demand for blocks while calm.</summary>
        [Bounds(0.001, 1000)] public Quantity<Number> CalmDemand { get; init; } = new(1);

        /// <summary>Multiple of the demand for blocks while busy.</summary>
        [Bounds(0.001, 1000)] public Quantity<Number> BusyDemand { get; init; } = new(1.3);

        /// <summary>Multiple of the demand for blocks while wild.</summary>
        [Bounds(0.001, 1000)] public Quantity<Number> WildDemand { get; init; } = new(3);

        /// <summary>Weight of full correlation while calm (own assumption: none).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> CalmStress { get; init; } = new(0);

        /// <summary>Weight of full correlation while busy (own assumption: none).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> BusyStress { get; init; } = new(0);

        /// <summary>Weight of full correlation while wild; 0.17 takes 0.84 to 0.865, the worst days of BTC.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> WildStress { get; init; } = new(0.17);
    }

    /// <summary>State of the tick: 0 calm, 1 busy, 2 wild.</summary>
    [Bounds(0, 2)] public Lane<Number> State { get; } = Lane.Output<Number>();

    /// <summary>1 while wild; its mean is the share of time.</summary>
    [Bounds(0, 1)]
    [Called("share of time in turmoil")]
    public Lane<Fraction> IsWild { get; } = Lane.Output<Fraction>(0, Over.Mean);

    protected override void Start(in Tick tick, int i)
    {
        Prepare(tick);
        MarketPrice.Start(i, _own);
        var u = p.IsShared ? tick.SharedUniform(SharedStart, i) : tick.Uniform(StartDraw, i);
        Enter(i, u, _share[0], _share[0] + _share[1]);
    }

    protected override void Begin(in Tick tick)
    {
        Prepare(tick);
        MarketPrice.Begin(tick, _own);
    }

    protected override void Step(in Tick tick, int i)
    {
        var (t, u) = (_transition, p.IsShared ? tick.SharedUniform(SharedState, i) : tick.Uniform(StateDraw, i));
        Enter(i, u, Pick(i, t[0], t[3], t[6]), Pick(i, t[0] + t[1], t[3] + t[4], t[6] + t[7]));
        var stress = Pick(i, p.CalmStress, p.BusyStress, p.WildStress);
        var (x, v, z) = MarketPrice.Before(
            tick, i, 1 - (1 - Vec.Clamp(MarketPrice.CorrelationStress[i], 0, 1)) * (1 - stress));
        var deviation = v * (Pick(i, p.CalmVolatility, p.BusyVolatility, p.WildVolatility) * _root);
        var count = v * v * (Pick(i, p.CalmJumpIntensity, p.BusyJumpIntensity, p.WildJumpIntensity) * _years);
        var n = (count > 0).Any ? NormalJumps.Together(tick, i, count) : 0;
        MarketPrice.Publish(
            tick, i, x + _jumps.Return(deviation, n, z) - 0.5 * deviation * deviation - count * _growth, z);
    }

    /// <summary>Goes to the state that a uniform falls on: calm up to the first share, busy up to the second.</summary>
    private void Enter(int i, Vec u, Vec first, Vec second)
    {
        State[i] = (u > first).AsOne() + (u > second).AsOne();
        IsWild[i] = (State[i] >= 1.5).AsOne();
        MarketPrice.LiquidityScale[i] = Pick(i, p.CalmLiquidity, p.BusyLiquidity, p.WildLiquidity);
        MarketPrice.DemandScale[i] = Pick(i, p.CalmDemand, p.BusyDemand, p.WildDemand);
        var volatility = Pick(i, p.CalmVolatility, p.BusyVolatility, p.WildVolatility);
        MarketPrice.VarianceNow[i] = volatility * volatility
            + Pick(i, p.CalmJumpIntensity, p.BusyJumpIntensity, p.WildJumpIntensity) * _jumps.Variance
            + MarketPrice.SystemicVariance;
    }

    private Vec Pick(int i, Vec calm, Vec busy, Vec wild) =>
        Vec.Select(State[i] < 0.5, calm, Vec.Select(State[i] < 1.5, busy, wild));

    /// <summary>Works out the long run and the changes of a tick, once.</summary>
    private void Prepare(in Tick tick)
    {
        if (_years == tick.Years)
        {
            return;
        }

        (_years, _root, _growth) = (tick.Years, Math.Sqrt(tick.Years), _jumps.Growth);
        Generator.Transition(_rates, States, _years, _transition);
        Generator.Stationary(_rates, States, _share);
        double calm = p.CalmVolatility, busy = p.BusyVolatility, wild = p.WildVolatility;
        var variance = Mean(calm * calm, busy * busy, wild * wild)
            + Mean(p.CalmJumpIntensity, p.BusyJumpIntensity, p.WildJumpIntensity) * _jumps.Variance;

        // States are forgotten about as fast as they are left.
        _own = new(variance, Return: Mean(_rates[1] + _rates[2], _rates[3] + _rates[5], _rates[6] + _rates[7]));
    }

    private double Mean(double calm, double busy, double wild) =>
        _share[0] * calm + _share[1] * busy + _share[2] * wild;
}
