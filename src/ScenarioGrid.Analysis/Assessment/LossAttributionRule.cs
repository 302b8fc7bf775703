using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Splits each sum in an objective or limit into its terms, and finds bad debt caused by attacks.</summary>
/// <remarks>The figures are base-case means, because means add up and quantiles do not.</remarks>
internal sealed class LossAttributionRule : IFindingRule
{
    /// <summary>Bad debt below one dollar is treated as rounding error.</summary>
    private const double MinBadDebt = 1;

    public IEnumerable<Finding> Apply(AssessmentContext context)
    {
        if (context.Reported is null)
        {
            return [];
        }

        Finding DescribeAttackBadDebt(string lender) => CreateFinding(
            context, FindingCode.AttackBadDebt, lender, $"{lender}.{WellKnownNames.Ports.AttackBadDebt}", factor: 1);
        var attackBadDebts = context.Campaign.Instances
            .Select(instance => DescribeAttackBadDebt(instance.Name))
            .Where(finding => GetSize(finding) >= MinBadDebt);
        return GetSums(context.Campaign).SelectMany(sum => GetTerms(context, sum)).Concat(attackBadDebts);
    }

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
        .Zip(sum.Factors, (term, factor) => CreateFinding(context, FindingCode.LossContribution, term, term, factor))
        .Select(finding => finding with { Parent = sum.Name })
        .Where(finding => GetSize(finding) > 0)
        .OrderByDescending(GetSize);

    private static Finding CreateFinding(
        AssessmentContext context, FindingCode code, string subject, string measure, double factor)
    {
        var cell = context.Reported!.Index;
        return new Finding(code, FindingSeverity.Info) { Subject = subject, Cell = cell }
            .With("mean", factor * context.GetValue(cell, measure, "mean") ?? 0)
            .With("currentMean", factor * context.GetValue(context.Campaign.Current, measure, "mean"));
    }

    private static double GetSize(Finding finding) => finding.Figures.Values.Select(Math.Abs).DefaultIfEmpty().Max();
}
