using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The binder of the stress schedule: shocks, attacks, crises and their timing dependencies.</summary>
/// <param name="catalog">The kinds of shocks and attacks.</param>
/// <param name="keys">The reader of keys.</param>
/// <param name="values">The reader of timing fields.</param>
/// <param name="kinds">The reader of kinds, parameters and slots.</param>
/// <param name="instances">The instances of the scenario. Attacks are appended to this list.</param>
/// <param name="locations">The node that declares each instance, by name. Attacks are added.</param>
/// <param name="unbound">
/// Has a key for each instance that could not be read. References to those are not reported.
/// </param>
/// <param name="groups">The resolver of patterns.</param>
internal sealed class StressBinder(
    ComponentCatalog catalog, KeyReader keys, ValueReader values, KindReader kinds, List<InstanceSpec> instances,
    Dictionary<string, SpecMap> locations, IReadOnlyDictionary<string, string> unbound,
    GroupResolver groups)
{
    /// <summary>Index of scale in <see cref="StressTime.Fields"/>.</summary>
    private const int ScaleField = 3;

    private static readonly string[] CommonKeys = ["name", "enabled", "after", "with", "at"];

    private readonly List<ShockSpec> _shocks = [];
    private readonly List<CrisisSpec> _crises = [];

    /// <summary>The entries read so far, which later entries can follow.</summary>
    private readonly Dictionary<string, StressTime> _times = new(StringComparer.Ordinal);

    private readonly Dictionary<string, SpecMap> _entries = new(StringComparer.Ordinal);

    private readonly List<SpecMap> _disabled = [];

    /// <summary>The crisis whose events are being read, with the instances assigned to its roles.</summary>
    private ActiveCrisis? _crisis;

    public IReadOnlyList<ShockSpec> Shocks => _shocks;

    public IReadOnlyList<CrisisSpec> Crises => _crises;

    /// <summary>The declared timing of every shock, attack and crisis, by name.</summary>
    public IReadOnlyDictionary<string, StressTime> Times => _times;

    private DiagnosticBag Problems => keys.Problems;

    public void Read(SpecList? stress) => ReadAll(stress, null);

    /// <summary>The node that declares each shock and attack. Events of a crisis use the node of the crisis.</summary>
    public IReadOnlyDictionary<string, SpecMap> Entries => _entries;

    /// <summary>Returns true if a name belongs only to an entry with <c>enabled: false</c>.</summary>
    public bool IsDisabled(string name) => !_times.ContainsKey(name) && _disabled.SelectMany(map => map.Entries).Any(
        entry => entry is { Key: "name" or "shock" or "attack" or "crisis", Value: SpecScalar s } && s.Text == name);

    /// <summary>Describes a field of <see cref="StressTime"/> as a parameter, so that sweeps can vary it.</summary>
    public static ParameterInfo GetFieldParameter(int field) => field switch
    {
        StressTime.SeverityField => CreateParameter("severity", Number.Info, low: 0, high: 100, defaultValue: 1),
        ScaleField => CreateParameter("scale", Number.Info, low: 0.01, high: 100, defaultValue: 1),
        _ => CreateParameter(
            StressTime.Fields[field], Second.Info, low: 0, high: 100 * Tick.SecondsPerYear, defaultValue: 0),
    };

    private static ParameterInfo CreateParameter(
        string name, UnitInfo unit, double low, double high, double defaultValue) =>
        new(name, unit, low, high, IsInteger: false, Choices: null, defaultValue, Property: null!);

    private void ReadAll(SpecList? stress, string? parent)
    {
        foreach (var item in stress?.Items ?? [])
        {
            if (keys.As<SpecMap>(item, "an entry of stress", "a map") is not { } map)
            {
                continue;
            }

            if (IsEnabled(map))
            {
                ReadEntry(map, parent);
            }
            else
            {
                _disabled.Add(map);
            }
        }
    }

    private void ReadEntry(SpecMap map, string? parent)
    {
        var name = map switch
        {
            _ when map.TryGet("shock", out _) => ReadShock(map, parent),
            _ when map.TryGet("attack", out _) => ReadAttack(map, parent),
            _ when map.TryGet("crisis", out _) => ReadCrisis(map, parent),
            _ => ReportMissingKind(map),
        };
        if (name is not null)
        {
            ReadAll(keys.OptionalList(map, "with"), name);
        }
    }

    private string? ReportMissingKind(SpecMap map)
    {
        Problems.Add(map, "MISSING_KEY", "an entry of stress needs the key shock, attack or crisis");
        return null;
    }

    private bool IsEnabled(SpecMap map) =>
        !map.TryGet("enabled", out var node) || keys.As<SpecScalar>(node, "enabled", "one value") is not { } scalar
        || !NumberText.ParseBoolean(scalar.Text).TryGet(scalar, Problems, out var isOn) || isOn;

    private string? ReadShock(SpecMap map, string? parent)
    {
        if (kinds.ReadKind(map, "shock", catalog, [.. catalog.Shocks.Keys]) is not { } kind)
        {
            return null;
        }

        var slot = kind.Shock!.Slot;
        string[] targetKeys = kind.Shock.PartKey is { } partKey ? [slot, partKey] : [slot];
        string[] otherKeys = ["shock", .. targetKeys, .. CommonKeys, .. StressTime.GetFields(kind)];
        var numbers = kinds.ReadValues(map, kind, otherKeys);
        CheckSign(map, kind, numbers);
        var time = ReadTime(map, parent);
        if (keys.Text(map, slot) is not { } target)
        {
            return null;
        }

        // The slots of several members may hold the same instance, which would then be shocked twice.
        if (NamePattern.IsGroup(target.Text) && target.Text.Contains('.', StringComparison.Ordinal))
        {
            Problems.Add(target, "SEVERAL", $"{slot} cannot refer to the slots of a group; name the instances in them");
        }

        string? first = null;
        foreach (var targetName in _crisis?.Roles[target.Text] ?? [target.Text])
        {
            var name = AddToSchedule(map, kind.Name, time);
            first ??= name;
            var members = groups.Expand(target, targetName);
            Array.ForEach(members, member => CheckTarget(kind, slot, member, _crisis is null ? target : _crisis.Map));
            _shocks.Add(new ShockSpec(name, kind, numbers, targetName, time)
            {
                Path = map.Path,
                Targets = members,
                Part = ReadPart(map, kind.Shock, members),
                WrittenParameters = KindReader.FindWritten(map, kind),
                Crisis = FindCrisis(),
            });
            _entries[name] = _crisis?.Map ?? map;
        }

        return first;
    }

    /// <summary>
    /// Returns the key of the part that an entry selects, which each of its targets must have, or null.
    /// </summary>
    private string? ReadPart(SpecMap map, ShockAttribute shock, string[] targets)
    {
        if (shock.PartKey is not { } key || !map.TryGet(key, out _) || keys.Text(map, key) is not { } name)
        {
            return null;
        }

        var part = PositionBook.ToMeasureKey(name.Text);
        foreach (var target in targets.Select(target => SlotNames.Find(instances, target)).OfType<InstanceSpec>())
        {
            var known = target.Kind.Ports.Where(port => port.Name == $"{shock.StressInput}.{port.Key}")
                .Select(port => port.Key!).ToList();
            if (!known.Contains(part))
            {
                var remedy = known.Count == 0 ? $"remove {key}" : $"write one of {string.Join(", ", known)}";
                Problems.Add(name, "UNKNOWN_REF",
                    $"{key}: {target.Name} has no separate reserve that lends {Diagnostic.Quote(name.Text)}; {remedy}");
            }
        }

        return part;
    }

    private void CheckSign(SpecMap map, ComponentKind kind, double[] numbers)
    {
        if (kind.Phrase is { RequiresSign: true, Size: { } name } && numbers[kind.IndexOf(name)] > 0
            && map.TryGet(name, out var node) && node is SpecScalar { Text: [not ('+' or '-'), ..] } size)
        {
            Problems.Add(
                size, "SIGN", $"{name} needs a sign; write -{size.Text} for a fall or +{size.Text} for a rise");
        }
    }

    /// <summary>Returns the crisis whose events are being read, or null.</summary>
    private CrisisOrigin? FindCrisis() =>
        _crisis is not null && CrisisLibrary.Find(_crises[^1].Crisis) is { } crisis
            ? new CrisisOrigin(crisis.Name, crisis.Assumed)
            : null;

    private void CheckTarget(ComponentKind kind, string slot, string name, SpecNode at)
    {
        var target = SlotNames.Find(instances, name);
        if (target is null && !unbound.ContainsKey(name))
        {
            WiringChecks.ReportUnknownName(Problems, at, slot, name, instances);
        }
        else if (target is not null
            && target.Kind.FindPort(kind.Shock!.StressInput) is not { Kind: LaneKind.StressInput })
        {
            Problems.Add(at, "WRONG_KIND",
                $"{slot}: '{target.Name}' is {target.Kind.NameWithArticle}, which {kind.Name} cannot be applied to");
        }
    }

    private string? ReadAttack(SpecMap map, string? parent)
    {
        var attacks = catalog.Components.Where(c => c.Value.IsAttack).Select(c => c.Key).ToList();
        if (kinds.ReadKind(map, "attack", catalog, attacks) is not { } kind)
        {
            return null;
        }

        string[] otherKeys = ["attack", TacticPins.Key, .. CommonKeys, .. StressTime.GetFields(kind)];
        var numbers = kinds.ReadValues(map, kind, otherKeys);
        var slots = (IReadOnlyDictionary<string, IReadOnlyList<string>>)kinds.ReadSlots(map, kind, groups);
        if (_crisis is { } crisis)
        {
            foreach (var role in kind.Slots.Where(s => !s.IsList).SelectMany(s => slots.GetValueOrDefault(s.Name, []))
                .Where(r => crisis.Roles[r].Count > 1))
            {
                Problems.Add(crisis.Map.TryGet(role, out var at) ? at : crisis.Map, "SEVERAL",
                    $"{role}: the {kind.Name} of {crisis.Name} takes one target; add the crisis once for each target");
            }

            slots = slots.ToDictionary(
                s => s.Key, s => (IReadOnlyList<string>)[.. s.Value.SelectMany(role => crisis.Roles[role])]);
        }

        var time = ReadTime(map, parent);
        var name = AddToSchedule(map, kind.Name, time);
        _entries[name] = _crisis?.Map ?? map;
        locations[name] = _entries[name];
        instances.Add(new InstanceSpec(name, kind, numbers, slots, time)
        {
            WrittenParameters = KindReader.FindWritten(map, kind),
            Crisis = FindCrisis(),
            HasDefaultBudget = !map.TryGet(WellKnownNames.Parameters.Budget, out _),
            OverrideName = parent is null && (name == kind.Name || map.TryGet("name", out _)) ? name : map.Path,
            PinnedTactics = _crisis is null ? TacticPins.Read(map, kind, keys) : kind.Tactics,
        });
        return name;
    }

    private string? ReadCrisis(SpecMap map, string? parent)
    {
        if (keys.Text(map, "crisis") is not { } nameNode)
        {
            return null;
        }

        if (CrisisLibrary.Find(nameNode.Text) is not { } crisis)
        {
            var known = CrisisLibrary.All.Select(c => c.Name).ToList();
            var suggestion = Suggestion.Text(nameNode.Text, known);
            Problems.Add(nameNode, "UNKNOWN_KIND", $"there is no crisis {Diagnostic.Quote(nameNode.Text)}"
                + (suggestion.Length > 0 ? suggestion : $" (known: {string.Join(", ", known)})"));
            return null;
        }

        keys.CheckKnown(map, ["crisis", .. CommonKeys, .. StressTime.Fields, .. crisis.Roles.Select(r => r.Name)]);
        var time = ReadTime(map, parent);
        var name = AddToSchedule(map, crisis.Name, time);
        _crises.Add(new CrisisSpec(name, crisis.Name, time) { Path = map.Path });
        var roleTargets = ReadRoles(map, crisis);
        if (roleTargets.Count == 0)
        {
            if (!crisis.Roles.Any(r => map.TryGet(r.Name, out _)))
            {
                Problems.Add(map, "MISSING_KEY", $"crisis {crisis.Name} has no target; name an instance for one of "
                    + string.Join(", ", crisis.Roles.Select(r => $"{r.Name} ({r.Description})")));
            }

            return null;
        }

        if (!crisis.Events.Any(p => p.Roles.All(r => map.TryGet(r, out _))))
        {
            var missing = crisis.Events.Select(p => p.Roles.Where(r => !map.TryGet(r, out _)).ToArray())
                .MinBy(m => m.Length)!;
            Problems.Add(map, "MISSING_KEY",
                $"crisis {crisis.Name} has no effect with these roles alone; also set {string.Join(" and ", missing)}");
        }

        _crisis = new ActiveCrisis(map, name, roleTargets);
        foreach (var crisisEvent in crisis.Events.Where(p => p.Roles.All(roleTargets.ContainsKey)))
        {
            ReadEntry(crisisEvent.Entry, name);
        }

        _crisis = null;
        return name;
    }

    /// <summary>Reads the instances assigned to each role of a crisis. Omitted roles are not stressed.</summary>
    private Dictionary<string, IReadOnlyList<string>> ReadRoles(SpecMap map, Crisis crisis)
    {
        var roleTargets = new Dictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal);
        foreach (var role in crisis.Roles)
        {
            if (!map.TryGet(role.Name, out var node))
            {
                continue;
            }

            var names = new List<string>();
            var targets = new HashSet<string>(StringComparer.Ordinal);
            var items = ((node as SpecList)?.Items ?? [node]).Select(i => keys.As<SpecScalar>(i, role.Name, "a name"));
            foreach (var scalar in items.OfType<SpecScalar>().SelectMany(item => groups.Expand(item)))
            {
                var found = SlotNames.Find(instances, scalar.Text)?.Name;
                if (found is null && !unbound.ContainsKey(scalar.Text))
                {
                    WiringChecks.ReportUnknownName(Problems, scalar, role.Name, scalar.Text, instances);
                }
                else if (!targets.Add(found ?? scalar.Text))
                {
                    Problems.Add(scalar, "DUPLICATE", $"{role.Name} names {found ?? scalar.Text} twice; remove one");
                }

                names.Add(scalar.Text);
            }

            if (node is SpecList { Items.Count: 0 })
            {
                Problems.Add(node, "EMPTY", $"{role.Name} is empty; name at least one instance, or leave it out");
            }

            roleTargets[role.Name] = names;
        }

        if (!Problems.HasErrors)
        {
            return roleTargets;
        }

        return roleTargets.Where(role => role.Value.All(name => SlotNames.Find(instances, name) is not null))
            .ToDictionary(StringComparer.Ordinal);
    }

    private StressTime ReadTime(SpecMap map, string? parent)
    {
        var time = new StressTime(0, After: parent, IsNested: parent is not null);
        for (var field = 0; field < StressTime.Fields.Count; field++)
        {
            if (map.TryGet(StressTime.Fields[field], out var node)
                && values.Read(node, GetFieldParameter(field)) is { } value)
            {
                time = time.With(field, value);
            }
        }

        if (!map.TryGet("after", out var after) || keys.As<SpecScalar>(after, "after", "one name") is not { } followed)
        {
            return time;
        }

        if (parent is not null)
        {
            Problems.Add(after, "SHAPE", $"this entry is under 'with', so it already follows {parent}; remove 'after'");
            return time;
        }

        if (!_times.ContainsKey(followed.Text))
        {
            Problems.Add(after, "UNKNOWN_REF", $"after {Diagnostic.Quote(followed.Text)}: no entry above has that name"
                + Suggestion.Text(followed.Text, _times.Keys));
        }

        return time with { After = followed.Text };
    }

    /// <summary>
    /// Adds an entry to the schedule and returns the name that sweeps and measures use for it. The default name is the
    /// kind, numbered from its second use. Events of a crisis are prefixed with the name of the crisis.
    /// </summary>
    private string AddToSchedule(SpecMap map, string kind, StressTime time)
    {
        var name = ChooseName(map, kind);
        _times[name] = time;
        return name;
    }

    private string ChooseName(SpecMap map, string kind)
    {
        bool IsTaken(string name) => locations.ContainsKey(name) || _times.ContainsKey(name);
        if (_crisis is null && map.TryGet("name", out var node))
        {
            var given = keys.As<SpecScalar>(node, "name", "one value")?.Text ?? "";
            var isValid = keys.ValidateName(node.File, node.Line, node.Column, given);
            if (!IsTaken(given))
            {
                return given;
            }

            // The entry gets a generated name below, because the remaining checks rely on distinct names.
            if (isValid)
            {
                Problems.Add(node, "DUPLICATE_NAME",
                    $"{Diagnostic.Quote(given)} is already the name of another instance or stress entry");
            }
        }

        var stem = _crisis is { } crisis ? $"{crisis.Name}-{kind}" : kind;
        var name = stem;
        for (var number = 2; IsTaken(name); number++)
        {
            name = $"{stem}-{number}";
        }

        return name;
    }

    private sealed record ActiveCrisis(
        SpecMap Map, string Name, IReadOnlyDictionary<string, IReadOnlyList<string>> Roles);
}
