using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The check that substitutes leave no reference to a slot, such as <c>lender.router</c>, behind.</summary>
/// <remarks>
/// A reference is resolved before the substitutions. It must lead to the same instance as it would after them, or it
/// would stress, measure or vary an instance that the case no longer uses.
/// </remarks>
internal sealed class SubstitutedReferences
{
    private readonly IReadOnlyList<InstanceSpec> _wired;

    /// <summary>The references, each with the instance that has it in a slot, if any.</summary>
    private readonly List<(string Name, string? Holder)> _references;

    /// <summary>The references that are read or varied, and so need an instance in every case.</summary>
    private readonly HashSet<string> _required;

    /// <param name="system">The scenario.</param>
    /// <param name="wired">The instances, with the slot assignments of one configuration.</param>
    /// <param name="criteria">The measures that objectives and limits use.</param>
    /// <param name="varied">The references whose parameters are swept or uncertain.</param>
    public SubstitutedReferences(BoundScenario system, IReadOnlyList<InstanceSpec> wired,
        IReadOnlyList<MeasureSpec> criteria, IEnumerable<string> varied)
    {
        _wired = wired;
        _required = [.. criteria.Select(measure => measure.Slot).OfType<string>(), .. varied];
        var shocked = system.Shocks.SelectMany(shock => shock.Targets);
        var outsideSlots = shocked.Concat(_required.Order(StringComparer.Ordinal))
            .Select(name => (Name: name, Holder: (string?)null));
        var inSlots =
            from instance in wired
            from name in instance.DeclaredSlots.Values.SelectMany(names => names)
            select (Name: name, Holder: (string?)instance.Name);
        var all = outsideSlots.Concat(inSlots).Distinct();
        _references = [.. all.Where(reference => reference.Name.Contains('.', StringComparison.Ordinal))];
    }

    /// <summary>True if the campaign has no reference to a slot.</summary>
    public bool IsEmpty => _references.Count == 0;

    /// <summary>Returns an error for each reference that some substitutions leave behind if they apply together.
    /// </summary>
    public IEnumerable<string> FindErrors(params IReadOnlyList<(string Replaced, string By)> substitutions)
    {
        var underAll = ReplaceSlots(substitutions);
        var substitutes = substitutions.Select(pair => pair.By).ToHashSet<string?>();
        var distinct = _references.DistinctBy(r => (r.Name, substitutes.Contains(r.Holder) ? r.Holder : null));
        foreach (var (reference, holder) in distinct)
        {
            // A substitute keeps its own wiring, so its references still mean the instance that it replaces.
            var applied = substitutions.Where(pair => pair.By != holder).ToList();
            var substituted = applied.Count == substitutions.Count ? underAll : ReplaceSlots(applied);
            var before = SlotNames.Find(_wired, reference)?.Name;
            var after = SlotNames.Find(substituted, reference)?.Name;
            if (before is null || before == after)
            {
                continue;
            }

            // A substitute without the slot may reach the stressed instance in another way, as a composite oracle does.
            var isList = SlotNames.DescribeAmbiguity(substituted, reference) is not null;
            var mayLackSlot = after is null && !isList && !_required.Contains(reference);
            if (mayLackSlot && Uses(FindLastOwner(substituted, reference), before, applied))
            {
                continue;
            }

            var occupant = after ?? (isList ? "several instances" : "nothing");
            yield return $"{reference} would still be {before}, although it then leads to {occupant}; "
                + $"name the instances directly in place of {reference}";
        }
    }

    /// <summary>Returns the name of the last instance that a broken reference reaches.</summary>
    private static string FindLastOwner(IReadOnlyList<InstanceSpec> instances, string reference)
    {
        var words = reference.Split('.');
        var prefixes = Enumerable.Range(1, words.Length - 1).Select(count => string.Join('.', words[..count]));
        return prefixes.Select(prefix => SlotNames.Find(instances, prefix)).OfType<InstanceSpec>().Last().Name;
    }

    /// <summary>Returns the instances, of which each replaced one has the slots of its substitute.</summary>
    private List<InstanceSpec> ReplaceSlots(IReadOnlyList<(string Replaced, string By)> substitutions)
    {
        var slots = substitutions.ToDictionary(pair => pair.Replaced, pair => SlotNames.Find(_wired, pair.By)!.Slots);
        return [.. _wired.Select(i => i with { Slots = slots.GetValueOrDefault(i.Name, i.Slots) })];
    }

    /// <summary>Returns true if one instance uses another, even indirectly, once the substitutions apply.</summary>
    private bool Uses(string user, string used, IReadOnlyList<(string Replaced, string By)> substitutions)
    {
        var instances = _wired;
        foreach (var (replaced, by) in substitutions)
        {
            instances = Wiring.Substitute(instances, replaced, by);
            user = user == replaced ? by : user;
            used = used == replaced ? by : used;
        }

        IEnumerable<string> ListUsed(string name) =>
            SlotNames.Find(instances, name)?.Slots.Values.SelectMany(names => names) ?? [];
        return Graph.Reach([user], ListUsed).Contains(used);
    }
}
