using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The application of each kind's <see cref="SlotDefaultAttribute"/>.</summary>
internal static class OmittedSlots
{
    /// <summary>Returns the instances with their omitted slots filled.</summary>
    public static InstanceSpec[] Fill(IReadOnlyList<InstanceSpec> instances)
    {
        var views = WiredInstance.Connect(instances);
        InstanceSpec Apply(InstanceSpec owner, SlotDefaultAttribute rule)
        {
            var slot = owner.Kind.Slots.First(candidate => candidate.Name == rule.Slot);
            var fitting = instances.Where(other => Wiring.FitsSlot(other.Kind, slot)).Select(other => other.Name);
            string[] names = [.. fitting.Where(name => rule.Includes(views[owner.Name], views[name]))];
            return owner with
            {
                Slots = AddDefault(owner.Slots, rule.Slot, names),
                DeclaredSlots = AddDefault(owner.DeclaredSlots, rule.Slot, names),
            };
        }

        return [.. instances.Select(instance => instance.Kind.SlotDefaults.Aggregate(instance, Apply))];
    }

    private static Dictionary<string, IReadOnlyList<string>> AddDefault(
        IReadOnlyDictionary<string, IReadOnlyList<string>> slots, string slot, string[] names)
    {
        var filled = new Dictionary<string, IReadOnlyList<string>>(slots, StringComparer.Ordinal);
        filled.TryAdd(slot, names);
        if (filled[slot].Count == 0)
        {
            filled.Remove(slot);
        }

        return filled;
    }
}
