using System.Text.Json.Nodes;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;
using static ScenarioGrid.Reporting.Summary.JsonValues;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>
/// Converts the recommendation for report.json. <c>docs/reference/report-json.md</c> describes the fields.
/// </summary>
internal static class RecommendationJson
{
    /// <summary>Converts the recommendation. A run without one has the same fields and the action "none".</summary>
    public static JsonObject Convert(ReportData data)
    {
        var choice = GetChoice(data);
        var action = data.Action;
        return new JsonObject
        {
            ["action"] = ToCode(action),
            ["reason"] = choice is null ? null : ToCode(choice.Reason),

            // Without an action there are no values, so that a script cannot apply a configuration that fails.
            ["parameters"] = action == RecommendedAction.None ? null : ConvertSettings(data, choice!.Cell.Settings),
            ["cell"] = choice?.Cell.Index,
            ["name"] = choice is null ? null : data.Campaign.GetCellName(choice.Cell.Index),
            ["settings"] = choice is null ? null : data.FormatSettings(choice.Cell.Settings),
            ["verdict"] = ConvertStatus(data, choice?.Cell),
            ["cellsPassing"] = data.Assessment.Counts.Passing,
            ["cellsNotChecked"] = data.Assessment.Counts.NotChecked,
            ["primaryObjective"] = choice?.PrimaryObjective,
            ["isProvisional"] = choice?.IsProvisional ?? false,
            ["changes"] = ToArray((choice?.Changes ?? []).Select(change => ConvertChange(data, choice!, change))),
            ["changeCosts"] = ConvertCosts(data, action == RecommendedAction.Change ? choice!.Cell : null),
            ["nextStep"] = choice?.NextStepSettings is null ? null : ConvertNextStep(data, choice),
            ["options"] = ToArray((choice?.Options ?? []).Select(option => ConvertOption(data, option))),
        };
    }

    /// <summary>Returns the recommendation, or null if missing or disputed results could still change it.</summary>
    public static Recommendation? GetChoice(ReportData data) =>
        data.Assessment.Status is RunStatus.Incomplete or RunStatus.Disputed ? null : data.Recommendation;

    private static JsonObject ConvertChange(ReportData data, Recommendation choice, ParameterChange change) => new()
    {
        ["parameter"] = data.Axes[change.Axis].Name,
        ["current"] = ConvertSetting(data, change.Axis, change.Current),
        ["recommended"] = ConvertSetting(data, change.Axis, change.Recommended),
        ["reason"] = ToCode(change.Reason),
        ["stressCase"] = change.StressCase,
        ["revertedCell"] = change.Reverted?.Index,
        ["isAtEndOfRange"] = choice.ProvisionalAxes.Contains(change.Axis),
    };

    private static JsonObject ConvertNextStep(ReportData data, Recommendation choice) => new()
    {
        ["parameters"] = ConvertSettings(data, choice.NextStepSettings!),
        ["cell"] = choice.NextStep?.Index,
        ["verdict"] = ConvertStatus(data, choice.NextStep),
        ["steps"] = choice.StepCount,
        ["changeCosts"] = ConvertCosts(data, choice.NextStep),
    };

    private static JsonObject ConvertOption(ReportData data, ConfigurationOption option) => new()
    {
        ["kind"] = ToCode(option.Kind),
        ["parameters"] = ConvertSettings(data, option.Cell.Settings),
        ["cell"] = option.Cell.Index,
        ["name"] = data.Campaign.GetCellName(option.Cell.Index),
        ["verdict"] = ConvertStatus(data, option.Cell),
        ["failedStressCases"] = ToArray(option.Cell.StressCases.Where(result => result.Fails).Select(r => r.Name)),
        ["gain"] = option.Gain is { } gain ? ConvertEstimate(gain) : null,
        ["changeCosts"] = ConvertCosts(data, option.Cell),
    };

    private static string? ConvertStatus(ReportData data, EvaluatedCell? cell) =>
        cell is null ? null : data.GetVerdict(cell).Status.ToCode();

    private static JsonArray ConvertCosts(ReportData data, EvaluatedCell? cell) => ToArray(
        data.Outcome.Evidence.ChangeCosts.Where(cost => cost.Cell == cell?.Index).Select(cost => new JsonObject
        {
            ["instance"] = cost.Instance,
            ["liquidatable"] = ToNumber(cost.Liquidatable),
            ["total"] = ToNumber(cost.Total),
        }));
}
