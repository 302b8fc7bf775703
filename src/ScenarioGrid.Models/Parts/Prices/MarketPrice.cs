using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Parts.Prices;

/// <summary>What the process of an asset does to its price in a year of calm times.</summary>
/// <param name="Variance">Its variance, jumps included.</param>
/// <param name="Growth">What the expected price gains by convexity and jumps, and so the log-price must lose; 0 for a
/// process that takes it back itself.</param>
/// <param name="Start">Variance at the start, where it is another.</param>
/// <param name="Return">Speed at which the variance returns, where the process has one.</param>
public readonly record struct OwnRisk(double Variance, double Growth = 0, double? Start = null, double? Return = null);

/// <summary>What every market has, whatever its price process: start, systemic jumps, feedback, memory.</summary>
public sealed record MarketParameters : PartParameters, IChecked
{
    /// <summary>Price at the start, in dollars per token.</summary>
    [Bounds(1e-9, 1e9)] public Quantity<UsdPerToken> Spot { get; init; } = new(2000);

    /// <summary>Growth of the expected price per year; 0 is a martingale.</summary>
    [Bounds(-10, 10)] public Quantity<PerYear> Drift { get; init; } = new(0);

    /// <summary>Expected systemic jumps per year; markets with the same value jump at the same ticks.</summary>
    [Bounds(0, 1000)] public Quantity<PerYear> SystemicIntensity { get; init; } = new(0);

    /// <summary>How much of the log of a systemic jump this market takes; negative for a haven.</summary>
    [Bounds(-3, 3)] public Quantity<Number> SystemicLoading { get; init; } = new(1);

    /// <summary>Mean of the log of a systemic jump.</summary>
    [Bounds(-5, 2)] public Quantity<Number> SystemicMean { get; init; } = new(-0.05);

    /// <summary>Standard deviation of the log of a systemic jump.</summary>
    [Bounds(0, 1)] public Quantity<Number> SystemicVolatility { get; init; } = new(0.08);

    /// <summary>Time in which an old return loses half of its weight in the realised volatility.</summary>
    [Bounds(1, 31_536_000)] public Quantity<Second> VolatilityHalfLife { get; init; } = new(3600);

    /// <summary>Share of price discovery on chain: 0 for an infinitely liquid outside market, 0.25 for majors in
    /// stress, 1 for a long-tail token.</summary>
    [Bounds(0, 1)] public Quantity<Fraction> Feedback { get; init; } = new(0);

    /// <summary>Permanent impact of buying one daily volume, in daily standard deviations: 0.314 times the fourth root
    /// of the days in which the whole supply is traded. Default: 24 days, ETH (law of equities, Almgren et al.
    /// 2005).</summary>
    [Bounds(0, 100)] public Quantity<Number> Impact { get; init; } = new(0.695);

    /// <summary>Dollars traded a day in the whole market; must be given where there is feedback (ETH about 10 billion,
    /// unverified).</summary>
    [Bounds(0, 1e13)] public Quantity<Usd> DailyVolume { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> Check()
    {
        if (Feedback > 0 && DailyVolume <= 0)
        {
            yield return ("dailyVolume", "dailyVolume is missing; with feedback above 0 trades move the price by their "
                + "share of it, so give what is traded a day in the whole market, such as 20M USD");
        }
    }
}

/// <summary>The price of every market: all but the asset's own process.</summary>
/// <remarks>
/// <para>Per path, over a tick of D years, with v the volatility dial, w the correlation dial, x the log of the price
/// over the spot:</para>
/// <code>
/// Z  = sqrt(1-w) Zown + sqrt(w) Zshared             correlation (1-w) rho + w 11'
/// Ns ~ Poisson(lambdaS v^2 D),  Js = Ns mS + sqrt(Ns) dS Z''     Ns and Js are the same for all markets
/// x += mu D - v^2 (c + lambdaS kS) D                c: what the process gains by convexity and jumps
/// x  = move(x, Z) + psi g v sigmaDay netFlow / dailyVolume
/// x += beta Js,                                     kS = exp(beta mS + beta^2 dS^2/2) - 1
/// s' = s 2^(-D/1 h) + whipsaw noise(D) Z            swings, half of which is taken back within the hour
/// price = spot exp(x + logShift + s)
/// variance' = L variance + (1-L) r^2/D,   r = change of the log of the price,   L = 2^(-D/halfLife)
/// </code>
/// <para>Own jumps come at times that all markets share, the more of them the higher their intensity, and their sizes
/// have the correlation of the diffusions: so returns have the correlation that is asked for.</para>
/// <para>The volatility dial runs the clock v^2 times as fast: all of the variance, jumps included, grows by v^2, and
/// the expected price still grows at mu. sigmaDay is the calm standard deviation of a day from all sources of
/// risk.</para>
/// <para>The whipsaw dial adds to the volatility of the price from tick to tick, not to where it stands days later: at
/// 400 % swings have a deviation of 3.6 %, and the expected price is 0.07 % higher.</para>
/// <para>Shapes: every lane is [paths]. Assumes that systemic jumps differ in size only by their loadings, and
/// that on-chain flow moves the price for good and in proportion (no decay, no concavity).</para>
/// <para>Source of the impact: Almgren, Thum, Hauptmann and Li, "Direct estimation of equity market impact"
/// (2005).</para>
/// </remarks>
/// <param name="p">What all markets share.</param>
/// <param name="factors">Normals that the process needs in a tick.</param>
public sealed class MarketPrice(MarketParameters p, int factors = 1) : Part
{
    // Shared draws are common to all components of a scenario: these numbers belong to the markets.
    private const int SharedFactor = 8001, SystemicCount = 8002, SystemicSize = 8003;
    private const double SwingHalfLife = 3600;

