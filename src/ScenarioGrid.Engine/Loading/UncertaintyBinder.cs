using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The binder of uncertainties.</summary>
internal sealed class UncertaintyBinder(BoundScenario system, Sweep sweep, KeyReader keys, ValueReader values)
{
    /// <summary>Maximum number of stress cases, excluding the base case.</summary>
    public const int MaxStressCases = 1000;

    /// <summary>The key of a listed case that selects the statistic by which it is judged.</summary>
    public const string JudgedByKey = "judgedBy";

    /// <summary>The only value of <see cref="JudgedByKey"/>.</summary>
    public const string Median = "median";

    private static readonly string[] Keys = ["design", "sample", "cases"];
    private static readonly string[] Designs = ["one-by-one", "product"];

    /// <summary>Reads the stress cases of a campaign.</summary>
    /// <param name="map">The <c>uncertainties</c> section, or null.</param>
    /// <param name="criteria">The measures that objectives and limits use.</param>
    public StressCaseSet Read(SpecMap? map, IReadOnlyList<MeasureSpec> criteria)
    {
        if (map is null)
        {
            return StressCaseSet.None;
        }

        var settings = new SweepBinder(system, keys, values);
        var correlationBinder = new CorrelationBinder(keys);
        var substitutes = new SubstituteBinder(system, sweep, keys);
        SpecEntry[] substitutions = [.. map.Entries.Where(e => !Keys.Contains(e.Key) && substitutes.IsSubstitution(e))];
        SpecEntry[] correlations = [.. map.Entries.Where(
            e => e.Key.StartsWith(CorrelationBinder.Prefix, StringComparison.Ordinal))];
        var axes = settings.ReadAxes(map, [.. Keys, .. correlations.Concat(substitutions).Select(e => e.Key)]);
        axes.AddRange(substitutions.Select(p => substitutes.ReadAxis(p, criteria)).OfType<Axis>());
        axes.AddRange(
            correlations.Select(c => correlationBinder.ReadAxis(map, c, system.Correlations, values)).OfType<Axis>());
        Axis[] varied = [.. axes];
        axes.AddRange(ReadListedAxes(map, axes));
        axes.ForEach(new GroupAxes(system, keys.Problems).RequireBaseValue);
        correlationBinder.CheckStressCases(map, axes, system);
        substitutes.CheckCombinations(map, axes, map.TryGet("sample", out _) || map.TryGet("design", out _));
        foreach (var axis in axes.Where(a => sweep.Axes.Any(s => s.Name == a.Name)))
        {
            map.TryGetEntry(axis.Name, out var at);
            keys.Problems.Add(map.File, at?.Line ?? map.Line, at?.Column ?? map.Column, "CHOICE_OR_CHANCE",
                $"{axis.Name} is also listed under sweep; it cannot be both a decision and an uncertainty");
        }

        if (keys.Problems.HasErrors || axes.Count == 0)
        {
            return StressCaseSet.None;
        }

        foreach (var axis in varied.Where(a => a.ListedLevels is [var only] && only == system.GetBaseValue(a)))
        {
            keys.Problems.Warn(map.TryGet(axis.Name, out var node) ? node : map, "NO_EFFECT",
                $"{axis.Name} lists only its value in the scenario, and adds no stress case; change or remove it");
        }

        double[] baseValues = [.. axes.Select(system.GetBaseValue)];
        var sample = settings.ReadDesign(map, axes.Count, SweepBinder.SpaceFillingDesigns);
        if (map.TryGet("sample", out var sampleNode) && map.TryGet("design", out _))
        {
            keys.Problems.Add(sampleNode!, "CHOICE", "design and sample cannot be used together; remove one of them");
        }

        var cases = sample.Design switch
        {
            not Design.Grid => CreateSampled(map, axes, baseValues, sample),
            _ when ReadDesign(map) == Designs[1] => CreateFullFactorial(map, axes, baseValues),
            _ => CreateOneAtATime(map, axes, baseValues),
        };
        // The combined worst case, which has no fixed settings, stays last.
        var insertAt = cases.FindIndex(w => w.Settings is null) is >= 0 and var worstCase ? worstCase : cases.Count;
        cases.InsertRange(insertAt, ReadListedCases(map, axes, baseValues));
        CheckMedianCases(map, cases, baseValues);
        return new StressCaseSet(axes, baseValues, cases);
    }

    /// <summary>Creates axes for uncertainties that only listed cases use. Their only level is the base.</summary>
    private List<Axis> ReadListedAxes(SpecMap map, List<Axis> axes)
    {
        var finder = new SettingFinder(system, keys.Problems);
        var named = new List<Axis>();
        foreach (var stressCase in (keys.OptionalList(map, "cases")?.Items ?? []).OfType<SpecMap>())
        {
            foreach (var entry in stressCase.Entries.Where(e => !axes.Concat(named).Any(a => a.Name == e.Key)))
            {
                if (entry.Key != JudgedByKey && finder.Find(stressCase, entry) is { } axis)
                {
                    var baseValue = system.GetBaseValue(axis);
                    var label = QuantityFormat.Text(baseValue, axis.Unit);
                    named.Add(axis with { ListedLevels = [baseValue], LevelLabels = [label] });
                }
            }
        }

        return named;
    }

