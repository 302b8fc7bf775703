using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The long table of a run, with one row per cell, case and figure of an objective or limit.</summary>
/// <remarks>Its columns have the names of a what-if's rows. A stress case that was skipped has no rows.</remarks>
/// <param name="campaign">The campaign.</param>
/// <param name="grid">Its cells.</param>
internal sealed class CaseRows(Campaign campaign, CellGrid grid)
{
    private static readonly StressCase BaseCase = new("base", Settings: null);
    private static readonly string[] FigureColumns = ["measure", "unit", "value", "low", "high", "paths", "error"];

    private readonly Axis[] _axes = [.. grid.Axes, .. campaign.StressCases.Axes];
    private readonly IReadOnlyList<(int Measure, int Statistic)> _criteria = campaign.CriterionStatistics();

    /// <summary>The names of the columns.</summary>
    public IReadOnlyList<string> Columns => ["cell", .. _axes.Select(axis => axis.Name), "case", .. FigureColumns];

    /// <summary>Returns the rows of a cell, starting with its base case.</summary>
    public List<object?[]> GetRows(CellResult result)
    {
        var baseCase = result.Error is null ? result.GetBaseCriteria(campaign) : [];
        var rows = GetRows(result, BaseCase with { Settings = campaign.StressCases.BaseValues }, baseCase).ToList();
        foreach (var (index, estimates) in result.StressCases.Index().Where(entry => entry.Item.Length > 0))
        {
            var settings = StressCaseSettings.Get(campaign, index, baseCase, result.StressCases);
            rows.AddRange(GetRows(result, campaign.StressCases.All[index] with { Settings = settings }, estimates));
        }

        return rows;
    }

    private static object GetSetting(Axis axis, double value) => axis.Unit is null ? axis.FormatValue(value) : value;

    private IEnumerable<object?[]> GetRows(CellResult result, StressCase stressCase, Estimate[] estimates)
    {
        object[] settings = [.. _axes.Zip(grid.Settings(result.Cell).Concat(stressCase.Settings!), GetSetting)];
        var written = new HashSet<string>();
        foreach (var (index, (measure, position)) in _criteria.Index())
        {
            var stated = campaign.Statistics[position];
            var statistic = stressCase.UsesMedians ? StressCase.ToMedian(stated) : stated;
            var spec = campaign.Measures[measure];
            var name = spec.IsExact ? spec.Name : $"{spec.Name}.{statistic}";
            if (written.Add(name))
            {
                var estimate = index < estimates.Length ? estimates[index] : Estimate.NoData;
                var unit = campaign.GetUnit(measure, statistic).Symbol;
                object[] figure = [name, unit, estimate.Value, estimate.Low, estimate.High, estimate.Paths];
                yield return [result.Cell, .. settings, stressCase.Name, .. figure, result.Error];
            }
        }
    }
}
