using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Markets;

/// <summary>What markets with a variance of its own have in common.</summary>
public record StochasticVolatilityParameters : MarketParameters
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

/// <summary>A market whose variance is a square-root process, with or without jumps.</summary>
/// <remarks>Variances have the correlation of the markets, by a factor of their own: so have returns of markets with
/// the same leverage, whatever it is.</remarks>
/// <param name="p">Parameters of the variance.</param>
/// <param name="intensity">Expected own jumps per year.</param>
/// <param name="jumps">Sizes of the own jumps.</param>
public abstract class StochasticVolatilityMarket(
    StochasticVolatilityParameters p, double intensity, NormalJumps jumps) : Market(p, factors: 2)
{
    // The largest number below 1: beyond eight deviations the distribution function rounds to 1.
    private const double ShareMost = 1 - 1.1102230246251565e-16;

    /// <summary>Variance per year of the diffusion at the end of the tick, before the volatility dial.</summary>
    [Bounds(0)] public Lane<PerYear> SpotVariance { get; } = Lane.State<PerYear>();

    protected override double OwnVariance => p.VarianceMean + intensity * jumps.Variance;

    protected override double OwnVarianceStart => p.VarianceStart + intensity * jumps.Variance;

    protected override double OwnVarianceReturn => p.MeanReversion;

    protected override double OwnGrowth => intensity * jumps.Growth;

    public override void Start(in Tick tick)
    {
        base.Start(tick);
        SpotVariance.Span.Fill(p.VarianceStart);
    }

    public override void Step(in Tick tick)
    {
        Walk(tick, new Process(
            SpotVariance, Normal,
            new QuadraticExponential(tick.Years, p.MeanReversion, p.VarianceMean,
                p.VolatilityOfVariance, p.Leverage),
            intensity * tick.Years, jumps));
        Vec byJumps = intensity * jumps.Variance + SystemicVariance;
        for (var i = 0; i < tick.Vectors; i++)
        {
            VarianceNow[i] = SpotVariance[i] + byJumps;
        }
    }

    private readonly ref struct Process(
        Lane variances, Lane normals, QuadraticExponential scheme, double count, NormalJumps jumps)
        : IPriceProcess
    {
        private readonly Lane _variances = variances, _normals = normals;
        private readonly QuadraticExponential _scheme = scheme;
        private readonly double _count = count;
        private readonly NormalJumps _jumps = jumps;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public Vec Move(in Tick tick, int i, Vec x, Vec multiple, Vec normal)
        {
            ref var variance = ref _variances[i];
            var n = _count > 0 ? NormalJumps.Together(tick, i, _count * multiple * multiple) : 0;
            var spread = n * (_jumps.Deviation * _jumps.Deviation);
            var share = Vec.Min(Gaussian.Cdf(_normals[1, i]), ShareMost);
            var moved = x + _scheme.Move(ref variance, share, multiple, normal, spread);
            return moved + n * _jumps.Mean;
        }
    }
}
