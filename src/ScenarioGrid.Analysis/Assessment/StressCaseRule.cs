using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Finds the stress cases that an assessed configuration does not pass.</summary>
internal sealed class StressCaseRule : IFindingRule
{
    public IEnumerable<Finding> Apply(AssessmentContext context) => context.AssessedCells.SelectMany(Apply);

    private static IEnumerable<Finding> Apply(EvaluatedCell cell)
    {
        foreach (var stressCase in cell.StressCases.Where(stressCase => !stressCase.IsAccepted))
        {
            var code = stressCase.Fails ? FindingCode.StressCaseFailed : FindingCode.StressCaseUndecided;
            yield return new Finding(code, FindingSeverity.Error) { Subject = stressCase.Name, Cell = cell.Index }
                .With("margin", stressCase.Limits.Min(limit => limit.Margin));
        }
    }
}
