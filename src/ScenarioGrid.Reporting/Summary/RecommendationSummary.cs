using System.Text.Json.Nodes;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The action that a run recommends. <c>docs/reference/report-json.md</c> describes the fields.</summary>
public sealed class RecommendationSummary(ReportData data)
{
    /// <summary>The choice, or null if missing or disputed results could still change it.</summary>
    private readonly Recommendation? _choice = data.Assessment.IsUnreliable ? null : data.Recommendation;

    public RecommendedAction Action => data.Assessment.Action;

    public DecisionReason? Reason => _choice?.Reason;

    /// <summary>The values. It is null without an action, so that a script cannot apply values that fail.</summary>
    public JsonObject? Parameters => _choice is null || Action == RecommendedAction.None
        ? null
        : JsonValues.ConvertSettings(data, _choice.Cell.Settings);

    public long? Cell => _choice?.Cell.Index;

    public string? Name => _choice?.Cell.Name;

    public string? Settings => _choice is null ? null : data.FormatSettings(_choice.Cell.Settings);

    public RunStatus? Verdict => GetStatus(_choice?.Cell);

    public long CellsPassing => data.Assessment.Counts.Passing;

    public long CellsNotChecked => data.Assessment.Counts.NotChecked;

    public int? PrimaryObjective => _choice?.PrimaryObjective;

    public bool IsProvisional => _choice?.IsProvisional ?? false;

    public IEnumerable<ChangedParameter> Changes => (_choice?.Changes ?? []).Select(Describe);

    public IEnumerable<ChangeCost> ChangeCosts => GetCosts(Action == RecommendedAction.Change ? _choice?.Cell : null);

    public FirstStep? NextStep => _choice is { NextStepSettings: { } settings, NextStep: var step }
        ? new(
            JsonValues.ConvertSettings(data, settings), step?.Index, GetStatus(step), _choice.StepCount, GetCosts(step))
        : null;

    public IEnumerable<Alternative> Options => (_choice?.Options ?? []).Select(Describe);

    private RunStatus? GetStatus(EvaluatedCell? cell) => cell is null ? null : data.GetVerdict(cell).Status;

    private IEnumerable<ChangeCost> GetCosts(EvaluatedCell? cell) =>
        data.Outcome.Evidence.ChangeCosts.Where(cost => cost.Cell == cell?.Index);

    private ChangedParameter Describe(ParameterChange change)
    {
        JsonNode? Convert(double value) => JsonValues.ConvertSetting(data, change.Axis, value);
        return new(
            data.Axes[change.Axis].Name, Convert(change.Current), Convert(change.Recommended), change.Reason,
            change.StressCase, change.Reverted?.Index, _choice?.ProvisionalAxes.Contains(change.Axis) ?? false);
    }

    private Alternative Describe(ConfigurationOption option)
    {
        var cell = option.Cell;
        return new(
            option.Kind, JsonValues.ConvertSettings(data, cell.Settings), cell.Index, cell.Name, GetStatus(cell),
            cell.BrokenCases.Select(result => result.Name), option.Gain, GetCosts(cell));
    }

    /// <summary>A recommended change, with the result of reverting it alone.</summary>
    public sealed record ChangedParameter(
        string Parameter, JsonNode? Current, JsonNode? Recommended, ChangeReason Reason, string? StressCase,
        long? RevertedCell, bool IsAtEndOfRange);

    /// <summary>The first of several proposals that a step limit requires.</summary>
    public sealed record FirstStep(
        JsonObject Parameters, long? Cell, RunStatus? Verdict, int Steps, IEnumerable<ChangeCost> ChangeCosts);

    /// <summary>Another configuration, with its gain on the primary objective.</summary>
    public sealed record Alternative(
        OptionKind Kind, JsonObject Parameters, long Cell, string? Name, RunStatus? Verdict,
        IEnumerable<string> FailedStressCases, Estimate? Gain, IEnumerable<ChangeCost> ChangeCosts);
}
