using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Reporting.Comparisons;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Records;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Web.Pages;

/// <summary>One configuration of a run and its results, for comparison with another run.</summary>
/// <param name="Id">The id of the run.</param>
/// <param name="Columns">The meaning of the values in its results.</param>
/// <param name="Settings">Its settings.</param>
/// <param name="Headline">The first sentence of the report.</param>
/// <param name="Cell">The compared cell, or null if it has no result.</param>
internal sealed record ComparedRun(
    string Id, RunColumns Columns, KnownSettings Settings, string Headline, ComparedCell? Cell)
{
    /// <summary>The verdict of the cell, or null if it is not known.</summary>
    public BadgeView? Verdict { get; private init; }

    /// <summary>The limits of the cell.</summary>
    public IReadOnlyList<JudgedLimit> Limits { get; private init; } = [];

    /// <summary>The number of the cell, with its role if it is today's.</summary>
    public string CellName => $"{Cell?.Result.Cell}{(Cell?.Result.Cell == Columns.Sweep.Current ? " (today)" : "")}";

    /// <summary>True if the report chose another configuration than today's.</summary>
    public bool HasOtherChoice { get; private init; }

    /// <summary>Reads a run.</summary>
    /// <param name="record">The run.</param>
    /// <param name="takesChoice">True for the chosen configuration, and false for that of the command.</param>
    /// <exception cref="RunFolderException">The run is damaged.</exception>
    public static async Task<ComparedRun> ReadAsync(RunRecord record, bool takesChoice)
    {
        var views = new RunViews(record);
        var report = await views.FindReportAsync();
        var results = await RecordedResults.OpenAsync(record);
        var number = await (takesChoice ? views.FindChosenCellAsync() : views.FindDefaultCellAsync()) ?? -1;
        var cell = await results.FindAsync(number) is { Error: null } result
            ? new ComparedCell(results.Columns, result)
            : null;
        var headline = report?.Title ?? VerdictText.Label(record.Reason);
        var version = record.IsOfThisVersion ? "" : $" ({VerdictText.DescribeVersion(record.Manifest.Engine)})";
        var hasReason = (report?.ListReasons() ?? []).TryGetValue(number, out var reason);
        return new ComparedRun(record.Id, results.Columns, await views.GetSettingsAsync(), headline + version, cell)
        {
            Verdict = hasReason ? BadgeView.FromReason(reason) : null,
            HasOtherChoice = report?.ChosenCell is { } chosen && chosen != (results.Columns.Sweep.Current ?? chosen),
            Limits = cell is null ? [] : JudgedLimit.List(cell, report),
        };
    }
}
