using System.Globalization;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>One row in a table of limits.</summary>
/// <param name="Text">The limit as written in the campaign file.</param>
/// <param name="Value">The estimate in the cell.</param>
/// <param name="Interval">Its 95 % confidence interval.</param>
/// <param name="Verdict">The verdict of the limit in the cell.</param>
/// <param name="Passing">The number of cells that pass the limit.</param>
public sealed record LimitRow(string Text, string Value, string Interval, Verdict Verdict, int Passing);

/// <summary>Formats a <see cref="RunAssessment"/> as text for reports and the terminal.</summary>
public static class VerdictText
{
    /// <summary>The reason for <see cref="RunStatus.Incomplete"/> if a completed run has no usable evidence.</summary>
    public const string LostEvidence = "the evidence for the verdict is missing or damaged";

    /// <summary>Returns the status as a symbol and a word or two, such as "? Not tested".</summary>
    /// <param name="status">The status.</param>
    /// <param name="judgesProposal">True if it describes a proposal.</param>
    public static string Label(RunStatus status, bool judgesProposal = false) => status switch
    {
        RunStatus.Pass when judgesProposal => "\u2713 Adopt",
        RunStatus.Fail when judgesProposal => "\u2717 Do not adopt",
        RunStatus.Pass => "\u2713 Pass",
        RunStatus.Fail => "\u2717 Fail",
        RunStatus.Conditional => "? Conditional",
        RunStatus.Undecided => "? Undecided",
        RunStatus.NotTested => "? Not tested",
        RunStatus.Disputed => "? Disputed",
        RunStatus.NoLimits => "\u25cb No limits",
        _ => "? Incomplete",
    };

    /// <summary>Returns the status and the reason for it, for a run that is too large for a memo.</summary>
    /// <param name="assessment">The assessment of the run.</param>
    /// <param name="limitCount">The number of limits of the campaign.</param>
    public static string GetHeadline(RunAssessment assessment, int limitCount) =>
        $"{Label(assessment.Status, assessment.JudgesProposal)}: {GetReason(assessment, limitCount)}.";

    /// <summary>Returns "the limit", "both limits" or, for example, "all 3 limits".</summary>
    internal static string DescribeAllLimits(int count) => count switch
    {
        1 => "the limit",
        2 => "both limits",
        _ => Invariant($"all {count} limits"),
    };

    /// <summary>Returns the reason for <see cref="RunStatus.Disputed"/>.</summary>
    public static string DescribeDispute(long cells) => Invariant($"silos disagree on {cells:N0} of the results");

    /// <summary>States a result of <see cref="PathForecast"/> for a subject such as "the status".</summary>
    internal static string DescribePathsNeeded(int paths, string subject) => paths < PathForecast.MaxPaths
        ? Invariant($"About {paths} paths should decide {subject}.")
        : $"Deciding {subject} would take a million paths or more. Assume that there is no headroom.";

    /// <summary>Returns every limit with its estimate and verdict in one cell.</summary>
    public static IEnumerable<LimitRow> GetLimitRows(ReportData data, EvaluatedCell cell) =>
        data.Campaign.Limits.Select((limit, i) =>
        {
            var unit = data.Campaign.GetUnit(limit.Measure, limit.Statistic);
            var estimate = data.GetEstimate(cell.Index, limit.Measure, limit.Statistic)!.Value;
            var interval = Figures.FormatInterval(estimate, unit, [limit.Limit]);
            interval += ReportData.DescribePathCount(estimate, data.Results[cell.Index]) is { } paths
                ? $", {paths}"
                : "";
            var passing = data.Cells.Count(other => other.Limits[i].Verdict == Verdict.Pass);
            var value = Figures.Format(estimate.Value, unit, limit.Limit);
            return new LimitRow(limit.Text, value, interval, cell.Limits[i].Verdict, passing);
        });

    /// <summary>Returns a horizon that suffices for all assessed configurations, or null if the run's does.</summary>
    internal static string? FindNeededHorizon(RunAssessment assessment)
    {
        var findings = assessment.Findings.Where(
            finding => finding.Code is FindingCode.HorizonTooShort or FindingCode.AttackNotTested);
        return findings.Max(finding => finding.GetFigure("horizon")) is { } seconds
            ? Continuation.FormatHorizon(seconds)
            : null;
    }

