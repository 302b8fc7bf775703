using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>Warns of who lives on one chain and trades on another as if no bridge lay between them. Routers may: they
/// know the chain of each of their venues.</summary>
internal static class DistanceChecks
{
    private const string Chain = "chain";

    /// <summary>Looks at the scenario as written, and at whoever a cell or world puts into a slot.</summary>
    public static void Warn(BoundSystem system, IEnumerable<Axis> axes, Problems problems)
    {
        var scenarios = axes.Where(a => a.Target == AxisTarget.Slot).SelectMany(a => Enumerable.Range(0, a.Levels)
            .Select(level => SlotNames.Resolved(system.Instances,
                (a.Owner, a.Field, system.Instances[(int)a.Value(level)].Name)))).Prepend(system.Instances);
        foreach (var (trader, home, venue, there) in scenarios.SelectMany(Apart).Distinct())
        {
            problems.Warn(system.Places[trader], "CHAIN", $"{trader} is on {home}, but trades at {venue} on {there} as "
                + $"if both were one chain: let the chain of one follow the other, '{Chain}: {trader}.{Chain}'");
        }
    }

    private static IEnumerable<(string Trader, string Home, string Venue, string There)> Apart(
        IReadOnlyList<InstanceSpec> instances) =>
        from trader in instances
        where trader.Slots.ContainsKey(Chain)
        from slot in trader.Kind.Slots
        where !slot.IsList && slot.Ports.Any(
            p => p is { Kind: LaneKind.Push, Route.Port: "sell" or "buy", Route.Slots.Count: 1 })
        from venue in trader.Slots.GetValueOrDefault(slot.Name, [])
        let there = instances.First(i => i.Name == venue).Slots.GetValueOrDefault(Chain, trader.Slots[Chain])
        where there[0] != trader.Slots[Chain][0]
        select (trader.Name, trader.Slots[Chain][0], venue, there[0]);
}
