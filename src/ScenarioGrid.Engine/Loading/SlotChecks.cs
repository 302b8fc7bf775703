using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>Checks whoever a cell or a world puts into a slot: each must fit there, alone and with those in the other
/// slots; and what follows the slot must find there what it needs.</summary>
internal sealed class SlotChecks(
    BoundSystem system, IReadOnlyList<MeasureSpec> measures, IReadOnlyList<MeasureSpec> judged,
    ComponentCatalog catalog)
{
    private const int CouplingsMost = 10_000;

    private (string Replaced, string By)[] _standIns = [];
    private Axis[] _ofOccupants = [];

    /// <summary>Reports the first of them that does not fit.</summary>
    /// <param name="sweep">The cells.</param>
    /// <param name="worlds">What they meet.</param>
    /// <param name="root">The campaign, where all stand.</param>
    /// <param name="problems">Receives it.</param>
    public void Check(Sweep sweep, Worlds worlds, SpecMap root, Problems problems)
    {
        Axis[] axes = [.. sweep.Axes.Concat(worlds.Axes).Where(a => a.Target == AxisTarget.Slot)];
        _ofOccupants = [.. sweep.Axes.Concat(worlds.Axes).Where(a => a.Target == AxisTarget.Occupant)];
        if (!system.IsSound || axes.Length + _ofOccupants.Length == 0)
        {
            return;
        }

        _standIns = [.. worlds.Axes.Where(a => a.Target == AxisTarget.StandIn)
            .SelectMany(a => a.Written!.Select(by => (a.Owner, by)))];
        var count = Math.Min(axes.Aggregate(1L, (n, a) => n * a.Levels), CouplingsMost);
        var cells = Enumerable.Range(0, (int)count).Select(c => Coupling(axes, c));
        var beside = sweep.Beside.Select(cell => sweep.Axes.Zip(cell).Where(a => a.First.Target == AxisTarget.Slot)
            .Select(a => At(a.First, a.Second)).ToArray());
        foreach (var named in cells.Concat(beside))
        {
            if (Fault(named) is { } together)
            {
                // One that does not even fit by itself is to blame alone.
                var (fault, who) = named.Select(n => (Fault: Fault(n), Who: new[] { n }))
                    .FirstOrDefault(f => f.Fault is not null, (together, named));
                problems.Add(Place(root, who), fault!.Value.Code,
                    (who.Length > 0 ? $"with {Wording(who)}: " : "") + fault.Value.Message);
                return;
            }
        }
    }

    private static string Wording((string Owner, string Slot, string Named)[] named) =>
        string.Join(" and ", named.Select(n => $"{n.Owner}.{n.Slot} = {n.Named}"));

    /// <summary>Where the campaign puts one of them there.</summary>
    private static SpecNode Place(SpecMap root, (string Owner, string Slot, string Named)[] named)
    {
        IEnumerable<SpecNode> Under(SpecNode? node, string key, string name) => node switch
        {
            SpecMap map => map.Entries.SelectMany(e => e.Key == key ? Under(e.Value, "", name)
                : e.Value is SpecMap inner ? Under(inner, key, name) : []),
            SpecList list => list.Items.SelectMany(i => Under(i, key, name)),
            SpecScalar scalar when key.Length == 0 && scalar.Text == name => [scalar],
            _ => [],
        };
        return named.SelectMany(n => Under(root, $"{n.Owner}.{n.Slot}", n.Named)).FirstOrDefault(root);
    }

    private (string Owner, string Slot, string Named) At(Axis axis, double value) =>
        (axis.Owner, axis.Field, system.Instances[(int)value].Name);

    private (string Owner, string Slot, string Named)[] Coupling(Axis[] axes, int rest) => [.. axes.Select(axis =>
    {
        var level = rest % axis.Levels;
        rest /= axis.Levels;
        return At(axis, axis.Value(level));
    })];

    private (string Code, string Message)? Fault(params (string Owner, string Slot, string Named)[] named)
    {
        var wired = SlotNames.Resolved(system.Instances, named);
        var problems = new Problems();
        new WiringChecks(problems, system.Places, catalog).Check(wired, new Dictionary<string, string>());
        return problems.Sorted().Select(p => (p.Code, p.Message))
            .Concat(StruckTwice(wired))
            .Concat(system.Shocks.SelectMany(s => Missing(
                wired, s.Target, s.Kind.Shock!.Dial, s.Name, p => p.Kind == LaneKind.Dial)))
            .Concat(measures.Where(m => m.Slot is not null).SelectMany(m => Missing(
                wired, m.Slot!, m.Port.Name, m.Name, p => p.Over == m.Port.Over && p.Unit.Fits(m.Port.Unit))))
            .Concat(_ofOccupants.SelectMany(a => Unfit(a, SlotNames.Find(wired, a.Owner)!)))
            .Concat(_standIns.Select(s => (
                    s.Replaced, s.By, Fault: StandInBinder.Fault(system, wired, judged, s.Replaced, s.By)))
                .Where(s => s.Fault is not null)
                .Select(s => ("WRONG_KIND", $"{s.By} cannot take the place of {s.Replaced}: {s.Fault}")))
            .Select(p => ((string, string)?)p).FirstOrDefault();
    }

    /// <summary>A setting of a slot that whoever is there has not, or not at such a level.</summary>
    private static IEnumerable<(string Code, string Message)> Unfit(Axis axis, InstanceSpec occupant)
    {
        var index = occupant.Kind.IndexOf(axis.Field);
        if (index < 0 || occupant.Kind.Parameters[index].Property != axis.Setting!.Property)
        {
            return [("UNKNOWN_PARAMETER", $"{axis.Name} needs '{axis.Field}', which {occupant.Kind.AName} has not")];
        }

        return (axis.Listed ?? [axis.From, axis.To])
            .SelectMany(level => occupant.Kind.Check([.. occupant.Values.Select((v, p) => p == index ? level : v)]))
            .Select(p => ("RANGE", $"in some cells {p.Message}"));
    }

    /// <summary>Instances that play a role of a crisis by two names: a part of it would strike them twice.</summary>
    private IEnumerable<(string Code, string Message)> StruckTwice(IReadOnlyList<InstanceSpec> wired) =>
        from shock in system.Shocks
        where shock.Time.IsPart
        let struck = SlotNames.Find(wired, shock.Target)
        where struck is not null
        group shock.Target by (shock.Kind, shock.Values, shock.Time, struck.Name) into same
        let names = same.Distinct().ToArray()
        where names.Length > 1
        select ("DUPLICATE", $"{string.Join(" and ", names)} are both {same.Key.Name}, which would be struck twice");

    /// <summary>A name that follows a slot to somebody who lacks what is wanted there.</summary>
    private static IEnumerable<(string Code, string Message)> Missing(
        IReadOnlyList<InstanceSpec> wired, string name, string port, string wants, Func<PortInfo, bool> fits)
    {
        if (SlotNames.Find(wired, name) is not { } found)
        {
            yield return ("UNKNOWN_REF",
                SlotNames.Several(wired, name) ?? $"{wants} follows {name}, which names nobody");
        }
        else if (found.Kind.Port(port) is not { } there || !fits(there))
        {
            yield return ("WRONG_KIND", $"{wants} needs '{port}', which {found.Kind.AName} has not");
        }
    }
}
