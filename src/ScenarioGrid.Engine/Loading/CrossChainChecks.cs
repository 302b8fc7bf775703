using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The check for instances that are on one chain but trade directly at a venue on another.</summary>
/// <remarks>Routers are exempt, because they account for the chain of each of their venues.</remarks>
internal static class CrossChainChecks
{
    private const string Chain = WellKnownNames.Slots.Chain;

    /// <summary>Checks the base case and every instance that a configuration or stress case puts in a slot.</summary>
    public static void Warn(BoundScenario system, IEnumerable<Axis> axes, DiagnosticBag problems)
    {
        var variants =
            from axis in axes
            where axis.Target == AxisTarget.Slot
            from level in Enumerable.Range(0, axis.Levels)
            let assignments = SlotAssignment.List(axis, axis.Value(level), system.Instances)
            select SlotNames.Resolve(system.Instances, [.. assignments]);
        var trades = variants.Prepend(system.Instances).SelectMany(FindCrossChainTrades).Distinct();
        foreach (var (trader, traderChain, venue, venueChain) in trades)
        {
            problems.WarnAbout(system.Locations[trader], "CHAIN", trader, name =>
                $"{name} is on {traderChain} but trades at {venue} on {venueChain}, with no bridge between them; "
                + $"put both on one chain, for example '{Chain}: {name}.{Chain}'");
        }
    }

    private static IEnumerable<CrossChainTrade> FindCrossChainTrades(IReadOnlyList<InstanceSpec> instances)
    {
        var byName = instances.ToDictionary(instance => instance.Name);
        foreach (var trader in instances.Where(i => i.Slots.ContainsKey(Chain)))
        {
            var traderChain = trader.Slots[Chain];
            var venueSlots = trader.Kind.Slots.Where(slot => !slot.IsList && slot.Ports.Any(SendsOrders));
            foreach (var venue in venueSlots.SelectMany(slot => trader.Slots.GetValueOrDefault(slot.Name, [])))
            {
                var venueChain = byName[venue].Slots.GetValueOrDefault(Chain, traderChain);
                if (venueChain[0] != traderChain[0])
                {
                    yield return new CrossChainTrade(trader.Name, traderChain[0], venue, venueChain[0]);
                }
            }
        }
    }

    private static bool SendsOrders(PortInfo port) =>
        port is { Kind: LaneKind.Push, Route.Slots.Count: 1 }
        && port.Route.Port is WellKnownNames.Ports.Sell or WellKnownNames.Ports.Buy;

    private sealed record CrossChainTrade(string Trader, string TraderChain, string Venue, string VenueChain);
}
