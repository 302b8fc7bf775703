using System.Diagnostics;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The estimated cost of a campaign on this machine, calibrated by running two blocks.</summary>
/// <param name="SecondsPerPathTick">CPU seconds for one tick of one path.</param>
/// <param name="StatisticSeconds">CPU seconds for the statistics of one cell.</param>
/// <param name="Bytes">Memory needed by one worker.</param>
public sealed record RunCost(double SecondsPerPathTick, double StatisticSeconds, long Bytes)
{
    /// <summary>Maximum time spent on one block. A longer block is stopped and its rate so far is used.</summary>
    private static readonly TimeSpan MaxCalibrationTime = TimeSpan.FromSeconds(1);

    /// <summary>Warm-up time before measuring, which lets the tiered JIT compiler optimise the hot code.</summary>
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(0.4);

    /// <summary>Estimates the CPU seconds for the whole campaign.</summary>
    public double EstimateSeconds(ScenarioPlan plan) => plan.Cells.Count
        * (SecondsPerPathTick * plan.Campaign.Paths * plan.Campaign.Ticks + StatisticSeconds);

    /// <summary>Measures the cost by timing the first block of the first and middle cells, after a warm-up.</summary>
    public static RunCost Measure(ScenarioPlan plan)
    {
        var instances = ScenarioFactory.CreateInstances(plan);
        var warmUpBlock = ScenarioFactory.StartBlock(plan, plan.Cells.Settings(0), instances, 0, null);
        for (var warming = Stopwatch.StartNew(); warming.Elapsed < WarmUp;)
        {
            if (warmUpBlock.TicksDone == plan.Campaign.Ticks)
            {
                warmUpBlock.Start(0);
            }

            warmUpBlock.Run(Math.Min(64, plan.Campaign.Ticks - warmUpBlock.TicksDone));
        }

        var first = MeasureRate(plan, instances, 0);
        var middle = plan.Cells.Count > 2 ? MeasureRate(plan, instances, plan.Cells.Count / 2) : first;
        return new RunCost((first + middle) / 2, TimeStatistics(plan), WorkerMemory.Estimate(plan));
    }

    private static double MeasureRate(ScenarioPlan plan, Instance[] instances, long cell)
    {
        var clock = Stopwatch.StartNew();
        var block = ScenarioFactory.StartBlock(plan, plan.Cells.Settings(cell), instances, 0, null);
        while (block.TicksDone < plan.Campaign.Ticks && clock.Elapsed < MaxCalibrationTime)
        {
            block.Run(Math.Min(64, plan.Campaign.Ticks - block.TicksDone));
        }

        var paths = Math.Min(plan.BlockPaths, plan.Campaign.Paths);
        return clock.Elapsed.TotalSeconds / ((double)paths * Math.Max(1, block.TicksDone));
    }

    /// <summary>Measures the seconds needed for the statistics of one cell, using unsorted synthetic values.</summary>
    private static double TimeStatistics(ScenarioPlan plan)
    {
        var statistics = CellStatistics.FromNames(plan.Campaign.Statistics);
        var values = new double[plan.Campaign.Paths];
        for (var path = 0; path < values.Length; path++)
        {
            // Multiplying by 2^32 / golden ratio scrambles the order (Fibonacci hashing).
            values[path] = unchecked((uint)path * 2_654_435_769u);
        }

        CellStatistics.Compute(0, [new Sample(values)], statistics);
        var clock = Stopwatch.StartNew();
        CellStatistics.Compute(0, [new Sample(values)], statistics);
        return clock.Elapsed.TotalSeconds * plan.Campaign.Measures.Count;
    }
}
