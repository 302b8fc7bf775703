using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Records;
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

    /// <summary>The limits of the cell.</summary>
    public IReadOnlyList<JudgedLimit> Limits { get; private init; } = [];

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
        var hasReason = (report?.ListReasons() ?? []).TryGetValue(number, out var reason);
        return new ComparedRun(record.Id, results.Columns, await views.GetSettingsAsync(), headline + version, cell)
        {
            Verdict = hasReason ? BadgeView.FromReason(reason) : null,
            Limits = cell is null ? [] : JudgedLimit.List(cell, report),
        };
    }
}
