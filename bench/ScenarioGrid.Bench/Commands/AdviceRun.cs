using System.Globalization;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Bench.Advice;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Bench.Commands;

/// <summary>What the advice of campaigns is worth in worse worlds that it was not chosen in, over the best single
/// design in hindsight.</summary>
public static class AdviceRun
{
    /// <param name="args">Campaign files, and options.</param>
    public static int Run(string[] args)
    {
        var paths = ReferenceRun.Option(args, "--paths", 1024);
        var heldOut = ReferenceRun.Option(args, "--world-paths", 256);
        var worlds = ReferenceRun.Option(args, "--worlds", 10);
        var seed = (ulong)ReferenceRun.Option(args, "--seed", 1);
        Console.WriteLine(FormattableString.Invariant($"""
            Chosen on {paths} paths and judged on {heldOut} others (or as many as the file has, if fewer), in {worlds}
            worlds drawn by seed {seed}. After each trouble of a world stands its degree: 0 is as written, 1 the worst
            that the choice saw.
            """));
        var (ours, naive) = (new List<double>(), new List<double>());
        foreach (var file in args.Where(a => a.EndsWith(".yaml", StringComparison.Ordinal)))
        {
            var problems = new Problems();
            var campaign = CampaignFile.Read(file, File.ReadAllBytes(file), BuiltInComponents.Catalog, problems)
                ?? throw new InvalidOperationException(problems.ToString());
            Console.WriteLine($"\n{campaign.Name}");
            if (campaign.Thresholds.Count == 0 || campaign.Objectives.Count == 0
                || campaign.Sweep.Design != Design.Grid)
            {
                Console.WriteLine("  left out: it needs thresholds, objectives and a full grid");
                continue;
            }

            var trial = Trial.Of(
                campaign with { Paths = Math.Min(paths, campaign.Paths) }, heldOut, worlds, seed);
            if (trial.Worlds.Count == 0)
            {
                Console.WriteLine("  left out: no design passes in any of the worlds");
                continue;
            }

            ours.Add(Print(trial, "recommended", trial.Recommendation));
            naive.Add(Print(trial, "by the scenario as written alone", trial.Expected));
            Print(trial);
        }

        Console.WriteLine();
        Summarise("recommended", ours);
        Summarise("by the scenario as written alone", naive);
        return 0;
    }

    private static double Print(Trial trial, string words, Recommendation advice)
    {
        var design = (int)advice.Cell.Index;
        var ratio = trial.Means[design] / trial.Means.Max();
        Console.WriteLine($"  {words}: {Describe(trial, design)}, {Percent(ratio)} of the best"
            + (advice.Passes ? "" : "; no design passes in the choice"));
        foreach (var world in trial.Worlds.Where((_, w) => trial.Worths[w][design] == 0))
        {
            Console.WriteLine($"    worth nothing in: {world.Name}");
        }

        return ratio;
    }

    private static void Print(Trial trial)
    {
        var best = Array.IndexOf(trial.Means, trial.Means.Max());
        Console.WriteLine($"  best in hindsight: {Describe(trial, best)}, of {trial.Means.Length} designs"
            + $" in {trial.Worlds.Count} worlds"
            + (trial.Hopeless > 0 ? $"; {trial.Hopeless} more in which none passes are left out" : ""));
    }

    private static string Describe(Trial trial, int design)
    {
        var axes = trial.Campaign.Sweep.Axes;
        var settings = new CellGrid(trial.Campaign.Sweep, trial.Campaign.Seed).Settings(design);
        return $"cell {design} ({string.Join(", ", axes.Select((a, i) => $"{a.Name} {a.Label(settings[i])}"))}),"
            + $" worth {trial.Means[design].ToString("0.00", CultureInfo.InvariantCulture)}";
    }

    private static void Summarise(string words, List<double> ratios) => Console.WriteLine(ratios.Count == 0
        ? "no campaign could be judged"
        : $"{words}: {Percent(ratios.Average())} in the mean of {ratios.Count} campaigns,"
            + $" {Percent(ratios.Min())} at least");

    private static string Percent(double share) => (100 * share).ToString("0", CultureInfo.InvariantCulture) + " %";
}
