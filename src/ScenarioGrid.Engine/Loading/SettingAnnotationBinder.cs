using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The binder of the sections <c>change</c> and <c>labels</c>, which annotate the varied settings.</summary>
internal sealed class SettingAnnotationBinder(BoundScenario system, KeyReader keys, ValueReader values)
{
    private const int MaxLabelLength = 40;
    private const string StepKey = "step";

    /// <summary>Returns the sweep with the step limit and the label of each axis.</summary>
    /// <param name="root">The campaign's tree.</param>
    /// <param name="sweep">The sweep, including the settings that only presets change.</param>
    public Sweep Read(SpecMap root, Sweep sweep)
    {
        // After an error, axes may be missing, which would cause misleading errors here.
        if (keys.Problems.HasErrors)
        {
            return sweep;
        }

        var axes = Disambiguate(sweep.Axes);
        var change = keys.OptionalMap(root, "change");
        if (change is { Entries.Count: > 0 } && !(root.TryGet("current", out var current) && current is SpecMap))
        {
            keys.Problems.Warn(change, "NO_EFFECT",
                "a step is measured from the current configuration; add 'current' or remove 'change'");
        }

        Annotate(axes, change, [], (axis, entry) => axis with { MaxStep = ReadStep(axis, entry) });
        var labels = keys.OptionalMap(root, "labels");
        var inputs = ListInputKeys(root);
        Annotate(axes, labels, inputs, (axis, entry) => axis with { Label = ReadLabel(entry) ?? axis.Label });
        foreach (var group in axes.GroupBy(axis => axis.Label).Where(g => labels is not null && g.Count() > 1))
        {
            keys.Problems.Add(labels!, "DUPLICATE_NAME", $"{string.Join(" and ", group.Select(axis => axis.Name))} "
                + $"have the same label {Diagnostic.Quote(group.Key)}; give each its own");
        }

        return sweep with { Axes = axes };
    }

    /// <summary>Returns the labels of the inputs under <c>uncertainties</c> and <c>assumptions</c>, by key.</summary>
    public Dictionary<string, string> ReadInputLabels(SpecMap root)
    {
        var inputs = ListInputKeys(root);
        var entries = keys.Problems.HasErrors ? [] : keys.OptionalMap(root, "labels")?.Entries ?? [];
        return entries.Where(entry => inputs.Contains(entry.Key))
            .ToDictionary(entry => entry.Key, entry => ReadLabel(entry) ?? entry.Key, StringComparer.Ordinal);
    }

    /// <summary>Lists the total cost and the parameters, which have an owner, unlike options and substitutes.</summary>
    private static HashSet<string> ListInputKeys(SpecMap root)
    {
        var sections = root.Entries.Where(entry => entry.Key is "uncertainties" or "assumptions")
            .Select(entry => entry.Value).OfType<SpecMap>().ToList();
        var cases = sections.SelectMany(section => section.Entries).Where(entry => entry.Key == "cases")
            .Select(entry => entry.Value).OfType<SpecList>().SelectMany(list => list.Items).OfType<SpecMap>();
        var all = sections.Concat(cases).SelectMany(map => map.Entries).Select(entry => entry.Key);
        return [.. all.Where(key => key.Contains('.', StringComparison.Ordinal)), SumBinder.Total];
    }

    /// <summary>Adds the owner to default labels that would otherwise be equal.</summary>
    private static Axis[] Disambiguate(IReadOnlyList<Axis> axes) =>
    [
        .. axes.Select(axis => axes.Count(other => other.Label == axis.Label) > 1
            ? axis with { Label = SettingLabels.GetQualified(axis) }
            : axis),
    ];

    private void Annotate(Axis[] axes, SpecMap? map, HashSet<string> otherKeys, Func<Axis, SpecEntry, Axis> annotate)
    {
        foreach (var entry in map?.Entries ?? [])
        {
            var index = Array.FindIndex(axes, axis => axis.Name == entry.Key);
            if (index >= 0)
            {
                axes[index] = annotate(axes[index], entry);
            }
            else if (!otherKeys.Contains(entry.Key)
                && new SettingFinder(system, keys.Problems).Find(map!, entry) is { } constant)
            {
                // This is not an error, so that a command can remove the sweep from a campaign.
                annotate(constant, entry);
                keys.Problems.Warn(entry.Value, "NO_EFFECT",
                    $"{entry.Key} is not under sweep, presets or current, so its label or step is unused; remove it");
            }
        }
    }

    private double? ReadStep(Axis axis, SpecEntry entry)
    {
        if (keys.As<SpecMap>(entry.Value, entry.Key, "a map like {step: 3 points}") is not { } map)
        {
            return null;
        }

        keys.CheckKnown(map, [StepKey]);
        if (keys.Text(map, StepKey) is not { } scalar)
        {
            return null;
        }

        if (axis.Unit is null)
        {
            keys.Problems.Add(scalar, "NO_EFFECT", $"{axis.Name} is a choice, so it cannot change in steps; remove it");
            return null;
        }

        if (axis.HasNoneLevel || axis.ExtraLabels.ContainsKey(Quantity.None))
        {
            keys.Problems.Warn(scalar, "NO_EFFECT", $"the step does not limit a change of {axis.Name} from or to none");
        }

        var step = DifferenceReader.Read(values, scalar, scalar.Text, $"the step of {axis.Name}", axis.Unit);
        if (axis.IsInteger && step is { } size && size != Math.Round(size))
        {
            keys.Problems.Add(scalar, "RANGE", $"the step of {axis.Name} is {scalar.Text}; it must be an integer");
        }

        return step;
    }

    private string? ReadLabel(SpecEntry entry)
    {
        if (keys.As<SpecScalar>(entry.Value, entry.Key, "text like 'TWAP window'") is not { } scalar)
        {
            return null;
        }

        var label = scalar.Text.Trim();
        if (label.Length is > 0 and <= MaxLabelLength && !label.Any(char.IsControl))
        {
            return label;
        }

        keys.Problems.Add(
            scalar, "RANGE", $"the label of {entry.Key} must be one line of 1 to {MaxLabelLength} characters");
        return null;
    }
}
