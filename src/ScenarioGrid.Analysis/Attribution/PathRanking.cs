using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Attribution;

/// <summary>Ranks the paths of a cell by an objective. Paths without a value rank as the best.</summary>
public static class PathRanking
{
    /// <summary>Returns the number of the worst path, given the objective's measure on every path.</summary>
    public static int FindWorst(ObjectiveSpec objective, double[] values) => SortWorstFirst(objective, values).First();

    /// <summary>Returns the number of the median path among those that have a value.</summary>
    public static int FindMedian(ObjectiveSpec objective, double[] values) =>
        SortWorstFirst(objective, values).ElementAt(Math.Max(0, values.Count(v => !double.IsNaN(v)) - 1) / 2);

    private static IEnumerable<int> SortWorstFirst(ObjectiveSpec objective, double[] values) =>
        Enumerable.Range(0, values.Length)
            .OrderBy(path => double.IsNaN(values[path]))
            .ThenBy(path => objective.Maximise ? values[path] : -values[path]);
}
