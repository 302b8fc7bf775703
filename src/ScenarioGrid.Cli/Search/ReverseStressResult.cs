using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Cli.Search;

/// <summary>What breaks one setting of a campaign.</summary>
/// <param name="Hardships">What may come harder.</param>
/// <param name="Expected">The setting in the scenario as written.</param>
/// <param name="Alone">Where each hardship alone breaks it; none where it is broken as written.</param>
/// <param name="Together">The nearest world that breaks it, of all mixtures.</param>
/// <param name="Words">Says it.</param>
public sealed record ReverseStressResult(
    IReadOnlyList<StressDirection> Hardships, StressEvaluation Expected, BreakingPoint?[] Alone,
    BreakingPoint? Together,
    ReverseStressText Words)
{
    /// <summary>The nearest world that breaks it, or null.</summary>
    public BreakingPoint? Nearest => Alone.Append(Together).OfType<BreakingPoint>().MinBy(p => p.Evaluation.Distance);

    /// <summary>Stress cases that could not be computed. The search has no information about them.</summary>
    public IReadOnlyList<StressEvaluation> FailedCases { get; init; } = [];

    /// <summary>True if a failed stress case is milder than the mildest one that is known to break the
    /// configuration.</summary>
    public bool IsIncomplete =>
        FailedCases.Any(failed => failed.Distance < (Nearest?.Evaluation.Distance ?? double.PositiveInfinity));

    /// <summary>The assessment of the configuration in the base case, and in the user-defined stress cases after
    /// <see cref="AssessRequiredCasesAsync"/>.</summary>
    public required RunAssessment Assessment { get; init; }

    /// <summary>The status of the assessment, unless the search itself is incomplete.</summary>
    public RunStatus Status => Assessment.Status.GivenProgress(isFinished: !IsIncomplete, disputedCells: 0);

    /// <summary>Returns the sentences that describe the result, with a warning if stress cases failed.</summary>
    /// <param name="subject">Name of the configuration, such as "Today's settings".</param>
    public IReadOnlyList<string> Describe(string subject)
    {
        List<string> sentences = [.. DescribeAssessment(), .. Words.Sentences(subject, Alone, Together)];
        if (FailedCases.Count == 0)
        {
            return sentences;
        }

        var mildest = FailedCases.MinBy(failed => failed.Distance)!;
        var warning = FormattableString.Invariant(
            $"{FailedCases.Count} stress cases could not be computed, the mildest at {mildest.Distance:0.##} times ")
            + $"the named stress: {mildest.Result.Error}";
        return IsIncomplete ? [$"Incomplete: {warning}", .. sentences] : [.. sentences, warning];
    }

    /// <summary>Searches for it.</summary>
    /// <param name="rounds">Runs campaigns.</param>
    /// <param name="campaign">The campaign.</param>
    /// <param name="settings">The setting, in the order of the sweep; null for the scenario as written.</param>
    /// <param name="stop">Stops.</param>
    /// <returns>Null where there is nothing to break, or nothing that could.</returns>
    public static async Task<ReverseStressResult?> OfAsync(
        SearchRounds rounds, Campaign campaign, double[]? settings, CancellationToken stop)
    {
        var hardships = StressDirection.FromCampaign(campaign);
        if (campaign.Limits.Count == 0 || hardships.Count == 0)
        {
            return null;
        }

        Campaign? tried = null;
        var failedCases = new List<StressEvaluation>();
        var search = new ReverseStressSearch([.. hardships.Select(h => h.MaxSeverity)], async (worlds, why) =>
        {
            tried = InWorlds(campaign, settings, [.. worlds.Select(w => WorldOf(campaign, hardships, w))]);
            var cases = await RunAsync(rounds, tried, worlds, why, stop);
            failedCases.AddRange(cases.Where(stressCase => stressCase.Result.Error is not null));
            return cases;
        });
        var expected = await search.EvaluateBaseCaseAsync();
        if (expected.Result.Error is { } error)
        {
            throw new CommandException(ExitCode.Failed, $"the base case could not be computed: {error}");
        }

        var baseCase = Assess(tried!, expected.Result);
        var alone = expected.ViolatesLimit ? [] : await search.SearchSingleAsync();
        var together = expected.ViolatesLimit || hardships.Count < 2 ? null : await search.SearchCombinedAsync(alone);
        var words = new ReverseStressText(campaign, tried!, hardships, expected);
        return new ReverseStressResult(hardships, expected, alone, together, words)
        {
            Assessment = baseCase,
            FailedCases = failedCases,
        };
    }

    /// <summary>Evaluates the configuration in the user-defined stress cases, so that it gets the status that
    /// <c>run</c> would give it. The search alone does not cover cases that cannot be scaled, such as a
    /// choice.</summary>
    /// <param name="rounds">Runs campaigns.</param>
    /// <param name="campaign">The campaign.</param>
    /// <param name="cell">The cell of the configuration; null for the scenario without its sweep.</param>
    /// <param name="stop">Cancels the evaluation.</param>
    public async Task<ReverseStressResult> AssessRequiredCasesAsync(
        SearchRounds rounds, Campaign campaign, long? cell, CancellationToken stop)
    {
        if (!campaign.StressCases.IsUserDefined || Assessment.Status == RunStatus.Fail)
        {
            return this;
        }

        var evaluated = cell is null ? SearchRounds.With(campaign, "sweep={}", "presets={}") : campaign;
        var results = await rounds.RunAsync(evaluated, [cell ?? 0], "the required stress cases", stop);
        return this with { Assessment = Assess(evaluated, results[0]) };
    }

    /// <summary>Value of every uncertainty that moves, as a campaign file says it.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="hardships">What may come harder.</param>
    /// <param name="shares">How hard each of them comes.</param>
    public static IEnumerable<string> WorldOf(
        Campaign campaign, IReadOnlyList<StressDirection> hardships, IReadOnlyList<double> shares) =>
        campaign.StressCases.Axes.Index().Where(a => hardships.Any(h => h.Steps[a.Index] != 0)).Select(a => Text(
            a.Item, campaign.StressCases.BaseValues[a.Index]
                + shares.Zip(hardships).Sum(h => h.First * h.Second.Steps[a.Index])));

    private static RunAssessment Assess(Campaign campaign, CellResult result)
    {
        var grid = new CellGrid(campaign.Sweep, campaign.Seed);
        var assessor = new RunAssessor(
            cellCount: 1, currentCell: null, cell => Frontier.EvaluateCell(campaign, grid, cell));
        assessor.Add(result);
        return assessor.Assess(isFinished: true, disputedCells: 0);
    }

    /// <summary>Returns a warning if the configuration is not known to pass.</summary>
    private IEnumerable<string> DescribeAssessment()
    {
        if (Assessment.Status == RunStatus.Fail && !Expected.ViolatesLimit)
        {
            yield return $"{VerdictText.Label(Assessment.Status)}: the configuration exceeds a limit in a stress case "
                + "under 'uncertainties'.";
        }

        if (Assessment.Status == RunStatus.Undecided)
        {
            yield return $"{VerdictText.Label(Assessment.Status)}: the paths do not show whether the configuration "
                + "meets its limits. Run more paths with --paths.";
        }

        foreach (var attack in Assessment.Findings.Where(finding => finding.Code == FindingCode.AttackNotTested))
        {
            yield return $"{VerdictText.Label(Assessment.Status)}: {attack.Subject} cannot work in this scenario. "
                + "'scenariogrid run' explains why.";
        }
    }

    /// <summary>A campaign that decides nothing: each world is a package, with the setting in it.</summary>
    private static Campaign InWorlds(Campaign campaign, double[]? settings, IEnumerable<string>[] worlds)
    {
        string[] design = [.. campaign.Sweep.Axes.Zip(settings ?? []).Select(s => Text(s.First, s.Second))];
        var packages = worlds.Select((w, i) => FormattableString.Invariant(
            $"w{i}: {{{string.Join(", ", design.Concat(w))}}}"));
        return SearchRounds.With(campaign, "objectives={}", "sweep={}", "uncertainties={}", "current=",
            $"presets={{{string.Join(", ", packages)}}}");
    }

    private static async Task<IReadOnlyList<StressEvaluation>> RunAsync(
        SearchRounds rounds, Campaign tried, IReadOnlyList<double[]> worlds, string why, CancellationToken stop)
    {
        long[] cells = [.. worlds.Select((_, i) => tried.Sweep.Presets[i].Cell)];
        var round = await rounds.RunAsync(tried, [.. cells.Distinct().Order()], why, stop);
        var results = round.ToDictionary(r => r.Cell);
        return [.. worlds.Select((w, i) => results[cells[i]] is { Error: null } result
            ? new StressEvaluation(w, result, StressCaseVerdict.Evaluate(tried, [.. tried.CriterionStatistics().Select(
                j => result.At(j.Measure, j.Statistic, tried.Statistics.Count))]))
            : new StressEvaluation(w, results[cells[i]], []))];
    }

    private static string Text(Axis axis, double value)
    {
        if (value is Quantity.None)
        {
            return $"{axis.Name}: {Quantity.NoneText}";
        }

        // What is at the end of its range must not be beyond it by the last digit.
        var (low, high) = axis.Setting is { } setting ? (setting.Low, setting.High) : (value, value);
        return $"{axis.Name}: \"" + (axis.Unit is null ? axis.Label(value) : QuantityFormat.Exact(
            Math.Clamp(axis.Setting is { IsInteger: true } ? Math.Round(value) : value, low, high), axis.Unit)) + "\"";
    }
}
