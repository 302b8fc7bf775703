namespace ScenarioGrid.Engine.Simulation;

/// <summary>What a cell was on each of its paths.</summary>
/// <param name="Ticks">The ticks kept.</param>
/// <param name="Values">For each measure over time and each tick one value per path.</param>
/// <param name="Ends">For each measure of the campaign one value per path, as statistics are made of.</param>
public sealed record CellPaths(int[] Ticks, double[][][] Values, double[][] Ends);

/// <summary>Runs one cell again and keeps what some ports were over time, path by path.</summary>
public static class SeriesRecorder
{
    /// <summary>Most points in time.</summary>
    public const int PointsMax = 145;

    /// <summary>Most paths: the first so many of the cell.</summary>
    public const int PathsMax = 4096;

    /// <summary>Values of measures over time.</summary>
    /// <param name="plan">The campaign.</param>
    /// <param name="cell">Number of the cell.</param>
    /// <param name="measures">Positions of the measures whose ports are kept.</param>
    public static CellPaths Record(ScenarioPlan plan, long cell, IReadOnlyList<int> measures)
    {
        plan = plan.Plain;
        var ticks = Ticks(plan.Campaign.Ticks);
        var pointOf = new Dictionary<int, int>();
        for (var point = 0; point < ticks.Length; point++)
        {
            pointOf[ticks[point]] = point;
        }

        var paths = Math.Min(plan.Campaign.Paths, PathsMax);
        var values = measures.Select(_ => ticks.Select(_ => new double[paths]).ToArray()).ToArray();
        var ends = plan.Campaign.Measures.Select(_ => new double[paths]).ToArray();
        var settings = plan.Cells.Settings(cell);
        var instances = ScenarioFactory.Instances(plan);
        ScenarioBlock? block = null;
        for (var index = 0; index * plan.BlockPaths < paths; index++)
        {
            block = ScenarioFactory.Block(plan, settings, instances, index, block);
            var (current, first) = (block, index * plan.BlockPaths);
            var count = Math.Min(plan.BlockPaths, paths - first);
            block.AfterTick = tick =>
            {
                if (pointOf.TryGetValue(tick, out var point))
                {
                    for (var m = 0; m < measures.Count; m++)
                    {
                        current.ReadNow(measures[m], values[m][point].AsSpan(first, count));
                    }
                }
            };
            block.Run(plan.Campaign.Ticks);
            block.Read(ends, first, count);
        }

        return new CellPaths(ticks, values, ends);
    }

    private static int[] Ticks(int count) => count <= PointsMax
        ? [.. Enumerable.Range(0, count)]
        : [.. Enumerable.Range(0, PointsMax).Select(p => (int)((long)p * (count - 1) / (PointsMax - 1)))];
}
