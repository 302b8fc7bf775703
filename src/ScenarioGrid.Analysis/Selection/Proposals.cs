using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>The rule that judges <see cref="Campaign.JudgedProposal"/>.</summary>
internal static class Proposals
{
    /// <summary>Returns the proposal, or null if the campaign has none or it has no result.</summary>
    public static EvaluatedCell? FindProposal(this Frontier frontier, Campaign campaign) =>
        campaign.Proposal is { } index ? frontier.Cells.FirstOrDefault(cell => cell.Index == index) : null;

    /// <summary>Returns the configurations on which the answer depends. Only they are checked further.</summary>
    public static IEnumerable<EvaluatedCell> FindDeciding(this Frontier frontier, Campaign campaign) =>
        frontier.Recommendation is { IsProposal: true, Cell: var cell } ? [cell] : frontier.FindAssessed(campaign);
}