    /// <summary>Reads the explicitly listed stress cases, which may combine several uncertainties.</summary>
    private IEnumerable<StressCase> ReadListedCases(SpecMap map, List<Axis> axes, double[] baseValues)
    {
        foreach (var item in keys.OptionalList(map, "cases")?.Items ?? [])
        {
            if (keys.As<SpecMap>(item, "cases", "maps of settings") is { } stressCase)
            {
                double ReadSetting(Axis axis, double baseValue) => stressCase.TryGet(axis.Name, out var node)
                    ? values.Read(node, system.GetParameter(axis)) ?? baseValue
                    : baseValue;
                double[] settings = [.. axes.Zip(baseValues, ReadSetting)];
                var changed = Enumerable.Range(0, settings.Length).Where(a => settings[a] != baseValues[a]);
                var name = string.Join(", ", changed.Select(a => axes[a].Text(settings[a])));
                if (name.Length == 0)
                {
                    keys.Problems.Warn(stressCase, "NO_EFFECT", "this case equals the scenario; change or remove it");
                    continue;
                }

                yield return ReadUsesMedians(stressCase)
                    ? new StressCase($"{name} ({Median})", settings) { UsesMedians = true }
                    : new StressCase(name, settings);
            }
        }
    }

    private bool ReadUsesMedians(SpecMap stressCase)
    {
        var statistic = keys.OptionalText(stressCase, JudgedByKey);
        if (statistic is not (null or Median))
        {
            keys.Problems.Add(stressCase, "CHOICE",
                $"{JudgedByKey} is {Diagnostic.Quote(statistic)}; write {Median}, or remove it to keep the limits");
        }

        return statistic == Median;
    }

    /// <summary>Rejects a case that is judged by medians if an ordinary case could have the same settings.</summary>
    private void CheckMedianCases(SpecMap map, List<StressCase> cases, double[] baseValues)
    {
        var ordinary = cases.Where(c => !c.UsesMedians).Select(c => c.Settings).OfType<double[]>().ToList();
        bool IsShared((int Index, double Item) setting) => setting.Item == baseValues[setting.Index]
            || ordinary.Exists(settings => settings[setting.Index] == setting.Item);
        if (cases.Exists(c => c.UsesMedians && c.Settings!.Index().All(IsShared)))
        {
            keys.Problems.Add(map, "DUPLICATE", $"a case with {JudgedByKey} must set a value that no other stress case "
                + "uses; change one of its values, or remove the case");
        }
    }

    private string ReadDesign(SpecMap map)
    {
        var design = keys.OptionalText(map, "design") ?? Designs[0];
        if (!Designs.Contains(design))
        {
            keys.Problems.Add(map, "CHOICE", $"design is {Diagnostic.Quote(design)}; it must be one of "
                + $"{string.Join(", ", Designs)}{Suggestion.Text(design, Designs)}");
        }

        return design;
    }

    /// <summary>Creates one-at-a-time stress cases, followed by one that combines the worst levels.</summary>
    private List<StressCase> CreateOneAtATime(SpecMap map, List<Axis> axes, double[] baseValues)
    {
        if (!ValidateCount(map, axes.Sum(a => (long)a.Levels), "list fewer levels"))
        {
            return [];
        }

        var cases = new List<StressCase>();
        for (var a = 0; a < axes.Count; a++)
        {
            for (var level = 0; level < axes[a].Levels; level++)
            {
                if (axes[a].Value(level) != baseValues[a])
                {
                    cases.Add(new StressCase(axes[a].Text(axes[a].Value(level)),
                        [.. baseValues.Select((e, i) => i == a ? axes[a].Value(level) : e)], a));
                }
            }
        }

        var hasCombination = axes.Count > 1 && cases.Count > 0;
        return hasCombination ? [.. cases, new StressCase("all uncertainties at their worst", null)] : cases;
    }

    /// <summary>Creates a stress case for every combination of levels.</summary>
    private List<StressCase> CreateFullFactorial(SpecMap map, List<Axis> axes, double[] baseValues)
    {
        var count = axes.Aggregate(1L, (n, a) => Math.Min(n * a.Levels, int.MaxValue));
        if (!ValidateCount(map, count, "remove design to vary the uncertainties one at a time and then all together"))
        {
            return [];
        }

        var cases = new List<StressCase>();
        for (var combination = 0L; combination < count; combination++)
        {
            var rest = combination;
            var settings = new double[axes.Count];
            for (var a = axes.Count - 1; a >= 0; a--)
            {
                settings[a] = axes[a].Value((int)(rest % axes[a].Levels));
                rest /= axes[a].Levels;
            }

            if (!settings.SequenceEqual(baseValues))
            {
                cases.Add(CreateCase(axes, settings));
            }
        }

        return cases;
    }

    /// <summary>
    /// Samples stress cases between the levels, independently of the campaign's seed. Duplicates, which occur with
    /// discrete levels, are removed.
    /// </summary>
    private List<StressCase> CreateSampled(
        SpecMap map, List<Axis> axes, double[] baseValues, (Design Design, long Points) sample)
    {
        if (!ValidateCount(map, sample.Points, "use fewer points"))
        {
            return [];
        }

        var points = new DesignPoints(sample.Design, seed: 0, sample.Points, axes.Count);
        var spans = axes.ConvertAll(axis => axis.SpanPair());
        var cases = Enumerable.Range(0, (int)sample.Points)
            .Select(w => CreateCase(axes, [.. spans.Select((axis, a) => axis.At(points.Coordinate(w, a)))]));
        return [.. cases.Where(w => !w.Settings!.SequenceEqual(baseValues)).DistinctBy(w => w.Name)];
    }

    private static StressCase CreateCase(List<Axis> axes, double[] settings) =>
        new(string.Join(", ", settings.Select((v, a) => axes[a].Text(v))), settings);

    private bool ValidateCount(SpecMap map, long count, string remedy)
    {
        if (count > MaxStressCases)
        {
            keys.Problems.Add(
                map, "GRID_SIZE", $"{count} stress cases exceed the maximum of {MaxStressCases}; {remedy}");
        }

        return count <= MaxStressCases;
    }
}
