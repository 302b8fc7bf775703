using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// Replays of individual paths of a cell. Paths are independent, so a replay matches the original run bit for bit.
/// </summary>
public static class PathTrace
{
    /// <summary>Size of the block in which a path is replayed. One vector is the smallest possible block.</summary>
    public const int BlockPaths = Vec.MaxWidth;

    /// <summary>Replays one path.</summary>
    /// <param name="plan">The plan, with any block size. Without a named case, the first is traced.</param>
    /// <param name="cell">Number of the cell.</param>
    /// <param name="path">Number of the path.</param>
    /// <param name="after">
    /// Called after each tick with the instances, the path's position in their lanes and the tick index.
    /// </param>
    /// <returns>The final value of every measure on the path, in campaign order.</returns>
    /// <exception cref="ScenarioFaultException">
    /// The path violates an invariant. All earlier ticks have been reported.
    /// </exception>
    public static double[] Replay(
        ScenarioPlan plan, long cell, int path, Action<IReadOnlyList<Instance>, int, int> after)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(path);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(path, plan.Campaign.Paths);
        var replayPlan = new ScenarioPlan(plan.Campaign, BlockPaths);
        var instances = ScenarioFactory.CreateInstances(replayPlan);
        var settings = plan.GetTracedSettings(cell);
        var block = CaseBlocks.Start(replayPlan, settings, instances, path / BlockPaths, last: null);
        var position = path % BlockPaths;
        var traced = block.All[plan.NamedCase ?? 0];
        traced.AfterTick = tick => after(traced.Instances, position, tick);
        block.Run(plan.Campaign.Ticks);
        var measures = plan.Campaign.Measures.Select(_ => new double[BlockPaths]).ToArray();
        block.Read(measures, 0, BlockPaths);
        return [.. measures.Select(m => m[position])];
    }

    /// <summary>
    /// Recomputes the per-path values behind a cell's statistics, optionally for the first paths only.
    /// </summary>
    /// <returns>One array of per-path values for each measure.</returns>
    /// <exception cref="ScenarioFaultException">A path violates an invariant.</exception>
    public static double[][] ComputeValues(ScenarioPlan plan, long cell, int maxPaths = int.MaxValue)
    {
        var settings = plan.GetTracedSettings(cell);
        var paths = Math.Min(plan.Campaign.Paths, maxPaths);
        var values = plan.Campaign.Measures.Select(_ => new double[paths]).ToArray();
        var instances = ScenarioFactory.CreateInstances(plan);
        CaseBlocks? block = null;
        for (var index = 0; index * plan.BlockPaths < paths; index++)
        {
            block = CaseBlocks.Start(plan, settings, instances, index, block);
            block.Run(plan.Campaign.Ticks);
            var first = index * plan.BlockPaths;
            block.Read(values, first, Math.Min(plan.BlockPaths, paths - first));
        }

        return values;
    }
}
