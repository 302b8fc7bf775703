using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Comparisons;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Records;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Web.Pages;

/// <summary>The recommendation of a run and its results, for comparison with another run.</summary>
/// <param name="Id">The id of the run.</param>
/// <param name="Columns">The meaning of the values in its results.</param>
/// <param name="Settings">Its settings.</param>
/// <param name="Headline">The first sentence of the report.</param>
/// <param name="Cell">The recommended cell, or else the only cell of the run, or null if neither has a result.</param>
internal sealed record ComparedRun(
    string Id, RunColumns Columns, KnownSettings Settings, string Headline, ComparedCell? Cell)
{
    /// <summary>The verdict of the cell, or null if it is not known.</summary>
    public BadgeView? Verdict { get; private init; }

    /// <summary>The verdict of each limit in the cell's worst case. It is empty if they are not known.</summary>
    public IReadOnlyList<BadgeView> Limits { get; private init; } = [];

    /// <summary>Reads a run.</summary>
    /// <exception cref="RunFolderException">The run is damaged.</exception>
    public static async Task<ComparedRun> ReadAsync(RunRecord record)
    {
        var views = new RunViews(record);
        var report = await views.FindReportAsync();
        var results = await RecordedResults.OpenAsync(record);
        var number = report?.ChosenCell ?? (results.Columns.Grid.Count == 1 ? 0 : -1);
        var cell = await results.FindAsync(number) is { Error: null } result
            ? new ComparedCell(results.Columns, result)
            : null;
        var headline = report?.Title ?? VerdictText.Label(record.Reason);
        var version = record.IsOfThisVersion ? "" : $" ({VerdictText.DescribeVersion(record.Manifest.Engine)})";
        var run = new ComparedRun(record.Id, results.Columns, await views.GetSettingsAsync(), headline + version, cell);
        return report is null || !report.ListReasons().TryGetValue(number, out var reason) ? run : run with
        {
            Verdict = BadgeView.FromReason(reason),
            Limits = [.. report.ListMarks(number).Select(mark => CreateBadge(mark, reason))],
        };
    }

    /// <summary>Returns the verdict of a limit. One that is met is no pass while a check of its cell is open.</summary>
    private static BadgeView CreateBadge(Verdict? mark, StatusReason cell) => mark switch
    {
        Engine.Statistics.Verdict.Fail => BadgeView.FromReason(StatusReason.Breach),
        Engine.Statistics.Verdict.Pass when cell.GetStatus() is RunStatus.Pass or RunStatus.Fail =>
            BadgeView.FromReason(StatusReason.Checked),
        _ => BadgeView.FromReason(
            cell.GetStatus() is RunStatus.Pass or RunStatus.Fail ? StatusReason.Inconclusive : cell),
    };
}
