namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Finds a campaign that is marked as a draft, such as a template with its placeholder values.</summary>
internal sealed class DraftRule : IFindingRule
{
    public IEnumerable<Finding> Apply(AssessmentContext context) =>
        context.Campaign.IsDraft ? [new Finding(FindingCode.Draft, FindingSeverity.Warning)] : [];
}
