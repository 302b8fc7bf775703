namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Finds parameters whose recommended value is at an end of the swept range.</summary>
internal sealed class BoundaryOptimumRule : IFindingRule
{
    public IEnumerable<Finding> Apply(AssessmentContext context)
    {
        if (context.Frontier.Recommendation is not { } recommendation)
        {
            yield break;
        }

        foreach (var index in recommendation.ProvisionalAxes)
        {
            var axis = context.Grid.Axes[index];
            var value = recommendation.Cell.Settings[index];
            var code = value <= axis.Bounds.Low ? FindingCode.OptimumAtLowestValue : FindingCode.OptimumAtHighestValue;
            var finding = new Finding(code, FindingSeverity.Info) { Subject = axis.Name };
            yield return (finding with { Cell = recommendation.Cell.Index }).With("value", value);
        }
    }
}
