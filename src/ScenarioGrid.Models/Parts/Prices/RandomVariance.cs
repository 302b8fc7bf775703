using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Parts.Prices;

/// <summary>Parameters of <see cref="RandomVariance"/>.</summary>
public sealed record VarianceParameters : PartParameters
{
    /// <summary>Variance per year at the start; 0.64 is a volatility of 80 %.</summary>
    [Bounds(0, 100)] public Quantity<PerYear> VarianceStart { get; init; } = new(0.64);

    /// <summary>Variance per year that the variance returns to; 0.7 is a volatility of 84 %.</summary>
    [Bounds(1e-4, 100)] public Quantity<PerYear> VarianceMean { get; init; } = new(0.7);

    /// <summary>Speed of the return; 3 per year is a half-life of 84 days.</summary>
    [Bounds(0.01, 1000)] public Quantity<PerYear> MeanReversion { get; init; } = new(3);

    /// <summary>How wildly the variance moves: xi of dV = ... + xi sqrt(V) dW. The variance reaches 0 where xi^2 is
    /// above twice the mean times the speed, which is allowed.</summary>
    [Bounds(1e-3, 10)] public Quantity<PerYear> VolatilityOfVariance { get; init; } = new(1.5);

    /// <summary>Correlation of variance and price; below 0 a fall comes with more volatility.</summary>
    [Bounds(-0.99, 0.99)] public Quantity<Number> Leverage { get; init; } = new(-0.3);
}

/// <summary>A variance that is a square-root process and moves a price, with or without jumps.</summary>
/// <remarks>Variances have the correlation of the markets, by a factor of their own: so have returns of markets with
/// the same leverage, whatever it is.</remarks>
/// <param name="p">Parameters of the variance.</param>
/// <param name="intensity">Expected own jumps per year.</param>
/// <param name="jumps">Sizes of the own jumps.</param>
public sealed class RandomVariance(VarianceParameters p, double intensity = 0, NormalJumps jumps = default) : Part
{
    // The largest number below 1: beyond eight deviations the distribution function rounds to 1.
    private const double ShareMost = 1 - 1.1102230246251565e-16;

    private readonly OwnRisk _own = new(p.VarianceMean + intensity * jumps.Variance, intensity * jumps.Growth,
        p.VarianceStart + intensity * jumps.Variance, p.MeanReversion);

    private QuadraticExponential _scheme;
    private double _count;

    /// <summary>Variance per year of the diffusion at the end of the tick, before the volatility dial.</summary>
    [Bounds(0)] public Lane<PerYear> SpotVariance { get; } = Lane.State<PerYear>(p.VarianceStart);

    public void Start(int i, MarketPrice price) => price.Start(i, _own);

    public void Begin(in Tick tick, MarketPrice price)
    {
        price.Begin(tick, _own);
        _scheme = new(tick.Years, p.MeanReversion, p.VarianceMean, p.VolatilityOfVariance, p.Leverage);
        _count = intensity * tick.Years;
    }

    /// <summary>Moves the variance and a price of two factors.</summary>
    public void Step(in Tick tick, int i, MarketPrice price)
    {
        var (x, v, z) = price.Before(tick, i);
        var n = _count > 0 ? NormalJumps.Together(tick, i, _count * v * v) : 0;
        var share = Vec.Min(Gaussian.Cdf(price.Normal[1, i]), ShareMost);
        x += _scheme.Move(ref SpotVariance[i], share, v, z, n * (jumps.Deviation * jumps.Deviation));
        price.Publish(tick, i, x + n * jumps.Mean, z);
        price.VarianceNow[i] = SpotVariance[i] + (intensity * jumps.Variance + price.SystemicVariance);
    }
}
