using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The binder of the sweep: its settings, levels and sampling design. It also limits the size.</summary>
internal sealed class SweepBinder(BoundScenario system, KeyReader keys, ValueReader values)
{
    /// <summary>Maximum number of cells in a campaign.</summary>
    public const long MaxCells = 5_000_000;

    private static readonly string[] RangeKeys = ["from", "to", "steps", "scale"];

    /// <summary>Names of the space-filling designs, in the order of <see cref="Design"/>.</summary>
    public static readonly string[] SpaceFillingDesigns = ["sobol", "latin-hypercube"];

    /// <summary>Names of all sampled designs, in the order of <see cref="Design"/>.</summary>
    public static readonly string[] Designs = [.. SpaceFillingDesigns, "saltelli"];

    private readonly SettingFinder _settings = new(system, keys.Problems);

    private DiagnosticBag Problems => keys.Problems;

    /// <summary>Reads the sweep of a campaign.</summary>
    /// <param name="map">The <c>sweep</c> section, or null.</param>
    /// <param name="hasObjectives">True if the campaign has objectives, so uncertainties may not be swept.</param>
    public Sweep Read(SpecMap? map, bool hasObjectives)
    {
        if (map is null)
        {
            return Sweep.None;
        }

        var axes = ReadAxes(map, ["sample", "only"]);
        if (hasObjectives)
        {
            axes.ForEach(a => _settings.CheckIsDecisionVariable(map, a));
        }

        var (design, points) = ReadDesign(map, axes.Count, Designs);
        var cells = axes.Aggregate((UInt128)1, (n, a) => n * (UInt128)a.Levels);
        if (design == Design.Grid && cells > (UInt128)MaxCells)
        {
            var levels = string.Join(" x ", axes.Select(a => a.Levels));
            Problems.Add(map, "GRID_SIZE", string.Create(CultureInfo.InvariantCulture,
                $"the sweep has {cells:N0} configurations ({levels} levels); the maximum is {MaxCells:N0}; use fewer "
                + $"levels, or draw some of the configurations with 'sample'"));
        }

        CheckConstraints(map, axes);
        return new Sweep(axes, design, points);
    }

    /// <summary>Restricts the sweep to the cell numbers listed under <c>only</c>, if that key is present.</summary>
    /// <param name="map">The <c>sweep</c> section, or null.</param>
    /// <param name="sweep">The sweep, including its extra cells.</param>
    /// <param name="current">The cell of the current configuration, or null.</param>
    public (Sweep Sweep, long? Current) ApplySubset(SpecMap? map, Sweep sweep, long? current)
    {
        if (map is null || keys.OptionalList(map, "only") is not { } list || Problems.HasErrors)
        {
            return (sweep, current);
        }

        var lastCell = sweep.Cells + sweep.ExtraCells.Count - 1;
        long[] only = [.. list.Items.Select(item => keys.As<SpecScalar>(item, "only", "numbers") is { } number
            && NumberText.ParseInteger("only", number.Text, 0, lastCell).TryGet(number, Problems, out var cell)
                ? cell : 0)];
        if (only.Length == 0 || only.Zip(only.Skip(1)).Any(pair => pair.First >= pair.Second))
        {
            Problems.Add(list, "ORDER",
                "'only' must list at least one configuration, in ascending order and without repeats");
        }

        if (current is { } currentCell && !only.Contains(currentCell))
        {
            Problems.Warn(list, "CURRENT_OMITTED", FormattableString.Invariant(
                $"only omits {currentCell}, the current configuration, ")
                + "so the verdict will not be about it; add it to the list");
        }

        if (sweep.Presets.FirstOrDefault(preset => preset.IsProposal) is { } proposal && !only.Contains(proposal.Cell))
        {
            Problems.Warn(list, "PROPOSAL_OMITTED", FormattableString.Invariant(
                $"only omits {proposal.Cell}, the proposal, so it will not be assessed; add it to the list"));
        }

        return sweep.Restrict(only, current);
    }

    /// <summary>Reads every setting of a section with its levels.</summary>
    /// <param name="map">The <c>sweep</c> or <c>uncertainties</c> section.</param>
    /// <param name="others">The keys of the section that are not settings.</param>
    public List<Axis> ReadAxes(SpecMap map, IReadOnlyCollection<string> others) =>
        [.. map.Entries.Where(e => !others.Contains(e.Key)).Select(e => ReadAxis(map, e)).OfType<Axis>()];

    /// <summary>Reads the design and the number of points under <c>sample</c>. The default is a grid.</summary>
    public (Design Design, long Points) ReadDesign(SpecMap map, int axes, string[] designs) =>
        map.TryGet("sample", out var node) && keys.As<SpecMap>(node, "sample", "a map") is { } sample
        ? ReadSample(sample, axes, designs)
        : (Design.Grid, 1);

    private (Design, long) ReadSample(SpecMap sample, int axes, string[] designs)
    {
        keys.CheckKnown(sample, ["design", "points"]);
        var points = keys.Integer(sample, "points", min: 1, MaxCells, defaultValue: null);
        var text = keys.Text(sample, "design");
        var design = text is null ? -1 : Array.IndexOf(designs, text.Text);
        if (text is not null && design < 0)
        {
            Problems.Add(text, "CHOICE",
                $"design is {Diagnostic.Quote(text.Text)}; it must be one of {string.Join(", ", designs)}"
                + Suggestion.Text(text.Text, designs));
        }

        // The names of the designs start at the second value of the enumeration, because a grid is not sampled.
        var isSaltelli = (Design)(design + 1) == Design.Saltelli;
        var maxAxes = isSaltelli ? SobolSequence.MaxDimensions / 2 : SobolSequence.MaxDimensions;
        if (axes == 0 || axes > maxAxes)
        {
            Problems.Add(sample, "RANGE", $"a sampled design needs 1 to {maxAxes} swept settings; there are {axes}");
        }
        else if (isSaltelli && points < 2 * (axes + 2))
        {
            Problems.Add(sample, "RANGE", $"saltelli needs at least two groups of {axes + 2} points, "
                + $"but points is {points}");
        }

        return ((Design)(design + 1), points);
    }

