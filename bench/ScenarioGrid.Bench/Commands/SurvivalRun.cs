using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Bench.Survival;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Bench.Commands;

/// <summary>
/// The <c>survival</c> command, which tests the recommendations of finished runs against stress cases and tactics that
/// were not used to choose them.
/// </summary>
internal sealed class SurvivalRun(int paths, int caseCount, int tactics, int seed)
{
    private const double TargetShare = 0.9;

    private int _survived;
    private int _survivable;
    private int _attacks;
    private int _breakingAttacks;

    /// <param name="args">Run folders, followed by options.</param>
    /// <returns>0 if the targets are met, 1 if they are not, and 2 for invalid arguments.</returns>
    public static int Run(string[] args)
    {
        string[] folders = [.. args.TakeWhile(arg => !arg.StartsWith("--", StringComparison.Ordinal))];
        var options = args[folders.Length..];
        string[] names = ["--paths", "--cases", "--tactics", "--seed"];
        bool IsValid(string[] option) => option is [var name, var text] && names.Contains(name)
            && int.TryParse(text, null, out var value) && value >= (name is "--paths" or "--cases" ? 1 : 0);
        if (folders.Length == 0 || !options.Chunk(2).All(IsValid))
        {
            Console.Error.WriteLine($"give run folders, then any of {string.Join(", ", names)} with a number");
            return 2;
        }

        var run = new SurvivalRun(
            ReferenceRun.GetIntOption(options, "--paths", 256), ReferenceRun.GetIntOption(options, "--cases", 10),
            ReferenceRun.GetIntOption(options, "--tactics", 400), ReferenceRun.GetIntOption(options, "--seed", 1));
        Array.ForEach(folders, run.Test);
        return run.Summarise() ? 0 : 1;
    }

    private static string Describe(DecisionState state, long cell) =>
        string.Join(", ", state.Grid.Axes.Zip(state.Grid.Settings(cell), (axis, value) => axis.Text(value)));

    /// <summary>Prints the paths that the run spent on tactics, as a share of those of its configurations.</summary>
    private static void ReportSearchCost(DecisionState state)
    {
        var evidence = state.Evidence;
        var transferred = evidence.AttackCases.Where(result => result.Origin == AttackCaseOrigin.OtherConfiguration);
        var searched = evidence.TacticSearches.Sum(search => search.PathsSimulated)
            + transferred.Sum(result => 2L * result.Profit.Paths);
        var swept = state.Results.Sum(result =>
            result.Paths + result.StressCases.Sum(estimates => estimates.Select(e => (long)e.Paths).Append(0).Max()));
        if (searched > 0)
        {
            Console.WriteLine(FormattableString.Invariant(
                $"  the run's tactics took about {searched} paths, {(double)searched / swept:0 %} of the sweep"));
        }
    }

    private void Test(string path)
    {
        using var folder = RunFolder.OpenAsync(path, BuiltInComponents.Catalog).GetAwaiter().GetResult();
        Console.WriteLine(folder.Campaign.Name);
        var state = folder.Manifest.IsFinished ? StoredDecision.GetState(folder) : null;
        if (state?.Frontier.Recommendation is not { Action: not RecommendedAction.None } recommendation
            || state.Campaign.Limits.Count == 0)
        {
            Console.WriteLine("  skipped: the run is unfinished, has no limits or recommends no configuration");
            return;
        }

        var cell = recommendation.Cell;
        Console.WriteLine($"  {recommendation.Action}: {Describe(state, cell.Index)}");
        ReportSearchCost(state);
        var trial = new SurvivalTrial(state, cell, paths, (uint)seed);
        Report(state, cell.Index, trial.RunStressCases(caseCount));
        foreach (var search in trial.SearchTactics(tactics))
        {
            Report(search);
        }
    }

    private void Report(DecisionState state, long recommended, IReadOnlyList<CaseOutcome> outcomes)
    {
        var survived = outcomes.Count(outcome => outcome.Survivor == recommended);
        var survivable = outcomes.Count(outcome => outcome.Survivor is not null);
        _survived += survived;
        _survivable += survivable;
        Console.WriteLine($"  survives {survived} of {survivable} stress cases; "
            + $"no configuration survives {outcomes.Count - survivable} more");
        foreach (var (stressCase, survivor) in outcomes.Where(o => o.Survivor is { } cell && cell != recommended))
        {
            Console.WriteLine($"    fails: {stressCase.Name}\n      survived by: {Describe(state, survivor!.Value)}");
        }
    }

    private void Report(TacticSearchResult search)
    {
        var verdict = search.Best?.Verdict ?? Verdict.Pass;
        _attacks++;
        _breakingAttacks += verdict == Verdict.Fail ? 1 : 0;
        Console.WriteLine($"  {search.Attack}: {verdict} after {search.TacticsTried} tactics");
        if (search.Best is { Verdict: not Verdict.Pass } best)
        {
            var inputs = best.Tactic.Select(input => FormattableString.Invariant($"{input.Key}={input.Value:G6}"));
            var profit = QuantityFormat.Text(best.Profit.Value, Usd.Info);
            Console.WriteLine($"    profit {profit} with {string.Join(", ", inputs)}");
        }
    }

    /// <summary>Prints the totals, and returns true if they meet the targets.</summary>
    private bool Summarise()
    {
        var share = _survivable == 0 ? 0 : (double)_survived / _survivable;
        Console.WriteLine(FormattableString.Invariant($"""

            {caseCount} stress cases per run, {tactics} tactics per attack, {paths} paths, seed {seed}
            stress cases survived: {_survived} of {_survivable} ({share:0.0 %}; the target is {TargetShare:0 %})
            attacks with a tactic that breaks the recommendation: {_breakingAttacks} of {_attacks} (the target is 0)
            """));
        return share >= TargetShare && _breakingAttacks == 0;
    }
}
