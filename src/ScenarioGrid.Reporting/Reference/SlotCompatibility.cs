using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Reporting.Reference;

/// <summary>Which kinds go together: who fits a slot, and whose slots a kind fits.</summary>
public static class SlotCompatibility
{
    /// <summary>Names of the kinds that can be named in a slot, in the order of a tick.</summary>
    public static IReadOnlyList<string> Fitting(ComponentCatalog catalog, SlotInfo slot) =>
        [.. InOrder(catalog).Where(k => Fits(k, slot)).Select(k => k.Name)];

    /// <summary>Names of the components, attacks and shocks with a slot that a kind fits.</summary>
    public static IReadOnlyList<string> Users(ComponentCatalog catalog, ComponentKind kind)
    {
        ArgumentNullException.ThrowIfNull(kind);
        return
        [
            .. InOrder(catalog).Where(k => k.Slots.Any(s => Fits(kind, s))).Select(k => k.Name),
            .. catalog.Shocks.Values.Where(s => IsStruck(kind, s)).Select(s => s.Name).Order(StringComparer.Ordinal),
        ];
    }

    /// <summary>Names of the kinds that a shock can strike: those with its dial.</summary>
    public static IReadOnlyList<string> Struck(ComponentCatalog catalog, ComponentKind shock) =>
        [.. InOrder(catalog).Where(k => IsStruck(k, shock)).Select(k => k.Name)];

    private static IEnumerable<ComponentKind> InOrder(ComponentCatalog catalog)
    {
        ArgumentNullException.ThrowIfNull(catalog);
        return catalog.Components.Values.OrderBy(k => k.Stage).ThenBy(k => k.Name, StringComparer.Ordinal);
    }

    /// <summary>A slot that reads nothing of who is named directly says nothing about who fits.</summary>
    private static bool Fits(ComponentKind kind, SlotInfo slot) =>
        slot.Ports.Any(p => p.Route!.Slots.Count == 1) && Wiring.FitsSlot(kind, slot);

    private static bool IsStruck(ComponentKind kind, ComponentKind shock) =>
        kind.FindPort(shock.Shock!.StressInput) is { Kind: LaneKind.StressInput };
}
