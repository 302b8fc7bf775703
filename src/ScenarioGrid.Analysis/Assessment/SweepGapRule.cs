using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Selection;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The rule that reports where a better configuration may lie: between the swept values, or beyond.</summary>
internal sealed class SweepGapRule : IFindingRule
{
    /// <summary>The share by which an untested configuration must improve the goal (assumed).</summary>
    private const double MinGain = 0.1;

    /// <inheritdoc/>
    public IEnumerable<Finding> Apply(AssessmentContext context)
    {
        if (context.Frontier.Recommendation is not { Action: RecommendedAction.Change } choice)
        {
            yield break;
        }

        var axes = context.Grid.Axes;
        if (choice is { IsProposal: false, PrimaryObjective: not null } && context.Grid.IsFullGrid
            && new SweepInterpolation(context, choice.Cell).FindBest() is (var settings, > MinGain and var gain))
        {
            var finding = new Finding(FindingCode.CoarseSweep, FindingSeverity.Warning).With("gain", gain);
            yield return axes.Zip(settings).Aggregate(finding, (all, axis) => all.With(axis.First.Name, axis.Second));
        }

        foreach (var axis in choice.ProvisionalAxes)
        {
            yield return new Finding(FindingCode.NarrowSweep, FindingSeverity.Warning) { Subject = axes[axis].Name };
        }
    }
}