    // The price stays within e^-100 and e^100 of the spot, so that no parameter can make it 0 or infinite.
    private const double LogRange = 100;

    private readonly double _systemicGrowth = p.SystemicIntensity
        * new NormalJumps(p.SystemicLoading * p.SystemicMean, p.SystemicLoading * p.SystemicVolatility).Growth;

    private double _seconds, _systemic, _drift, _compensation, _impact, _memory, _fresh, _swingKept, _swingRoot;

    /// <summary>This tick's normals, correlated with the other markets by the campaign.</summary>
    public Lane<Number> Normal { get; } = Lane.Factor(factors);

    /// <summary>Net on-chain buying of the last tick, in dollars; selling is negative.</summary>
    public Lane<Usd> NetFlow { get; } = Lane.Inbox<Usd>();

    /// <summary>Shift of the log-price by shocks; taken back when the shock is taken back.</summary>
    public Lane<Number> LogShift { get; } = Lane.Dial<Number>(0);

    /// <summary>Multiple of the volatility, jumps included.</summary>
    public Lane<Number> VolatilityMultiple { get; } = Lane.Dial<Number>(1);

    /// <summary>Volatility that swings add to the market's own; the price takes them back within hours.</summary>
    public Lane<Volatility> Whipsaw { get; } = Lane.Dial<Volatility>(0);

    /// <summary>Weight of the all-ones matrix in the correlation of the diffusions; limited to [0, 1].</summary>
    public Lane<Fraction> CorrelationStress { get; } = Lane.Dial<Fraction>(0);

    /// <summary>Log of the price over the spot at the start, without the shift.</summary>
    public Lane<Number> LogPrice { get; } = Lane.State<Number>();

    /// <summary>Log of what swings make of the price.</summary>
    public Lane<Number> Swing { get; } = Lane.State<Number>();

    /// <summary>Log of the price over the spot at the start, with shift and swings, at the last tick.</summary>
    public Lane<Number> LogShifted { get; } = Lane.State<Number>();

    /// <summary>Realised variance per year.</summary>
    public Lane<Number> Variance { get; } = Lane.State<Number>();

    /// <summary>Highest price so far.</summary>
    public Lane<UsdPerToken> Peak { get; } = Lane.State<UsdPerToken>();

    /// <summary>Price of the token in dollars.</summary>
    [Bounds(0)] public Lane<UsdPerToken> Price { get; } = Lane.Output<UsdPerToken>(0, Over.Final);

    /// <summary>Realised volatility, exponentially weighted; mean over the ticks as a measure.</summary>
    [Bounds(0)] public Lane<Volatility> Volatility { get; } = Lane.Output<Volatility>(0, Over.Mean);

    /// <summary>Fall of the price from its peak so far, as a share of the peak; the largest as a measure.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Drawdown { get; } = Lane.Output<Fraction>(0, Over.Max);

    /// <summary>Multiple of the liquidity that venues of this market find; 1 where the process knows no
    /// regimes.</summary>
    [Bounds(0.001, 100)] public Lane<Number> LiquidityScale { get; } = Lane.Output<Number>(1);

    /// <summary>Multiple of the demand for blocks that comes with this market; 1 where the process knows no
    /// regimes.</summary>
    [Bounds(0.001, 1000)] public Lane<Number> DemandScale { get; } = Lane.Output<Number>(1);

    /// <summary>Share of price discovery on chain: what the market takes over of a move that venues make.</summary>
    [Bounds(0, 1)] public Lane<Fraction> OnChainShare { get; } = Lane.Output<Fraction>(p.Feedback.Value);

    /// <summary>Variance per year of the moment, jumps included, without what shocks add: what makers of options
    /// expect of the next hours.</summary>
    [Bounds(0)] public Lane<PerYear> VarianceNow { get; } = Lane.Output<PerYear>();

    /// <summary>Variance per year that it returns to.</summary>
    [Bounds(0)] public Lane<PerYear> VarianceLater { get; } = Lane.Output<PerYear>();

