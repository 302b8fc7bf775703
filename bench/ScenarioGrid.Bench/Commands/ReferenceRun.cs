using System.Diagnostics;
using System.Globalization;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Hosting;

namespace ScenarioGrid.Bench.Commands;

/// <summary>
/// The <c>reference</c> command, which runs the reference campaign through the grains or in a bare loop and prints
/// path-steps per second and the mean bad debt.
/// </summary>
/// <remarks>The paths are split evenly into one cell per worker.</remarks>
public static class ReferenceRun
{
    public static int Run(string[] args)
    {
        var paths = GetIntOption(args, "--paths", 163_840);
        var block = GetIntOption(args, "--block", ScenarioPlan.DefaultBlockPaths);
        var workers = GetIntOption(args, "--workers", 1);
        var text = ReferenceCampaign.Text(paths / workers, args.Contains("--filter"));
        if (workers > 1)
        {
            // Create one identical cell per worker by sweeping a parameter that has no effect.
            text += "\nsweep:\n  vaults.copy: {from: 1, to: " + workers + ", steps: " + workers + "}\n";
        }

        var plan = new ScenarioPlan(ReferenceCampaign.Read(text), block);
        var (result, wall, cpu) = args.Contains("--bare") ? TimeBareLoop(plan) : TimeGrains(plan, workers);
        var steps = (double)plan.Campaign.Paths * plan.Cells.Count * plan.Campaign.Ticks;
        var statistics = plan.Campaign.Statistics.ToList();
        var badDebt = result.At(
            plan.Campaign.IndexOfMeasure("vaults.badDebt"), statistics.IndexOf("mean"), statistics.Count);
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture,
            $"paths={plan.Campaign.Paths * plan.Cells.Count} workers={workers} wall={wall:0.000} s cpu={cpu:0.000} s "
            + $"path-steps/s={steps / wall:0.000e+0} (per cpu-second {steps / cpu:0.000e+0}) "
            + $"badDebt mean={badDebt.Value:0.00} se={badDebt.StandardError:0.00}"));
        return 0;
    }

    /// <summary>Returns the value of an integer command-line option, or the default if it is absent.</summary>
    public static int GetIntOption(string[] args, string name, int defaultValue)
    {
        var at = Array.IndexOf(args, name);
        return at < 0 ? defaultValue : int.Parse(args[at + 1], null);
    }

    private static TimedResult TimeBareLoop(ScenarioPlan plan)
    {
        // The first run warms up the compiled code, as the first cells of a campaign do.
        RunBare(new ScenarioPlan(plan.Campaign with { Paths = 65536 }, plan.BlockPaths));
        var clock = Stopwatch.StartNew();
        var cpu = Process.GetCurrentProcess().TotalProcessorTime;
        var result = RunBare(plan);
        return new TimedResult(result, clock.Elapsed.TotalSeconds,
            (Process.GetCurrentProcess().TotalProcessorTime - cpu).TotalSeconds);
    }

    private static CellResult RunBare(ScenarioPlan plan) => CellRunner.Run(plan)[0];

    private static TimedResult TimeGrains(ScenarioPlan plan, int workers) => Task.Run(async () =>
    {
        await using var grid = await EmbeddedGrid.StartAsync(ReferenceCampaign.Catalog, workers);
        var warm = plan.Campaign.Text.Replace($"paths: {plan.Campaign.Paths}", "paths: 65536",
            StringComparison.Ordinal);
        await Submit(grid, "warm-up", warm, plan.BlockPaths);
        var clock = Stopwatch.StartNew();
        var cpu = Process.GetCurrentProcess().TotalProcessorTime;
        var results = await Submit(grid, "reference", plan.Campaign.Text, plan.BlockPaths);
        return new TimedResult(results[0], clock.Elapsed.TotalSeconds,
            (Process.GetCurrentProcess().TotalProcessorTime - cpu).TotalSeconds);
    }).GetAwaiter().GetResult();

    private static async Task<List<CellResult>> Submit(EmbeddedGrid grid, string id, string text, int block)
    {
        var client = new CampaignClient(grid.Service, Caller.Local);
        await client.SubmitAsync(new CampaignSubmission(text, block, Id: id));
        var results = new List<CellResult>();
        using var sink = new StreamingSink([], results.AddRange);
        await client.FollowAsync(id, sink, null, CancellationToken.None);
        return results;
    }

    private sealed record TimedResult(CellResult Result, double WallSeconds, double CpuSeconds);
}
