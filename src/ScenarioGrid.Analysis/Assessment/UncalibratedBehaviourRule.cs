using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Finds borrower behaviour that is not calibrated, and the limits that are met only because of it.</summary>
internal sealed class UncalibratedBehaviourRule : IFindingRule
{
    public IEnumerable<Finding> Apply(AssessmentContext context)
    {
        var lenders = context.AssessedCells
            .SelectMany(cell => PassiveBorrowers.FindUncalibrated(context.Campaign, cell.Settings))
            .Distinct()
            .Select(name => new Finding(FindingCode.UncalibratedBehaviour, FindingSeverity.Info) { Subject = name });
        return context.Passive.SelectMany(comparison => Compare(context.Campaign, comparison)).Concat(lenders);
    }

    private static IEnumerable<Finding> Compare(Campaign campaign, PassiveComparison comparison)
    {
        Finding Warn(FindingCode code, string? subject) =>
            new(code, FindingSeverity.Warning) { Subject = subject, Cell = comparison.Assumed.Index };

        if (comparison.Passive is not { } passive)
        {
            yield return Warn(FindingCode.PassiveBorrowersError, null);
            yield break;
        }

        foreach (var (index, limit) in campaign.Limits.Index())
        {
            if (comparison.Assumed.Limits[index].Verdict == Verdict.Pass
                && passive.Limits[index].Verdict != Verdict.Pass)
            {
                var estimate = comparison.GetEstimate(campaign, limit);
                yield return Warn(FindingCode.LimitReliesOnBehaviour, limit.Text)
                    .With("limit", limit.Limit)
                    .With("value", estimate.Value)
                    .With("low", estimate.Low)
                    .With("high", estimate.High);
            }
        }

        foreach (var name in comparison.LostStressCases)
        {
            yield return Warn(FindingCode.StressCaseReliesOnBehaviour, name);
        }
    }
}
