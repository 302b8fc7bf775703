using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Convergence;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The sentences and tables that describe the check of the time step.</summary>
public static class TimeStepText
{
    /// <summary>
    /// Returns the sentences that open a report if its results depend on the time step or could not be checked.
    /// </summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="assessment">The assessment of its run.</param>
    /// <param name="other">The name of a checked configuration that is not the current one, or null.</param>
    public static IEnumerable<Note> GetWarnings(Campaign campaign, RunAssessment assessment, string? other = null)
    {
        if (assessment.TimeStep is not { } check)
        {
            yield break;
        }

        if (check.Cases.FirstOrDefault(c => c.Error is not null) is { } failed)
        {
            yield return $"The time step could not be checked in {DescribeCase(campaign, failed, other)}. "
                + $"{Prose.Capitalise(failed.Error!)}.";
        }

        var verdicts = check.Cases.SelectMany(c => DescribeChangedVerdicts(campaign, c, other));
        var means = check.Cases.SelectMany(c => DescribeChangedMeans(campaign, c, other));
        if (verdicts.Concat(means).ToList() is [var first, .. var others])
        {
            var subject = others.Count == 0 ? "One result changes" : $"{others.Count + 1} results change";
            yield return new Note(
                $"{subject} at {DescribeStep(campaign, check)}. {first}",
                $"Run the campaign again with {GetAdvice(campaign, check)}.");
        }
    }

    /// <summary>Returns the sentences that state how the time step was checked and what remains open.</summary>
    public static IEnumerable<string> GetNotes(Campaign campaign, RunAssessment assessment)
    {
        if (assessment.TimeStep is not { } check || check.Cases.Any(c => c.Error is not null))
        {
            yield break;
        }

        if (check.Cases.Count == 0)
        {
            yield return "No tick is longer than one block, so the time step needs no check.";
            yield break;
        }

        var result = HasDifference(campaign, assessment) ? "" : " There is no material difference.";
        yield return FormattableString.Invariant($"The time step was checked on {check.Paths} paths at ")
            + $"{DescribeStep(campaign, check)}.{result}";
        foreach (var note in GetUnresolved(campaign, assessment))
        {
            yield return note.ToString();
        }
    }

    /// <summary>Returns true if any result may differ at the shorter tick.</summary>
    internal static bool HasDifference(Campaign campaign, RunAssessment assessment) =>
        GetWarnings(campaign, assessment).Concat(GetUnresolved(campaign, assessment)).Any()
        || assessment.Findings.Any(finding => finding.Code == FindingCode.TimeStepChangesTactic);

    /// <summary>Returns a note if a shorter tick may change a verdict, although the check cannot show it.</summary>
    private static IEnumerable<Note> GetUnresolved(Campaign campaign, RunAssessment assessment) =>
        assessment.Findings.Where(finding => finding.Code == FindingCode.TimeStepUnresolved).Take(1).Select(finding =>
            new Note(
                $"At a shorter tick, the paths move towards violating {finding.Subject}, but within sampling error.",
                $"To confirm the verdict, run the campaign with {GetAdvice(campaign, assessment.TimeStep!)}."));

    /// <summary>Returns a table of the means on both grids for every case that was compared.</summary>
    internal static IEnumerable<TextTable> GetTables(Campaign campaign, RunAssessment assessment) =>
        (assessment.TimeStep?.Cases ?? [])
        .Where(result => result.Means.Count > 0)
        .Select(result => CreateTable(campaign, Prose.Capitalise(DescribeCase(campaign, result)), result.Means));

    /// <summary>Returns a table of the means on both grids.</summary>
    private static TextTable CreateTable(Campaign campaign, string caption, IEnumerable<MeanComparison> means)
    {
        string[] CreateRow(MeanComparison mean)
        {
            var unit = GetUnit(campaign, mean);
            double[] values = [mean.Coarse, mean.Fine, mean.StandardError, mean.Tolerance];
            var amounts = values.Select(value => Figures.FormatPrecise(value, unit));
            return [mean.Measure, .. amounts, mean.IsMaterial ? "DIFFERS" : "within tolerance"];
        }

        string[] headings = ["mean of", "own grid", "finer grid", "standard error", "tolerance", "result"];
        return new TextTable(caption, headings, [.. means.Select(CreateRow)]);
    }

