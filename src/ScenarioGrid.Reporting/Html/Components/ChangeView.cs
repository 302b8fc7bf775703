using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Components;

/// <summary>The value of an objective and its difference from another configuration.</summary>
/// <param name="Value">The formatted value.</param>
/// <param name="Style">The CSS class of the difference: better, worse or same.</param>
/// <param name="Difference">The difference in words, or null if there is nothing to compare with.</param>
public sealed record ChangeView(string Value, string Style = "same", string? Difference = null)
{
    /// <summary>Formats an estimate of an objective and its change.</summary>
    public static ChangeView Create(ReportData data, int objective, Estimate estimate, ObjectiveChange change)
    {
        var value = data.ObjectiveText(objective, estimate.Value);
        return change.Change switch
        {
            Change.Better => new(value, "better", $"better by {data.DifferenceText(objective, change.Difference)}"),
            Change.Worse => new(value, "worse", $"worse by {data.DifferenceText(objective, change.Difference)}"),
            _ when double.IsPositiveInfinity(change.Difference.StandardError) =>
                new(value, "same", "too few paths to test"),
            _ => new(value, "same", "not significant"),
        };
    }
}
