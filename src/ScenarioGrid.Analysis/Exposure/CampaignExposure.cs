using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>The attack routes and exact figures of a campaign's current configuration and of its proposal.</summary>
public sealed class CampaignExposure
{
    /// <summary>Computes the routes and figures in the base case, without simulation.</summary>
    public CampaignExposure(Campaign campaign)
    {
        Campaign = campaign;
        var plan = new ScenarioPlan(campaign);
        var current = campaign.Current is { } cell ? plan.Cells.Settings(cell) : [];
        Current = ConfigurationExposure.Compute(new ExactAnalysis(plan, current));
        if (campaign.Proposal is { } proposal)
        {
            var proposed = plan.Cells.Settings(proposal);
            Proposed = ConfigurationExposure.Compute(new ExactAnalysis(plan, proposed));
            var settings = current.Select((value, axis) => new Change(plan.Axes[axis], value, proposed[axis]));
            Changes = [.. settings.Where(setting => setting.Current != setting.Proposed)];
        }
    }

    /// <summary>The campaign.</summary>
    public Campaign Campaign { get; }

    /// <summary>The current configuration or, if the campaign names none, the scenario as written.</summary>
    public ConfigurationExposure Current { get; }

    /// <summary>The proposal, or null if the campaign has none.</summary>
    public ConfigurationExposure? Proposed { get; }

    /// <summary>The settings that the proposal changes.</summary>
    public IReadOnlyList<Change> Changes { get; } = [];

    /// <summary>A setting with its current and its proposed value.</summary>
    public sealed record Change(Axis Axis, double Current, double Proposed);
}