    private Axis? ReadAxis(SpecMap map, SpecEntry entry)
    {
        if (_settings.Find(map, entry) is not { } axis)
        {
            return null;
        }

        var parameter = system.GetParameter(axis);
        return entry.Value switch
        {
            SpecList list => ReadList(list, axis, parameter),
            SpecMap range => ReadRange(range, axis, parameter),
            _ => ReportWrongShape(entry.Value),
        };
    }

    private Axis? ReportWrongShape(SpecNode node)
    {
        Problems.Add(node, "SHAPE", "a swept setting takes a list of levels or {from, to, steps, scale}");
        return null;
    }

    private Axis? ReadList(SpecList list, Axis axis, ParameterInfo parameter)
    {
        var levels = new List<double>();
        var written = new List<string>();
        var suffix = new UnitSuffix("", 1);
        foreach (var item in list.Items)
        {
            if (values.Read(item, parameter, out var itemSuffix) is { } value)
            {
                suffix = value is Quantity.None ? suffix : itemSuffix;
                if (levels.Contains(value))
                {
                    Problems.Add(item, "DUPLICATE_LEVEL",
                        $"{((SpecScalar)item).Text} is already a level of {axis.Name}");
                }

                levels.Add(value);
                written.Add(((SpecScalar)item).Text);
            }
        }

        if (list.Items.Count == 0)
        {
            Problems.Add(list, "EMPTY", $"{axis.Name} has no levels");
        }

        if (levels.Count == 0)
        {
            return null;
        }

        return axis with
        {
            ListedLevels = [.. levels],
            LevelLabels = [.. written],
            Levels = levels.Count,
            IsInteger = parameter.IsInteger,
            Suffix = suffix,
        };
    }

    private Axis? ReadRange(SpecMap range, Axis axis, ParameterInfo parameter)
    {
        keys.CheckKnown(range, RangeKeys);
        if (parameter.Unit is null)
        {
            Problems.Add(range, "SHAPE", $"{axis.Name} is not numeric, so it cannot have a range; list its levels");
            return null;
        }

        var suffix = new UnitSuffix("", 1);
        var from = keys.Required(range, "from") is { } f ? values.Read(f, parameter, out suffix) : null;
        var to = keys.Required(range, "to") is { } t ? values.Read(t, parameter) : null;
        var steps = keys.Integer(range, "steps", min: 2, MaxCells, defaultValue: null);
        var scale = keys.OptionalText(range, "scale") ?? "linear";
        if (scale is not ("linear" or "log"))
        {
            Problems.Add(range, "CHOICE", $"scale is {Diagnostic.Quote(scale)}; it must be one of linear, log"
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

        CheckIntegerRange(range, axis.Name, parameter.IsInteger, to.Value - from.Value, steps, scale);

        return axis with
        {
            From = from.Value, To = to.Value, Levels = (int)steps, Suffix = suffix, IsInteger = parameter.IsInteger,
            Scale = scale == "log" ? AxisScale.Log : AxisScale.Linear,
        };
    }

    private void CheckIntegerRange(SpecMap range, string name, bool isInteger, double width, long steps, string scale)
    {
        if (isInteger && scale == "log")
        {
            Problems.Add(range, "RANGE", $"{name} takes integers; list them instead of using a log range");
        }
        else if (isInteger && width % (steps - 1) != 0)
        {
            Problems.Add(range, "RANGE", string.Create(CultureInfo.InvariantCulture,
                $"{name} takes integers, but {steps} steps give fractional levels; "
                + $"use steps: {Math.Abs(width) + 1} to include every integer"));
        }
    }

    /// <summary>
    /// Checks the constraints between an instance's parameters for every combination of the levels of its axes.
    /// </summary>
    private void CheckConstraints(SpecMap map, List<Axis> axes)
    {
        const int MaxCombinations = 10_000;
        var members = axes.Where(axis => axis.Target == AxisTarget.Instance).SelectMany(axis => axis.Members);
        foreach (var group in members.GroupBy(axis => axis.Owner))
        {
            var spec = system.Instances.First(i => i.Name == group.Key);
            var instanceAxes = group.ToArray();
            var combinations = instanceAxes.Aggregate(1L, (n, a) => Math.Min(n * a.Levels, MaxCombinations));
            if (Problems.HasErrors || combinations >= MaxCombinations)
            {
                continue;
            }

            var advice = instanceAxes.Length > 1 ? "; list values that belong together under presets" : "";
            for (var c = 0L; c < combinations; c++)
            {
                var rest = c;
                var changed = (double[])spec.Values.Clone();
                foreach (var axis in instanceAxes)
                {
                    changed[axis.Parameter] = axis.Value((int)(rest % axis.Levels));
                    rest /= axis.Levels;
                }

                foreach (var (parameter, message) in spec.Kind.Check(changed))
                {
                    var name = $"{group.Key}.{parameter}";
                    var key = instanceAxes.FirstOrDefault(a => a.Name == name)?.Name ?? instanceAxes[0].Name;
                    var written = axes.First(axis => axis.Sets(key));
                    var scope = written.IsGroup ? $"configurations of {group.Key}" : "configurations";
                    map.TryGetEntry(written.Name, out var at);
                    Problems.Add(map.File, at!.Line, at.Column, "RANGE", $"in some {scope} {message}{advice}");
                }
            }
        }
    }
}
