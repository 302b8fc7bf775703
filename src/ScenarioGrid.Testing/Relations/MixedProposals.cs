using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using YamlDotNet.RepresentationModel;

namespace ScenarioGrid.Testing.Relations;

/// <summary>Proposals that combine a tiny cut of a risk term with a change that is not tighter.</summary>
/// <remarks>Each proposes the values that the campaign states. Only the current configuration differs.</remarks>
internal static class MixedProposals
{
    private const double CutSize = 0.001;

    private const double ChangeSize = 0.01;

    /// <summary>
    /// Returns up to two proposals for each instance with a stated risk term. Beside the cut, one loosens a term, and
    /// the other changes a value that has no direction.
    /// </summary>
    public static IEnumerable<Campaign> List(Campaign campaign)
    {
        foreach (var instance in campaign.Instances)
        {
            var values = StatedValue.List(instance).Where(IsAdjustable).ToList();
            var terms = values.FindAll(HasDirection);
            if ((terms.Find(IsBound) ?? terms.FirstOrDefault()) is not { } cut)
            {
                continue;
            }

            foreach (var changes in values.Where(value => value != cut).GroupBy(HasDirection))
            {
                var proposals = changes.Select(change => TryPropose(campaign, cut, change));
                if (proposals.OfType<Campaign>().FirstOrDefault() is { } proposal)
                {
                    yield return proposal;
                }
            }
        }
    }

    private static bool IsAdjustable(StatedValue value) =>
        value is { IsDecision: true, Value: > 0, Parameter.IsInteger: false };

    private static bool IsBound(StatedValue value) => value.Parameter.RiskTerm is { IsBound: true };

    private static bool HasDirection(StatedValue value) =>
        value.Parameter.RiskTerm is { Looser: Looser.Higher or Looser.Lower };

    private static StatedValue Loosen(StatedValue value, double share) =>
        value.Multiply(value.Parameter.RiskTerm?.Looser == Looser.Lower ? 1 - share : 1 + share);

    /// <summary>Returns the campaign with a proposal, or null if its current configuration is invalid.</summary>
    private static Campaign? TryPropose(Campaign campaign, StatedValue cut, StatedValue change)
    {
        var document = new CampaignDocument(campaign);
        var current = document.GetSection("current");
        current.Add(cut.Key, Loosen(cut, CutSize).Text);
        current.Add(change.Key, Loosen(change, -ChangeSize).Text);

        var proposal = new YamlMappingNode { { cut.Key, cut.Text }, { change.Key, change.Text } };
        document.GetSection("presets").Add("proposal", proposal);
        return document.TryLoad(new DiagnosticBag());
    }
}
