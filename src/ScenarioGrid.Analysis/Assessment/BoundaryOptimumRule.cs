using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Finds parameters whose recommended value is at the end of the swept range while results still
/// improve.</summary>
internal sealed class BoundaryOptimumRule : IFindingRule
{
    public IEnumerable<Finding> Apply(AssessmentContext context)
    {
        if (context.Frontier.Recommendation is not { Cell.IsSwept: true } recommendation)
        {
            yield break;
        }

        foreach (var (axis, value) in context.Grid.Axes.Zip(recommendation.Cell.Settings))
        {
            if (GetBoundary(axis, value) is { } code && IsStillImproving(context.Campaign, recommendation, axis))
            {
                var cell = recommendation.Cell.Index;
                yield return new Finding(code, FindingSeverity.Info) { Subject = axis.Name, Cell = cell }
                    .With("value", value);
            }
        }
    }

    /// <summary>Returns the end of the swept range that a value is at, unless the parameter ends there too.</summary>
    private static FindingCode? GetBoundary(Axis axis, double value)
    {
        if (axis.Setting is not { Choices: null, IsSwitch: false, Property: not null } parameter)
        {
            return null;
        }

        var (lowest, highest) = axis.Bounds;
        if (value == lowest && value > parameter.Low)
        {
            return FindingCode.OptimumAtLowestValue;
        }

        return value == highest && value < parameter.High ? FindingCode.OptimumAtHighestValue : null;
    }

    /// <summary>
    /// Returns true if the last step towards the boundary passed more stress cases or improved an objective, and a
    /// further step could do so again: some stress case is not passed yet, or the objective is not at its bound.
    /// </summary>
    private static bool IsStillImproving(Campaign campaign, Recommendation recommendation, Axis axis)
    {
        var cell = recommendation.Cell;
        foreach (var stepBack in recommendation.Steps.Where(step => step.Parameter == axis.Name))
        {
            var gainedStressCases = stepBack.Neighbour.PassedCaseCount < cell.PassedCaseCount
                && cell.PassedCaseCount < cell.StressCases.Count;
            var gainedOnObjective = stepBack.Changes
                .Zip(campaign.Objectives, (change, objective) =>
                    change.Change == Change.Worse && CanImprove(campaign, objective, change.From))
                .Contains(true);
            if (gainedStressCases || gainedOnObjective)
            {
                return true;
            }
        }

        return false;
    }

    private static bool CanImprove(Campaign campaign, ObjectiveSpec objective, double value) => objective.Maximise
        ? value < campaign.GetUpperBound(objective.Measure, objective.Statistic)
        : value > campaign.GetBounds(objective.Measure).Lowest;
}
