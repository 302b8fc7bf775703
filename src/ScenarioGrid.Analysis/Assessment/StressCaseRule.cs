using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Finds the stress cases that an assessed configuration does not pass.</summary>
/// <remarks>A case gives only a warning if <c>minPassShare</c> allows it to fail.</remarks>
internal sealed class StressCaseRule : IFindingRule
{
    public IEnumerable<Finding> Apply(AssessmentContext context) => context.AssessedCells.SelectMany(Apply);

    private static IEnumerable<Finding> Apply(EvaluatedCell cell)
    {
        foreach (var stressCase in cell.StressCases.Where(stressCase => !stressCase.IsAccepted))
        {
            var code = stressCase.Fails ? FindingCode.StressCaseFailed : FindingCode.StressCaseUndecided;
            var severity = cell.PassesRequiredCases ? FindingSeverity.Warning : FindingSeverity.Error;
            yield return new Finding(code, severity) { Subject = stressCase.Name, Cell = cell.Index }
                .With("margin", stressCase.Limits.Min(limit => limit.Margin));
        }
    }
}
