using System.Globalization;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Pareto;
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
        RunStatus.Pass when judgesProposal => "\u2713 Proposal passes",
        RunStatus.Fail when judgesProposal => "\u2717 Proposal fails",
        RunStatus.Pass => "\u2713 Pass",
        RunStatus.Fail => "\u2717 Fail",
        RunStatus.Conditional => "? Conditional",
        RunStatus.Undecided => "? Undecided",
        RunStatus.NotTested => "? Not tested",
        RunStatus.Disputed => "? Disputed",
        RunStatus.NoLimits => "\u25cb No limits",
        _ => "? Incomplete",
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

    private static string Invariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
