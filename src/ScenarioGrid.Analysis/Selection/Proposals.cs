using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>Access to the result of <see cref="Campaign.Proposal"/>.</summary>
internal static class Proposals
{
    /// <summary>Returns the proposal, or null if the campaign has none or it has no result.</summary>
    public static EvaluatedCell? FindProposal(this Frontier frontier, Campaign campaign) =>
        campaign.Proposal is { } index ? frontier.Cells.FirstOrDefault(cell => cell.Index == index) : null;

    /// <summary>Returns the proposal if it passes. It must then be challenged like a recommendation.</summary>
    public static EvaluatedCell? FindPassingProposal(this Frontier frontier, Campaign campaign) =>
        frontier.FindProposal(campaign) is { Passes: true } cell ? cell : null;
}
