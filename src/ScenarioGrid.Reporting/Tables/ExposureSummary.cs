using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>A <see cref="CampaignExposure"/> as formatted text.</summary>
/// <param name="Title">The heading.</param>
/// <param name="Sentences">The configurations that are shown, and the limits of the figures.</param>
/// <param name="Blocks">The attack routes and the exact figures, without empty blocks.</param>
public sealed record ExposureSummary(string Title, IReadOnlyList<string> Sentences, IReadOnlyList<TextBlock> Blocks)
{
    /// <summary>Describes the current configuration and any proposal.</summary>
    public static ExposureSummary Create(CampaignExposure exposure)
    {
        var role = exposure.Campaign.Current is null ? "Scenario" : "Current";
        List<(string, ConfigurationExposure)> configurations = [(role, exposure.Current)];
        if (exposure.Proposed is { } proposed)
        {
            configurations.Add(("Proposed", proposed));
        }

        List<TextBlock> blocks =
        [
            RoutesBlock.Create(configurations), SubjectsBlock.Create(configurations),
            FiguresBlock.Create(configurations),
        ];
        blocks.RemoveAll(block => block.IsEmpty);
        var scope = blocks.Count == 0
            ? "No instance declares an attack route or an exact figure. This does not show that the system is safe."
            : "These figures describe the start of the base case, before any shock or attack.";
        return new ExposureSummary($"Exposure of {exposure.Campaign.Name}", [.. Describe(exposure), scope], blocks);
    }

    private static IEnumerable<string> Describe(CampaignExposure exposure)
    {
        var campaign = exposure.Campaign;
        if (campaign.IsDraft)
        {
            yield return "The campaign is a draft with placeholder values.";
        }

        if (campaign.Current is null && campaign.Sweep.Axes.Count > 0)
        {
            var names = Prose.List(campaign.Sweep.Axes.Select(axis => axis.Name));
            yield return $"The campaign has no section 'current', so the scenario or the defaults set {names}.";
        }

        if (exposure.Proposed is not null)
        {
            var changes = exposure.Changes.Count == 0 ? "nothing" : Prose.List(exposure.Changes.Select(Describe));
            yield return $"The proposal changes {changes}.";
        }
    }

    private static string Describe(CampaignExposure.Change change)
    {
        var (axis, current, proposed) = change;
        return $"{axis.Name} from {axis.FormatValue(current)} to {axis.FormatValue(proposed)}";
    }
}