    /// <summary>Returns the reason why the check makes a run undecided, or null if it does not.</summary>
    internal static string? FindReason(RunAssessment assessment)
    {
        bool HasError(FindingCode code) =>
            assessment.Findings.Any(finding => finding.Code == code && finding.Severity == FindingSeverity.Error);

        if (HasError(FindingCode.TimeStepChangesVerdict) || HasError(FindingCode.TimeStepChangesTactic))
        {
            return "the verdict of a limit changes at a shorter time step";
        }

        if (HasError(FindingCode.TimeStepUnresolved))
        {
            return "a shorter time step may breach a limit";
        }

        return HasError(FindingCode.TimeStepNotChecked) ? "the time step could not be checked" : null;
    }

    private static IEnumerable<string> DescribeChangedVerdicts(Campaign campaign, CheckedCase result, string? other)
    {
        foreach (var (limit, comparison) in campaign.Limits.Zip(result.Limits))
        {
            if (comparison.FineVerdict != comparison.Verdict)
            {
                var unit = campaign.GetUnit(limit.Measure, limit.Statistic);
                var value = Figures.Format(comparison.Value, unit, limit.Limit);
                var fineValue = Figures.Format(comparison.FineValue, unit, limit.Limit);
                var verb = comparison.FineVerdict switch
                {
                    Verdict.Pass => "passes",
                    Verdict.Fail => "fails",
                    _ => "is undecided",
                };
                var label = MeasureLabels.Get(campaign, limit.Measure);
                yield return $"There, the limit on {label} {verb} in {DescribeCase(campaign, result, other)}. "
                    + $"The value is about {fineValue} instead of {value}.";
            }
        }
    }

    private static IEnumerable<string> DescribeChangedMeans(Campaign campaign, CheckedCase result, string? other) =>
        result.Means.Where(mean => mean.IsMaterial).Select(mean =>
        {
            var (coarse, fine) = Figures.FormatPair(mean.Coarse, mean.Fine, GetUnit(campaign, mean));
            var label = MeasureLabels.Get(campaign, campaign.IndexOfMeasure(mean.Measure), "mean");
            return $"{Prose.Capitalise(label)} is {fine} instead of {coarse} "
                + $"in {DescribeCase(campaign, result, other)}.";
        });

    private static string NameCell(Campaign campaign, long cell, string? other) => cell switch
    {
        _ when cell == campaign.Current => "the current configuration",
        _ when cell == campaign.Proposal => "the proposal",
        _ => other ?? "the selected configuration",
    };

    private static string DescribeCase(Campaign campaign, CheckedCase result, string? other = null) =>
        NameCell(campaign, result.Cell, other)
        + (result.StressCase is { } name
            ? $" under {StressCaseText.GetPhrase(campaign, name)}"
            : "");

    private static string DescribeStep(Campaign campaign, TimeStepCheck check)
    {
        var tick = Prose.Duration(check.Tick);
        if (FineGrids.IsOneBlock(campaign, check.Tick))
        {
            return $"a tick of {tick} (one block)";
        }

        var stressTick = Prose.Duration(check.StressTick);
        return $"a tick of {tick}{(stressTick == tick ? "" : $", down to {stressTick}")} (the finest affordable)";
    }

    /// <summary>Returns the settings that give a run at least the resolution of the check.</summary>
    internal static string GetAdvice(Campaign campaign, TimeStepCheck check)
    {
        var advice = $"scenario.tick: {FormatSetting(check.Tick)}";
        var shortest = campaign.Grid.ShortestTick;
        var hasLongStressTick = campaign.StressTick > check.Tick
            || (!FineGrids.IsOneBlock(campaign, shortest) && shortest < campaign.Grid.BaseTick);
        return hasLongStressTick ? $"{advice} and scenario.stressTick: {FormatSetting(check.StressTick)}" : advice;
    }

    /// <summary>Formats a duration as in a campaign file, without rounding, so that it divides the horizon.</summary>
    private static string FormatSetting(double seconds)
    {
        (double Seconds, string Suffix)[] units = [(86_400, "d"), (3600, "h"), (60, "m")];
        var (factor, suffix) = units.FirstOrDefault(unit => seconds % unit.Seconds == 0, (1, "s"));
        return FormattableString.Invariant($"{seconds / factor:R}{suffix}");
    }

    private static UnitInfo GetUnit(Campaign campaign, MeanComparison mean) =>
        campaign.GetUnit(campaign.IndexOfMeasure(mean.Measure), "mean");
}
