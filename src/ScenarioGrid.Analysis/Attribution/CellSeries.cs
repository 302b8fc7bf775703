namespace ScenarioGrid.Analysis.Attribution;

/// <summary>A time series of the quantiles of one port across the paths of one cell.</summary>
/// <param name="Cell">The number of the cell.</param>
/// <param name="Measure">The name of the measure, as "instance.port". Values are not aggregated over time.</param>
/// <param name="Seconds">The time of each point, in seconds from the start.</param>
/// <param name="Quantiles">The values, indexed by quantile level (see <see cref="Levels"/>) and point.</param>
public sealed record CellSeries(long Cell, string Measure, double[] Seconds, double[][] Quantiles)
{
    /// <summary>The quantile levels of a fan chart.</summary>
    public static IReadOnlyList<double> Levels { get; } = [0.01, 0.05, 0.25, 0.5, 0.75, 0.95, 0.99];
}
