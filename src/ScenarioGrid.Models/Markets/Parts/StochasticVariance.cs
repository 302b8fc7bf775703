using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Markets.Parts;

/// <summary>Parameters of <see cref="StochasticVariance"/>.</summary>
public sealed record VarianceParameters : PartParameters
{
    /// <summary>Initial annualised variance. A value of 0.64 is a volatility of 80 %.</summary>
    [Bounds(0, 100)] public Quantity<PerYear> InitialVariance { get; init; } = new(0.64);

    /// <summary>Long-run annualised variance. A value of 0.7 is a volatility of 84 %.</summary>
    [DisplayName("long-run variance")]
    [Bounds(1e-4, 100)] public Quantity<PerYear> VarianceMean { get; init; } = new(0.7);

    /// <summary>Mean-reversion speed of the variance. A speed of 3 per year is a half-life of 84 days.</summary>
    [Bounds(0.01, 1000)] public Quantity<PerYear> MeanReversion { get; init; } = new(3);

    /// <summary>
    /// Volatility of variance. The Feller condition is not required. If the square of this value exceeds twice the
    /// long-run variance times the mean-reversion speed, the variance can reach 0.
    /// </summary>
    [Bounds(1e-3, 10)] public Quantity<PerYear> VolatilityOfVariance { get; init; } = new(1.5);

    /// <summary>
    /// Correlation between the variance and the price. A negative value makes volatility rise when the price falls.
    /// </summary>
    [Bounds(-0.99, 0.99)] public Quantity<Number> Leverage { get; init; } = new(-0.3);
}

/// <summary>
/// Heston-style stochastic variance: a square-root process that drives a price, with or without jumps.
/// </summary>
/// <remarks>
/// The variance is driven by a second standard normal draw per tick. These draws have the same correlation between
/// markets as the draws for the prices. The returns of markets with equal leverage therefore have that correlation too,
/// for any value of the leverage.
/// </remarks>
/// <param name="p">Parameters of the variance.</param>
/// <param name="intensity">Expected number of the asset's own jumps per year.</param>
/// <param name="jumps">Size distribution of the asset's own jumps.</param>
public sealed class StochasticVariance(VarianceParameters p, double intensity = 0, NormalJumps jumps = default) : Part
{
    // The largest double below 1. Beyond eight standard deviations, the normal CDF rounds to 1.
    private const double MaxUniform = 1 - 1.1102230246251565e-16;

    private readonly ProcessRisk _risk = new(
        Variance: p.VarianceMean + intensity * jumps.Variance,
        Growth: intensity * jumps.Growth,
        InitialVariance: p.InitialVariance + intensity * jumps.Variance,
        p.MeanReversion);

    private QuadraticExponential _scheme;
    private double _jumpsPerTick;

    /// <summary>
    /// Annualised diffusion variance at the end of the tick, before the volatility multiplier is applied.
    /// </summary>
    [Bounds(0)] public Lane<PerYear> SpotVariance { get; } = Lane.State<PerYear>(p.InitialVariance);

    /// <summary>The process, for the valuation of options.</summary>
    internal PriceProcess Process =>
        new(new(p.MeanReversion, p.VarianceMean, p.VolatilityOfVariance, p.Leverage), intensity, jumps);

    public void Start(int i, MarketPrice price) => price.Start(i, _risk);

    public void Begin(in Tick tick, MarketPrice price)
    {
        price.Begin(tick, _risk);
        _scheme = new(tick.Years, p.MeanReversion, p.VarianceMean, p.VolatilityOfVariance, p.Leverage);
        _jumpsPerTick = intensity * tick.Years;
    }

    /// <summary>Advances the variance and the price. The price must provide two normal draws per tick.</summary>
    public void Step(in Tick tick, int i, MarketPrice price)
    {
        var (logPrice, multiple, normal) = price.BeginStep(tick, i);
        var jumpCount = _jumpsPerTick > 0
            ? NormalJumps.DrawSharedCount(tick, i, _jumpsPerTick * multiple * multiple)
            : 0;
        var jumpVariance = jumpCount * (jumps.Deviation * jumps.Deviation);
        var uniform = Vec.Min(Gaussian.Cdf(price.Normal[1, i]), MaxUniform);
        var varianceBefore = SpotVariance[i];
        var move = _scheme.Advance(ref SpotVariance[i], uniform, multiple, normal, jumpVariance);
        var variance = multiple * multiple * (0.5 * (varianceBefore + SpotVariance[i]));
        var jump = jumps.JumpPart(Vec.Sqrt(variance * tick.Years), jumpCount, move + jumpCount * jumps.Mean);
        price.Publish(tick, i, logPrice + move + jumpCount * jumps.Mean, normal, new PriceMotion(variance, jump));
        price.CurrentVariance[i] = SpotVariance[i] + (intensity * jumps.Variance + price.SystemicVariance);
    }
}
