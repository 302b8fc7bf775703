using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Bench.Commands;

/// <summary>The <c>configurations</c> command: the engine's CPU time for one configuration of a sweep.</summary>
internal static class ConfigurationCost
{
    private const int Repetitions = 6;

    /// <summary>Runs cells from all over the sweep several times, and prints the fastest time and their hash.</summary>
    public static int Run(Campaign campaign, int count)
    {
        // A prime stride reaches every level of the fastest axis.
        const long Stride = 1_000_003 * 7919L;
        var plan = new ScenarioPlan(campaign);
        long[] cells = [.. Enumerable.Range(0, count).Select(index => index * Stride % plan.Cells.Count).Order()];
        var fastest = double.PositiveInfinity;
        IReadOnlyList<CellResult> results = [];
        for (var repetition = 0; repetition < Repetitions; repetition++)
        {
            var begin = Environment.CpuUsage.TotalTime;
            results = CellRunner.Run(plan, cells);
            fastest = Math.Min(fastest, (Environment.CpuUsage.TotalTime - begin).TotalMilliseconds / count);
        }

        Console.WriteLine(FormattableString.Invariant(
            $"{campaign.Name}: {fastest:0.000} ms of CPU per configuration, hash {CellResult.Hash(results)[..16]}"));
        return 0;
    }
}
