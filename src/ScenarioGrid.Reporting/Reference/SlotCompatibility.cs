using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Reporting.Reference;

/// <summary>Finds the kinds that can be wired to each other.</summary>
internal static class SlotCompatibility
{
    /// <summary>Returns the names of the kinds that fit a slot, ordered by stage and then by name.</summary>
    public static IReadOnlyList<string> FindKindsForSlot(ComponentCatalog catalog, SlotInfo slot) =>
        [.. InOrder(catalog).Where(k => Fits(k, slot)).Select(k => k.Name)];

    /// <summary>Returns the names of the kinds that have the stress input to which a shock applies.</summary>
    public static IReadOnlyList<string> FindTargets(ComponentCatalog catalog, ComponentKind shock) =>
        [.. InOrder(catalog).Where(k => IsTarget(k, shock)).Select(k => k.Name)];

    private static IEnumerable<ComponentKind> InOrder(ComponentCatalog catalog)
    {
        ArgumentNullException.ThrowIfNull(catalog);
        return catalog.Components.Values.OrderBy(k => k.Stage).ThenBy(k => k.Name, StringComparer.Ordinal);
    }

    /// <summary>
    /// Returns true if a kind fits a slot. A slot that reads no port of the named instance itself would accept any
    /// kind, so it is excluded.
    /// </summary>
    private static bool Fits(ComponentKind kind, SlotInfo slot) =>
        slot.Ports.Any(p => p.Route!.Slots.Count == 1) && Wiring.FitsSlot(kind, slot);

    private static bool IsTarget(ComponentKind kind, ComponentKind shock) =>
        kind.FindPort(shock.Shock!.StressInput) is { Kind: LaneKind.StressInput };
}
