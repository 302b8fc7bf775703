using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Web.Pages;

/// <summary>Arranges the instances of a campaign in the layers of the system map.</summary>
internal static class SystemLayout
{
    /// <summary>The last stage of each layer, in execution order.</summary>
    private static readonly (Stage LastStage, string Name)[] Layers =
    [
        (Stage.Market, "Markets"),
        (Stage.Rollup, "Chains and infrastructure"),
        (Stage.Governance, "Bridges and governance"),
        (Stage.Oracle, "Oracles"),
        (Stage.Protocol, "Protocols and their users"),
        (Stage.Venue, "Trading"),
        (Stage.Defence, "Defences"),
    ];

    /// <summary>Returns the non-empty layers with the indices of their instances from left to right.</summary>
    /// <remarks>The barycentre heuristic reduces crossings: each instance is sorted by the mean position of its
    /// neighbours in the layers above. The wiring of the campaign file is used, so the layout is the same for all
    /// configurations.</remarks>
    public static IEnumerable<(string Name, int[] Instances)> Arrange(Campaign campaign)
    {
        var instances = campaign.Instances;
        var placed = new List<(InstanceSpec Instance, double Position)>();

        double GetBarycentre(int index) => placed.Where(other => AreConnected(instances[index], other.Instance))
            .Select(other => other.Position).DefaultIfEmpty(0.5).Average();

        var firstStage = Stage.Market;
        foreach (var (lastStage, name) in Layers)
        {
            var layer = Enumerable.Range(0, instances.Count)
                .Where(index => instances[index].Kind.Stage >= firstStage && instances[index].Kind.Stage <= lastStage)
                .OrderBy(GetBarycentre).ToArray();
            placed.AddRange(layer.Select((index, rank) => (instances[index], (rank + 0.5) / layer.Length)));
            firstStage = lastStage + 1;
            if (layer.Length > 0)
            {
                yield return (name, layer);
            }
        }
    }

    private static bool AreConnected(InstanceSpec first, InstanceSpec second) =>
        DependsOn(first, second) || DependsOn(second, first);

    private static bool DependsOn(InstanceSpec instance, InstanceSpec other) =>
        instance.Slots.Values.Any(names => names.Contains(other.Name));
}
