using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>
/// The opening sentences of every report: the recommended settings, their results compared with the nearest
/// alternatives, the stress test results and the caveats.
/// </summary>
public static class ExecutiveSummary
{
    private const int MaxAlternatives = 2;
    private const int MaxCasesNamed = 8;

    /// <summary>Returns the sentences of the summary.</summary>
    public static IReadOnlyList<string> GetSentences(ReportData data)
    {
        ArgumentNullException.ThrowIfNull(data);
        List<string> sentences = [.. TimeStepText.GetWarnings(data.Campaign, data.Assessment), GetFirstSentence(data)];
        if (data.Recommendation is { } choice)
        {
            sentences.Add(DescribeResults(data, choice));
            sentences.Add(DescribeStressTest(data, choice) + DescribeUnprovenCases(data, choice.Cell));
        }

        var caveats = FindingText.GetSentences(data, data.Assessment.Findings);
        var notes = TimeStepText.GetNotes(data.Campaign, data.Assessment);
        return [.. sentences, .. data.Outcome.ReverseStressNotes, .. caveats, .. notes];
    }

    /// <summary>Returns the sentence that states the recommended settings, or why there are none.</summary>
    public static string GetFirstSentence(ReportData data)
    {
        ArgumentNullException.ThrowIfNull(data);
        return data switch
        {
            { Outcome.DisputedCells: > 0 } =>
                "Do not act on this run until a third silo has resolved its disputed results.",
            { Recommendation: { } choice } => DescribeChoice(data, choice),
            { Cells.Count: 0 } => "No cell could be computed.",
            _ => "No objectives are set, so no configuration is recommended.",
        };
    }

    /// <summary>Lists the settings in which a cell differs from another, as in "the window at 15 minutes".</summary>
    public static string DescribeDifferences(ReportData data, EvaluatedCell cell, EvaluatedCell from)
    {
        ArgumentNullException.ThrowIfNull(data);
        ArgumentNullException.ThrowIfNull(cell);
        ArgumentNullException.ThrowIfNull(from);
        string Describe(int index)
        {
            var axis = data.Axes[index];
            var isAmbiguous = data.Axes.Count(other => other.Field == axis.Field) > 1;
            var name = isAmbiguous ? DescribeAxis(axis) : DescribeField(axis);
            return $"{name} at {FormatValue(axis, cell.Settings[index])}";
        }

        return Prose.List(
            Enumerable.Range(0, data.Axes.Count).Where(a => cell.Settings[a] != from.Settings[a]).Select(Describe));
    }

    /// <summary>Identifies a cell by its differences from another, as in "with the window at 30 minutes".</summary>
    public static string DescribeCell(ReportData data, EvaluatedCell cell, EvaluatedCell from)
    {
        var differences = DescribeDifferences(data, cell, from);
        var prefix = data.Campaign.Current == cell.Index ? "in the current configuration, " : "";
        return data.Campaign.Sweep.GetPresetLabel(cell.Index) is { } preset
            ? $"{prefix}with {preset} ({differences})"
            : $"{prefix}with {differences}";
    }

    /// <summary>Describes a stress case by the value that it changes, or else by its name.</summary>
    public static string DescribeStressCase(ReportData data, string name)
    {
        ArgumentNullException.ThrowIfNull(data);
        var cases = data.Campaign.StressCases;
        return cases.IsUserDefined
            && cases.All.FirstOrDefault(c => c.Name == name) is { Uncertainty: >= 0, Settings: { } settings } stressCase
            && cases.Axes[stressCase.Uncertainty] is { Target: not AxisTarget.Substitute } axis
            ? $"{DescribeAxis(axis)} at {FormatValue(axis, settings[stressCase.Uncertainty])}"
            : name;
    }