    /// <summary>Speed of that return.</summary>
    [Bounds(0)] public Lane<PerYear> VarianceReturn { get; } = Lane.Output<PerYear>();

    /// <summary>Multiple of the volatility by shocks.</summary>
    [Bounds(0)] public Lane<Number> VolatilityStress { get; } = Lane.Output<Number>(1);

    /// <summary>Variance per year that systemic jumps add.</summary>
    public double SystemicVariance { get; } = p.SystemicIntensity * (p.SystemicLoading * p.SystemicLoading)
        * new NormalJumps(p.SystemicMean, p.SystemicVolatility).Variance;

    /// <summary>Starts at the spot, or so far from it in the log.</summary>
    public void Start(int i, in OwnRisk own, double logPrice = 0)
    {
        Price[i] = Peak[i] = p.Spot * LaneMath.Exp(logPrice);
        LogPrice[i] = LogShifted[i] = logPrice;
        Variance[i] = VarianceNow[i] = (own.Start ?? own.Variance) + SystemicVariance;
        Volatility[i] = Vec.Sqrt(Variance[i]);
        VarianceLater[i] = own.Variance + SystemicVariance;

        // Without a speed of its own, the variance returns as fast as it fades from the realised one.
        VarianceReturn[i] = own.Return ?? LaneMath.Log(2) * Tick.YearSeconds / p.VolatilityHalfLife;
    }

    public void Begin(in Tick tick, in OwnRisk own)
    {
        _compensation = -(own.Growth + _systemicGrowth) * tick.Years;
        _impact = p.Feedback > 0
            ? p.Feedback * p.Impact * Math.Sqrt((own.Variance + SystemicVariance) / 365) / p.DailyVolume : 0;
        if (_seconds == tick.Seconds)
        {
            return;
        }

        (_seconds, _systemic, _drift) = (tick.Seconds, p.SystemicIntensity * tick.Years, p.Drift * tick.Years);
        _memory = LaneMath.Exp(-LaneMath.Log(2) * tick.Seconds / p.VolatilityHalfLife);
        _fresh = (1 - _memory) / tick.Years;
        var rate = LaneMath.Log(2) / SwingHalfLife;
        _swingKept = LaneMath.Exp(-rate * tick.Seconds);
        _swingRoot = Math.Sqrt(-LaneMath.Expm1(-2 * rate * tick.Seconds) / (2 * rate * Tick.YearSeconds));
    }

    /// <summary>What a process starts its tick from: x with drift and compensation added, v and Z.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public (Vec X, Vec V, Vec Z) Before(in Tick tick, int i) => Before(tick, i, CorrelationStress[i]);

    /// <summary>The same with another weight of full correlation than the dial's.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public (Vec X, Vec V, Vec Z) Before(in Tick tick, int i, Vec stress)
    {
        Vec v = VolatilityMultiple[i], w = Vec.Clamp(stress, 0, 1);
        var z = (w > 0).Any
            ? Vec.Sqrt(1 - w) * Normal[i] + Vec.Sqrt(w) * tick.SharedNormal(SharedFactor, i)
            : Normal[i];
        return (LogPrice[i] + _drift + v * v * _compensation, v, z);
    }

    /// <summary>Makes the price of x as the process left it, and of the Z that it was given.</summary>
    public void Publish(in Tick tick, int i, Vec x, Vec z)
    {
        var v = VolatilityStress[i] = VolatilityMultiple[i];
        x += v * _impact * NetFlow[i];
        if (_systemic > 0)
        {
            x += p.SystemicLoading * SystemicJump(tick, i, _systemic * (v * v));
        }

        var swing = Swing[i] = _swingKept * Swing[i] + _swingRoot * Whipsaw[i] * z;
        var y = Vec.Clamp(x + LogShift[i] + swing, -LogRange, LogRange);
        var r = y - LogShifted[i];
        var variance = _memory * Variance[i] + _fresh * r * r;
        var price = p.Spot * LaneMath.Exp(y);
        var peak = Vec.Max(Peak[i], price);
        (LogPrice[i], LogShifted[i], Variance[i], Peak[i]) = (x, y, variance, peak);
        (Price[i], Volatility[i], Drawdown[i]) = (price, Vec.Sqrt(variance), 1 - price / peak);
    }

    /// <summary>Sum of the logs of this tick's systemic jumps, before the loading.</summary>
    private Vec SystemicJump(in Tick tick, int i, Vec mean)
    {
        var uniform = tick.SharedUniform(SystemicCount, i);
        if (NormalJumps.AreNone(mean, uniform))
        {
            return 0;
        }

        var n = Counts.Poisson(mean, uniform);
        return n * p.SystemicMean + Vec.Sqrt(n) * p.SystemicVolatility * tick.SharedNormal(SystemicSize, i);
    }
}
