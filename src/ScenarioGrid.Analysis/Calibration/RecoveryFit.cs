using MathNet.Numerics.Statistics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>An estimate with the ends of its 90 % percentile bootstrap interval.</summary>
public sealed record BootstrapEstimate(double Value, double Low, double High);

/// <summary>The recovery of a pool's price after large moves, fitted to the median of the events.</summary>
/// <param name="Events">The number of events.</param>
/// <param name="Medians">The median share of a move that remains at each of <see cref="RecoveryEvents.Lags"/>.</param>
/// <param name="Curve">The curve that fits the medians best.</param>
/// <param name="LastingShare">The share of a move that is not recovered.</param>
/// <param name="HalfLife">The half-life of the rest in seconds, or null if the data do not determine it.</param>
public sealed record RecoveryFit(
    int Events,
    IReadOnlyList<double> Medians,
    RecoveryCurve Curve,
    BootstrapEstimate LastingShare,
    BootstrapEstimate? HalfLife)
{
    /// <summary>The smallest number of events from which an estimate is made.</summary>
    public const int MinEvents = 20;

    private const int Resamples = 1000;
    private const double TailProbability = 0.05;

    private static readonly PhiloxKey Key = PhiloxKey.Create(0, "recovery-bootstrap");

    /// <summary>The refill time of a pool that has this half-life, if it spans many blocks.</summary>
    public BootstrapEstimate? RefillTime => HalfLife is { } halfLife
        ? new(ToRefillTime(halfLife.Value), ToRefillTime(halfLife.Low), ToRefillTime(halfLife.High))
        : null;

    /// <summary>Fits the curve, and resamples the events for the intervals.</summary>
    /// <param name="events">At least <see cref="MinEvents"/> results of <see cref="RecoveryEvents.Find"/>.</param>
    public static RecoveryFit Compute(double[][] events)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(events.Length, MinEvents);
        var medians = GetMedians(events);
        var curve = RecoveryCurve.Fit(medians);
        var resampled = Enumerable.Range(0, Resamples)
            .Select(draw => RecoveryCurve.Fit(GetMedians(Resample(events, draw))))
            .ToList();
        var lastingShare = AddInterval(curve.LastingShare, [.. resampled.Select(fit => fit.LastingShare)]);
        var halfLife = AddInterval(curve.HalfLife, [.. resampled.Select(fit => fit.HalfLife)]);
        return new RecoveryFit(events.Length, medians, curve, lastingShare, curve.HasHalfLife ? halfLife : null);
    }

    private static double ToRefillTime(double halfLife) => halfLife / LaneMath.Log(2);

    private static double[] GetMedians(double[][] events) =>
        [.. RecoveryEvents.Lags.Select((_, lag) => events.Select(remaining => remaining[lag]).Median())];

    private static double[][] Resample(double[][] events, int draw)
    {
        var sample = new double[events.Length][];
        for (var i = 0; i < sample.Length; i++)
        {
            var words = Philox.Generate(new PhiloxBlock((uint)draw, (uint)i, 0, 0), Key);
            sample[i] = events[words.W0 % events.Length];
        }

        return sample;
    }

    private static BootstrapEstimate AddInterval(double value, double[] resampled) =>
        new(value, resampled.Quantile(TailProbability), resampled.Quantile(1 - TailProbability));
}
