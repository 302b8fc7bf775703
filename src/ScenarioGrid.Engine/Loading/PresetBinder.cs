using System.Globalization;
using System.Runtime.InteropServices;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The binder of presets and of the current configuration. Each of them defines one cell.</summary>
/// <remarks>
/// Settings that a preset omits keep their scenario values. A preset that matches a cell of the grid reuses that cell.
/// Other presets are appended after the cells of the sweep. A setting that only presets use becomes an axis with one
/// level. A proposal without a current configuration is compared with the scenario's values.
/// </remarks>
internal sealed class PresetBinder(BoundScenario system, KeyReader keys, ValueReader values)
{
    private readonly SettingFinder _settings = new(system, keys.Problems);
    private readonly GroupAxes _groups = new(system, keys.Problems);
    private readonly Dictionary<string, InstanceSpec> _instances = system.Instances.ToDictionary(i => i.Name);
    private readonly Dictionary<(string Axis, double Value), string> _labels = [];

    private DiagnosticBag Problems => keys.Problems;

    /// <summary>Returns the sweep with its presets added, and the cell of the current configuration.</summary>
    /// <param name="root">The campaign's tree.</param>
    /// <param name="sweep">The sweep without presets.</param>
    /// <param name="hasObjectives">True if the campaign has objectives, so presets may not set uncertainties.</param>
    public (Sweep Sweep, long? Current) Read(SpecMap root, Sweep sweep, bool hasObjectives)
    {
        var declared = ReadPresets(GetSection(root, "presets")).ToList();
        CheckProposalName(declared);
        var current = GetSection(root, "current");
        if (current is null && declared.Exists(preset => Preset.IsProposalName(preset.Name)))
        {
            current = new SpecMap(root, "current", root.File, root.Line, root.Column);
        }

        if (current is not null)
        {
            declared.Add(("", current));
        }

        if (declared.Count == 0)
        {
            return (sweep, null);
        }

        var axes = sweep.Axes.ToList();
        foreach (var (_, map) in declared)
        {
            axes.AddRange(CreateMissingAxes(root, map, axes, hasObjectives));
        }

        if (!CampaignSize.CheckPresets(root, declared.Count, system.Instances.Count, axes, Problems))
        {
            return (sweep, null);
        }

        List<double[]> cells = [.. declared.Select(p => ReadSettings(p.Map, axes))];
        CheckGroups(sweep, axes, current, cells[^1]);
        if (Problems.HasErrors)
        {
            return (sweep, null);
        }

        for (var i = 0; i < cells.Count; i++)
        {
            CheckConstraints(declared[i].Map, axes, cells[i]);
            if (Preset.IsProposalName(declared[i].Name))
            {
                CheckOmittedSettings(declared[i].Map, axes, cells[i], cells[^1]);
            }
        }

        var lacksBaseValue = axes.Exists(axis => system.FindDifferingMember(axis) is not null);
        if ((current is not null || lacksBaseValue) && sweep.Axes.Count == 0)
        {
            // The only cell of the grid is then the current configuration, instead of the scenario's values.
            // Without one, it is the last preset, because no level of a group describes the scenario.
            axes = [.. axes.Zip(cells[^1], (axis, value) =>
                axis with { ListedLevels = [value], LevelLabels = [GetLabel(axis, value)] })];
        }

        return AssignCells(sweep, axes, declared, cells);
    }

    /// <summary>Returns a section, or null if it is missing or contains only comments.</summary>
    private SpecMap? GetSection(SpecMap root, string key) =>
        root.TryGet(key, out var node) && node is SpecScalar { Text: "", IsPlain: true }
            ? null
            : keys.OptionalMap(root, key);

    private IEnumerable<(string Name, SpecMap Map)> ReadPresets(SpecMap? map)
    {
        foreach (var entry in map?.Entries ?? [])
        {
            if (keys.ValidateName(map!.File, entry.Line, entry.Column, entry.Key)
                && keys.As<SpecMap>(entry.Value, entry.Key, "a map of settings") is { } settings)
            {
                if (settings.Entries.Count == 0)
                {
                    Problems.Add(settings, "EMPTY", $"{entry.Key} has no settings");
                }

                yield return (entry.Key, settings);
            }
        }
    }