    private static string DescribeChoice(ReportData data, Recommendation choice)
    {
        var settings = ListSettings(data, choice.Cell, "at");
        var preset = data.Campaign.Sweep.GetPresetLabel(choice.Cell.Index);
        var isUndecided = choice.Cell.Verdict == Verdict.Undecided;
        if (settings.Length == 0 && choice.Passes)
        {
            return preset is null ? "Keep the scenario's settings." : $"Use {preset}, which changes no setting.";
        }

        if (settings.Length == 0 && data.Cells.Count == 1)
        {
            return $"The scenario's settings {(isUndecided ? "may" : "do not")} meet {DescribeRequirement(data)}.";
        }

        var sentenceEnd = (preset is null ? "" : $", {preset},")
            + $" has {(settings.Length == 0 ? "the scenario's settings" : settings)}.";
        if (data.Outcome.IsInProgress)
        {
            return $"The best configuration so far{sentenceEnd}";
        }

        if (!choice.Passes)
        {
            var requirement = DescribeRequirement(data);
            return isUndecided
                ? $"No configuration meets {requirement} at 95 % confidence yet. The most likely one{sentenceEnd}"
                : $"No configuration that was tested meets {requirement}. The closest one{sentenceEnd}";
        }

        if (data.Campaign.Current == choice.Cell.Index)
        {
            return $"Keep the current configuration{(preset is null ? "" : $", {preset}")}: {settings}.";
        }

        var changes = ListSettings(data, choice.Cell, "to");
        return preset is null ? $"Set {changes}." : $"Use {preset}: set {changes}.";
    }

    private static string DescribeResults(ReportData data, Recommendation choice)
    {
        var campaign = data.Campaign;
        var results = campaign.Objectives.Select((objective, i) =>
            $"{data.ObjectiveLabels[i]} {GetVerb(data, objective.Measure, i)} {FormatResult(data, choice.Cell, i)}");
        var basis = campaign.StressCases.IsUserDefined ? "Averaged over all cases" : "In this configuration";
        List<string> sentences = [$"{basis}, {Prose.List(results)}."];
        sentences.AddRange(SelectAlternatives(data, choice).Select((o, n) => DescribeAlternative(data, choice, o, n)));

        bool IsLoss(ObjectiveSpec objective) =>
            campaign.Measures[objective.Measure].Port.DisplayName.StartsWith("loss", StringComparison.Ordinal);
        if (campaign.Objectives.Zip(choice.Cell.Means).Any(o => IsLoss(o.First) && o.Second.Value < 0))
        {
            sentences.Add("A negative loss is a gain.");
        }

        return string.Join(' ', sentences);
    }

    private static string DescribeAlternative(ReportData data, Recommendation choice, RunnerUp other, int position)
    {
        var campaign = data.Campaign;
        var cell = other.Cell;

        // Directly after the current configuration, a list of settings would be read as a change to that one.
        var followsCurrent = position > 0 && campaign.Current is { } current && current != choice.Cell.Index;
        var prefix = followsCurrent && !data.NamedCells.Contains(cell) ? "as chosen but " : "";
        var sentence = $"{prefix}{DescribeCell(data, cell, choice.Cell)}, {DescribeChanges(data, other)}"
            + DescribeFailures(data, choice, cell);
        var currentPasses = choice.Passes && cell.Passes && cell.Index == campaign.Current && cell.Limits.Length > 0;
        return $"{Prose.Capitalise(sentence)}." + (currentPasses ? $" It also meets {DescribeRequirement(data)}." : "");
    }

    /// <summary>Returns "are" if the label of an objective starts with a plural noun, and otherwise "is".</summary>
    private static string GetVerb(ReportData data, int measure, int objective)
    {
        var name = data.Campaign.Measures[measure].Port.DisplayName;
        var noun = name.Split([" of ", " to ", " on ", " by ", " in "], StringSplitOptions.None)[0];
        var isPlural = noun.EndsWith('s') && !noun.EndsWith("ss", StringComparison.Ordinal);
        return isPlural && data.ObjectiveLabels[objective].StartsWith(name, StringComparison.Ordinal) ? "are" : "is";
    }

