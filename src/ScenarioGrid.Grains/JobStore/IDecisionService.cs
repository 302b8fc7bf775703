using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>The simulations after a sweep, with which a cluster reaches the decision of a campaign.</summary>
internal interface IDecisionService
{
    /// <summary>Returns a decision without results, or null if the campaign was submitted as a sweep only.</summary>
    Task<SweepDecision?> BeginAsync(CampaignRecord campaign);

    /// <summary>Gathers the evidence for a decision that has received the result of every cell.</summary>
    /// <param name="campaign">The campaign, as it was claimed for the audit.</param>
    /// <param name="decision">The decision.</param>
    /// <returns>The evidence, or null if the campaign was cancelled or this silo has lost the audit.</returns>
    Task<DecisionEvidence?> GatherEvidenceAsync(CampaignRecord campaign, SweepDecision decision);
}
