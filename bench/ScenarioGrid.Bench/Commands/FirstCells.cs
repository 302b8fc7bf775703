using System.Globalization;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Models;

namespace ScenarioGrid.Bench.Commands;

/// <summary>
/// The <c>first</c> command, which compares the first cells of a new process with later ones. It measures the CPU time
/// of the worker thread, which other load on the machine barely affects.
/// </summary>
public static class FirstCells
{
    public static int Run(string file, int cells, bool isWarm)
    {
        var problems = new DiagnosticBag();
        var campaign = CampaignFile.Read(file, File.ReadAllBytes(file), BuiltInComponents.Catalog, problems)
            ?? throw new InvalidOperationException(problems.ToString());
        var plan = new ScenarioPlan(campaign);
        var runner = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), new long[cells]);
        if (isWarm)
        {
            var begin = CpuSeconds();
            var warmUp = new WarmUp(BuiltInComponents.Catalog, TimeProvider.System);
            warmUp.RunAsync(RunInline, () => false).GetAwaiter().GetResult();
            Console.Write(FormattableString.Invariant($"warm after {CpuSeconds() - begin:0.0} s of CPU; "));
        }

        var seconds = new double[cells];
        for (var i = 0; i < cells; i++)
        {
            var begin = CpuSeconds();
            while (runner.TakeResults().Count == 0)
            {
                runner.Advance(CellRunner.GetTimeSliceSize(plan));
            }

            seconds[i] = CpuSeconds() - begin;
        }

        var settled = seconds[(cells / 2)..].Order().ElementAt((cells - cells / 2) / 2);
        Console.WriteLine(FormattableString.Invariant($"a steady-state cell takes {settled:0.000} s of CPU; ")
            + "each cell relative to that: "
            + string.Join(' ', seconds.Select(s => (s / settled).ToString("0.00", CultureInfo.InvariantCulture))));
        return 0;
    }

    private static Task RunInline(Action action)
    {
        action();
        return Task.CompletedTask;
    }

    /// <summary>Returns the CPU time of the current thread. Linux only.</summary>
    private static double CpuSeconds() => 1e-9 * long.Parse(
        File.ReadAllText("/proc/thread-self/schedstat").Split(' ')[0], CultureInfo.InvariantCulture);
}
