using System.Globalization;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Bench.Advice;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Bench.Commands;

/// <summary>
/// The <c>advice</c> command, which scores recommendations in held-out stress cases relative to the best single
/// configuration in hindsight.
/// </summary>
public static class AdviceRun
{
    /// <param name="args">Campaign files, and options.</param>
    public static int Run(string[] args)
    {
        var paths = ReferenceRun.GetIntOption(args, "--paths", 1024);
        var heldOutPaths = ReferenceRun.GetIntOption(args, "--case-paths", 256);
        var caseCount = ReferenceRun.GetIntOption(args, "--cases", 10);
        var seed = (ulong)ReferenceRun.GetIntOption(args, "--seed", 1);
        Console.WriteLine(FormattableString.Invariant($"""
            Recommendations use up to {paths} paths. They are scored on up to {heldOutPaths} other paths in {caseCount}
            stress cases drawn with seed {seed}. Each risk factor is followed by its severity, where 0 is the base
            case and 1 is the worst value used for the recommendation.
            """));
        var recommended = new List<double>();
        var naive = new List<double>();
        foreach (var file in args.Where(a => a.EndsWith(".yaml", StringComparison.Ordinal)))
        {
            var problems = new DiagnosticBag();
            var campaign = CampaignFile.Read(file, File.ReadAllBytes(file), BuiltInComponents.Catalog, problems)
                ?? throw new InvalidOperationException(problems.ToString());
            Console.WriteLine($"\n{campaign.Name}");
            if (campaign.Limits.Count == 0 || campaign.Objectives.Count == 0
                || campaign.Sweep.Design != Design.Grid)
            {
                Console.WriteLine("  skipped: the campaign needs limits, objectives and a full grid");
                continue;
            }

            var trial = RecommendationTrial.Evaluate(
                campaign with { Paths = Math.Min(paths, campaign.Paths) }, heldOutPaths, caseCount, seed);
            if (trial.Cases.Count == 0)
            {
                Console.WriteLine("  skipped: no configuration passes in any stress case");
                continue;
            }

            recommended.Add(Print(trial, "recommended", trial.Recommendation));
            naive.Add(Print(trial, "chosen from the base case alone", trial.BaseCaseRecommendation));
            Print(trial);
        }

        Console.WriteLine();
        Summarise("recommended", recommended);
        Summarise("chosen from the base case alone", naive);
        return 0;
    }

    private static double Print(RecommendationTrial trial, string label, Recommendation advice)
    {
        var cell = (int)advice.Cell.Index;
        var ratio = trial.MeanScores[cell] / trial.MeanScores.Max();
        Console.WriteLine($"  {label}: {Describe(trial, cell)}, {Percent(ratio)} of the best"
            + (advice.Passes ? "" : "; no configuration passed in the original run"));
        foreach (var stressCase in trial.Cases.Where((_, w) => trial.Scores[w][cell] == 0))
        {
            Console.WriteLine($"    scores zero in: {stressCase.Name}");
        }

        return ratio;
    }

    private static void Print(RecommendationTrial trial)
    {
        var best = Array.IndexOf(trial.MeanScores, trial.MeanScores.Max());
        Console.WriteLine($"  best in hindsight: {Describe(trial, best)}, of {trial.MeanScores.Length} configurations"
            + $" in {trial.Cases.Count} stress cases"
            + (trial.InfeasibleCaseCount > 0
                ? $"; {trial.InfeasibleCaseCount} more cases were skipped because nothing passes" : ""));
    }

    private static string Describe(RecommendationTrial trial, int cell)
    {
        var axes = trial.Campaign.Sweep.Axes;
        var settings = new CellGrid(trial.Campaign.Sweep, trial.Campaign.Seed).Settings(cell);
        return $"cell {cell} ({string.Join(", ", axes.Select((a, i) => $"{a.Name} {a.FormatValue(settings[i])}"))}),"
            + $" score {trial.MeanScores[cell].ToString("0.00", CultureInfo.InvariantCulture)}";
    }

    private static void Summarise(string label, List<double> ratios) => Console.WriteLine(ratios.Count == 0
        ? "no campaign could be scored"
        : $"{label}: mean {Percent(ratios.Average())} over {ratios.Count} campaigns,"
            + $" minimum {Percent(ratios.Min())}");

    private static string Percent(double share) => (100 * share).ToString("0", CultureInfo.InvariantCulture) + " %";
}
