using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Loading;

/// <summary>Reads who may come in the place of an instance: <c>eth: [eth-storms]</c> under <c>across</c>.</summary>
/// <remarks>All are instances of the scenario. Who stands in is read, sold to, struck by shocks and correlated like the
/// one whose place it takes.</remarks>
internal sealed class StandInBinder(BoundSystem system, Sweep sweep, KeyReader keys)
{
    private readonly List<string> _names = [.. system.Instances.Select(i => i.Name)];

    /// <summary>True where a key names an instance and no setting of one.</summary>
    public bool Reads(SpecEntry entry) => _names.Contains(entry.Key);

    /// <summary>The uncertainty: its values are positions in tick order.</summary>
    /// <param name="entry">The entry.</param>
    /// <param name="judged">Measures of objectives and thresholds.</param>
    public Axis? ReadAxis(SpecEntry entry, IReadOnlyList<MeasureSpec> judged)
    {
        if (keys.As<SpecList>(entry.Value, entry.Key, "a list of instances that may take its place") is not { } list)
        {
            return null;
        }

        if (sweep.Axes.FirstOrDefault(a => a.Target == AxisTarget.Instance && a.Owner == entry.Key) is { } decided)
        {
            keys.Problems.Add(list, "CHOICE_OR_CHANCE",
                $"{decided.Name} is decided, and would decide nothing with another in the place of {entry.Key}");
        }

        var place = _names.IndexOf(entry.Key);
        var found = list.Items.Select(item => keys.As<SpecScalar>(item, entry.Key, "names of instances"))
            .OfType<SpecScalar>().Where(item => Fits(item, system.Instances[place], judged))
            .Select(item => item.Text).ToArray();
        if (list.Items.Count == 0)
        {
            keys.Problems.Add(list, "EMPTY", $"nobody is named who may take the place of {entry.Key}");
        }

        return found.Length == 0 ? null : new Axis
        {
            Name = entry.Key, Owner = entry.Key, Target = AxisTarget.StandIn, Parameter = place, Unit = null,
            Listed = [.. found.Select(n => (double)_names.IndexOf(n))], Written = found, Levels = found.Length,
            Beside = new Dictionary<double, string> { [place] = entry.Key },
        };
    }

    /// <summary>All may come together, so nobody can be in two places, or stand in and be replaced; and who is replaced
    /// has no uncertainties where every combination is a world.</summary>
    /// <param name="map">What stands under <c>across</c>.</param>
    /// <param name="axes">All uncertainties.</param>
    /// <param name="isCombined">True where worlds are made of combinations.</param>
    public void CheckTogether(SpecMap map, IReadOnlyList<Axis> axes, bool isCombined)
    {
        Axis[] places = [.. axes.Where(a => a.Target == AxisTarget.StandIn)];
        foreach (var idle in axes.Where(a => isCombined && a.Target == AxisTarget.Instance
            && places.Any(p => p.Owner == a.Owner)))
        {
            keys.Problems.Add(map, "CHOICE", $"{idle.Name} says nothing with another in the place of {idle.Owner}; "
                + "leave design and sample out, so that each comes alone");
        }

        foreach (var name in places.SelectMany(a => a.Written!.Append(a.Name)).GroupBy(n => n)
            .Where(n => n.Count() > 1).Select(n => n.Key))
        {
            keys.Problems.Add(map, "DUPLICATE", $"{name} would be in two places at once; add another instance like it");
        }
    }

    private bool Fits(SpecScalar item, InstanceSpec replaced, IReadOnlyList<MeasureSpec> judged)
    {
        if (system.Instances.FirstOrDefault(i => i.Name == item.Text) is not { } other)
        {
            WiringChecks.UnknownName(keys.Problems, item, "instance", _names);
            return false;
        }

        var fault = other == replaced ? "it is there already"
            : other.Kind.IsAttack ? "an attack strikes by itself; put its means under across"
            : other.Kind.Stage != replaced.Kind.Stage
                ? $"{other.Kind.AName} is no {replaced.Kind.Stage.ToString().ToLowerInvariant()}"
            : Fault(system, system.Instances, judged, replaced.Name, other.Name);
        if (fault is not null)
        {
            keys.Problems.Add(
                item, "WRONG_KIND", $"{other.Name} cannot take the place of {replaced.Name}: {fault}");
        }

        return fault is null;
    }

    /// <summary>Why one cannot take the place of another in a cell, or null.</summary>
    /// <param name="system">The scenario.</param>
    /// <param name="wired">Its instances with whoever the cell puts into their slots.</param>
    /// <param name="judged">Measures of objectives and thresholds.</param>
    /// <param name="replaced">Name of the one whose place is taken.</param>
    /// <param name="by">Name of the other.</param>
    public static string? Fault(BoundSystem system, IReadOnlyList<InstanceSpec> wired,
        IReadOnlyList<MeasureSpec> judged, string replaced, string by)
    {
        var other = wired.First(i => i.Name == by);
        bool IsReplaced(string name) => SlotNames.Find(wired, name)?.Name == replaced;
        return wired.Any(i => i.Slots.Values.Any(s => s.Contains(replaced) && s.Contains(by))) ? "somebody has both"
            : new Wiring(Wiring.Exchanged(wired, replaced, by)).Faults.Select(f => f.Message).FirstOrDefault()
            ?? system.Shocks.Where(s => IsReplaced(s.Target) && other.Kind.Port(s.Kind.Shock!.Dial) is null)
                .Select(s => $"{s.Name} does not strike {other.Kind.AName}").FirstOrDefault()
            ?? judged.Where(m => IsReplaced(m.Slot ?? wired[m.Instance].Name) && !Tells(wired, other, m))
                .Select(m => $"{m.Name} is judged, and {by} has none").FirstOrDefault();
    }

    /// <summary>True for one that has a measure, and in its list whom the measure tells of.</summary>
    private static bool Tells(IReadOnlyList<InstanceSpec> wired, InstanceSpec other, MeasureSpec measure) =>
        other.Kind.Port(measure.Port.Name) is not null && (measure.Listed is not { } listed || other.Slots
            .GetValueOrDefault(measure.Port.Route!.Slots[0], []).Contains(SlotNames.Find(wired, listed)?.Name));
}
