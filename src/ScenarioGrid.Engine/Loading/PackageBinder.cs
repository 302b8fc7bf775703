using System.Globalization;
using System.Runtime.InteropServices;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Loading;

/// <summary>Reads settings that make sense only together, each a cell: packages, and what is live today.</summary>
/// <remarks>
/// What a package leaves out is as the scenario says. A package whose settings are a cell of the grid is that cell; the
/// others stand behind the cells of the sweep. A setting that only packages name becomes an axis with one level.
/// </remarks>
internal sealed class PackageBinder(BoundSystem system, KeyReader keys, ValueReader values)
{
    private readonly SettingFinder _settings = new(system, keys.Problems);
    private readonly Dictionary<(string Axis, double Value), string> _written = [];

    private Problems Problems => keys.Problems;

    /// <summary>The sweep with its packages, and the cell of today.</summary>
    /// <param name="root">The campaign.</param>
    /// <param name="sweep">What is swept.</param>
    /// <param name="recommends">True when a setting will be recommended: then none may be chance.</param>
    public (Sweep Sweep, long? Current) Read(SpecMap root, Sweep sweep, bool recommends)
    {
        var given = Packages(Section(root, "packages")).ToList();
        var current = Section(root, "current");
        if (current is not null)
        {
            given.Add(("", current));
        }

        if (given.Count == 0)
        {
            return (sweep, null);
        }

        var axes = sweep.Axes.ToList();
        foreach (var (_, map) in given)
        {
            axes.AddRange(New(root, map, axes, recommends));
        }

        List<double[]> cells = [.. given.Select(p => Settings(p.Map, axes))];
        if (Problems.Any)
        {
            return (sweep, null);
        }

        for (var i = 0; i < cells.Count; i++)
        {
            CheckRules(given[i].Map, axes, cells[i]);
        }

        return Placed(sweep, axes, given, cells);
    }

    /// <summary>What stands under a key; nothing where everything under it is a comment.</summary>
    private SpecMap? Section(SpecMap root, string key) =>
        root.TryGet(key, out var node) && node is SpecScalar { Text: "", IsPlain: true }
            ? null : keys.OptionalMap(root, key);

    private IEnumerable<(string Name, SpecMap Map)> Packages(SpecMap? map)
    {
        foreach (var entry in map?.Entries ?? [])
        {
            if (keys.IsName(map!.File, entry.Line, entry.Column, entry.Key)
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

    /// <summary>Settings of a package that are no axis yet.</summary>
    private List<Axis> New(SpecMap root, SpecMap map, List<Axis> axes, bool recommends)
    {
        var found = new List<Axis>();
        foreach (var entry in map.Entries.Where(e => !axes.Exists(a => a.Name == e.Key)))
        {
            if (_settings.Find(map, entry) is not { } axis)
            {
                continue;
            }

            if (recommends)
            {
                _settings.CheckChoice(map, axis);
            }

            if (root.TryGet("across", out var across) && across is SpecMap chance && chance.TryGet(axis.Name, out _))
            {
                Problems.Add(map.File, entry.Line, entry.Column, "CHOICE_OR_CHANCE",
                    $"{axis.Name} stands under across too; what is decided cannot be chance");
                continue;
            }

            var written = system.Written(axis);
            found.Add(axis with { IsSwept = false, Listed = [written], Written = [NameOf(axis, written)] });
        }

        return found;
    }

    private double[] Settings(SpecMap map, List<Axis> axes) => [.. axes.Select(axis =>
    {
        if (!map.TryGet(axis.Name, out var node))
        {
            return axis.Snap(system.Written(axis));
        }

        var value = axis.Snap(values.Read(node, system.ParameterOf(axis)) ?? 0);
        _written.TryAdd((axis.Name, value), (node as SpecScalar)?.Text ?? "");
        return value;
    })];

    private void CheckRules(SpecMap map, List<Axis> axes, double[] settings)
    {
        foreach (var group in axes.Index().Where(a => a.Item.Target == AxisTarget.Instance).GroupBy(a => a.Item.Owner))
        {
            var spec = system.Instances.First(i => i.Name == group.Key);
            var changed = (double[])spec.Values.Clone();
            foreach (var (i, axis) in group)
            {
                changed[axis.Parameter] = settings[i];
            }

            foreach (var (parameter, message) in spec.Kind.Check(changed))
            {
                var at = map.TryGet($"{group.Key}.{parameter}", out var node) ? node : map;
                Problems.Add(at, "RANGE", $"with these settings {message}");
            }
        }
    }

    /// <summary>Gives every package its cell: one of the grid with the same settings, or one behind.</summary>
    private (Sweep, long?) Placed(
        Sweep sweep, List<Axis> axes, List<(string Name, SpecMap Map)> given, List<double[]> cells)
    {
        var swept = (sweep with { Axes = axes }).Cells;
        var (beside, numbers) = (new List<double[]>(), new Dictionary<string, long>(StringComparer.Ordinal));
        var packages = new List<Package>();
        long? current = null;
        for (var i = 0; i < cells.Count; i++)
        {
            var key = Convert.ToHexString(MemoryMarshal.AsBytes(cells[i].AsSpan()));
            if (!numbers.TryGetValue(key, out var cell))
            {
                cell = (sweep.Design == Design.Grid ? OnGrid(axes, cells[i]) : null) ?? swept + beside.Count;
                numbers.Add(key, cell);
                if (cell >= swept)
                {
                    beside.Add(cells[i]);
                }
            }

            if (given[i].Name.Length == 0)
            {
                current = cell;
            }
            else
            {
                packages.Add(new Package(given[i].Name, cell));
            }
        }

        if (swept + beside.Count > SweepBinder.CellsMax)
        {
            Problems.Add(given[0].Map, "GRID_SIZE", string.Create(CultureInfo.InvariantCulture,
                $"{swept + beside.Count:N0} cells with those of packages, limit {SweepBinder.CellsMax:N0}"));
        }

        return (sweep with { Axes = [.. axes.Select((a, i) => Named(a, beside.Select(c => c[i])))], Beside = beside,
            Packages = packages }, current);
    }

    /// <summary>The cell of the grid with these settings, or null.</summary>
    private static long? OnGrid(List<Axis> axes, double[] settings)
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

    /// <summary>An axis that knows the names of settings which are none of its levels.</summary>
    private Axis Named(Axis axis, IEnumerable<double> settings) => axis with
    {
        Beside = settings.Distinct().Where(v => axis.Value(axis.Nearest(v)) != v).ToDictionary(v => v, v =>
            _written.GetValueOrDefault((axis.Name, v)) ?? NameOf(axis, v)),
    };

    /// <summary>A setting of the scenario as a file would have it.</summary>
    private string NameOf(Axis axis, double value) => system.ParameterOf(axis) switch
    {
        { Choices: { } choices } => choices[(int)value],
        { IsSwitch: true } => value != 0 ? "true" : "false",
        _ => QuantityFormat.Setting(value, axis.Unit, axis.Suffix),
    };
}
