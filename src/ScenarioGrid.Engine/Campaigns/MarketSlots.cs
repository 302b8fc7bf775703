using ScenarioGrid.Kernel.Components;
using static ScenarioGrid.Kernel.Components.WellKnownNames;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The slots that are declared with <see cref="SlotAttribute.IsMarket"/>.</summary>
internal static class MarketSlots
{
    /// <summary>Replaces each oracle in such a slot by its market. An oracle without a market stays.</summary>
    /// <param name="instances">The instances, whose slot references are resolved.</param>
    public static IReadOnlyList<InstanceSpec> ReplaceOracles(IReadOnlyList<InstanceSpec> instances)
    {
        var byName = instances.ToLookup(instance => instance.Name, StringComparer.Ordinal);
        InstanceSpec Replace(InstanceSpec owner)
        {
            Dictionary<string, IReadOnlyList<string>>? slots = null;
            foreach (var (slot, names) in owner.Slots)
            {
                if (names is [var name] && byName[name].FirstOrDefault() is { Kind.Family: Family.Oracles } oracle
                    && owner.Kind.IsMarketSlot(slot) && FindMarket(oracle, byName) is { } market)
                {
                    slots ??= new(owner.Slots, StringComparer.Ordinal);
                    slots[slot] = [market.Name];
                }
            }

            return slots is null ? owner : owner with { Slots = slots };
        }

        return [.. instances.Select(Replace)];
    }

    private static InstanceSpec? FindMarket(InstanceSpec oracle, ILookup<string, InstanceSpec> byName)
    {
        HashSet<string> visited = [];
        var source = oracle;
        while (source is { Kind.Family: not Family.Markets })
        {
            var slots = source.Slots;
            var next = Slots.PriceSources.SelectMany(slot => slots.GetValueOrDefault(slot, [])).FirstOrDefault();
            source = next is not null && visited.Add(next) ? byName[next].FirstOrDefault() : null;
        }

        return source;
    }
}
