using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>
/// Checks of names in slots that need all instances: unknown names, and orders that would run in a circle.
/// </summary>
internal sealed class WiringChecks(
    Problems problems, IReadOnlyDictionary<string, SpecMap> places, ComponentCatalog catalog)
{
    /// <summary>Checks every slot of every instance.</summary>
    /// <param name="instances">Instances that were read.</param>
    /// <param name="unbound">Names of instances that have problems of their own, which need no second one here.</param>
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
                    UnknownName(problems, Place(instance.Name, slot, target), slot, target, instances);
                }
            }
        }

        if (!hasUnknown)
        {
            var inCircles = CheckCircles(instances);
            var wiring = new Wiring(instances);
            CheckPorts(wiring, inCircles);
            CheckTwice(instances);
            CheckSame(instances);
            CheckSole(instances, wiring);
            CheckSources(instances, wiring);
        }
    }

    /// <summary>Reports a name that stands for no instance, or follows a slot to several.</summary>
    public static void UnknownName(
        Problems problems, SpecNode at, string slot, string name, IReadOnlyList<InstanceSpec> instances)
    {
        if (SlotNames.Several(instances, name) is { } several)
        {
            problems.Add(at, "SEVERAL", $"{slot}: {several}");
        }
        else
        {
            UnknownName(problems, at, slot, SlotNames.Like(name, instances));
        }
    }

    /// <summary>Reports a name that no instance has.</summary>
    public static void UnknownName(Problems problems, SpecNode at, string slot, IEnumerable<string> names)
    {
        var typed = at is SpecScalar scalar ? scalar.Text : "";
        if (IdText.Check(typed) is { } fault)
        {
            problems.Settle(at.File, at.Line, at.Column, fault.Code, fault.Message);
        }

        problems.Add(at, "UNKNOWN_REF", $"{slot} {Problem.Quote(typed)} is not defined{Suggestion.Text(typed, names)}");
    }

    /// <summary>Names in slots must fit. Who stands in a circle needs no second problem: its slots name what cannot be
    /// there.</summary>
    private void CheckPorts(Wiring wiring, HashSet<string> inCircles)
    {
        foreach (var faults in wiring.Faults.Where(f => !inCircles.Contains(f.Instance))
            .GroupBy(f => (f.Instance, f.Slot, f.Named)))
        {
            var fault = faults.First();
            problems.Add(
                Place(fault.Instance, fault.Slot, fault.Named), fault.Code, fault.Message + Fitting(wiring, fault));
        }
    }

    /// <summary>Nobody may be in a list by two names, his own and that of a slot.</summary>
    private void CheckTwice(IReadOnlyList<InstanceSpec> instances)
    {
        foreach (var (instance, slot, twice) in
            from instance in instances
            from slot in instance.Slots
            from same in instance.Written[slot.Key].Zip(slot.Value, (Written, Name) => (Written, Name))
                .DistinctBy(n => n.Written).GroupBy(n => n.Name)
            where same.Count() > 1
            select (instance.Name, slot.Key, same.ToArray()))
        {
            problems.Add(Place(instance, slot, twice[1].Written), "DUPLICATE", $"{instance}.{slot} names "
                + $"{twice[0].Name} twice, as {string.Join(" and ", twice.Select(t => t.Written))}; leave one out");
        }
    }

    /// <summary>The kinds that a slot takes, where the one in it does not fit.</summary>
    private string Fitting(Wiring wiring, WiringFault fault)
    {
        if (fault.Code != "WRONG_KIND" || wiring.KindOf(fault.Instance).Slots
            .FirstOrDefault(s => s.Name == fault.Slot) is not { } slot)
        {
            return "";
        }

        var fitting = catalog.Components.Values.Where(k => Wiring.Fits(k, slot))
            .Select(k => k.Name).Order(StringComparer.Ordinal).ToList();
        return fitting.Count == 0 ? "" : $"; {fault.Slot} takes {string.Join(", ", fitting)}";
    }

    /// <summary>What is passed on must come from somewhere: oracles that only read each other know no price.</summary>
    private void CheckSources(IReadOnlyList<InstanceSpec> instances, Wiring wiring)
    {
        // Passed on is what an instance reads from others and publishes under the same name.
        var passed = wiring.Inputs.GroupBy(
            w => (Reader: w.To.Instance, instances[w.From.Instance].Kind.Ports[w.From.Port].Name),
            w => w.From.Instance).Where(g => instances[g.Key.Reader].Kind.Ports.Any(
                p => p.Kind == LaneKind.Output && p.Name == g.Key.Name)).ToDictionary(g => g.Key, g => g.ToArray());
        for (var found = true; found;)
        {
            var sound = passed.Where(p => p.Value.Any(s => !passed.ContainsKey((s, p.Key.Name)))).ToArray();
            Array.ForEach(sound, p => passed.Remove(p.Key));
            found = sound.Length > 0;
        }

        foreach (var circle in passed.Keys.OrderBy(k => k.Reader).ThenBy(k => k.Name, StringComparer.Ordinal)
            .Select(k => (k.Name, Way: Circle(k.Reader, at => passed[(at, k.Name)][0]))).GroupBy(c => c.Way.Min()))
        {
            var way = circle.First().Way;
            problems.Add(places[instances[way[0]].Name], "CYCLE",
                $"{string.Join(" -> ", way.Append(way[0]).Select(i => instances[i].Name))}: what they pass on "
                + $"({string.Join(", ", circle.Select(c => c.Name).Distinct())}) comes from nowhere else");
        }
    }

    /// <summary>The circle that a way of single steps ends in.</summary>
    private static List<int> Circle(int start, Func<int, int> next)
    {
        var way = new List<int>();
        for (var at = start; !way.Contains(at); at = next(at))
        {
            way.Add(at);
        }

        return way[way.IndexOf(next(way[^1]))..];
    }

    private void CheckSame(IReadOnlyList<InstanceSpec> instances)
    {
        var named = instances.ToDictionary(i => i.Name, StringComparer.Ordinal);
        foreach (var instance in instances)
        {
            foreach (var pair in instance.Kind.SameInstances)
            {
                var (one, other) = (Follow(named, instance, pair.One), Follow(named, instance, pair.Other));
                if (one is not null && other is not null && one != other)
                {
                    problems.Add(Place(instance.Name, pair.Other.Split('/')[0], null), "DIFFERENT_REF",
                        $"{instance.Name}: {pair.One} is '{one}' but {pair.Other} is '{other}'; they must be the same");
                }
            }
        }
    }

    /// <summary>Two attacks that each book all that is taken from one target would make money.</summary>
    private void CheckSole(IReadOnlyList<InstanceSpec> instances, Wiring wiring)
    {
        PortInfo PortOf(Wire wire) => instances[wire.To.Instance].Kind.Ports[wire.To.Port];
        foreach (var wires in wiring.Inputs.Where(w => PortOf(w).IsSole)
            .GroupBy(w => (w.From, Reader: instances[w.To.Instance].Kind.Name)).Where(g => g.Count() > 1))
        {
            var readers = wires.Select(w => instances[w.To.Instance].Name).OrderBy(n => places[n].Line).ToArray();
            var (slot, target) = (PortOf(wires.First()).Route!.Slots[0], instances[wires.Key.From.Instance].Name);
            foreach (var reader in readers.Skip(1))
            {
                problems.Add(Place(reader, slot, target), "DUPLICATE",
                    $"{reader}: '{target}' already is the {slot} of {readers[0]}; each {wires.Key.Reader} would book "
                    + "all that is taken there");
            }
        }
    }

    /// <summary>The instance that a way over slots leads to, or null where a slot is left out.</summary>
    private static string? Follow(Dictionary<string, InstanceSpec> named, InstanceSpec from, string way) =>
        way.Split('/').Aggregate((string?)from.Name, (at, slot) =>
            at is not null && named[at].Slots.TryGetValue(slot, out var next) && next.Count > 0 ? next[0] : null);

    /// <summary>Orders pushed from balancer to balancer and back would never be executed.</summary>
    private HashSet<string> CheckCircles(IReadOnlyList<InstanceSpec> instances)
    {
        var pushes = instances.ToDictionary(i => i.Name, i => i.Kind.Slots
            .Where(s => s.Ports.Any(p => p.Kind == LaneKind.Push && p.Route!.Slots.Count == 1))
            .SelectMany(s => i.Slots.GetValueOrDefault(s.Name) ?? []).ToArray(), StringComparer.Ordinal);
        var reported = new HashSet<string>(StringComparer.Ordinal);
        foreach (var start in instances.Select(i => i.Name))
        {
            if (!reported.Contains(start) && FindCircle(start, pushes) is { } circle)
            {
                reported.UnionWith(circle);
                problems.Add(places[start], "CYCLE", string.Join(" -> ", circle));
            }
        }

        return reported;
    }

    private static List<string>? FindCircle(string start, Dictionary<string, string[]> pushes)
    {
        var cameFrom = new Dictionary<string, string>(StringComparer.Ordinal);
        var open = new Queue<string>([start]);
        while (open.TryDequeue(out var name))
        {
            foreach (var next in pushes[name])
            {
                if (next == start)
                {
                    var circle = new List<string> { start };
                    for (var step = name; step != start; step = cameFrom[step])
                    {
                        circle.Insert(0, step);
                    }

                    circle.Insert(0, start);
                    return circle;
                }

                if (cameFrom.TryAdd(next, name))
                {
                    open.Enqueue(next);
                }
            }
        }

        return null;
    }

    private SpecNode Place(string instance, string slot, string? name)
    {
        var map = places[instance];
        if (!map.TryGet(slot, out var node))
        {
            return map;
        }

        return (node as SpecList)?.Items.FirstOrDefault(i => i is SpecScalar s && s.Text == name) ?? node;
    }
}
