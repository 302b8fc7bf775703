using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Web.Pages;

/// <summary>Arranges the instances of the system map by chain, and within a chain in layers.</summary>
internal static class SystemLayout
{
    /// <summary>Groups instances by chain, in the order of the campaign. Those without a chain come first.</summary>
    public static IEnumerable<IGrouping<string?, int>> GroupByChain(IReadOnlyList<InstanceSpec> instances) =>
        Enumerable.Range(0, instances.Count).GroupBy(index => FindChain(instances, instances[index]))
            .OrderBy(chain => chain.Key is not null);

    /// <summary>Returns the layer of an instance, with its position from the top.</summary>
    public static (int Position, string Name) GetLayer(InstanceSpec instance) => instance.Kind switch
    {
        { IsAttack: true } => (4, "Attacks"),
        { Stage: Stage.Market } => (0, "Markets"),
        { Stage: <= Stage.Rollup } => (1, "Infrastructure"),
        { Stage: Stage.Bridge } => (2, "Bridges"),
        { Stage: Stage.Governance } => (3, "Governance"),
        { Stage: Stage.Protocol } => (5, "Protocols"),
        { Stage: Stage.Oracle } => (6, "Oracles"),
        { Stage: <= Stage.Venue } => (7, "Trading"),
        _ => (8, "Defences"),
    };

    /// <summary>Returns the chain of an instance. An oracle without one joins its readers, if they share one.</summary>
    private static string? FindChain(IReadOnlyList<InstanceSpec> instances, InstanceSpec instance)
    {
        var chain = InstanceLoss.GetChain(instance);
        if (chain is not null || instance.Kind.Family != Family.Oracles)
        {
            return chain;
        }

        var readers = instances.Where(other => other.Slots.Values.Any(names => names.Contains(instance.Name)));
        return readers.Select(InstanceLoss.GetChain).OfType<string>().Distinct().ToList() is [var only] ? only : null;
    }
}
