using System.Collections.Concurrent;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// The wiring of instances for each cell and stress case. It varies because a sweep can assign a different instance or
/// none to a slot, and a stress case can substitute one instance for another.
/// </summary>
public sealed class WiringVariants
{
    private readonly (int Position, Axis Axis)[] _substitutionAxes;
    private readonly (int Position, Axis Axis)[] _slotAxes;
    private readonly bool _withoutFeedback;
    private readonly ConcurrentDictionary<string, Variant> _cache = new(StringComparer.Ordinal);

    private readonly IReadOnlyList<InstanceSpec> _instances;

    /// <summary>Creates the wiring variants of a campaign.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="axes">The axes, in the order of the values in a settings array.</param>
    /// <param name="withoutFeedback">
    /// True to disable liquidation feedback loops by removing the price impact of forced sales.
    /// </param>
    public WiringVariants(Campaign campaign, IReadOnlyList<Axis> axes, bool withoutFeedback)
    {
        _instances = campaign.Instances;
        _withoutFeedback = withoutFeedback;
        Declared = campaign.LoadedWiring is { } loaded && loaded.AppliesTo(_instances, withoutFeedback)
            ? loaded
            : new Wiring(_instances, withoutFeedback);
        _substitutionAxes = [.. axes.Index().Where(a => a.Item.Target == AxisTarget.Substitute)];
        _slotAxes = [.. axes.Index().Where(a => a.Item.Target == AxisTarget.Slot)];
    }

    /// <summary>The wiring as declared in the campaign file.</summary>
    public Wiring Declared { get; }

    /// <summary>Returns true if the settings substitute any instance.</summary>
    public bool HasSubstitutes(double[] settings) => GetSubstitutions(settings).Any();

    /// <summary>Returns the wiring for the given settings.</summary>
    public Wiring GetWiring(double[] settings) => GetVariant(settings).Wiring;

    /// <summary>
    /// Resolves an instance name, or a reference to a slot such as <c>vaults.oracle</c>, to the instance that is used
    /// after substitutions.
    /// </summary>
    public string ResolveInstance(string name, double[] settings)
    {
        WorkBudget.Check();
        var instance = name.Contains('.', StringComparison.Ordinal)
            ? SlotNames.Find(ResolveSlots(settings), name)?.Name ?? name
            : name;
        return _substitutionAxes.Length == 0 ? instance : Substitute(instance, settings);
    }

    /// <summary>
    /// Returns the instance and list position that a measure reads. This is the occupant of the measure's slot or the
    /// substitute instance, if it has that measure. Otherwise it is the declared instance.
    /// </summary>
    public (int Instance, int Item) ResolveMeasure(MeasureSpec measure, double[] settings)
    {
        ArgumentNullException.ThrowIfNull(measure);
        var declared = _instances[measure.Instance].Name;
        var actual = ResolveInstance(measure.Slot ?? declared, settings);
        if (actual == declared)
        {
            return (measure.Instance, measure.Item);
        }

        int FindItem(InstanceSpec spec) => measure.ListItemName is null
            ? 0
            : spec.Slots.GetValueOrDefault(measure.Port.Route!.Slots[0], []).ToList()
                .IndexOf(ResolveInstance(measure.ListItemName, settings));
        var matches = GetVariant(settings).Wired.Index()
            .Where(i => i.Item.Name == actual && i.Item.Kind.FindPort(measure.Port.Name) is not null);
        return matches.Select(i => (i.Index, Item: FindItem(i.Item)))
            .Where(i => i.Item >= 0).FirstOrDefault((measure.Instance, measure.Item));
    }

    /// <summary>
    /// Returns the name of the instance whose factor (see <see cref="CorrelatedFactors"/>) this instance uses. A
    /// substitute and the original swap their factors, including the correlations.
    /// </summary>
    public string GetFactorName(int instance, double[] settings)
    {
        var name = _instances[instance].Name;
        return GetSubstitutions(settings).Where(s => s.By == name).Select(s => s.Replaced)
            .FirstOrDefault(ResolveInstance(name, settings));
    }

    /// <summary>Returns the instances with their slots assigned according to the settings.</summary>
    public IReadOnlyList<InstanceSpec> ResolveSlots(double[] settings) => GetVariant(settings).Instances;

    /// <summary>Returns a campaign whose slots and measures refer to the instances that one case uses.</summary>
    /// <remarks>
    /// A limit on a slot, or on an instance that has a substitute, must be analysed like a limit on the instance that
    /// it reads. The result is for such analysis, and not for simulation. Instances and measures keep their positions.
    /// </remarks>
    public Campaign ResolveCampaign(Campaign campaign, double[] settings)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        if (GetWiring(settings) == Declared)
        {
            return campaign;
        }

        MeasureSpec Resolve(MeasureSpec measure) => measure with
        {
            Instance = ResolveMeasure(measure, settings).Instance,
            Port = ResolvePort(measure, settings),
        };

        var measures = campaign.Measures.Select(measure => measure.IsSum ? measure : Resolve(measure));
        return campaign with { Instances = ResolveSubstitutes(settings), Measures = [.. measures] };
    }

    /// <summary>Returns the port of the instance that <see cref="ResolveMeasure"/> finds.</summary>
    public PortInfo ResolvePort(MeasureSpec measure, double[] settings)
    {
        var instance = ResolveMeasure(measure, settings).Instance;
        return instance == measure.Instance ? measure.Port : _instances[instance].Kind.FindPort(measure.Port.Name)!;
    }

    /// <summary>Returns the instances of <see cref="ResolveSlots"/>, with any substitutes in their slots.</summary>
    internal IReadOnlyList<InstanceSpec> ResolveSubstitutes(double[] settings) => GetVariant(settings).Wired;

    private string Substitute(string instance, double[] settings) =>
        GetSubstitutions(settings).Where(s => s.Replaced == instance).Select(s => s.By).FirstOrDefault(instance);

    private Variant GetVariant(double[] settings)
    {
        SlotAssignment[] slots = [.. _slotAxes.Where(a => a.Position < settings.Length)
            .SelectMany(a => SlotAssignment.List(a.Axis, settings[a.Position], _instances))];
        (string Replaced, string By)[] substitutions = [.. GetSubstitutions(settings)];
        if (slots.Length + substitutions.Length == 0)
        {
            return new Variant(_instances, _instances, Declared);
        }

        return _cache.GetOrAdd($"{string.Join(' ', slots)} {string.Join(' ', substitutions)}", _ =>
        {
            var named = SlotNames.Resolve(_instances, slots);
            var wired = substitutions.Aggregate(named, (all, p) => Wiring.Substitute(all, p.Replaced, p.By));
            return new Variant(named, wired, new Wiring(wired, _withoutFeedback));
        });
    }

    private IEnumerable<(string Replaced, string By)> GetSubstitutions(double[] settings) => _substitutionAxes
        .Where(a => a.Position < settings.Length && settings[a.Position] != a.Axis.Parameter)
        .Select(a => (a.Axis.Owner, _instances[(int)settings[a.Position]].Name));

    /// <param name="Instances">The instances with their slots assigned.</param>
    /// <param name="Wired">The same instances after substitutions.</param>
    /// <param name="Wiring">The resulting connections between ports.</param>
    private sealed record Variant(
        IReadOnlyList<InstanceSpec> Instances, IReadOnlyList<InstanceSpec> Wired, Wiring Wiring);
}
