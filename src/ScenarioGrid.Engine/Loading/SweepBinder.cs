using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>Reads the sweep: which settings, which levels, which design, and that the cells are not too many.</summary>
internal sealed class SweepBinder(BoundSystem system, KeyReader keys, ValueReader values)
{
    /// <summary>Most cells of a campaign.</summary>
    public const long CellsMax = 5_000_000;

    private static readonly string[] RangeKeys = ["from", "to", "steps", "scale"];
    /// <summary>Sampled designs, in the order of <see cref="Design"/>: those that spread points, and one that tells
    /// what each setting does.</summary>
    public static readonly string[] Spreading = ["sobol", "latin-hypercube"], Designs = [.. Spreading, "saltelli"];

    private readonly SettingFinder _settings = new(system, keys.Problems);

    private Problems Problems => keys.Problems;

    /// <summary>The sweep of a campaign.</summary>
    /// <param name="map">What stands under <c>sweep</c>, or null.</param>
    /// <param name="recommends">True when the campaign has objectives, so that a setting will be recommended.</param>
    public Sweep Read(SpecMap? map, bool recommends)
    {
        if (map is null)
        {
            return Sweep.None;
        }

        var axes = Axes(map, ["sample", "only"]);
        if (recommends)
        {
            axes.ForEach(a => _settings.CheckChoice(map, a));
        }

        var (design, points) = Sample(map, axes.Count, Designs);
        var cells = axes.Aggregate((UInt128)1, (n, a) => n * (UInt128)a.Levels);
        if (design == Design.Grid && cells > (UInt128)CellsMax)
        {
            Problems.Add(map, "GRID_SIZE", string.Create(CultureInfo.InvariantCulture,
                $"{cells:N0} cells, limit {CellsMax:N0} (axes: {string.Join(" x ", axes.Select(a => a.Levels))})"));
        }

        CheckRules(map, axes);
        return new Sweep(axes, design, points);
    }

    /// <summary>Leaves only the cells that <c>only</c> lists by their numbers, where it does.</summary>
    /// <param name="map">What stands under <c>sweep</c>, or null.</param>
    /// <param name="sweep">The sweep with all that stands beside it.</param>
    /// <param name="current">The cell of today, or null.</param>
    public (Sweep Sweep, long? Current) Chosen(SpecMap? map, Sweep sweep, long? current)
    {
        if (map is null || keys.OptionalList(map, "only") is not { } list || Problems.Any)
        {
            return (sweep, current);
        }

        var most = sweep.Cells + sweep.Beside.Count - 1;
        long[] only = [.. list.Items.Select(item => keys.As<SpecScalar>(item, "only", "numbers of cells") is { } number
            && NumberText.Integer("only", number.Text, 0, most).TryGet(number, Problems, out var cell) ? cell : 0)];
        if (only.Length == 0 || only.Zip(only.Skip(1)).Any(pair => pair.First >= pair.Second))
        {
            Problems.Add(list, "ORDER", "only lists at least one cell, in rising order, each once");
        }

        if (current is { } currentCell && !only.Contains(currentCell))
        {
            Problems.Warn(list, "CURRENT_OMITTED", FormattableString.Invariant(
                $"only omits cell {currentCell}, the current configuration, ")
                + "so the verdict will not be about it; add it to the list");
        }

        long? NewOf(long? cell) =>
            cell is { } old && Array.BinarySearch(only, old) is >= 0 and var place ? place : null;
        return (sweep with
        {
            Only = only,
            Packages = [.. sweep.Packages.Where(p => NewOf(p.Cell) is not null)
                .Select(p => p with { Cell = NewOf(p.Cell)!.Value })],
        }, NewOf(current));
    }

    /// <summary>Every setting of a map with its levels.</summary>
    /// <param name="map">What stands under <c>sweep</c> or <c>across</c>.</param>
    /// <param name="others">Keys that are no settings.</param>
    public List<Axis> Axes(SpecMap map, IReadOnlyCollection<string> others) =>
        [.. map.Entries.Where(e => !others.Contains(e.Key)).Select(e => ReadAxis(map, e)).OfType<Axis>()];

    /// <summary>The design and number of points under <c>sample</c>; a grid without it.</summary>
    public (Design Design, long Points) Sample(SpecMap map, int axes, string[] designs) =>
        map.TryGet("sample", out var node) && keys.As<SpecMap>(node, "sample", "a map") is { } sample
        ? ReadSample(sample, axes, designs)
        : (Design.Grid, 1);

    private (Design, long) ReadSample(SpecMap sample, int axes, string[] designs)
    {
        keys.CheckKnown(sample, ["design", "points"]);
        var points = keys.Integer(sample, "points", 1, CellsMax, null);
        var text = keys.Text(sample, "design");
        var design = text is null ? -1 : Array.IndexOf(designs, text.Text);
        if (text is not null && design < 0)
        {
            Problems.Add(text, "CHOICE",
                $"design is {Problem.Quote(text.Text)}; it must be one of {string.Join(", ", designs)}"
                + Suggestion.Text(text.Text, designs));
        }

        var (isPaired, most) = design == 2 ? (true, SobolSequence.DimensionsMax / 2)
            : (false, SobolSequence.DimensionsMax);
        if (axes == 0 || axes > most)
        {
            Problems.Add(sample, "RANGE", $"a sampled design needs 1 to {most} swept settings; there are {axes}");
        }
        else if (isPaired && points < 2 * (axes + 2))
        {
            Problems.Add(sample, "RANGE", $"saltelli needs {axes + 2} points for a pair of settings, and two pairs; "
                + $"there are {points}");
        }

        return ((Design)(design + 1), points);
    }

