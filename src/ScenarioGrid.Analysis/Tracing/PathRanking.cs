namespace ScenarioGrid.Analysis.Tracing;

/// <summary>Ranks the paths of a cell by a measure. Paths without a value rank as the best.</summary>
internal static class PathRanking
{
    /// <summary>Returns the number of the worst path.</summary>
    /// <param name="values">The measure on every path.</param>
    /// <param name="adverseSign">1 if higher values are worse, and -1 if lower values are.</param>
    public static int FindWorst(double[] values, int adverseSign) => SortWorstFirst(values, adverseSign).First();

    /// <summary>Returns the number of the median path among those that have a value.</summary>
    public static int FindMedian(double[] values, int adverseSign) =>
        SortWorstFirst(values, adverseSign).ElementAt(Math.Max(0, values.Count(v => !double.IsNaN(v)) - 1) / 2);

    private static IEnumerable<int> SortWorstFirst(double[] values, int adverseSign) =>
        Enumerable.Range(0, values.Length)
            .OrderBy(path => double.IsNaN(values[path]))
            .ThenBy(path => -adverseSign * values[path]);
}
