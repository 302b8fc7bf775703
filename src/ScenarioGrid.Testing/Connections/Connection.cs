using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Testing.Connections;

/// <summary>A slot of one kind, filled with an instance of another kind.</summary>
/// <param name="Consumer">The kind that has the slot.</param>
/// <param name="Slot">The slot.</param>
/// <param name="Provider">The kind in the slot.</param>
public sealed record Connection(ComponentKind Consumer, SlotInfo Slot, ComponentKind Provider)
{
    /// <summary>Returns a connection for every slot of a catalog and every kind that it accepts.</summary>
    public static IEnumerable<Connection> List(ComponentCatalog catalog)
    {
        ArgumentNullException.ThrowIfNull(catalog);
        var kinds = catalog.Components.Values.OrderBy(kind => kind.Name, StringComparer.Ordinal).ToList();
        return
            from consumer in kinds
            from slot in consumer.Slots
            from provider in kinds
            where Wiring.FitsSlot(provider, slot)
            select new Connection(consumer, slot, provider);
    }

    /// <inheritdoc/>
    public override string ToString() => $"{Consumer.Name}.{Slot.Name}: {Provider.Name}";
}
