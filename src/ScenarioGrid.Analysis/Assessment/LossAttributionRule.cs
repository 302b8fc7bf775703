using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Splits each sum in an objective or limit into its terms.</summary>
/// <remarks>The figures are base-case means, because means add up and quantiles do not.</remarks>
internal sealed class LossAttributionRule : IFindingRule
{
    public IEnumerable<Finding> Apply(AssessmentContext context) =>
        context.Reported is null ? [] : GetSums(context.Campaign).SelectMany(sum => GetTerms(context, sum));

    private static IEnumerable<MeasureSpec> GetSums(Campaign campaign)
    {
        // A cost breakdown is reported in a table of its own.
        if (campaign.Costs.Count > 0)
        {
            return [];
        }

        return campaign.Objectives.Select(objective => objective.Measure)
            .Union(campaign.Limits.Select(limit => limit.Measure))
            .Select(index => campaign.Measures[index])
            .Where(measure => measure.Terms.Count > 1);
    }

    /// <summary>Returns the terms that are not zero, largest first.</summary>
    private static IEnumerable<Finding> GetTerms(AssessmentContext context, MeasureSpec sum) => sum.Terms
        .Select(term => context.Campaign.Measures[term].Name)
        .Zip(sum.Factors, (term, factor) => CreateFinding(context, term, factor))
        .Select(finding => finding with { Parent = sum.Name })
        .Where(finding => GetSize(finding) > 0)
        .OrderByDescending(GetSize);

    private static Finding CreateFinding(AssessmentContext context, string measure, double factor)
    {
        var cell = context.Reported!.Index;
        return new Finding(FindingCode.LossContribution, FindingSeverity.Info) { Subject = measure, Cell = cell }
            .With("mean", factor * context.GetValue(cell, measure, "mean") ?? 0)
            .With("currentMean", factor * context.GetValue(context.Campaign.Current, measure, "mean"));
    }

    private static double GetSize(Finding finding) => finding.Figures.Values.Select(Math.Abs).DefaultIfEmpty().Max();
}
