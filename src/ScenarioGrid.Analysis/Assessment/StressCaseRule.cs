using ScenarioGrid.Analysis.Pareto;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Finds the stress cases that the current or the reported configuration does not pass.</summary>
/// <remarks>Only user-defined stress cases count towards the status. A default stress case gives a warning.</remarks>
internal sealed class StressCaseRule : IFindingRule
{
    public IEnumerable<Finding> Apply(AssessmentContext context) => context.CurrentAndReported.SelectMany(Apply);

    private static IEnumerable<Finding> Apply(MeasuredCell cell)
    {
        foreach (var stressCase in cell.Worlds.Where(stressCase => stressCase.Breaks || stressCase.IsDoubtful))
        {
            var code = stressCase.Breaks ? FindingCode.StressCaseFailed : FindingCode.StressCaseUndecided;
            var severity = cell.IsHeld ? FindingSeverity.Warning : FindingSeverity.Error;
            yield return new Finding(code, severity) { Subject = stressCase.Name, Cell = cell.Index }
                .With("margin", stressCase.Thresholds.Min(limit => limit.Margin));
        }
    }
}
