using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>The share of a move that remains after a time t: lasting + (1 - lasting) * 2^(-t / halfLife).</summary>
/// <param name="LastingShare">The share that is never recovered, from 0 to 1.</param>
/// <param name="HalfLife">The half-life of the rest, in seconds.</param>
public readonly record struct RecoveryCurve(double LastingShare, double HalfLife)
{
    private const double MaxIdentifiableShare = 0.9;

    /// <summary>The half-lives that are tried, from 4 to 4,096 s in steps of 2^(1/8).</summary>
    private static readonly double[] HalfLives =
        [.. Enumerable.Range(0, 81).Select(step => 4 * LaneMath.Pow(2, step / 8.0))];

    /// <summary>For each half-life, the share of a temporary move that has decayed at each lag.</summary>
    private static readonly double[][] Decays = Array.ConvertAll(
        HalfLives, halfLife => RecoveryEvents.Lags.Select(lag => GetDecay(lag, halfLife)).ToArray());

    /// <summary>True if enough of a move is recovered to measure the speed of the recovery.</summary>
    public bool Recovers => LastingShare <= MaxIdentifiableShare;

    /// <summary>True if the price recovers, and the half-life is not at an end of the range that is tried.</summary>
    public bool HasHalfLife => Recovers && HalfLife > HalfLives[0] && HalfLife < HalfLives[^1];

    /// <summary>Returns the share of a move that remains after a number of seconds.</summary>
    public double GetRemaining(double seconds) => 1 - (1 - LastingShare) * GetDecay(seconds, HalfLife);

    /// <summary>Fits the curve by least squares to the shares that remain at the lags of the events.</summary>
    internal static RecoveryCurve Fit(double[] remaining)
    {
        var recovered = Array.ConvertAll(remaining, share => 1 - share);
        var best = default(RecoveryCurve);
        var minError = double.PositiveInfinity;
        foreach (var (halfLife, decay) in HalfLives.Zip(Decays))
        {
            // For a given half-life, the temporary share is the slope of a regression through the origin.
            var slope = decay.Zip(recovered, (x, y) => x * y).Sum() / decay.Sum(x => x * x);
            var temporaryShare = Math.Clamp(slope, 0, 1);
            var error = decay.Zip(recovered, (x, y) => y - temporaryShare * x).Sum(residual => residual * residual);
            if (error < minError)
            {
                minError = error;
                best = new RecoveryCurve(1 - temporaryShare, halfLife);
            }
        }

        return best;
    }

    private static double GetDecay(double seconds, double halfLife) =>
        -LaneMath.Expm1(-LaneMath.Log(2) * seconds / halfLife);
}
