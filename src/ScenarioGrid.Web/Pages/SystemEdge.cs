using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Web.Pages;

/// <summary>A dependency between two instances on the system map.</summary>
/// <param name="From">The index of the instance that fills a slot.</param>
/// <param name="To">The index of the instance that has the slot.</param>
/// <param name="Text">A description of the quantities that are read and changed.</param>
internal sealed record SystemEdge(int From, int To, string Text)
{
    private const int MaxNamedPorts = 5;

    /// <summary>Returns one edge for each pair of instances that is connected by at least one slot.</summary>
    public static List<SystemEdge> FindAll(IReadOnlyList<InstanceSpec> instances) =>
    [
        .. instances.SelectMany((_, index) => FindIncoming(instances, index))
            .GroupBy(edge => (edge.From, edge.To), edge => edge.Text)
            .Select(group => new SystemEdge(group.Key.From, group.Key.To, string.Join("; ", group.Distinct()))),
    ];

    private static IEnumerable<SystemEdge> FindIncoming(IReadOnlyList<InstanceSpec> instances, int index)
    {
        var instance = instances[index];
        return
            from slot in instance.Slots
            from name in slot.Value.Distinct()
            from other in instances.Index()
            where other.Item.Name == name && other.Index != index
            select new SystemEdge(other.Index, index, $"{instance.Name} {Describe(instance, slot.Key, other.Item)}");
    }

    private static string Describe(InstanceSpec instance, string slotName, InstanceSpec other)
    {
        var ports = instance.Kind.Slots.FirstOrDefault(slot => slot.Name == slotName)?.Ports ?? [];
        var read = ListPorts(ports.Where(port => port.Kind == LaneKind.Input), other);
        var changed = ListPorts(ports.Where(port => port.Kind == LaneKind.Push), other);
        return (read, changed) switch
        {
            ("", "") => $"depends on {other.Name}",
            (_, "") => $"reads {read} of {other.Name}",
            ("", _) => $"changes {changed} of {other.Name}",
            _ => $"reads {read} of {other.Name}, and changes its {changed}",
        };
    }

    private static string ListPorts(IEnumerable<PortInfo> ports, InstanceSpec other)
    {
        var names = ports.Where(port => port.Route!.Slots.Count == 1)
            .Select(port => other.Kind.FindPort(port.Route!.Port)?.DisplayName).OfType<string>().Distinct().ToList();
        var omitted = names.Count - MaxNamedPorts;
        return Prose.List(omitted <= 1 ? names : names.Take(MaxNamedPorts).Append($"{omitted} more"));
    }
}
