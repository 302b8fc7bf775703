using System.Collections.Concurrent;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>Who is coupled to whom in each cell and world: a sweep may put others into a slot, and in a world one
/// instance may be in the place of another.</summary>
public sealed class Couplings
{
    private readonly (int Position, Axis Axis)[] _places, _slots;
    private readonly bool _isCut;
    private readonly ConcurrentDictionary<string, Coupling> _known = new(StringComparer.Ordinal);

    private readonly IReadOnlyList<InstanceSpec> _instances;

    /// <summary>Wires a campaign.</summary>
    /// <param name="instances">In tick order.</param>
    /// <param name="axes">What the settings of a scenario set.</param>
    /// <param name="isCut">True to cut every loop.</param>
    public Couplings(IReadOnlyList<InstanceSpec> instances, IReadOnlyList<Axis> axes, bool isCut)
    {
        (_instances, _isCut, Written) = (instances, isCut, new Wiring(instances, isCut));
        _places = [.. axes.Index().Where(a => a.Item.Target == AxisTarget.StandIn)];
        _slots = [.. axes.Index().Where(a => a.Item.Target == AxisTarget.Slot)];
    }

    /// <summary>Who reads whom in the scenario as written.</summary>
    public Wiring Written { get; }

    /// <summary>True in a world in which somebody is in the place of another.</summary>
    public bool HasStandIns(double[] settings) => StandIns(settings).Any();

    /// <summary>Who reads whom.</summary>
    public Wiring WiringOf(double[] settings) => Of(settings).Wiring;

    /// <summary>Who is in the place of an instance, named itself or by a slot.</summary>
    public string InPlaceOf(string name, double[] settings)
    {
        var instance = name.Contains('.', StringComparison.Ordinal)
            ? SlotNames.Find(SlotsOf(settings), name)?.Name ?? name : name;
        return StandIns(settings).Where(s => s.Replaced == instance).Select(s => s.By).FirstOrDefault(instance);
    }

    /// <summary>The instance that a measure looks at, and which of its lanes: whoever is in its slot, or in the place
    /// of the one it names, if that one has such a measure.</summary>
    public (int Instance, int Item) MeasuredIn(MeasureSpec measure, double[] settings)
    {
        ArgumentNullException.ThrowIfNull(measure);
        var own = _instances[measure.Instance].Name;
        var by = InPlaceOf(measure.Slot ?? own, settings);
        return by == own ? (measure.Instance, measure.Item) : Of(settings).Wired.Index()
            .Where(i => i.Item.Name == by && i.Item.Kind.Port(measure.Port.Name) is not null)
            .Select(i => (i.Index, Item: measure.Listed is null ? 0 : i.Item.Slots
                .GetValueOrDefault(measure.Port.Route!.Slots[0], []).ToList()
                .IndexOf(InPlaceOf(measure.Listed, settings))))
            .Where(i => i.Item >= 0).FirstOrDefault((measure.Instance, measure.Item));
    }

    /// <summary>Whose random factor an instance has in a world: who stands in takes that of the one replaced, with its
    /// correlations, and gives its own.</summary>
    public string FactorOf(int instance, double[] settings)
    {
        var name = _instances[instance].Name;
        return StandIns(settings).Where(s => s.By == name).Select(s => s.Replaced)
            .FirstOrDefault(InPlaceOf(name, settings));
    }

    /// <summary>The instances with whoever is in their slots.</summary>
    public IReadOnlyList<InstanceSpec> SlotsOf(double[] settings) => Of(settings).Instances;

    private Coupling Of(double[] settings)
    {
        (string Owner, string Slot, string Named)[] slots = [.. _slots.Where(a => a.Position < settings.Length)
            .Select(a => (a.Axis.Owner, a.Axis.Field, _instances[(int)settings[a.Position]].Name))];
        (string Replaced, string By)[] places = [.. StandIns(settings)];
        return slots.Length + places.Length == 0 ? new Coupling(_instances, _instances, Written)
            : _known.GetOrAdd($"{string.Join(' ', slots)} {string.Join(' ', places)}", _ =>
            {
                var named = SlotNames.Resolved(_instances, slots);
                var wired = places.Aggregate(named, (all, p) => Wiring.Exchanged(all, p.Replaced, p.By));
                return new Coupling(named, wired, new Wiring(wired, _isCut));
            });
    }

    private IEnumerable<(string Replaced, string By)> StandIns(double[] settings) => _places
        .Where(a => a.Position < settings.Length && settings[a.Position] != a.Axis.Parameter)
        .Select(a => (a.Axis.Owner, _instances[(int)settings[a.Position]].Name));

    /// <param name="Instances">With whoever is in their slots.</param>
    /// <param name="Wired">The same with stand-ins in their places.</param>
    /// <param name="Wiring">Who reads whom.</param>
    private sealed record Coupling(
        IReadOnlyList<InstanceSpec> Instances, IReadOnlyList<InstanceSpec> Wired, Wiring Wiring);
}
