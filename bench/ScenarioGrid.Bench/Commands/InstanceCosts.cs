using System.Diagnostics;
using System.Globalization;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;

namespace ScenarioGrid.Bench.Commands;

/// <summary>
/// The <c>instances</c> command, which measures each instance's cost in nanoseconds per path and tick, including
/// conservation checks.
/// </summary>
public static class InstanceCosts
{
    public static int Run(string file, int blockPaths, int paths = 8192)
    {
        var campaign = CampaignLoader.Load(file, BuiltInComponents.Catalog, dataFolder: Environment.CurrentDirectory);
        var plan = new ScenarioPlan(campaign with { Paths = paths }, blockPaths);
        var instances = ScenarioFactory.CreateInstances(plan);
        // The extra element in the last dimension holds the time of the whole tick.
        var times = new float[plan.Blocks, campaign.Ticks, instances.Length + 1];
        ScenarioBlock? block = null;
        for (var index = 0; index < plan.Blocks; index++)
        {
            block = ScenarioFactory.StartBlock(
                plan, plan.Cells.Settings(plan.Cells.Count / 2), instances, index, block);
            for (var tick = 0; tick < campaign.Ticks; tick++)
            {
                var begin = Stopwatch.GetTimestamp();
                block.BeginTick(tick);
                foreach (var step in block.Steps)
                {
                    var start = Stopwatch.GetTimestamp();
                    block.Perform(step);
                    times[index, tick, step.Instance] += (float)Stopwatch.GetElapsedTime(start).TotalNanoseconds;
                }

                times[index, tick, instances.Length] = (float)Stopwatch.GetElapsedTime(begin).TotalNanoseconds;
            }
        }

        for (var i = 0; i < instances.Length; i++)
        {
            Console.WriteLine(string.Create(CultureInfo.InvariantCulture,
                $"{Cost(i),8:0.0} ns  {instances[i].Name} ({instances[i].Kind.Name}), "
                + $"{instances[i].Bytes / 1024.0:0} KiB a block"));
        }

        Console.WriteLine(FormattableString.Invariant($"{Cost(instances.Length),8:0.0} ns  the whole tick"));
        return 0;

        // Use each tick's median over the second half of the blocks. The first half is warm-up, and the median removes
        // delays caused by other processes.
        double Cost(int row) => Enumerable.Range(0, campaign.Ticks).Average(tick =>
            Enumerable.Range(plan.Blocks / 2, plan.Blocks - plan.Blocks / 2)
                .Select(index => times[index, tick, row]).Order().ElementAt((plan.Blocks - plan.Blocks / 2) / 2))
            / plan.BlockPaths;
    }
}