    private Axis? ReadAxis(SpecMap map, SpecEntry entry)
    {
        if (_settings.Find(map, entry) is not { } axis)
        {
            return null;
        }

        var parameter = system.ParameterOf(axis);
        return entry.Value switch
        {
            SpecList list => ReadList(list, axis, parameter),
            SpecMap range => ReadRange(range, axis, parameter),
            _ => Wrong(entry.Value),
        };
    }

    private Axis? Wrong(SpecNode node)
    {
        Problems.Add(node, "SHAPE", "a swept setting takes a list of levels or {from, to, steps, scale}");
        return null;
    }

    private Axis? ReadList(SpecList list, Axis axis, ParameterInfo parameter)
    {
        var (levels, written, suffix) = (new List<double>(), new List<string>(), new UnitSuffix("", 1));
        foreach (var item in list.Items)
        {
            if (values.Read(item, parameter, out var itemSuffix) is { } value)
            {
                suffix = value is Quantity.None ? suffix : itemSuffix;
                if (levels.Contains(value))
                {
                    Problems.Add(item, "DUPLICATE_LEVEL",
                        $"{((SpecScalar)item).Text} is a level of {axis.Name} already");
                }

                levels.Add(value);
                written.Add(((SpecScalar)item).Text);
            }
        }

        if (list.Items.Count == 0)
        {
            Problems.Add(list, "EMPTY", $"{axis.Name} has no levels");
        }

        return levels.Count == 0
            ? null
            : axis with
        {
            Listed = [.. levels], Written = [.. written], Levels = levels.Count, Whole = parameter.Whole,
            Suffix = suffix,
        };
    }

    private Axis? ReadRange(SpecMap range, Axis axis, ParameterInfo parameter)
    {
        keys.CheckKnown(range, RangeKeys);
        if (parameter.Unit is null)
        {
            Problems.Add(range, "SHAPE", $"{axis.Name} is no quantity; list its levels");
            return null;
        }

        var suffix = new UnitSuffix("", 1);
        var from = keys.Required(range, "from") is { } f ? values.Read(f, parameter, out suffix) : null;
        var to = keys.Required(range, "to") is { } t ? values.Read(t, parameter) : null;
        var steps = keys.Integer(range, "steps", 2, CellsMax, null);
        var scale = keys.OptionalText(range, "scale") ?? "linear";
        if (scale is not ("linear" or "log"))
        {
            Problems.Add(range, "CHOICE", $"scale is {Problem.Quote(scale)}; it must be one of linear, log"
                + Suggestion.Text(scale, ["linear", "log"]));
        }

        if (scale == "log" && (from <= 0 || to <= 0))
        {
            Problems.Add(range, "RANGE", "a log range needs both ends above 0");
        }

        if (from is null || to is null)
        {
            return null;
        }

        if (from is Quantity.None || to is Quantity.None)
        {
            Problems.Add(range, "RANGE", $"a range cannot end at none; list the levels of {axis.Name} instead");
            return null;
        }

        if (from == to)
        {
            Problems.Add(range, "RANGE", "from and to are equal");
        }

        CheckWhole(range, axis.Name, parameter.Whole, to.Value - from.Value, steps, scale);

        return axis with
        {
            From = from.Value, To = to.Value, Levels = (int)steps, Suffix = suffix, Whole = parameter.Whole,
            Scale = scale == "log" ? AxisScale.Log : AxisScale.Linear,
        };
    }

    private void CheckWhole(SpecMap range, string name, bool isWhole, double width, long steps, string scale)
    {
        if (isWhole && scale == "log")
        {
            Problems.Add(range, "RANGE", $"{name} takes whole numbers; list them instead of a log range");
        }
        else if (isWhole && width % (steps - 1) != 0)
        {
            Problems.Add(range, "RANGE", string.Create(CultureInfo.InvariantCulture,
                $"{name} takes whole numbers, but {steps} steps make levels between them; "
                + $"steps: {Math.Abs(width) + 1} makes every whole number a level"));
        }
    }

    /// <summary>
    /// Rules between parameters must hold in every cell: checked on the levels of each instance's own axes.
    /// </summary>
    private void CheckRules(SpecMap map, List<Axis> axes)
    {
        foreach (var group in axes.Where(a => a.Target == AxisTarget.Instance).GroupBy(a => a.Owner))
        {
            var spec = system.Instances.First(i => i.Name == group.Key);
            var own = group.ToArray();
            var combinations = own.Aggregate(1L, (n, a) => Math.Min(n * a.Levels, 10_000));
            if (Problems.Any || combinations >= 10_000)
            {
                continue;
            }

            for (var c = 0L; c < combinations; c++)
            {
                var (rest, changed) = (c, (double[])spec.Values.Clone());
                foreach (var axis in own)
                {
                    changed[axis.Parameter] = axis.Value((int)(rest % axis.Levels));
                    rest /= axis.Levels;
                }

                foreach (var (parameter, message) in spec.Kind.Check(changed))
                {
                    var key = own.FirstOrDefault(a => a.Name == $"{group.Key}.{parameter}")?.Name ?? own[0].Name;
                    map.TryGetEntry(key, out var at);
                    Problems.Add(map.File, at!.Line, at.Column, "RANGE", $"in some cells {message}");
                }
            }
        }
    }
}
