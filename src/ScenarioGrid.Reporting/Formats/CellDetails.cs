using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>The end of the terminal's details: the measures of a run without objectives, and the failed cells.
/// </summary>
public static class CellDetails
{
    private const int MaxFailedCells = 5;
    private const int MaxMeasureTables = 3;

    /// <summary>Formats the settings of a cell: "twap.window = 30m, vaults.liquidationThreshold = 83 %".</summary>
    public static string FormatSettings(CellGrid grid, double[] settings) => grid.Axes.Count == 0
        ? "nothing is swept"
        : string.Join(", ", grid.Axes.Select((a, i) => $"{a.Name} = {a.FormatValue(settings[i])}"));

    internal static IEnumerable<ScreenPart> List(RunOutcome outcome) =>
    [
        .. outcome.Campaign.Objectives.Count == 0 ? ListMeasures(outcome) : [],
        .. outcome.Frontier.Failed.Take(MaxFailedCells).SelectMany(failed => DescribeFailure(outcome, failed)),
        .. CountOmitted("Failed configurations", outcome.Assessment.Counts.Errors - MaxFailedCells),
    ];

    /// <summary>Returns the error and the settings of a failed cell, and the command that replays it.</summary>
    private static ScreenPart[] DescribeFailure(RunOutcome outcome, CellResult failed) =>
    [
        new() { Label = "", Text = StyledText.Red($"configuration {failed.Cell} failed: ") + failed.Error! },
        ScreenPart.From($"  {FormatSettings(outcome.Grid, outcome.Grid.Settings(failed.Cell))}; replay: "
            + $"scenariogrid trace {outcome.Provenance.Run} --cell {failed.Cell}"),
    ];

    private static List<ScreenPart> ListMeasures(RunOutcome outcome)
    {
        var campaign = outcome.Campaign;
        var reported = outcome.Frontier.FindReported(campaign.Current)?.Index;
        var reportedFirst = outcome.Results.Where(r => r.Error is null).OrderBy(r => r.Cell != reported);
        var parts = new List<ScreenPart>();
        foreach (var result in reportedFirst.Take(MaxMeasureTables).OrderBy(r => r.Cell))
        {
            IEnumerable<string> FormatStatistics(int measure) => campaign.Statistics.Select((statistic, index) =>
                Figures.Format(
                    result.At(measure, index, campaign.Statistics.Count).Value, campaign.GetUnit(measure, statistic),
                    Figures.GetLimits(campaign, measure, statistic)));

            var rows = campaign.Measures.Select((m, i) => (IReadOnlyList<TextValue>)[m.Name, .. FormatStatistics(i)]);
            parts.AddRange(ScreenPart.From(""), ScreenPart.From($"configuration {result.Cell}"));
            parts.Add(new ScreenPart { Table = TextTable.FromValues(["MEASURE", .. campaign.Statistics], rows) });
        }

        var counts = outcome.Assessment.Counts;
        return [.. parts, .. CountOmitted("Configurations", counts.Done - counts.Errors - MaxMeasureTables)];
    }

    private static ScreenPart[] CountOmitted(string what, long count) => count <= 0 ? [] :
        [ScreenPart.From(FormattableString.Invariant($"{what} not shown: {count:N0}; use --output csv to list all."))];
}
