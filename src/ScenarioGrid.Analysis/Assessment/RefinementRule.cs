using ScenarioGrid.Analysis.Checks;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Finds what the decision asked for and did not get: more paths, or further configurations.</summary>
internal sealed class RefinementRule : IFindingRule
{
    public IEnumerable<Finding> Apply(AssessmentContext context)
    {
        if (context.Evidence.ExtraPaths is { Budget: > 0, UndecidedCases: > 0 } paths)
        {
            yield return new Finding(FindingCode.ExtraPathsInsufficient, FindingSeverity.Info)
                .With("budget", paths.Budget)
                .With("used", paths.Used)
                .With("cases", paths.UndecidedCases);
        }

        // Configurations that only an earlier recommendation needed are no longer of interest.
        var needed = context.Frontier.Recommendation?.MissingSettings ?? [];
        foreach (var cell in context.Evidence.RejectedCells.Where(cell => needed.Any(cell.HasSettings)))
        {
            var settings = context.Grid.Axes.Zip(cell.Settings, (axis, value) => axis.Text(value));
            yield return new Finding(FindingCode.ConfigurationNotEvaluated, FindingSeverity.Warning)
            {
                Subject = string.Join(", ", settings),
                Parent = cell.Error,
            };
        }
    }
}
