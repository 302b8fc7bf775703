using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.MarketData;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The binder of instances, stresses and correlations. It also checks the wiring.</summary>
internal sealed class ScenarioBinder(ComponentCatalog catalog, KeyReader keys, ValueReader values, TableSet tables)
{
    /// <summary>The key that names an instance's historical price series.</summary>
    public const string SeriesKey = "series";

    private readonly KindReader _kinds = new(keys, values);
    private readonly SeriesBinder _series = new(keys, tables);
    private readonly DataBinder _data = new(keys.Problems, tables);
    private readonly FactorBinder _factors = new(keys);
    private readonly List<InstanceSpec> _instances = [];
    private readonly Dictionary<string, SpecMap> _locations = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _unbound = new(StringComparer.Ordinal);
    private readonly HashSet<string> _pendingRules = new(StringComparer.Ordinal);

    private DiagnosticBag Problems => keys.Problems;

    public BoundScenario Read(SpecMap? scenario, SpecMap root)
    {
        var names = (IncludedFiles.FindInstances(root)?.Entries ?? []).Select(entry => entry.Key);
        var groups = new GroupResolver(names, Problems);
        var entries = GroupAxes.FindEntries(root);
        if (scenario is null)
        {
            return new BoundScenario([], [], [], [], _locations, _locations)
            {
                IsValid = false, Groups = groups, GroupEntries = entries,
            };
        }

        ReadInstances(keys.Map(scenario, "instances"), root, groups);
        var stress = new StressBinder(catalog, keys, values, _kinds, _instances, _locations, _unbound, groups);
        stress.Read(keys.OptionalList(scenario, "stress"));
        var namedCases = new NamedCaseBinder(keys, stress).Read(scenario);
        CheckColumnCollisions();
        CampaignSize.CheckMarkets(scenario, _instances, Problems);
        LinkSeries();
        var ordered = AssetClassDefaults.Apply(SlotNames.Resolve(
            [.. _instances.OrderBy(i => i.Kind.Stage).ThenBy(i => i.Name, StringComparer.Ordinal)]));
        ordered = OmittedSlots.Fill(ordered);
        new WiringChecks(Problems, _locations, catalog).Check(ordered, _unbound);
        var correlations = new CorrelationBinder(keys).Read(keys.OptionalList(scenario, "correlations"), ordered);
        return new BoundScenario(ordered, stress.Shocks, stress.Crises, correlations, _locations, stress.Entries)
        {
            IsValid = !Problems.HasErrors, Groups = groups, GroupEntries = entries, NamedCases = namedCases,
        };
    }

    private void ReadInstances(SpecMap? instances, SpecMap root, GroupResolver groups)
    {
        // A rule takes its units from the instances that it reads, so it comes after them.
        var entries = instances?.Entries ?? [];
        _pendingRules.UnionWith(entries.Where(IsRule).Select(entry => entry.Key));
        foreach (var entry in entries.OrderBy(IsRule))
        {
            if (keys.ValidateName(instances!.GetFile(entry), entry.Line, entry.Column, entry.Key)
                && keys.As<SpecMap>(entry.Value, entry.Key, "a map with its kind and parameters") is { } map)
            {
                ReadInstance(entry.Key, map, root, groups);
            }
        }

        if (instances is { Entries.Count: 0 })
        {
            Problems.Add(instances, "EMPTY", "the scenario has no instances");
        }
    }

    /// <summary>
    /// Reports instances whose column names collide. Result tables replace hyphens and dots with underscores, and
    /// queries ignore case.
    /// </summary>
    private void CheckColumnCollisions()
    {
        foreach (var colliding in _instances.Select(i => i.Name)
            .GroupBy(SafeName.ToColumnName, StringComparer.OrdinalIgnoreCase).Where(g => g.Count() > 1))
        {
            var first = colliding.First();
            var second = colliding.ElementAt(1);
            Problems.Add(_locations[second], "DUPLICATE",
                $"{second} and {first} would have the same column names in the results; rename one of them");
        }
    }

