using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>The figures that the page of a running campaign shows above its report.</summary>
internal static class InterimFigures
{
    /// <summary>Returns a heading and its lines for today's configuration, the proposal and the grid.</summary>
    /// <remarks>The grid has only its counts and its region, so that a phone has room for the report.</remarks>
    public static string[][] Describe(RunFolder run)
    {
        const string Heading = "The grid so far (the report below is updated less often):";
        var hasGrid = run.Campaign.Limits.Count > 0 && run.Grid.SweptAxes.Count > 1;
        string[] grid = hasGrid ? [Heading, .. GridText.ListLines(StoredRun.Analyse(run)).Take(1)] : [];
        var cells = run.Campaign.FirstCells.Select(cell => PreliminaryText.Describe(run, cell));
        return [.. cells.Append(grid).Where(lines => lines.Length > 1)];
    }
}
