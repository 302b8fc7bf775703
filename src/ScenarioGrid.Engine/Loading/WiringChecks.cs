using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>
/// The checks of slots that need all instances: unknown names, incompatible kinds, duplicates and cycles.
/// </summary>
internal sealed class WiringChecks(
    DiagnosticBag problems, IReadOnlyDictionary<string, SpecMap> locations, ComponentCatalog catalog)
{
    private static readonly string[] PriceSourceSlots =
        [WellKnownNames.Slots.Venue, WellKnownNames.Slots.Venues, "sources"];

    /// <summary>Checks every slot of every instance.</summary>
    /// <param name="instances">Instances that were read.</param>
    /// <param name="unbound">Names of instances that failed to bind. References to them are not reported.</param>
    public void Check(IReadOnlyList<InstanceSpec> instances, IReadOnlyDictionary<string, string> unbound)
    {
        var names = instances.Select(i => i.Name).ToHashSet(StringComparer.Ordinal);
        var hasUnknown = unbound.Count > 0;
        foreach (var instance in instances)
        {
            foreach (var (slot, targets) in instance.Slots)
            {
                foreach (var target in targets.Where(t => !names.Contains(t) && !unbound.ContainsKey(t)))
                {
                    hasUnknown = true;
                    ReportUnknownName(problems, FindLocation(instance.Name, slot, target), slot, target, instances);
                }
            }
        }

        if (!hasUnknown)
        {
            var inCycles = CheckPushCycles(instances);
            var wiring = new Wiring(instances);
            CheckPorts(wiring, inCycles);
            CheckDuplicates(instances);
            CheckAttackAssets(instances);
            CheckSameInstance(instances);
            CheckExclusiveReaders(instances, wiring);
            CheckSources(instances, wiring);
        }
    }

    /// <summary>Reports a name that refers to no instance, or a slot reference that refers to several.</summary>
    public static void ReportUnknownName(
        DiagnosticBag problems, SpecNode at, string slot, string name, IReadOnlyList<InstanceSpec> instances)
    {
        if (SlotNames.DescribeAmbiguity(instances, name) is { } ambiguity)
        {
            problems.Add(at, "SEVERAL", $"{slot}: {ambiguity}");
        }
        else
        {
            ReportUnknownName(problems, at, slot, SlotNames.GetCandidates(name, instances));
        }
    }

    /// <summary>Reports a name that no instance has.</summary>
    public static void ReportUnknownName(DiagnosticBag problems, SpecNode at, string slot, IEnumerable<string> names)
    {
        var typed = at is SpecScalar scalar ? scalar.Text : "";
        if (IdText.Check(typed) is { } error)
        {
            problems.AddRootCause(at.File, at.Line, at.Column, error.Code, error.Message);
        }

        problems.Add(
            at, "UNKNOWN_REF", $"{slot} {Diagnostic.Quote(typed)} is not defined{Suggestion.Text(typed, names)}");
    }

    /// <summary>
    /// Reports incompatible instances in slots. Instances in a cycle are skipped, because the cycle has already been
    /// reported.
    /// </summary>
    private void CheckPorts(Wiring wiring, HashSet<string> inCycles)
    {
        foreach (var errors in wiring.Errors.Where(f => !inCycles.Contains(f.Instance))
            .GroupBy(f => (f.Instance, f.Slot, f.Target)))
        {
            var error = errors.First();
            var message = error.Message + DescribeAcceptedKinds(wiring, error);
            problems.Add(FindLocation(error.Instance, error.Slot, error.Target), error.Code, message);
        }
    }

    /// <summary>Reports attackers that borrow from a lender which does not name the asset that they pledge.</summary>
    private void CheckAttackAssets(IReadOnlyList<InstanceSpec> instances)
    {
        var byName = instances.ToDictionary(i => i.Name, StringComparer.Ordinal);
        var errors =
            from instance in instances
            from slot in instance.Kind.Slots
            from target in instance.Slots.GetValueOrDefault(slot.Name, [])
            let message = FactorBinder.FindMissingAttackAsset(slot, byName[target])
            where message is not null
            select (Location: FindLocation(instance.Name, slot.Name, target), Message: message);
        foreach (var (location, message) in errors)
        {
            problems.Add(location, "MISSING_KEY", message);
        }
    }

    /// <summary>Reports an instance that is listed twice, such as by name and through a slot reference.</summary>
    private void CheckDuplicates(IReadOnlyList<InstanceSpec> instances)
    {
        foreach (var instance in instances)
        {
            foreach (var (slot, targets) in instance.Slots)
            {
                var entries = instance.DeclaredSlots[slot].Zip(targets, (Written, Target) => (Written, Target));
                var spellingsByTarget = entries.DistinctBy(e => e.Written).GroupBy(e => e.Target, e => e.Written);
                foreach (var spellings in spellingsByTarget.Where(group => group.Count() > 1))
                {
                    var message = $"{instance.Name}.{slot} names {spellings.Key} twice, "
                        + $"as {string.Join(" and ", spellings)}; remove one";
                    problems.Add(FindLocation(instance.Name, slot, spellings.ElementAt(1)), "DUPLICATE", message);
                }
            }
        }
    }

    /// <summary>Returns a hint that lists the kinds a slot accepts, for a <c>WRONG_KIND</c> error.</summary>
    private string DescribeAcceptedKinds(Wiring wiring, WiringError error)
    {
        if (error.Code != "WRONG_KIND"
            || wiring.GetKind(error.Instance).Slots.FirstOrDefault(s => s.Name == error.Slot) is not { } slot)
        {
            return "";
        }

        var fitting = Wiring.ListAcceptedKinds(catalog, slot);
        return fitting.Count == 0 ? "" : $"; {error.Slot} takes {string.Join(", ", fitting)}";
    }

    /// <summary>Reports forwarded values without a source, such as oracles that only read each other.</summary>
    private void CheckSources(IReadOnlyList<InstanceSpec> instances, Wiring wiring)
    {
        // An instance forwards a value if it reads it from another instance and publishes it under the same name.
        var sources = wiring.Inputs.GroupBy(
            w => (Reader: w.To.Instance, instances[w.From.Instance].Kind.Ports[w.From.Port].Name),
            w => w.From.Instance);
        var forwarded = sources
            .Where(g => instances[g.Key.Reader].Kind.Ports.Any(p => p.Kind == LaneKind.Output && p.Name == g.Key.Name))
            .ToDictionary(g => g.Key, g => g.ToArray());
        for (var found = true; found;)
        {
            WorkBudget.Check();
            var sourced = forwarded.Where(p => p.Value.Any(s => !forwarded.ContainsKey((s, p.Key.Name)))).ToArray();
            Array.ForEach(sourced, p => forwarded.Remove(p.Key));
            found = sourced.Length > 0;
        }

        var unsourced = forwarded.Keys.OrderBy(k => k.Reader).ThenBy(k => k.Name, StringComparer.Ordinal);
        var cycles = unsourced.Select(k => (k.Name, Path: FollowToCycle(k.Reader, at => forwarded[(at, k.Name)][0])));
        foreach (var cycle in cycles.GroupBy(c => c.Path.Min()))
        {
            var path = cycle.First().Path;
            var names = string.Join(" -> ", path.Append(path[0]).Select(i => instances[i].Name));
            var ports = string.Join(", ", cycle.Select(c => c.Name).Distinct());
            problems.Add(locations[instances[path[0]].Name], "CYCLE",
                $"{names}: the values forwarded in this cycle ({ports}) have no source outside it");
        }
    }

    /// <summary>Follows successors from a start node, and returns the cycle that it eventually enters.</summary>
    private static List<int> FollowToCycle(int start, Func<int, int> next)
    {
        WorkBudget.Check();
        var path = new List<int>();
        for (var at = start; !path.Contains(at); at = next(at))
        {
            path.Add(at);
        }

        return path[path.IndexOf(next(path[^1]))..];
    }

    private void CheckSameInstance(IReadOnlyList<InstanceSpec> instances)
    {
        var byName = instances.ToDictionary(i => i.Name, StringComparer.Ordinal);
        IEnumerable<string> Step(IEnumerable<string> names, string slot) => names.SelectMany(name =>
            slot == WellKnownNames.Slots.Market
                ? FindMarket(name, byName)
                : SlotNames.Follow(byName[name], ChooseSlot(byName[name], slot), byName.GetValueOrDefault));
        string Describe(string chain, string item) =>
            string.Join('/', chain.Split('/').Select(step => ChooseSlot(byName[item], step)));
        IEnumerable<string> Follow(IEnumerable<string> start, string[] slots) => slots.Aggregate(start, Step);

        foreach (var instance in instances)
        {
            var reached =
                from pair in instance.Kind.SameInstances
                let slots = pair.Second.Split('/')
                from item in Follow([instance.Name], slots[..1])
                from other in Follow([item], slots[1..])
                select (pair, Slot: slots[0], item, other);
            var conflicts =
                from end in reached
                from one in Follow([instance.Name], end.pair.First.Split('/'))
                where one != end.other
                select (end.pair, end.Slot, end.item, one, end.other);
            foreach (var (pair, slot, item, one, other) in conflicts.DistinctBy(c => (c.Slot, c.item)))
            {
                var member = instance.Slots[slot].Count > 1 ? $" for {item}" : "";
                var first = Describe(pair.First, Follow([instance.Name], pair.First.Split('/')[..1]).First());
                problems.Add(FindLocation(instance.Name, slot, item), "DIFFERENT_REF",
                    $"{instance.Name}: {first} is '{one}' but {Describe(pair.Second, item)} is '{other}'{member}; "
                    + "they must be the same");
            }
        }
    }

    /// <summary>Returns the first slot of a step such as "a|b" that an instance's kind has, or else the last.</summary>
    private static string ChooseSlot(InstanceSpec owner, string step)
    {
        var slots = step.Split('|');
        return slots[..^1].FirstOrDefault(name => owner.Kind.Slots.Any(slot => slot.Name == name), slots[^1]);
    }

    /// <summary>Returns the market of the token that an instance prices or trades, if it has one.</summary>
    private static IReadOnlyList<string> FindMarket(string name, Dictionary<string, InstanceSpec> byName)
    {
        var visited = new HashSet<string>(StringComparer.Ordinal);
        for (var at = name; at is not null && visited.Add(at);)
        {
            var instance = byName[at];
            var markets = SlotNames.Follow(instance, WellKnownNames.Slots.Market, byName.GetValueOrDefault);
            if (markets.Count > 0 || instance.Kind.Family == Family.Markets)
            {
                return markets.Count > 0 ? markets : [at];
            }

            at = PriceSourceSlots.SelectMany(slot => instance.Slots.GetValueOrDefault(slot, [])).FirstOrDefault();
        }

        return [];
    }

    /// <summary>
    /// Reports instances of one kind that share an input which allows only one reader. Each would count the full
    /// amount.
    /// </summary>
    private void CheckExclusiveReaders(IReadOnlyList<InstanceSpec> instances, Wiring wiring)
    {
        PortInfo PortOf(Wire wire) => instances[wire.To.Instance].Kind.Ports[wire.To.Port];
        foreach (var wires in wiring.Inputs.Where(w => PortOf(w).IsExclusiveReader)
            .GroupBy(w => (w.From, Reader: instances[w.To.Instance].Kind.Name)).Where(g => g.Count() > 1))
        {
            var readers = wires.Select(w => instances[w.To.Instance].Name).OrderBy(n => locations[n].Line).ToArray();
            var slot = PortOf(wires.First()).Route!.Slots[0];
            var target = instances[wires.Key.From.Instance].Name;
            foreach (var reader in readers.Skip(1))
            {
                problems.Add(FindLocation(reader, slot, target), "DUPLICATE",
                    $"{reader}: '{target}' is already the {slot} of {readers[0]}; each {wires.Key.Reader} would count "
                    + "the full amount taken from it");
            }
        }
    }

    /// <summary>Reports cycles of pushes, in which orders would circulate without ever being executed.</summary>
    private HashSet<string> CheckPushCycles(IReadOnlyList<InstanceSpec> instances)
    {
        // A market receives reports of trades, and no orders.
        static IEnumerable<string> GetPushTargets(InstanceSpec instance) => instance.Kind.Slots
            .Where(s => s.Name != WellKnownNames.Slots.Market)
            .Where(s => s.Ports.Any(p => p.Kind == LaneKind.Push && p.Route!.Slots.Count == 1))
            .SelectMany(s => instance.Slots.GetValueOrDefault(s.Name) ?? []);
        var pushes = instances.ToDictionary(i => i.Name, i => GetPushTargets(i).ToArray(), StringComparer.Ordinal);
        var reported = new HashSet<string>(StringComparer.Ordinal);
        foreach (var start in instances.Select(i => i.Name))
        {
            if (!reported.Contains(start) && FindCycle(start, pushes) is { } cycle)
            {
                reported.UnionWith(cycle);
                problems.Add(locations[start], "CYCLE", string.Join(" -> ", cycle));
            }
        }

        return reported;
    }

    private static List<string>? FindCycle(string start, Dictionary<string, string[]> pushes)
    {
        WorkBudget.Check();
        var cameFrom = new Dictionary<string, string>(StringComparer.Ordinal);
        var open = new Queue<string>([start]);
        while (open.TryDequeue(out var name))
        {
            foreach (var next in pushes[name])
            {
                if (next == start)
                {
                    var cycle = new List<string> { start };
                    for (var step = name; step != start; step = cameFrom[step])
                    {
                        cycle.Insert(0, step);
                    }

                    cycle.Insert(0, start);
                    return cycle;
                }

                if (cameFrom.TryAdd(next, name))
                {
                    open.Enqueue(next);
                }
            }
        }

        return null;
    }

    private SpecNode FindLocation(string instance, string slot, string? name)
    {
        var map = locations[instance];
        if (!map.TryGetNested(slot, out var node))
        {
            return map;
        }

        return (node as SpecList)?.Items.FirstOrDefault(i => i is SpecScalar s && s.Text == name) ?? node;
    }
}
