using System.Globalization;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>
/// The column of one swept parameter. If the parameter has few distinct values, each row holds an index into
/// <see cref="Labels"/> instead of the value.
/// </summary>
public sealed record SettingColumn(string Name, string Unit, IReadOnlyList<string>? Labels);

/// <summary>The three columns of one objective: its estimate and both ends of its confidence interval.</summary>
/// <param name="Name">The display label of the objective's statistic.</param>
/// <param name="Axis">The name of the objective in the campaign file, such as "robustness".</param>
/// <param name="Unit">The symbol of the display unit.</param>
/// <param name="IsMaximised">True if higher values are better.</param>
public sealed record ObjectiveColumn(string Name, string Axis, string Unit, bool IsMaximised);

/// <summary>The cell data that all charts of a page share.</summary>
/// <remarks>
/// A row contains the cell number, its standing (0 dominated, 1 frontier, 2 recommended, 3 stopped early), whether it
/// passes (1 or 0), one setting per axis, and the value and confidence bounds of each objective. With more than
/// <see cref="MaxCells"/> cells, the rows are a deterministic sample: the frontier (most probable first), evenly spaced
/// dominated cells, the current configuration and the presets. <see cref="Omitted"/> is then a note that describes the
/// sample.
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

    /// <summary>Position of the standing in a row.</summary>
    internal const int StandingColumn = 1;

    /// <summary>An objective takes three columns: the estimate and its lower and upper confidence bounds.</summary>
    private const int ColumnsPerObjective = 3;

    /// <summary>Returns the position of an objective's value in a row.</summary>
    public int GetObjectiveColumn(int objective) =>
        FirstSettingColumn + Settings.Count + ColumnsPerObjective * objective;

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
        GetStanding(data, cell),
        data.GetVerdict(cell).Status == RunStatus.Pass ? 1 : 0,
        .. columns.Select((c, i) => c.Place(cell.Settings[i])),
        .. cell.Objectives.SelectMany(
            (e, i) => new[] { e.Value, e.Low, e.High }.Select(data.ObjectiveUnits[i].Convert)),
    ];

    private static int GetStanding(ReportData data, EvaluatedCell cell) => cell switch
    {
        _ when data.Recommendation?.Cell.Index == cell.Index => 2,
        { IsStopped: true } => 3,
        _ => data.IsOnFrontier(cell.Index) ? 1 : 0,
    };

    private static (IReadOnlyList<EvaluatedCell> Drawn, string? Note) SelectCells(ReportData data)
    {
        if (data.Cells.Count <= MaxCells)
        {
            return (data.Cells, null);
        }

        bool IsProminent(EvaluatedCell c) => data.IsOnFrontier(c.Index) || data.Recommendation?.Cell.Index == c.Index;
        var frontier = data.Cells.Where(IsProminent)
            .OrderByDescending(c => data.Recommendation?.Cell.Index == c.Index)
            .ThenByDescending(c => data.GetFrontierProbability(c.Index)).ThenBy(c => c.Index).Take(MaxCells).ToList();
        var dominated = data.Cells.Where(c => !IsProminent(c)).ToList();
        var sampleSize = Math.Min(MaxCells - frontier.Count, dominated.Count);
        var sample = Enumerable.Range(0, sampleSize)
            .Select(i => dominated[(int)((long)i * dominated.Count / sampleSize)]);
        var frontierCount = data.Cells.Count(IsProminent);
        var note = string.Create(
            CultureInfo.InvariantCulture,
            $"Drawn: {frontier.Count} of {frontierCount} frontier cells and "
            + $"{sampleSize} of {dominated.Count} dominated cells, evenly spaced by cell number.");
        return ([.. frontier.Concat(sample).Union(data.NamedCells).OrderBy(c => c.Index)], note);
    }

    /// <summary>The mapping of a parameter's values to chart positions, by level or in display units.</summary>
    public sealed record Column(SettingColumn Info, double[]? Levels, DisplayUnit Unit)
    {
        /// <summary>Returns the position of a value: the index of its level, or the value in display units.</summary>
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
