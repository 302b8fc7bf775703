using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>The settings and statistics of cells as rows, for <c>cells.csv</c> and the <c>export</c> command.</summary>
/// <param name="columns">The columns of the run.</param>
public sealed class CellRows(RunColumns columns)
{
    private static readonly string[] EstimateSuffixes = ["", ".ciLow", ".ciHigh", ".se"];

    /// <summary>The same columns with their names for SQL.</summary>
    public ResultTable Table { get; } = new(columns);

    /// <summary>Returns the CSV headings, with the names of the campaign file and their units.</summary>
    /// <remarks>They are in the order of <see cref="ResultTable.Columns"/>.</remarks>
    public IReadOnlyList<string> GetHeadings()
    {
        var settings = columns.Sweep.Settings.Select(setting => AppendUnit(setting.Name, setting.Unit?.Symbol));
        var estimates =
            from measure in columns.Measures
            from statistic in columns.Statistics
            let unit = columns.GetUnit(measure.Name, statistic).Symbol
            from suffix in EstimateSuffixes
            select AppendUnit($"{measure.Name}.{statistic}{suffix}", unit);
        var pathCounts = columns.Measures.Where(m => m.CanBeUndefined).Select(m => $"{m.Name}.paths");
        return ["cell", .. settings, "paths", "error", .. estimates, .. pathCounts];
    }

    /// <summary>Returns one value per column. Numbers are in base units, and alternatives have their names.</summary>
    public IReadOnlyList<object?> GetValues(CellResult result)
    {
        var settings = columns.Grid.Settings(result.Cell)
            .Select((value, index) => GetSetting(columns.Sweep.Settings[index], columns.Grid.Axes[index], value));
        return [result.Cell, .. settings, result.Paths, result.Error ?? "", .. Table.GetValues(result)];
    }

    private static string AppendUnit(string name, string? unit) =>
        string.IsNullOrEmpty(unit) ? name : $"{name} [{unit}]";

    private static object GetSetting(SettingColumn setting, Axis axis, double value) => setting switch
    {
        _ when value is Quantity.None => Quantity.NoneText,
        { Choices: { } choices } => choices[(int)value],
        { IsSwitch: true } => value != 0,
        { Unit: null } => axis.FormatValue(value),
        _ => value,
    };
}
