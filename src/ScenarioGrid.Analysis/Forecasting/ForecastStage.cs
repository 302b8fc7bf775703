using ScenarioGrid.Engine.Cases;

namespace ScenarioGrid.Analysis.Forecasting;

/// <summary>The predicted work of a part of a run.</summary>
/// <param name="CpuSeconds">The time of all its simulations.</param>
/// <param name="SerialSeconds">The time of its longest chain of rounds that depend on each other.</param>
internal readonly record struct ForecastStage(double CpuSeconds, double SerialSeconds)
{
    /// <summary>Returns the work of two parts in sequence.</summary>
    public static ForecastStage operator +(ForecastStage first, ForecastStage second) =>
        new(first.CpuSeconds + second.CpuSeconds, first.SerialSeconds + second.SerialSeconds);

    /// <summary>Returns the work of several repetitions in sequence, or of a share of one.</summary>
    public static ForecastStage operator *(double times, ForecastStage stage) =>
        new(times * stage.CpuSeconds, times * stage.SerialSeconds);

    /// <summary>Returns the duration of parts that do not need each other's results.</summary>
    public static double GetSeconds(IReadOnlyCollection<ForecastStage> independent, int workers)
    {
        var inSequence = independent.Sum(stage => stage.GetSeconds(workers));
        if (workers < Guess.MinWorkers || independent.Count == 0)
        {
            return inSequence;
        }

        var longest = independent.Max(stage => Math.Min(stage.SerialSeconds, stage.CpuSeconds));
        var together = new ForecastStage(independent.Sum(stage => stage.CpuSeconds), longest);
        return Math.Min(inSequence, together.GetSeconds(workers));
    }

    /// <summary>Returns the duration on a number of workers.</summary>
    /// <remarks>
    /// A greedy schedule takes at least the larger of a worker's share and the longest chain, and at most their sum.
    /// The root of the sum of their squares lies between the two.
    /// </remarks>
    public double GetSeconds(int workers)
    {
        var share = CpuSeconds / workers;
        return Math.Min(CpuSeconds, Math.Sqrt(share * share + SerialSeconds * SerialSeconds));
    }
}