    /// <summary>Reports presets that look like the proposal, but on which the status would not depend.</summary>
    private void CheckProposalName(List<(string Name, SpecMap Map)> presets)
    {
        var proposals = presets.FindAll(preset => Preset.IsProposalName(preset.Name));
        if (proposals is [var first, var second, ..])
        {
            Problems.Add(second.Map, "PROPOSAL_NAME",
                $"the presets {first.Name} and {second.Name} both name the proposal; rename one of them");
        }

        var similar = presets.Where(preset => preset.Name.Contains("propos", StringComparison.OrdinalIgnoreCase));
        foreach (var (name, map) in similar.Where(preset => !Preset.IsProposalName(preset.Name)))
        {
            Problems.Warn(map, "PROPOSAL_NAME",
                $"the run can pass even if the preset {name} fails; to require that it passes, name it proposal");
        }
    }

    private void CheckGroups(Sweep sweep, List<Axis> axes, SpecMap? current, double[] currentSettings)
    {
        // The cells of a sweep take the other settings from the scenario.
        axes.FindAll(axis => !axis.IsSwept && sweep.Axes.Count > 0).ForEach(_groups.RequireBaseValue);
        foreach (var (axis, value) in axes.Zip(currentSettings).Where(pair => pair.First.Unit == Axis.MultipleUnit))
        {
            if (current is not null && !Axis.IsSame(value, 1) && !Problems.HasErrors)
            {
                Problems.Add(current, "GROUP",
                    $"{axis.Name} must be 1x under current; state the current values in the instances");
            }
        }
    }

    /// <summary>Rejects a proposal that would change a current setting without naming it.</summary>
    private void CheckOmittedSettings(SpecMap proposal, List<Axis> axes, double[] proposed, double[] current)
    {
        foreach (var (i, axis) in axes.Index())
        {
            if (proposed[i] != current[i] && !proposal.TryGet(axis.Name, out _))
            {
                Problems.Add(proposal, "MISSING_KEY",
                    $"the proposal omits {axis.Name}, which is {FormatValue(axis, current[i])} under current but "
                    + $"{FormatValue(axis, proposed[i])} in the scenario; add the intended value to the proposal");
            }
        }
    }

    /// <summary>Creates axes for the settings of a preset that do not have one yet.</summary>
    private List<Axis> CreateMissingAxes(SpecMap root, SpecMap map, List<Axis> axes, bool hasObjectives)
    {
        var found = new List<Axis>();
        foreach (var entry in map.Entries.Where(e => !axes.Exists(a => a.Name == e.Key)))
        {
            if (_settings.Find(map, entry) is not { } axis)
            {
                continue;
            }

            if (hasObjectives)
            {
                _settings.CheckIsDecisionVariable(map, axis);
            }

            if (root.TryGet("uncertainties", out var section) && section is SpecMap uncertainties
                && uncertainties.TryGet(axis.Name, out _))
            {
                Problems.Add(map.File, entry.Line, entry.Column, "CHOICE_OR_CHANCE",
                    $"{axis.Name} is also listed under uncertainties; it cannot be both a decision and an uncertainty");
                continue;
            }

            var baseValue = system.GetBaseValue(axis);
            var label = FormatValue(axis, baseValue);
            found.Add(axis with { IsSwept = false, ListedLevels = [baseValue], LevelLabels = [label] });
        }

        return found;
    }

    private double[] ReadSettings(SpecMap map, List<Axis> axes) => [.. axes.Select(axis =>
    {
        if (!map.TryGet(axis.Name, out var node))
        {
            _groups.RequireBaseValue(axis);
            return axis.Snap(system.GetBaseValue(axis));
        }

        var value = axis.Snap(values.Read(node, system.GetParameter(axis)) ?? 0);
        _labels.TryAdd((axis.Name, value), (node as SpecScalar)?.Text ?? "");
        return value;
    })];

