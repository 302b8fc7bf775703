using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>One configuration in a table of results.</summary>
/// <param name="Cell">The cell number.</param>
/// <param name="Status">Whether it is recommended, on the frontier or dominated.</param>
/// <param name="Settings">The value of each swept parameter, by name.</param>
/// <param name="Objectives">The estimate of each objective, by name.</param>
/// <param name="Limits">The verdict, or null if the campaign has no limits.</param>
/// <param name="FrontierProbability">The probability of being on the frontier, or null without objectives.</param>
public sealed record ConfigurationRow(
    long Cell,
    BadgeView Status,
    IEnumerable<(string Name, string Value)> Settings,
    IEnumerable<(string Name, EstimateView Estimate)> Objectives,
    BadgeView? Limits,
    string? FrontierProbability)
{
    internal static ConfigurationRow Create(ReportData data, EvaluatedCell cell)
    {
        var objectives = cell.Objectives.Select((estimate, i) => (data.ObjectiveLabels[i], Format(data, i, estimate)));
        var limits = data.Campaign.Limits.Count == 0 ? null : BadgeView.FromReason(data.GetVerdict(cell).Reason);
        var probability = data.Campaign.Objectives.Count == 0
            ? null
            : Figures.Format(data.GetFrontierProbability(cell.Index), Fraction.Info);
        var status = BadgeView.FromStatus(data, cell.Index);
        return new ConfigurationRow(cell.Index, status, FormatSettings(data, cell), objectives, limits, probability);
    }

    /// <summary>Returns the name and formatted value of each swept parameter.</summary>
    internal static IEnumerable<(string Name, string Value)> FormatSettings(ReportData data, EvaluatedCell cell) =>
        cell.Settings.Select((value, axis) => (data.Axes[axis].Name, data.Label(axis, value)));

    private static EstimateView Format(ReportData data, int objective, Estimate estimate)
    {
        var spec = data.Campaign.Objectives[objective];
        var unit = data.Campaign.GetUnit(spec.Measure, spec.Statistic);
        var value = data.ObjectiveText(objective, estimate.Value);
        var limits = Figures.GetLimits(data.Campaign, spec.Measure, spec.Statistic);
        return new EstimateView(value, Figures.FormatInterval(estimate, unit, limits));
    }
}
