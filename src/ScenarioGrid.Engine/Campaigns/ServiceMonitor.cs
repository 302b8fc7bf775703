using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The observer that measures the service level of a campaign which declares none.</summary>
public static class ServiceMonitor
{
    /// <summary>The name of the series, and of the monitor that is added to a campaign without one. It contains a
    /// space, so it cannot collide with the name of an instance.</summary>
    public const string Name = "service level";

    /// <summary>Adds a service level monitor that watches every instance which reports a level.</summary>
    /// <remarks>The monitor runs last and changes nothing, so all other results stay the same.</remarks>
    /// <returns>The campaign itself if it already has a monitor, or if there is nothing to watch.</returns>
    public static Campaign AddTo(Campaign campaign)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        if (!campaign.Catalog.Components.TryGetValue(WellKnownNames.Kinds.ServiceLevel, out var kind))
        {
            return campaign;
        }

        var slot = kind.Slots[0];
        string[] watched = [.. campaign.Instances.Where(i => Wiring.FitsSlot(i.Kind, slot)).Select(i => i.Name)];
        if (watched.Length == 0 || campaign.Instances.Any(instance => instance.Kind == kind))
        {
            return campaign;
        }

        var slots = new Dictionary<string, IReadOnlyList<string>> { [slot.Name] = watched };
        var monitor = new InstanceSpec(Name, kind, [.. kind.Parameters.Select(p => p.Default)], slots, null);
        return campaign with
        {
            Instances = [.. campaign.Instances, monitor],
            Measures = [.. campaign.Measures, .. CampaignMeasures.GetMeasures(monitor, campaign.Instances.Count)],
        };
    }
}
