namespace ScenarioGrid.Analysis.Attribution;

/// <summary>Quantiles over the paths of one port at some ticks of one cell.</summary>
/// <param name="Cell">Number of the cell.</param>
/// <param name="Measure">Name of the measure: "instance.port"; its value at each tick, not over time.</param>
/// <param name="Seconds">Time of each point, seconds from the start.</param>
/// <param name="Quantiles">For each of <see cref="Levels"/> one value per point.</param>
public sealed record CellSeries(long Cell, string Measure, double[] Seconds, double[][] Quantiles)
{
    /// <summary>The quantiles of a fan.</summary>
    public static IReadOnlyList<double> Levels { get; } = [0.01, 0.05, 0.25, 0.5, 0.75, 0.95, 0.99];
}