    /// <summary>Formats the value of an objective. A mean over several cases is followed by the worst case.</summary>
    private static string FormatResult(ReportData data, EvaluatedCell cell, int index)
    {
        var objective = data.Campaign.Objectives[index];
        var unit = data.Campaign.GetUnit(objective.Measure, objective.Statistic);
        var mean = QuantityFormatter.Format(cell.Means[index].Value, unit);
        var values = cell.StressCases.Select(c => c.Objectives[index].Value).Append(cell.Objectives[index].Value);
        var worst = QuantityFormatter.Format(objective.Maximise ? values.Min() : values.Max(), unit);
        var isMean = !ReferenceEquals(cell.Means, cell.Objectives);
        var isInStressCase = cell.StressCases.Any(
            c => QuantityFormatter.Format(c.Objectives[index].Value, unit) == worst);
        var worstCase = isInStressCase ? "the worst stress case" : "the base case";
        return isMean && worst != mean ? $"{mean} ({worst} in {worstCase})" : mean;
    }

    /// <summary>
    /// Selects the cells to mention: the current configuration and presets, then runners-up, then neighbours, which
    /// differ from the recommendation by one level of one parameter. Unnamed cells that do not differ significantly
    /// from the recommendation come last.
    /// </summary>
    private static IEnumerable<RunnerUp> SelectAlternatives(ReportData data, Recommendation choice)
    {
        var namedCells = data.NamedAlternatives.Select(o => o.Cell).ToList();
        bool IsEquivalent(RunnerUp other) => !namedCells.Contains(other.Cell)
            && other.Cell.Passes == choice.Passes
            && other.Changes.All(c => c.Change == Change.NotSignificant);

        var cells = namedCells.Concat(choice.RunnersUp.Select(r => r.Cell))
            .Concat(choice.Steps.Select(s => s.Neighbour));
        return cells.DistinctBy(c => c.Index).Select(c => data.Compare(choice.Cell, c))
            .OrderBy(IsEquivalent).Take(MaxAlternatives);
    }

    /// <summary>
    /// Describes the objectives that an alternative worsens most and improves most, in relative terms.
    /// </summary>
    private static string DescribeChanges(ReportData data, RunnerUp other)
    {
        var campaign = data.Campaign;
        string Describe(ObjectiveChange change, ObjectiveSpec objective)
        {
            var unit = campaign.GetUnit(objective.Measure, objective.Statistic);
            var value = QuantityFormatter.FormatPair(change.From, change.To, unit).To;
            return $"{MeasureLabels.Get(campaign, objective.Measure, objective.Statistic)} is {value}";
        }

        IEnumerable<string> DescribeLargest(Change kind) => other.Changes.Zip(campaign.Objectives)
            .Where(c => c.First.Change == kind)
            .OrderByDescending(c => Math.Abs(c.First.Relative))
            .Take(1)
            .Select(c => Describe(c.First, c.Second));

        string[] changes = [.. DescribeLargest(Change.Worse), .. DescribeLargest(Change.Better)];
        var basis = other.Cell.StressCases.Count == other.Chosen.StressCases.Count ? "" : " in the base case";
        if (changes.Length > 0)
        {
            return string.Join(" but ", changes) + basis;
        }

        return other.Changes.Any(RecommendationText.IsUntested)
            ? "there are too few paths to test every objective for a change"
            : "no objective changes significantly";
    }

    /// <summary>Describes, in parentheses, the limit or stress case that an alternative fails.</summary>
    private static string DescribeFailures(ReportData data, Recommendation choice, EvaluatedCell other)
    {
        var campaign = data.Campaign;
        var failures = FailsBaseCase(choice.Cell) ? 0 : other.Limits.Count(t => t.Verdict == Verdict.Fail);
        if (failures > 0)
        {
            var more = failures == 1 ? "" : $", and it fails {Prose.Count(failures - 1, "more limit")}";
            return $" ({DescribeViolation(campaign, other.Limits)}{more})";
        }

        var failsStressCase = choice.Passes && campaign.StressCases.IsUserDefined && !other.Passes;
        return failsStressCase && other.StressCases.FirstOrDefault(c => c.Fails) is { } failed
            ? $" (but with {DescribeStressCase(data, failed.Name)}, {DescribeViolation(campaign, failed.Limits)})"
            : "";
    }

