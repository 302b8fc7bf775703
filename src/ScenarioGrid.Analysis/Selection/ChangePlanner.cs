using System.Globalization;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>Lists the changes of a recommendation, explains why each is needed, and applies the step limits.</summary>
internal sealed class ChangePlanner(DecisionRule rule, CellRanking ranking)
{
    /// <summary>Returns the recommendation with its changes, its next step and the settings that it lacks.</summary>
    public Recommendation Plan(Recommendation recommendation)
    {
        if (recommendation.Action != RecommendedAction.Change)
        {
            return recommendation;
        }

        var choice = recommendation.Cell;
        List<ParameterChange> changes = [.. ranking.GetChangedAxes(choice).Select(axis => Explain(choice, axis))];
        if (recommendation.IsProposal)
        {
            // A proposal is adopted as it is written.
            var whole = changes.ConvertAll(change => change with { NextStep = change.Recommended });
            return recommendation with { Changes = whole, StepCount = 1 };
        }

        var stepCount = changes.Select(CountSteps).DefaultIfEmpty().Max();
        double GetNextValue(double value, int axis) => changes.Find(change => change.Axis == axis)?.NextStep ?? value;
        double[]? nextSettings = stepCount > 1 ? [.. choice.Settings.Select(GetNextValue)] : null;
        var nextStep = nextSettings is null ? null : ranking.Find(nextSettings);
        var missing = changes.Where(change => change.Reverted is null).Select(c => ranking.Revert(choice, c.Axis));
        var newAxes = rule.CurrentSettings is null ? Enumerable.Range(0, rule.Axes.Count) : changes.Select(c => c.Axis);

        // If a change costs something and is made only to meet a limit, a larger one would not be better.
        var costlyAxes = changes.Where(c => c.Reverted is { } reverted && rule.Goal.IsClearlyBetter(reverted, choice))
            .Select(change => change.Axis);
        var openAxes = newAxes.Except(costlyAxes).Where(axis => IsAtEndOfRange(rule.Axes[axis], choice.Settings[axis]));
        return recommendation with
        {
            Changes = changes,
            StepCount = stepCount,
            NextStepSettings = nextSettings,
            NextStep = nextStep,
            MissingSettings = nextSettings is not null && nextStep is null ? [.. missing, nextSettings] : [.. missing],
            ProvisionalAxes = [.. openAxes],
        };
    }

    /// <summary>Returns true if a value is at an end of the swept range, and the parameter extends further.</summary>
    private static bool IsAtEndOfRange(Axis axis, double value)
    {
        if (axis is not { IsSwept: true, Levels: > 1, Unit: not null, Setting: { } parameter })
        {
            return false;
        }

        var (lowest, highest) = axis.Bounds;
        return (value <= lowest && value > parameter.Low) || (value >= highest && value < parameter.High);
    }

    private ParameterChange Explain(EvaluatedCell choice, int axis)
    {
        var current = rule.CurrentSettings![axis];
        var reverted = ranking.Find(ranking.Revert(choice, axis));
        var lostCase = reverted?.BrokenCases.FirstOrDefault(lost => choice.BrokenCases.All(c => c.Name != lost.Name));
        var reason = reverted switch
        {
            null => ChangeReason.NotEvaluated,
            _ when reverted.Limits.Any(limit => limit.Verdict == Verdict.Fail) => ChangeReason.Limit,
            { AttackVerdict: Verdict.Fail } => ChangeReason.Limit,
            _ when lostCase is not null => ChangeReason.StressCase,
            { Verdict: Verdict.Fail } => ChangeReason.Limit,
            { IsConditional: true } when !choice.IsConditional => ChangeReason.Assumptions,
            _ when rule.Goal.IsClearlyBetter(choice, reverted) => ChangeReason.Goal,
            _ => ChangeReason.Undecided,
        };
        var change = new ParameterChange(axis, current, choice.Settings[axis], reverted, reason)
        {
            StressCase = reason == ChangeReason.StressCase ? lostCase!.Name : null,
        };
        return CountSteps(change) > 1 ? change with { NextStep = TakeStep(change) } : change;
    }

    /// <summary>Returns the number of proposals that a change needs. Adding or removing a cap takes one.</summary>
    private int CountSteps(ParameterChange change)
    {
        const double RoundingTolerance = 1e-9;
        var distance = Math.Abs(change.Recommended - change.Current);
        return rule.Axes[change.Axis].MaxStep is { } step && double.IsFinite(distance)
            ? (int)Math.Clamp(Math.Ceiling(distance / step - RoundingTolerance), 1, int.MaxValue)
            : 1;
    }

    private double TakeStep(ParameterChange change)
    {
        var axis = rule.Axes[change.Axis];
        var value = change.Current + Math.CopySign(axis.MaxStep!.Value, change.Recommended - change.Current);

        // 0.83 - 0.03 must be the same number as 80 % in a campaign file.
        var rounded = value.ToString("G14", CultureInfo.InvariantCulture);
        return axis.Snap(double.Parse(rounded, CultureInfo.InvariantCulture));
    }
}
