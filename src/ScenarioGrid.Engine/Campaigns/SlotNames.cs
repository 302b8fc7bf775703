using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The instance that a configuration or stress case puts in a slot of another instance.</summary>
/// <param name="Owner">The name of the instance that has the slot.</param>
/// <param name="Slot">The name of the slot.</param>
/// <param name="Instance">The name of the instance that is put in the slot, or null to leave it empty.</param>
internal sealed record SlotAssignment(string Owner, string Slot, string? Instance)
{
    /// <summary>The level as a campaign file writes it.</summary>
    public string Level => Instance ?? Quantity.NoneText;

    /// <summary>Returns the assignments that a value of a slot's axis makes, one for each member.</summary>
    /// <param name="axis">The axis.</param>
    /// <param name="value">The position of an instance. The one after the last stands for none.</param>
    /// <param name="instances">The instances in tick order.</param>
    public static IEnumerable<SlotAssignment> List(Axis axis, double value, IReadOnlyList<InstanceSpec> instances)
    {
        var name = instances.ElementAtOrDefault((int)value)?.Name;
        return (axis.Group ?? [axis]).Select(member => new SlotAssignment(member.Owner, member.Field, name));
    }
}

/// <summary>
/// The resolver of slot references. <c>vaults.oracle</c> refers to the instance in the slot <c>oracle</c> of
/// <c>vaults</c>, which may vary between configurations.
/// </summary>
internal static class SlotNames
{
    private const int MaxDepth = 8;

    /// <summary>
    /// Resolves an instance name or slot reference. Returns null unless it refers to exactly one instance.
    /// </summary>
    public static InstanceSpec? Find(IReadOnlyList<InstanceSpec> instances, string name) => Find(instances, name, 0);

    /// <summary>Returns an error message if a slot reference leads to several instances, or else null.</summary>
    public static string? DescribeAmbiguity(IReadOnlyList<InstanceSpec> instances, string name) =>
        DescribeAmbiguity(instances, name, 0);

    /// <summary>Returns candidates for a mistyped name: slot references if it has a dot, or else instances.</summary>
    public static IEnumerable<string> GetCandidates(string typed, IReadOnlyList<InstanceSpec> instances) =>
        typed.Contains('.', StringComparison.Ordinal)
            ? instances.SelectMany(i => i.Slots.Keys.Select(slot => $"{i.Name}.{slot}"))
            : instances.Select(i => i.Name);

    /// <summary>Returns the names in a slot. An omitted market is that of the first of the instance's venues.</summary>
    /// <param name="owner">The instance, whose slot references are resolved.</param>
    /// <param name="slot">The name of the slot.</param>
    /// <param name="find">Returns the instance of a name, or null if there is none.</param>
    public static IReadOnlyList<string> Follow(InstanceSpec owner, string slot, Func<string, InstanceSpec?> find)
    {
        WorkBudget.Check();
        if (owner.Slots.TryGetValue(slot, out var names) || slot != WellKnownNames.Slots.Market)
        {
            return names ?? [];
        }

        var hasMarketSlot = owner.Kind.Slots.Any(declared => declared.Name == slot);
        return hasMarketSlot && owner.Slots.GetValueOrDefault(WellKnownNames.Slots.Venues) is [var venue, ..]
            ? find(venue)?.Slots.GetValueOrDefault(slot) ?? []
            : [];
    }

    /// <summary>Replaces slot references with instance names. Unresolved references are left unchanged.</summary>
    /// <param name="instances">The instances.</param>
    /// <param name="swept">Slot assignments that override the declared ones.</param>
    public static IReadOnlyList<InstanceSpec> Resolve(
        IReadOnlyList<InstanceSpec> instances, params IReadOnlyList<SlotAssignment> swept)
    {
        InstanceSpec[] declared = [.. instances.Select(i => i with { Slots = i.DeclaredSlots })];
        foreach (var (owner, slot, target) in swept)
        {
            var at = Array.FindIndex(declared, i => i.Name == owner);
            var slots = new Dictionary<string, IReadOnlyList<string>>(declared[at].Slots, StringComparer.Ordinal);
            if (target is null)
            {
                slots.Remove(slot);
            }
            else
            {
                slots[slot] = [target];
            }

            declared[at] = declared[at] with { Slots = slots };
        }

        string ResolveName(string name) =>
            name.Contains('.', StringComparison.Ordinal) ? Find(declared, name)?.Name ?? name : name;
        IReadOnlyList<string> ResolveAll(IReadOnlyList<string> names) => [.. names.Select(ResolveName)];
        return MarketSlots.ReplaceOracles([.. instances.Zip(declared, (original, assigned) => original with
        {
            Slots = assigned.Slots.ToDictionary(s => s.Key, s => ResolveAll(s.Value), StringComparer.Ordinal),
            DeclaredSlots = assigned.Slots,
        })]);
    }

    private static InstanceSpec? Find(IReadOnlyList<InstanceSpec> instances, string name, int depth)
    {
        WorkBudget.Check();
        var dot = name.LastIndexOf('.');
        if (dot < 0 || depth > MaxDepth)
        {
            return depth > MaxDepth ? null : instances.FirstOrDefault(i => i.Name == name);
        }

        // The slot of a price factor has a dot in its own name, as in "aave.oracles.ETH".
        var factorSlot = Math.Max(
            name.LastIndexOf($".{FactorPricing.OraclesKey}.", StringComparison.Ordinal),
            name.LastIndexOf($".{FactorPricing.RoutersKey}.", StringComparison.Ordinal));
        return FindInSlot(instances, name, dot, depth)
            ?? (factorSlot > 0 ? FindInSlot(instances, name, factorSlot, depth) : null);
    }

    /// <summary>Resolves a reference whose owner ends at the given dot.</summary>
    private static InstanceSpec? FindInSlot(IReadOnlyList<InstanceSpec> instances, string name, int dot, int depth) =>
        Find(instances, name[..dot], depth + 1) is { } owner
        && owner.Slots.GetValueOrDefault(name[(dot + 1)..]) is [var target]
            ? Find(instances, target, depth + 1)
            : null;

    private static string? DescribeAmbiguity(IReadOnlyList<InstanceSpec> instances, string name, int depth)
    {
        var dot = name.LastIndexOf('.');
        if (dot < 0 || depth > MaxDepth)
        {
            return null;
        }

        if (Find(instances, name[..dot]) is not { } owner)
        {
            return DescribeAmbiguity(instances, name[..dot], depth + 1);
        }

        return owner.Slots.GetValueOrDefault(name[(dot + 1)..]) switch
        {
            [var one] => DescribeAmbiguity(instances, one, depth + 1),
            [_, ..] all => $"{name} refers to {all.Count} instances; name them directly: {string.Join(", ", all)}",
            _ => null,
        };
    }
}
