namespace ScenarioGrid.Analysis.Forecasting;

/// <summary>A part of a run that must finish before the next part begins.</summary>
/// <param name="CpuSeconds">The time of all its simulations.</param>
/// <param name="SerialSeconds">The time of its longest chain of simulations that depend on each other.</param>
internal sealed record ForecastStage(double CpuSeconds, double SerialSeconds)
{
    /// <summary>Returns the duration on a number of workers.</summary>
    public double GetSeconds(int workers) => Math.Clamp(SerialSeconds, CpuSeconds / workers, CpuSeconds);
}