    /// <summary>
    /// Links the series of instances of one kind that have the same number and length of bars. They are treated as
    /// recorded over the same period, so that resampling picks the same bar from each.
    /// </summary>
    private void LinkSeries()
    {
        PriceSeries SeriesOf(int i) => _instances[i].Series ?? RecordedSeries.Default;
        var groups = Enumerable.Range(0, _instances.Count).Where(i => _instances[i].Kind.ReadsSeries)
            .GroupBy(i => (_instances[i].Kind.Name, SeriesOf(i).Count, SeriesOf(i).BarSeconds));
        foreach (var group in groups.Select(g => g.ToArray()).Where(g => g.Length > 1))
        {
            var linked = PriceSeries.WithSharedRanking([.. group.Select(SeriesOf)]);
            for (var k = 0; k < group.Length; k++)
            {
                _instances[group[k]] = _instances[group[k]] with { Series = linked[k] };
            }
        }
    }

    /// <summary>Returns the settings of an instance that any section names as "instance.setting".</summary>
    internal static IEnumerable<string> FindVariedKeys(SpecNode node, string instance)
    {
        IEnumerable<string> FindInEntry(SpecEntry entry) =>
            entry.Key.Contains('.', StringComparison.Ordinal) && NamePattern.Addresses(entry.Key, instance)
                ? [NamePattern.GetField(entry.Key)]
                : FindVariedKeys(entry.Value, instance);

        return node switch
        {
            SpecMap map => map.Entries.SelectMany(FindInEntry),
            SpecList list => list.Items.SelectMany(item => FindVariedKeys(item, instance)),
            _ => [],
        };
    }

    private bool IsRule(SpecEntry entry) => entry.Value is SpecMap map && map.TryGet("kind", out var kind)
        && kind is SpecScalar { Text: WellKnownNames.Kinds.Rule }
            && catalog.Components.ContainsKey(WellKnownNames.Kinds.Rule);

    private void ReadRule(string name, SpecMap map)
    {
        var room = RuleBinder.MaxSize - _instances.Sum(instance => instance.Kind.Program?.Size ?? 0);
        var program = new RuleBinder(keys, new RulePorts(_instances, _pendingRules, _unbound.Keys), room).Read(map);
        _pendingRules.Remove(name);
        if (program is null)
        {
            return;
        }

        var kind = catalog.Components[WellKnownNames.Kinds.Rule].WithProgram(program);
        var slots = program.Reads.Concat(program.Driven).DistinctBy(link => link.Slot)
            .ToDictionary(link => link.Slot, IReadOnlyList<string> (link) => [link.Instance], StringComparer.Ordinal);
        _instances.Add(new InstanceSpec(name, kind, _kinds.ReadValues(map, kind, RuleBinder.Sections), slots, null)
        {
            WrittenParameters = KindReader.FindWritten(map, kind),
        });
        _unbound.Remove(name);
    }

    private void ReadInstance(string name, SpecMap map, SpecMap root, GroupResolver groups)
    {
        _locations[name] = map;
        _unbound[name] = "";
        if (_pendingRules.Contains(name))
        {
            ReadRule(name, map);
            return;
        }

        var components = catalog.Components.Where(c => !c.Value.IsAttack).Select(c => c.Key).ToList();
        if (_kinds.ReadKind(map, "kind", catalog, components) is not { IsAttack: false } declared
            || _data.Bind(map, declared, FindVariedKeys(root, name)) is not { } withData
            || _factors.Bind(map, withData) is not { } kind)
        {
            return;
        }

        string[] otherKeys = kind.ReadsSeries ? ["kind", SeriesKey] : ["kind", .. FactorBinder.GetKeys(kind)];
        SpecNode? FindCurrent(string parameter) => CampaignFile.FindCurrent(root, $"{name}.{parameter}");
        var parameterValues = _kinds.ReadValues(map, kind, otherKeys, FindCurrent);
        var slots = FactorBinder.AddAttackSlots(name, kind, _kinds.ReadSlots(map, kind, groups, name));
        var series = kind.ReadsSeries && map.TryGet(SeriesKey, out var node) ? _series.Read(node) : null;
        _instances.Add(new InstanceSpec(name, kind, parameterValues, slots, null)
        {
            Series = series?.Series,
            SeriesStart = series?.Start,
            WrittenParameters = KindReader.FindWritten(map, kind),
            Inputs = [.. _data.Describe(name, map, kind), .. SeriesBinder.Describe(name, map, series)],
        });
        _unbound.Remove(name);
    }
}
