using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>The long table of a run, with one row per cell, case and figure of an objective or limit.</summary>
/// <remarks>Its columns have the names of a what-if's rows. A stress case that was skipped has no rows.</remarks>
/// <param name="columns">The columns of the run.</param>
public sealed class CaseRows(RunColumns columns)
{
    private static readonly string[] FigureColumns = ["measure", "unit", "value", "low", "high", "paths", "error"];

    private readonly Axis[] _axes = [.. columns.Grid.Axes, .. columns.Uncertainties.Select(axis => axis.ToAxis())];

    /// <summary>The names of the columns.</summary>
    public IReadOnlyList<string> Columns => ["cell", .. _axes.Select(axis => axis.Name), "case", .. FigureColumns];

    /// <summary>Returns the rows of a cell, starting with its base case.</summary>
    /// <param name="result">The result of the cell.</param>
    /// <param name="combinedCase">The values of the uncertainties in its combined worst case, or null.</param>
    public List<object?[]> GetRows(CellResult result, IReadOnlyList<double>? combinedCase)
    {
        var baseCase = result.Error is null ? columns.GetBaseCriteria(result) : [];
        var rows = GetRows(result, new StressCase("base", [.. columns.BaseValues]), baseCase).ToList();
        foreach (var (index, estimates) in result.StressCases.Index().Where(entry => entry.Item.Length > 0))
        {
            var stressCase = columns.StressCases.ElementAtOrDefault(index) ?? new($"stress case {index + 1}", []);
            var settings = stressCase.Settings ?? combinedCase ?? columns.BaseValues.Select(_ => double.NaN);
            rows.AddRange(GetRows(result, stressCase with { Settings = [.. settings] }, estimates));
        }

        return rows;
    }

    private static object GetSetting(Axis axis, double value) =>
        axis.Unit is null && !double.IsNaN(value) ? axis.FormatValue(value) : value;

    private IEnumerable<object?[]> GetRows(CellResult result, StressCase stressCase, Estimate[] estimates)
    {
        object[] settings = [.. _axes.Zip(columns.Grid.Settings(result.Cell).Concat(stressCase.Settings!), GetSetting)];
        var written = new HashSet<string>();
        foreach (var (index, (measure, stated, _, _)) in columns.Criteria.Index())
        {
            var statistic = stressCase.UsesMedians ? StressCase.ToMedian(stated) : stated;
            var name = columns.Measures[columns.IndexOfMeasure(measure)].IsExact ? measure : $"{measure}.{statistic}";
            if (written.Add(name))
            {
                var estimate = index < estimates.Length ? estimates[index] : Estimate.NoData;
                var unit = columns.GetUnit(measure, statistic).Symbol;
                object[] figure = [name, unit, estimate.Value, estimate.Low, estimate.High, estimate.Paths];
                yield return [result.Cell, .. settings, stressCase.Name, .. figure, result.Error];
            }
        }
    }
}
