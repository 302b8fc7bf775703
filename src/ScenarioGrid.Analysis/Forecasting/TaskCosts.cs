using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Analysis.Forecasting;

/// <summary>The measured times of a campaign's simulations, from which those of whole rounds follow.</summary>
/// <param name="PathSeconds">The time of one path up to the horizon, in a full block.</param>
/// <param name="SmallCaseSeconds">The time of a draw or a tactic on the fewest paths, with its set-up.</param>
/// <param name="ContinuationFactor">The factor by which a continuation beyond the horizon lengthens a case.</param>
internal sealed record TaskCosts(double PathSeconds, double SmallCaseSeconds, double ContinuationFactor)
{
    /// <summary>The paths of a small case, and of the smallest range into which a case is divided.</summary>
    public const int SmallCasePaths = 8;

    /// <summary>The factor that is assumed until a continuation has been seen.</summary>
    public const double UsualContinuationFactor = 2;

    /// <summary>The time in which a coordinator stores a round and prepares the next (measured in replays).</summary>
    private const double RoundSeconds = 0.05;

    /// <summary>Derives the costs from the mean time of a path, for want of a timed small case.</summary>
    public static TaskCosts FromPath(double pathSeconds, double continuationFactor) =>
        new(pathSeconds, (SmallCasePaths + DivisionPolicy.OverheadPaths) * pathSeconds, continuationFactor);

    /// <summary>Predicts rounds of cases with many paths.</summary>
    /// <param name="paths">The paths of all rounds.</param>
    /// <param name="rounds">The number of rounds, each of which waits for the previous one.</param>
    /// <param name="length">The time of a path, as a multiple of that up to the horizon.</param>
    public ForecastStage PredictCases(double paths, double rounds, double length = 1)
    {
        // A cheap case is not divided, and an expensive one only as far as a small case.
        var whole = Math.Max(paths / rounds, ScenarioPlan.DefaultBlockPaths) * length * PathSeconds;
        var task = Math.Max(length * SmallCaseSeconds, Math.Min(whole, DivisionPolicy.Default.MinSeconds));
        return new ForecastStage(paths * length * PathSeconds, rounds * (task + RoundSeconds));
    }

    /// <summary>Predicts rounds of draws or tactics.</summary>
    /// <inheritdoc cref="PredictCases"/>
    public ForecastStage PredictSmallCases(double paths, double rounds, double length = 1)
    {
        var task = length * SmallCaseSeconds;
        return new ForecastStage(paths / SmallCasePaths * task, rounds * (task + RoundSeconds));
    }
}