    private void CheckConstraints(SpecMap map, List<Axis> axes, double[] settings)
    {
        WorkBudget.Check();
        var assigned = Axis.Assign(axes, settings).Where(a => a.Axis.Target == AxisTarget.Instance);
        foreach (var group in assigned.GroupBy(a => a.Axis.Owner))
        {
            var spec = _instances[group.Key];
            var changed = (double[])spec.Values.Clone();
            foreach (var (axis, value) in group)
            {
                changed[axis.Parameter] = value;
            }

            foreach (var (parameter, message) in spec.Kind.Check(changed))
            {
                var at = map.TryGet($"{group.Key}.{parameter}", out var node) ? node : map;
                var member = axes.Exists(axis => axis.IsGroup && axis.HasOwner(group.Key)) ? $" of {group.Key}" : "";
                Problems.Add(at, "RANGE", $"with these settings{member} {message}");
            }
        }
    }

    /// <summary>Assigns each preset the grid cell with the same settings, or else an extra cell.</summary>
    private (Sweep, long?) AssignCells(
        Sweep sweep, List<Axis> axes, List<(string Name, SpecMap Map)> declared, List<double[]> cells)
    {
        var swept = (sweep with { Axes = axes }).Cells;
        var extraCells = new List<double[]>();
        var numbers = new Dictionary<string, long>(StringComparer.Ordinal);
        var presets = new List<Preset>();
        long? current = null;
        for (var i = 0; i < cells.Count; i++)
        {
            var key = Convert.ToHexString(MemoryMarshal.AsBytes(cells[i].AsSpan()));
            if (!numbers.TryGetValue(key, out var cell))
            {
                cell = (sweep.Design == Design.Grid ? FindGridCell(axes, cells[i]) : null) ?? swept + extraCells.Count;
                numbers.Add(key, cell);
                if (cell >= swept)
                {
                    extraCells.Add(cells[i]);
                }
            }

            if (declared[i].Name.Length == 0)
            {
                current = cell;
            }
            else
            {
                presets.Add(new Preset(declared[i].Name, cell));
            }
        }

        if (swept + extraCells.Count > SweepBinder.MaxCells)
        {
            Problems.Add(declared[0].Map, "GRID_SIZE", string.Create(CultureInfo.InvariantCulture,
                $"{swept + extraCells.Count:N0} configurations with presets; the limit is {SweepBinder.MaxCells:N0}"));
        }

        Axis[] labelled = [.. axes.Select((axis, i) => WithExtraLabels(axis, extraCells.Select(cell => cell[i])))];
        return (sweep with { Axes = labelled, ExtraCells = extraCells, Presets = presets }, current);
    }

    /// <summary>Returns the grid cell with these settings, or null.</summary>
    private static long? FindGridCell(List<Axis> axes, double[] settings)
    {
        var cell = 0L;
        foreach (var (axis, value) in axes.Zip(settings))
        {
            var level = axis.Nearest(value);
            if (axis.Value(level) != value)
            {
                return null;
            }

            cell = cell * axis.Levels + level;
        }

        return cell;
    }

    /// <summary>Returns a copy of an axis with labels for the given values that are not among its levels.</summary>
    private Axis WithExtraLabels(Axis axis, IEnumerable<double> settings) => axis with
    {
        ExtraLabels = settings.Distinct().Where(v => axis.Value(axis.Nearest(v)) != v)
            .ToDictionary(v => v, v => GetLabel(axis, v)),
    };

    private string GetLabel(Axis axis, double value) =>
        _labels.GetValueOrDefault((axis.Name, value)) ?? FormatValue(axis, value);

    /// <summary>Formats a value as it would be written in a campaign file.</summary>
    private string FormatValue(Axis axis, double value) => system.GetParameter(axis) switch
    {
        { Choices: { } choices } => choices[(int)value],
        { IsSwitch: true } => value != 0 ? "true" : "false",
        _ => QuantityFormat.Setting(value, axis.Unit, axis.Suffix),
    };
}
