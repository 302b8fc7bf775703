using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Evidence;

/// <summary>The breaches that a proposal inherits from the current configuration, and the test of the rest.</summary>
/// <param name="Limits">The indices of the limits that both configurations breach.</param>
/// <param name="Evidence">The evidence on the other limits. It includes the results of both configurations.</param>
public sealed record Inheritance(IReadOnlyList<int> Limits, DecisionEvidence Evidence)
{
    /// <summary>Returns the state in which only the other limits judge the proposal.</summary>
    /// <param name="campaign">The campaign, with any added cells.</param>
    public DecisionState CreateState(Campaign campaign)
    {
        var limits = campaign.Limits.Select((limit, index) => limit with { IsWaived = Limits.Contains(index) });
        return new DecisionState(campaign with { Limits = [.. limits] }, [], Evidence);
    }
}