    /// <summary>
    /// Notes the default stress cases that count as passed because no estimate violates a limit, although their paths
    /// are too few to confirm every limit.
    /// </summary>
    private static string DescribeUnprovenCases(ReportData data, EvaluatedCell cell)
    {
        var count = cell.StressCases.Count(
            c => c.IsAccepted && !c.IsInconclusive && c.Limits.Any(t => t.Verdict != Verdict.Pass));
        var paths = data.Campaign.StressCases.GetPathCount(data.Campaign.Paths);
        return count > 0 && cell.Passes
            ? $" In {count} of these stress cases, {paths} paths are too few to confirm the limits at 95 % confidence. "
                + "List the cases that must be confirmed under 'uncertainties'."
            : "";
    }

    private static string DescribeStressTest(ReportData data, Recommendation choice)
    {
        var cell = choice.Cell;
        if (cell.Limits.Length == 0)
        {
            return "No limits are set, so no stress cases were evaluated.";
        }

        if (FailsBaseCase(cell))
        {
            return $"It fails the base case: {DescribeViolation(data.Campaign, cell.Limits)}.";
        }

        if (cell.Limits.Any(t => t.Verdict != Verdict.Pass) && !cell.StressCases.Any(c => c.Fails))
        {
            return $"More paths are needed for a verdict: {DescribeViolation(data.Campaign, cell.Limits)}.";
        }

        if (cell.StressCases.Count == 0)
        {
            return "No stress cases were evaluated.";
        }

        var lessRobust = SelectAlternatives(data, choice).Select(o => o.Cell)
            .FirstOrDefault(c => c.Passes && c.PassedCaseCount < cell.PassedCaseCount);
        var contrast = lessRobust?.StressCases.FirstOrDefault(c => c.Fails) is { } failed
            ? $" The alternative with {DescribeDifferences(data, lessRobust, cell)} "
                + $"fails with {DescribeStressCase(data, failed.Name)}."
            : "";
        return DescribeStressCases(data, cell) + contrast;
    }

    private static string DescribeStressCases(ReportData data, EvaluatedCell cell)
    {
        static double GetMargin(StressCaseResult result) => result.Limits.Min(t => t.Margin);
        string Describe(StressCaseResult result) =>
            $"{DescribeStressCase(data, result.Name)}, {DescribeViolation(data.Campaign, result.Limits)}.";

        var passedCases = $"The configuration passes {RecommendationText.DescribePassedCases(cell)}";
        var failed = cell.StressCases.Where(c => c.Fails).ToList();
        if (failed.MinBy(GetMargin) is { } worst)
        {
            var worstText = worst == failed[0] ? "" : $" In the worst stress case, with {Describe(worst)}";
            return $"{passedCases}. With {Describe(failed[0])}{worstText}";
        }

        if (cell.StressCases.Where(c => c.IsInconclusive).MinBy(GetMargin) is { } undecided)
        {
            var paths = data.Campaign.StressCases.GetPathCount(data.Campaign.Paths);
            return $"{passedCases} after {paths} paths. With {Describe(undecided)}";
        }

        var names = cell.StressCases.Take(MaxCasesNamed).Select(c => DescribeStressCase(data, c.Name)).ToList();
        var unnamed = cell.StressCases.Count - names.Count;
        return $"{passedCases}: {Prose.List(unnamed > 0 ? names.Append($"{unnamed} more") : names)}.";
    }

