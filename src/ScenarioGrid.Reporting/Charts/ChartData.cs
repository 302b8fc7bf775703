using System.Globalization;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>A column of settings. With few distinct levels, rows hold the position in <see cref="Labels"/>.</summary>
public sealed record SettingColumn(string Name, string Unit, IReadOnlyList<string>? Labels);

/// <summary>A column of objective estimates: value, low and high.</summary>
public sealed record ObjectiveColumn(string Name, string Axis, string Unit, bool IsMaximised);

/// <summary>The cell data that all charts of a page share.</summary>
/// <remarks>
/// A row contains the cell number, its standing (0 dominated, 1 frontier, 2 recommended), whether it passes (1 or 0),
/// one setting per axis, and the value and confidence bounds of each objective. With more than <see cref="MaxCells"/>
/// cells, the rows are a deterministic sample: the frontier (most probable first), evenly spaced dominated cells and
/// all named cells.
/// </remarks>
public sealed record ChartData(
    IReadOnlyList<SettingColumn> Settings, IReadOnlyList<ObjectiveColumn> Objectives, IReadOnlyList<double?[]> Rows,
    string? Omitted)
{
    /// <summary>The names of the current configuration and the presets, by cell number.</summary>
    public IReadOnlyDictionary<long, string> Names { get; init; } = new Dictionary<long, string>();

    /// <summary>Maximum number of cells that a chart draws.</summary>
    public const int MaxCells = 4096;

    /// <summary>Maximum number of levels for which a numeric parameter gets a category axis.</summary>
    public const int MaxLevels = 24;

    /// <summary>Position of the first setting in a row.</summary>
    public const int FirstSettingColumn = 3;

    /// <summary>Returns the position of an objective's value in a row.</summary>
    public int GetObjectiveColumn(int objective) => FirstSettingColumn + Settings.Count + 3 * objective;

    public static ChartData Create(ReportData data)
    {
        var (drawn, omitted) = SelectCells(data);
        var columns = data.Axes.Select((a, i) => Column.Create(data, i, drawn)).ToList();
        var objectives = data.Frontier.Objectives.Select((o, i) => new ObjectiveColumn(
            data.ObjectiveLabels[i], o.Axis, data.ObjectiveUnits[i].Name, o.Direction == Direction.Maximise));
        var rows = drawn.Select(c => CreateRow(data, c, columns));
        return new ChartData([.. columns.Select(c => c.Info)], [.. objectives], [.. rows], omitted)
        {
            Names = data.NamedCells.ToDictionary(c => c.Index, c => data.Campaign.GetCellName(c.Index)!),
        };
    }

    private static double?[] CreateRow(ReportData data, EvaluatedCell cell, List<Column> columns) =>
    [
        cell.Index,
        GetStanding(data, cell.Index),
        cell.Passes ? 1 : 0,
        .. columns.Select((c, i) => c.Place(cell.Settings[i])),
        .. cell.Objectives.SelectMany((e, i) => new[] { e.Value, e.Low, e.High }.Select(data.ObjectiveUnits[i].Convert)),
    ];

    private static int GetStanding(ReportData data, long cell)
    {
        if (data.Recommendation?.Cell.Index == cell)
        {
            return 2;
        }

        return data.IsOnFrontier(cell) ? 1 : 0;
    }
    private static (IReadOnlyList<EvaluatedCell>, string?) SelectCells(ReportData data)
    {
        if (data.Cells.Count <= MaxCells)
        {
            return (data.Cells, null);
        }

        bool IsProminent(EvaluatedCell c) => data.IsOnFrontier(c.Index) || data.Recommendation?.Cell.Index == c.Index;
        var frontier = data.Cells.Where(IsProminent)
            .OrderByDescending(c => data.Recommendation?.Cell.Index == c.Index)
            .ThenByDescending(c => data.GetFrontierProbability(c.Index)).ThenBy(c => c.Index).Take(MaxCells).ToList();
        var rest = data.Cells.Where(c => !IsProminent(c)).ToList();
        var room = Math.Min(MaxCells - frontier.Count, rest.Count);
        var sample = Enumerable.Range(0, room).Select(i => rest[(int)((long)i * rest.Count / room)]);
        var total = data.Cells.Count(IsProminent);
        return ([.. frontier.Concat(sample).Union(data.NamedCells).OrderBy(c => c.Index)], string.Create(
            CultureInfo.InvariantCulture,
            $"Drawn: {frontier.Count} of {total} frontier cells and {room} of {rest.Count} dominated cells, "
            + $"evenly spaced by cell number."));
    }

    /// <summary>The mapping of a parameter's values to chart positions, by level or in display units.</summary>
    public sealed record Column(SettingColumn Info, double[]? Levels, DisplayUnit Unit)
    {
        public double? Place(double value) => Levels is null ? Unit.Convert(value) : Array.BinarySearch(Levels, value);

        public static Column Create(ReportData data, int axis, IReadOnlyList<EvaluatedCell> cells)
        {
            double[] levels = [.. cells.Select(c => c.Settings[axis]).Distinct().Order()];
            var info = data.Axes[axis];
            var unit = DisplayUnit.Choose(info.Unit, levels);
            var isByLevel = levels.Length <= MaxLevels || info.Unit is null || levels.Any(double.IsInfinity);
            return isByLevel
                ? new Column(
                    new SettingColumn(info.Name, "", [.. levels.Select(l => data.Label(axis, l))]), levels, unit)
                : new Column(new SettingColumn(info.Name, unit.Name, null), null, unit);
        }
    }
}
