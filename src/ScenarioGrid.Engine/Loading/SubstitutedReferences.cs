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
    private readonly List<string> _references;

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
        var inSlots = wired.SelectMany(instance => instance.DeclaredSlots.Values).SelectMany(names => names);
        var all = shocked.Concat(inSlots).Concat(_required.Order(StringComparer.Ordinal));
        _references = [.. all.Where(name => name.Contains('.', StringComparison.Ordinal)).Distinct()];
    }

    /// <summary>True if the campaign has no reference to a slot.</summary>
    public bool IsEmpty => _references.Count == 0;

    /// <summary>Returns an error for each reference that some substitutions leave behind if they apply together.
    /// </summary>
    public IEnumerable<string> FindErrors(params IReadOnlyList<(string Replaced, string By)> substitutions)
    {
        var slots = substitutions.ToDictionary(pair => pair.Replaced, pair => SlotNames.Find(_wired, pair.By)!.Slots);
        var substituted = _wired.Select(i => i with { Slots = slots.GetValueOrDefault(i.Name, i.Slots) }).ToList();
        foreach (var reference in _references)
        {
            var before = SlotNames.Find(_wired, reference)?.Name;
            var after = SlotNames.Find(substituted, reference)?.Name;
            if (before is null || before == after)
            {
                continue;
            }

            // A substitute without the slot may reach the stressed instance in another way, as a composite oracle does.
            var isList = SlotNames.DescribeAmbiguity(substituted, reference) is not null;
            var lacksSlot = after is null && !isList;
            if (lacksSlot && !_required.Contains(reference) && FindReachable(substituted, reference).Contains(before))
            {
                continue;
            }

            var occupant = after ?? (isList ? "several instances" : "nothing");
            yield return $"{reference} would still be {before}, although it then leads to {occupant}; "
                + $"name the instances directly in place of {reference}";
        }
    }

    /// <summary>Returns the last instance that a broken reference reaches, and all that this one uses.</summary>
    private static HashSet<string> FindReachable(IReadOnlyList<InstanceSpec> instances, string reference)
    {
        var words = reference.Split('.');
        var prefixes = Enumerable.Range(1, words.Length - 1).Select(count => string.Join('.', words[..count]));
        var last = prefixes.Select(prefix => SlotNames.Find(instances, prefix)).OfType<InstanceSpec>().Last();

        HashSet<string> reached = [last.Name];
        var pending = new Stack<InstanceSpec>([last]);
        while (pending.TryPop(out var next))
        {
            foreach (var name in next.Slots.Values.SelectMany(names => names))
            {
                if (reached.Add(name) && SlotNames.Find(instances, name) is { } instance)
                {
                    pending.Push(instance);
                }
            }
        }

        return reached;
    }
}
