using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The measures that instances publish, and the restriction of a campaign to some of them.</summary>
internal static class CampaignMeasures
{
    /// <summary>Returns the measures that an instance publishes.</summary>
    /// <param name="spec">The instance.</param>
    /// <param name="instance">Its position in tick order.</param>
    public static IEnumerable<MeasureSpec> GetMeasures(InstanceSpec spec, int instance) => spec.Kind.Ports
        .Where(p => p.Aggregation != Aggregation.None)
        .SelectMany(p => p.IsList
            ? GetListMeasures(spec, instance, p)
            : [new MeasureSpec($"{spec.Name}.{p.Name}", instance, p)]);

    /// <summary>Returns the campaign without objectives, and with only the measures that its limits need.</summary>
    public static Campaign SelectLimited(Campaign campaign) =>
        Keep(campaign with { Objectives = [], Costs = [] }, campaign.Limits.Select(limit => limit.Measure));

    /// <summary>Keeps some measures and the terms of the sums among them.</summary>
    public static Campaign Keep(Campaign campaign, IEnumerable<int> kept)
    {
        HashSet<int> used = [.. kept];
        used.UnionWith([.. used.SelectMany(measure => campaign.Measures[measure].Terms)]);
        var byIsStored = campaign.Measures.Index().ToLookup(measure => used.Contains(measure.Index));
        var positions = byIsStored[true].Index().ToDictionary(m => m.Item.Index, m => m.Index);
        int[] Renumber(IEnumerable<int> measures) => [.. measures.Select(measure => positions[measure])];

        var stored = byIsStored[true].Select(m => m.Item with { Terms = Renumber(m.Item.Terms) });
        var objectives = campaign.Objectives.Select(item => item with { Measure = positions[item.Measure] });
        var limits = campaign.Limits.Select(item => item with { Measure = positions[item.Measure] });
        return campaign with
        {
            Measures = [.. stored],
            UnstoredMeasures = [.. byIsStored[false].Select(m => m.Item)],
            Objectives = [.. objectives],
            Limits = [.. limits],
            Costs = Renumber(campaign.Costs),
        };
    }

    /// <summary>
    /// Returns one measure for each instance in a list slot, such as <c>router.cost.pool</c>. An item that is a slot
    /// reference keeps that name, as in <c>router.cost.twap.venue</c>, because its instance may vary between
    /// configurations.
    /// </summary>
    private static IEnumerable<MeasureSpec> GetListMeasures(InstanceSpec spec, int instance, PortInfo port) =>
        spec.DeclaredSlots.GetValueOrDefault(port.Route!.Slots[0], []).Select((named, item) => new MeasureSpec(
            $"{spec.Name}.{port.Name}.{named}", instance, port with { DisplayName = $"{port.DisplayName} of {named}" })
            { Item = item, ListItemName = named });
}