    /// <summary>
    /// Describes the limit with the least headroom among those that are not clearly met, as in "VaR 99 of bad debt is
    /// 12M USD, above the limit of 8M USD".
    /// </summary>
    internal static string DescribeViolation(Campaign campaign, IReadOnlyList<LimitVerdict> verdicts)
    {
        var (i, worst) = verdicts.Index().Where(t => t.Item.Verdict != Verdict.Pass || t.Item.Margin < 0)
            .MinBy(t => t.Item.Margin);
        var limit = campaign.Limits[i];
        if (!worst.HasData)
        {
            return $"there is no data on {MeasureLabels.Get(campaign, limit.Measure)}";
        }

        var unit = campaign.GetUnit(limit.Measure, limit.Statistic);
        var isUpperLimit = limit.Sign[0] == '<';

        // The margin is the headroom relative to the size of the limit, so the estimate can be recovered from it.
        var headroom = worst.Margin * (limit.Limit == 0 ? 1 : Math.Abs(limit.Limit));
        var estimate = limit.Limit + (isUpperLimit ? -headroom : headroom);
        var (value, bound) = QuantityFormatter.FormatPair(estimate, limit.Limit, unit);
        var result = $"{MeasureLabels.Get(campaign, limit.Measure, limit.Statistic)} is {value}";
        var side = isUpperLimit ? "above" : "below";
        return worst.Margin < 0
            ? $"{result}, {side} the limit of {bound}"
            : $"{result}, within the limit of {bound}, but there are too few paths to confirm this at 95 % confidence";
    }

    private static bool FailsBaseCase(EvaluatedCell cell) => Array.Exists(cell.Limits, t => t.Verdict == Verdict.Fail);

    private static string DescribeRequirement(ReportData data) =>
        RecommendationText.DescribeAllLimits(data.Campaign.Limits.Count) + data.Campaign.StressCases switch
        {
            { IsUserDefined: false } => "",
            { MinPassShare: < 1 } => " in the required share of stress cases",
            _ => " in every stress case",
        };

    /// <summary>
    /// Lists the settings of a cell, as in "the threshold of bridge to 12 and the daily limit to 10M USD". Consecutive
    /// settings of one instance name it only once.
    /// </summary>
    private static string ListSettings(ReportData data, EvaluatedCell cell, string preposition)
    {
        var phrases = new List<string>();
        Axis? previous = null;
        foreach (var (index, axis) in data.Axes.Index().Where(a => IsListed(data, a.Item, a.Index, cell)))
        {
            var name = axis.Owner switch
            {
                var owner when owner == (previous?.Name ?? "") => $"its {DisplayNames.FromIdentifier(axis.Field)}",
                var owner when owner == previous?.Owner => DescribeField(axis),
                _ => DescribeAxis(axis),
            };
            phrases.Add($"{name} {preposition} {FormatValue(axis, cell.Settings[index])}");
            previous = axis;
        }

        return Prose.List(phrases);
    }

    /// <summary>
    /// Returns true if a parameter is swept, or if the cell or the current configuration changes it from the scenario's
    /// value.
    /// </summary>
    private static bool IsListed(ReportData data, Axis axis, int position, EvaluatedCell cell) => axis.IsSwept
        || cell.Settings[position] != axis.Value(0)
        || (data.Campaign.Current is { } index && data.FindCell(index) is { } current
            && current.Settings[position] != axis.Value(0));

    /// <summary>Describes a parameter, as in "the window of twap".</summary>
    public static string DescribeAxis(Axis axis) => axis.Target == AxisTarget.Correlation
        ? $"the correlation of {axis.Field.Replace(".", " and ", StringComparison.Ordinal)}"
        : $"{DescribeField(axis)} of {string.Join(" of ", axis.Owner.Split('.').Reverse())}";

    private static string DescribeField(Axis axis) => $"the {DisplayNames.FromIdentifier(axis.Field)}";

    /// <summary>Formats a value of a parameter. Durations are spelled out, as in "15 minutes".</summary>
    public static string FormatValue(Axis axis, double value) => axis.Unit?.Symbol == "s" && double.IsFinite(value)
        ? QuantityFormatter.FormatDuration(value)
        : axis.Label(value);
}
