namespace ScenarioGrid.Engine.Statistics;

/// <summary>From the values of all measures on all paths of a cell to its result.</summary>
public static class CellStatistics
{
    /// <summary>The statistics with these names.</summary>
    /// <exception cref="ArgumentException">There is no statistic of that name.</exception>
    public static Statistic[] Named(IReadOnlyList<string> names) =>
        [.. names.Select(n => StatisticCatalog.Find(n)
            ?? throw new ArgumentException($"there is no statistic '{n}'", nameof(names)))];

    /// <summary>The result of a cell.</summary>
    /// <param name="cell">Number of the cell.</param>
    /// <param name="samples">The values of each measure.</param>
    /// <param name="statistics">What to compute of each.</param>
    public static CellResult Of(long cell, IEnumerable<Sample> samples, Statistic[] statistics) =>
        new(cell, [.. samples.SelectMany(sample => statistics.Select(s => s.Of(sample)))], null);
}
