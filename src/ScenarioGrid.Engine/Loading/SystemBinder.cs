using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.MarketData;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.MarketData;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The instances, shocks and correlations of a scenario as they are read.</summary>
/// <param name="Instances">In tick order.</param>
/// <param name="Shocks">In the order of the file.</param>
/// <param name="Crises">In the order of the file.</param>
/// <param name="Correlations">Between markets.</param>
/// <param name="Places">Where each instance and attack stands.</param>
/// <param name="Stress">Where each shock and attack stands.</param>
internal sealed record BoundSystem(
    IReadOnlyList<InstanceSpec> Instances, IReadOnlyList<ShockSpec> Shocks, IReadOnlyList<CrisisSpec> Crises,
    IReadOnlyList<CorrelationSpec> Correlations, IReadOnlyDictionary<string, SpecMap> Places,
    IReadOnlyDictionary<string, SpecMap> Stress)
{
    /// <summary>True where instances and stress have no problem: what names them can be checked then.</summary>
    public bool IsSound { get; init; } = true;

    /// <summary>What a swept setting takes.</summary>
    public ParameterInfo ParameterOf(Axis axis) => axis.Target switch
    {
        AxisTarget.Instance => Instances.First(i => i.Name == axis.Owner).Kind.Parameters[axis.Parameter],
        AxisTarget.Shock => Shocks.First(s => s.Name == axis.Owner).Kind.Parameters[axis.Parameter],
        AxisTarget.Correlation => CorrelationBinder.Parameter,
        AxisTarget.Slot => SlotOf(axis.Field),
        AxisTarget.Occupant => axis.Setting!,
        _ => StressBinder.Field(axis.Parameter),
    };

    /// <summary>A slot as a choice between the instances, in tick order.</summary>
    public ParameterInfo SlotOf(string slot) => new(
        slot, null, 0, Instances.Count - 1, true, [.. Instances.Select(i => i.Name)], 0, null!);

    /// <summary>The value of a swept setting in the scenario as written.</summary>
    public double Written(Axis axis) => axis.Target switch
    {
        AxisTarget.Instance => Instances.First(i => i.Name == axis.Owner).Values[axis.Parameter],
        AxisTarget.Shock => Shocks.First(s => s.Name == axis.Owner).Values[axis.Parameter],
        AxisTarget.Correlation => Correlations[axis.Parameter].Value,
        AxisTarget.StandIn => axis.Parameter,
        AxisTarget.Occupant => SlotNames.Find(Instances, axis.Owner)!.Values[axis.Parameter],
        AxisTarget.Slot => Instances.Index()
            .First(i => i.Item.Name == Instances.First(o => o.Name == axis.Owner).Slots[axis.Field][0]).Index,
        _ => (Shocks.FirstOrDefault(s => s.Name == axis.Owner)?.Time
            ?? Crises.FirstOrDefault(c => c.Name == axis.Owner)?.Time
            ?? Instances.First(i => i.Name == axis.Owner).Time!).Field(axis.Parameter),
    };
}

/// <summary>Reads instances, stress and correlations, and checks that the names in slots fit.</summary>
internal sealed class SystemBinder(ComponentCatalog catalog, KeyReader keys, ValueReader values, TableSet tables)
{
    /// <summary>Key of an instance that names its recorded prices.</summary>
    public const string SeriesKey = "series";

    private readonly KindReader _kinds = new(keys, values);
    private readonly SeriesBinder _series = new(keys, tables);
    private readonly List<InstanceSpec> _instances = [];
    private readonly Dictionary<string, SpecMap> _places = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _unbound = new(StringComparer.Ordinal);

    private Problems Problems => keys.Problems;

    public BoundSystem Read(SpecMap? scenario)
    {
        if (scenario is null)
        {
            return new BoundSystem([], [], [], [], _places, _places) { IsSound = false };
        }

        ReadInstances(keys.Map(scenario, "instances"));
        var stress = new StressBinder(catalog, keys, values, _kinds, _instances, _places, _unbound);
        stress.Read(keys.OptionalList(scenario, "stress"));
        CheckApart();
        ReadTogether();
        var ordered = SlotNames.Resolved(
            [.. _instances.OrderBy(i => i.Kind.Stage).ThenBy(i => i.Name, StringComparer.Ordinal)]);
        new WiringChecks(Problems, _places, catalog).Check(ordered, _unbound);
        var correlations = new CorrelationBinder(keys).Read(keys.OptionalList(scenario, "correlations"), ordered);
        return new BoundSystem(ordered, stress.Shocks, stress.Crises, correlations, _places, stress.Entries)
        {
            IsSound = !Problems.Any,
        };
    }

    private void ReadInstances(SpecMap? instances)
    {
        foreach (var entry in instances?.Entries ?? [])
        {
            if (keys.IsName(instances!.File, entry.Line, entry.Column, entry.Key)
                && keys.As<SpecMap>(entry.Value, entry.Key, "a map with its kind and parameters") is { } map)
            {
                ReadInstance(entry.Key, map);
            }
        }

        if (instances is { Entries.Count: 0 })
        {
            Problems.Add(instances, "EMPTY", "the scenario has no instances");
        }
    }

    /// <summary>Tables of a run write names with _ for - and dot, and queries do not tell capitals apart.</summary>
    private void CheckApart()
    {
        foreach (var alike in _instances.Select(i => i.Name)
            .GroupBy(PlainName.Column, StringComparer.OrdinalIgnoreCase).Where(g => g.Count() > 1))
        {
            var (first, second) = (alike.First(), alike.ElementAt(1));
            Problems.Add(_places[second], "DUPLICATE",
                $"{second} and {first} would have the same columns in tables; give one another name");
        }
    }

    /// <summary>Instances of a kind whose series have equally many bars of one length are recorded together.</summary>
    private void ReadTogether()
    {
        PriceSeries SeriesOf(int i) => _instances[i].Series ?? RecordedSeries.Default;
        var groups = Enumerable.Range(0, _instances.Count).Where(i => _instances[i].Kind.ReadsSeries)
            .GroupBy(i => (_instances[i].Kind.Name, SeriesOf(i).Count, SeriesOf(i).BarSeconds));
        foreach (var group in groups.Select(g => g.ToArray()).Where(g => g.Length > 1))
        {
            var together = PriceSeries.Together([.. group.Select(SeriesOf)]);
            for (var k = 0; k < group.Length; k++)
            {
                _instances[group[k]] = _instances[group[k]] with { Series = together[k] };
            }
        }
    }

    private void ReadInstance(string name, SpecMap map)
    {
        _places[name] = map;
        _unbound[name] = "";
        var components = catalog.Components.Where(c => !c.Value.IsAttack).Select(c => c.Key).ToList();
        if (_kinds.Kind(map, "kind", catalog.Components, components) is not { } kind || kind.IsAttack)
        {
            return;
        }

        var read = _kinds.Values(map, kind, kind.ReadsSeries ? ["kind", SeriesKey] : ["kind"]);
        var series = kind.ReadsSeries && map.TryGet(SeriesKey, out var node) ? _series.Read(node) : null;
        _instances.Add(new InstanceSpec(name, kind, read, _kinds.Slots(map, kind), null)
        {
            Series = series?.Series,
            SeriesStart = series?.Start,
        });
        _unbound.Remove(name);
    }
}
