using System.Diagnostics;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>What a campaign costs on this machine, measured on two blocks.</summary>
/// <param name="SecondsPerPathTick">Seconds of one core for one tick of one path.</param>
/// <param name="StatisticSeconds">Seconds for the statistics of a cell.</param>
/// <param name="Bytes">Memory of a worker.</param>
public sealed record RunCost(double SecondsPerPathTick, double StatisticSeconds, long Bytes)
{
    /// <summary>Most time one block is run for; a longer one is stopped and its rate used.</summary>
    private static readonly TimeSpan CalibrationMost = TimeSpan.FromSeconds(1);

    /// <summary>How long blocks run before one counts: the runtime compiles hot code a second time.</summary>
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(0.4);

    /// <summary>Seconds of one core for all of a campaign.</summary>
    public double SecondsOf(ScenarioPlan plan) => plan.Cells.Count
        * (SecondsPerPathTick * plan.Campaign.Paths * plan.Campaign.Ticks + StatisticSeconds);

    /// <summary>Runs the first block of the first and of the middle cell, each after a warm-up of the code.</summary>
    public static RunCost Of(ScenarioPlan plan)
    {
        var instances = ScenarioFactory.Instances(plan);
        var warm = ScenarioFactory.Block(plan, plan.Cells.Settings(0), instances, 0, null);
        for (var warming = Stopwatch.StartNew(); warming.Elapsed < WarmUp;)
        {
            if (warm.TicksDone == plan.Campaign.Ticks)
            {
                warm.Start(0);
            }

            warm.Run(Math.Min(64, plan.Campaign.Ticks - warm.TicksDone));
        }

        var first = Rate(plan, instances, 0);
        var middle = plan.Cells.Count > 2 ? Rate(plan, instances, plan.Cells.Count / 2) : first;
        return new RunCost((first + middle) / 2, TimeStatistics(plan), WorkerMemory.Of(plan));
    }

    private static double Rate(ScenarioPlan plan, Instance[] instances, long cell)
    {
        var clock = Stopwatch.StartNew();
        var block = ScenarioFactory.Block(plan, plan.Cells.Settings(cell), instances, 0, null);
        while (block.TicksDone < plan.Campaign.Ticks && clock.Elapsed < CalibrationMost)
        {
            block.Run(Math.Min(64, plan.Campaign.Ticks - block.TicksDone));
        }

        var paths = Math.Min(plan.BlockPaths, plan.Campaign.Paths);
        return clock.Elapsed.TotalSeconds / ((double)paths * Math.Max(1, block.TicksDone));
    }

    /// <summary>Seconds that the statistics of one cell take, on values in an order that has to be sorted.</summary>
    private static double TimeStatistics(ScenarioPlan plan)
    {
        var statistics = CellStatistics.Named(plan.Campaign.Statistics);
        var values = new double[plan.Campaign.Paths];
        for (var path = 0; path < values.Length; path++)
        {
            values[path] = unchecked((uint)path * 2_654_435_769u);
        }

        CellStatistics.Of(0, [new Sample(values)], statistics);
        var clock = Stopwatch.StartNew();
        CellStatistics.Of(0, [new Sample(values)], statistics);
        return clock.Elapsed.TotalSeconds * plan.Campaign.Measures.Count;
    }
}
