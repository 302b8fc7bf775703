namespace ScenarioGrid.Engine.Statistics;

/// <summary>The computation of a cell's result from the per-path values of its measures.</summary>
internal static class CellStatistics
{
    /// <summary>Returns the statistics with these names.</summary>
    /// <exception cref="ArgumentException">There is no statistic of that name.</exception>
    public static Statistic[] FromNames(IReadOnlyList<string> names) =>
        [.. names.Select(n => StatisticCatalog.Find(n)
            ?? throw new ArgumentException($"there is no statistic '{n}'", nameof(names)))];

    /// <summary>Computes every statistic of every measure of a cell.</summary>
    /// <param name="cell">Number of the cell.</param>
    /// <param name="samples">The values of each measure.</param>
    /// <param name="statistics">The statistics to compute for each measure.</param>
    public static CellResult Compute(long cell, IEnumerable<Sample> samples, Statistic[] statistics) =>
        new(cell, [.. samples.SelectMany(sample => statistics.Select(s => s.Evaluate(sample)))], null);
}