    /// <summary>Returns, for example, "1 of 3 configurations passes; 2 hold so far".</summary>
    internal static string DescribeCounts(CellCounts counts, string noun)
    {
        var verb = counts.Passing == 1 ? "passes" : "pass";
        var notChecked = counts.NotChecked switch
        {
            0 => "",
            1 => "; 1 holds so far",
            var count => Invariant($"; {count} hold so far"),
        };
        return Invariant($"{counts.Passing} of {counts.Total} {noun} {verb}{notChecked}");
    }

    private static string GetReason(RunAssessment assessment, int limitCount)
    {
        var counts = assessment.Counts;
        var limits = DescribeAllLimits(limitCount);
        var tally = DescribeCounts(counts, "cells");
        var open = counts.Undecided + counts.NotChecked;
        return (assessment.Status, assessment.Current) switch
        {
            (RunStatus.Disputed, _) => DescribeDispute(counts.Disputed),
            (RunStatus.Incomplete, _) => DescribeIncomplete(counts),
            (RunStatus.Conditional, _) => "the limits are met at the stated values, but that rests on assumed inputs",
            (RunStatus.NoLimits, _) => "no limits are set, so nothing can fail",
            (RunStatus.Undecided, _) when TimeStepText.FindReason(assessment) is { } reason => reason,
            (RunStatus.NotTested, _) when assessment.Findings is [{ Code: FindingCode.ChangeNotTested } change, ..] =>
                $"the run does not test the change of {change.Subject ?? "any setting"}",
            (RunStatus.NotTested, _) when HiddenLossText.FindReason(assessment) is { } reason =>
                $"the limits are met, but {HiddenLossText.Summarise(reason)}",
            _ when assessment.JudgesProposal => $"the proposal {DescribeProposal(assessment, limits)}; {tally}",
            (_, RunStatus.Pass) => $"the current configuration passes; {tally}",
            (_, RunStatus.Fail) => $"the current configuration fails; {tally}",
            (_, RunStatus.Undecided) => $"the current configuration may fail; {tally}; {GetRemedy(assessment)}",
            (RunStatus.Pass or RunStatus.NotTested, _) => tally,
            (RunStatus.Undecided, _) => Invariant($"{open} of {counts.Total} cells may meet {limits}, ")
                + $"but not at 95 % confidence; {GetRemedy(assessment)}",
            _ => Invariant($"no cell of {counts.Total} meets {limits}") + DescribeStressCases(assessment),
        };
    }

    /// <summary>Returns the reason for <see cref="RunStatus.Incomplete"/>.</summary>
    internal static string DescribeIncomplete(CellCounts counts)
    {
        if (counts.Done < counts.Total)
        {
            return Invariant($"{counts.Done} of {counts.Total} configurations have a result");
        }

        return counts.Errors > 0
            ? Invariant($"{counts.Errors} of {counts.Total} configurations could not be computed")
            : "every configuration has a result, but the run has not finished";
    }

    private static string DescribeProposal(RunAssessment assessment, string limits) => assessment.Status switch
    {
        RunStatus.Pass => $"meets {limits} or lowers the risk",
        RunStatus.Fail => "breaches a limit",
        _ => $"may breach a limit; {GetRemedy(assessment)}",
    };

    private static string GetRemedy(RunAssessment assessment)
    {
        var withoutData = assessment.Findings.FirstOrDefault(
            finding => finding.Code == FindingCode.LimitUndecided && finding.GetFigure("value") is null);
        return withoutData is null
            ? "more paths are needed"
            : $"there is no data for {withoutData.Subject}, because the measured event did not occur on any path";
    }

    private static string DescribeStressCases(RunAssessment assessment) =>
        assessment.Findings.Any(finding => finding is
        {
            Code: FindingCode.StressCaseFailed, Severity: FindingSeverity.Error,
        })
            ? " in the required stress cases"
            : "";

    private static string Invariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
