namespace ScenarioGrid.Engine.Simulation;

/// <summary>The recorded time series and final values of a cell's paths.</summary>
/// <param name="Ticks">The indices of the recorded ticks.</param>
/// <param name="Values">The recorded values, indexed by recorded measure, time point and path.</param>
/// <param name="FinalValues">The per-path values of every measure of the campaign, from which statistics are
/// computed.</param>
public sealed record CellPaths(int[] Ticks, double[][][] Values, double[][] FinalValues);

/// <summary>A recorder that reruns one cell and captures the time series of selected measures on each path.</summary>
public static class SeriesRecorder
{
    /// <summary>Maximum number of time points.</summary>
    public const int MaxPoints = 145;

    /// <summary>Maximum number of paths. Only the first paths of a larger cell are recorded.</summary>
    public const int MaxPaths = 4096;

    /// <summary>Records the values of measures over time.</summary>
    /// <param name="plan">The campaign's plan.</param>
    /// <param name="cell">Number of the cell.</param>
    /// <param name="measures">The indices of the measures to record.</param>
    /// <param name="maxPaths">The number of paths to record, if the campaign has as many.</param>
    public static CellPaths Record(ScenarioPlan plan, long cell, IReadOnlyList<int> measures, int maxPaths = MaxPaths)
    {
        plan = plan.WithoutSplitting;
        var ticks = TickSampling.Select(plan.Campaign.Grid, plan.Campaign.Ticks, MaxPoints);
        var pointByTick = new Dictionary<int, int>();
        for (var point = 0; point < ticks.Length; point++)
        {
            pointByTick[ticks[point]] = point;
        }

        var paths = Math.Min(plan.Campaign.Paths, maxPaths);
        var values = measures.Select(_ => ticks.Select(_ => new double[paths]).ToArray()).ToArray();
        var finalValues = plan.Campaign.Measures.Select(_ => new double[paths]).ToArray();
        var settings = plan.Cells.Settings(cell);
        var instances = ScenarioFactory.CreateInstances(plan);
        ScenarioBlock? block = null;
        for (var index = 0; index * plan.BlockPaths < paths; index++)
        {
            block = ScenarioFactory.StartBlock(plan, settings, instances, index, block);
            var current = block;
            var first = index * plan.BlockPaths;
            var count = Math.Min(plan.BlockPaths, paths - first);
            block.AfterTick = tick =>
            {
                if (pointByTick.TryGetValue(tick, out var point))
                {
                    for (var m = 0; m < measures.Count; m++)
                    {
                        current.ReadCurrent(measures[m], values[m][point].AsSpan(first, count));
                    }
                }
            };
            block.Run(plan.Campaign.Ticks);
            block.Read(finalValues, first, count);
        }

        return new CellPaths(ticks, values, finalValues);
    }
}
