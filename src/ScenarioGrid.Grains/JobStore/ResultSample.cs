using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>The memory that the store needs for a result, measured on a sample of a campaign's cells.</summary>
/// <remarks>The estimate of <see cref="CellSize"/> can be ten times too high, because it ignores repeated values.
/// </remarks>
internal static class ResultSample
{
    /// <summary>The allowance for sampling error, and for the allocator of Redis, which rounds sizes up.</summary>
    public const double Allowance = 1.25;

    /// <summary>The number of places in the sweep at which cells are simulated.</summary>
    private const int Places = 16;

    /// <summary>The largest number of cells at one place. They are packed together, like a worker's results.</summary>
    private const int MaxBatch = 16;

    /// <summary>The work for one place, in time slices. Most kinds need two seconds for all places.</summary>
    private const int SlicesPerPlace = 3;

    /// <summary>The fewest paths that give every statistic of a random measure a value of its own.</summary>
    private const int MinPaths = 64;

    /// <summary>Steps of the golden ratio spread the places evenly over every axis of a sweep.</summary>
    private const double GoldenStep = 0.6180339887498949;

    /// <summary>Some kinds need a thousand times as long for a path, and would hold up other submissions.</summary>
    private static readonly TimeSpan MaxDuration = TimeSpan.FromSeconds(15);

    /// <summary>Returns the bytes per cell, or null if the cells take too long to be sampled or have errors.</summary>
    public static long? MeasureBytes(ScenarioPlan plan, TimeProvider time)
    {
        var start = time.GetTimestamp();
        var campaign = plan.Campaign;
        var slice = CellRunner.GetTimeSliceSize(plan);
        var ticksPerPath = campaign.Ticks * (1L + campaign.StressCases.All.Count);
        var paths = (int)Math.Min(campaign.Paths, SlicesPerPlace * slice / ticksPerPath);
        if (paths < Math.Min(campaign.Paths, MinPaths))
        {
            return null;
        }

        // Only the results of one time slice are certain to be stored together.
        var batch = (int)Math.Clamp(slice / (ticksPerPath * campaign.Paths), 1, Math.Min(MaxBatch, plan.Cells.Count));
        var sampled = new ScenarioPlan(campaign with { Paths = paths }, plan.BlockPaths);
        var bytes = 0L;
        for (var place = 0; place < Places; place++)
        {
            var first = (long)(place * GoldenStep % 1 * (plan.Cells.Count - batch + 1));
            var cells = Enumerable.Range(0, batch).Select(offset => first + offset);
            var runner = new CellRunner(sampled, ScenarioFactory.CreateInstances(sampled), cells);
            while (!runner.IsDone && time.GetElapsedTime(start) < MaxDuration)
            {
                runner.Advance(sampled.BlockPaths);
            }

            // An error is shorter than a result, and may not recur with all paths.
            var results = runner.TakeResults();
            if (!runner.IsDone || results.Any(result => result.Error is not null))
            {
                return null;
            }

            bytes += PackedResults.Pack([.. results.Select(result => result.ToBytes())]).Length;
        }

        return CellSize.OverheadBytes + (long)(Allowance * bytes / (Places * batch));
    }
}
