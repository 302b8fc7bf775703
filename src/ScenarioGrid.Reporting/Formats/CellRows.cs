using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>The settings and statistics of cells as rows, for <c>cells.csv</c> and the <c>export</c> command.</summary>
/// <param name="campaign">The campaign.</param>
/// <param name="grid">The cells.</param>
public sealed class CellRows(Campaign campaign, CellGrid grid)
{
    private static readonly string[] EstimateSuffixes = ["", ".ciLow", ".ciHigh", ".se"];

    private readonly ResultTable _table = new(campaign, grid);

    /// <summary>Returns the CSV headings, with the names of the campaign file and their units.</summary>
    /// <remarks>They are in the order of <see cref="ResultTable.Columns"/>, which has the names for SQL.</remarks>
    public IReadOnlyList<string> GetHeadings()
    {
        var settings = grid.Axes.Select(axis => AppendUnit(axis.Name, axis.Unit?.Symbol));
        var estimates =
            from measure in campaign.Measures.Index()
            from statistic in campaign.Statistics
            let unit = campaign.GetUnit(measure.Index, statistic).Symbol
            from suffix in EstimateSuffixes
            select AppendUnit($"{measure.Item.Name}.{statistic}{suffix}", unit);
        var pathCounts = campaign.Measures.Where(m => m.Port.CanBeUndefined).Select(m => $"{m.Name}.paths");
        return ["cell", .. settings, "paths", "error", .. estimates, .. pathCounts];
    }

    /// <summary>Returns one value per column. Numbers are in base units, and alternatives have their names.</summary>
    public IReadOnlyList<object?> GetValues(CellResult result)
    {
        var settings = grid.Axes.Zip(grid.Settings(result.Cell), GetSetting);
        return [result.Cell, .. settings, result.Paths, result.Error ?? "", .. _table.GetValues(result)];
    }

    private static string AppendUnit(string name, string? unit) =>
        string.IsNullOrEmpty(unit) ? name : $"{name} [{unit}]";

    private static object? GetSetting(Axis axis, double value) =>
        axis is { Unit: null, Setting: null } ? axis.FormatValue(value) : CellValues.Setting(axis, value).Value;
}
