using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Bounds the probability of events that importance splitting can miss.</summary>
/// <remarks>Importance splitting finds events that build up gradually. An event that occurs in one jump is found only
/// as often as in crude Monte Carlo.</remarks>
internal sealed class RareEventRule : IFindingRule
{
    /// <summary>The largest weight that importance splitting gives to a path.</summary>
    private const int MaxPathWeight = 4;

    public IEnumerable<Finding> Apply(AssessmentContext context)
    {
        var campaign = context.Campaign;
        if (campaign.RareEvent is not { } rareEvent)
        {
            yield break;
        }

        var finding = new Finding(FindingCode.RareEventBlindSpot, FindingSeverity.Warning)
        {
            Subject = campaign.Measures[rareEvent.Measure].Name,
        };
        // Such an event may have occurred on none of the paths. The bound is for 0 occurrences, with the number of
        // paths reduced by the largest weight.
        var probability = Proportion.UpperBound(0, campaign.InitialPaths / MaxPathWeight, Estimate.OneSidedLevel);
        yield return finding.With("probability", probability);
    }
}
