using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The binder of uncertainties. It creates default stress cases if the campaign declares none.</summary>
internal sealed class WorldBinder(BoundSystem system, Sweep sweep, KeyReader keys, ValueReader values)
{
    /// <summary>Maximum number of stress cases, excluding the base case.</summary>
    public const int WorldsMax = 1000;

    /// <summary>Factor by which an uncertain parameter worsens in the moderate combined stress case.</summary>
    private const double Fifth = 1.2;

    /// <summary>Factor by which an uncertain parameter worsens in all other default stress cases.</summary>
    private const double Half = 1.5;

    /// <summary>Moderate factor for shocks. It is smaller because the declared shocks are already severe.</summary>
    private const double ShockFifth = 1.1;

    /// <summary>Severe factor for shocks.</summary>
    private const double ShockHalf = 1.2;

    private static readonly string[] Keys = ["design", "share", "sample", "worlds"];
    private static readonly string[] Designs = ["one-by-one", "product"];

    /// <summary>Reads the stress cases of a campaign.</summary>
    /// <param name="map">The <c>across</c> section, or null.</param>
    /// <param name="criteria">The measures that objectives and limits use.</param>
    /// <param name="hasLimits">True if the campaign has limits. Without them, no stress case can fail.</param>
    public Worlds Read(SpecMap? map, IReadOnlyList<MeasureSpec> criteria, bool hasLimits)
    {
        if (map is not null)
        {
            return Asked(map, criteria);
        }

        return hasLimits ? Own() : Worlds.None;
    }

    private Worlds Asked(SpecMap map, IReadOnlyList<MeasureSpec> criteria)
    {
        var (settings, pairs) = (new SweepBinder(system, keys, values), new CorrelationBinder(keys));
        var substitutes = new StandInBinder(system, sweep, keys);
        SpecEntry[] substitutions = [.. map.Entries.Where(e => !Keys.Contains(e.Key) && substitutes.Reads(e))];
        SpecEntry[] correlations = [.. map.Entries.Where(
            e => e.Key.StartsWith(CorrelationBinder.Prefix, StringComparison.Ordinal))];
        var axes = settings.Axes(map, [.. Keys, .. correlations.Concat(substitutions).Select(e => e.Key)]);
        axes.AddRange(substitutions.Select(p => substitutes.ReadAxis(p, criteria)).OfType<Axis>());
        axes.AddRange(correlations.Select(c => pairs.ReadAxis(map, c, system.Correlations, values)).OfType<Axis>());
        axes.AddRange(Named(map, axes));
        pairs.CheckWorlds(map, axes, system);
        substitutes.CheckTogether(map, axes, map.TryGet("sample", out _) || map.TryGet("design", out _));
        foreach (var axis in axes.Where(a => sweep.Axes.Any(s => s.Name == a.Name)))
        {
            map.TryGetEntry(axis.Name, out var at);
            keys.Problems.Add(map.File, at!.Line, at.Column, "CHOICE_OR_CHANCE",
                $"{axis.Name} is also listed under sweep; it cannot be both a decision and an uncertainty");
        }

        var share = keys.Problems.Any || !map.TryGet("share", out var node) ? 1 : values.Read(
            node, new ParameterInfo("share", Fraction.Info, 0, 1, false, null, 1, null!)) ?? 1;
        if (keys.Problems.Any || axes.Count == 0)
        {
            return Worlds.None;
        }

        double[] baseValues = [.. axes.Select(system.Written)];
        var sample = settings.Sample(map, axes.Count, SweepBinder.Spreading);
        if (map.TryGet("sample", out var both) && map.TryGet("design", out _))
        {
            keys.Problems.Add(both!, "CHOICE", "design and sample cannot be used together; remove one of them");
        }

        var cases = sample.Design switch
        {
            not Engine.Campaigns.Design.Grid => Sampled(map, axes, baseValues, sample),
            _ when Design(map) == Designs[1] => Product(map, axes, baseValues),
            _ => OneByOne(map, axes, baseValues),
        };
        var last = cases.FindIndex(w => w.Settings is null) is >= 0 and var all ? all : cases.Count;
        cases.InsertRange(last, Mixed(map, axes, baseValues));
        return new Worlds(axes, baseValues, cases, IsAsked: true, share);
    }

    /// <summary>Creates axes for uncertainties that only listed cases use. Their only level is the base.</summary>
    private List<Axis> Named(SpecMap map, List<Axis> axes)
    {
        var (finder, named) = (new SettingFinder(system, keys.Problems), new List<Axis>());
        foreach (var stressCase in (keys.OptionalList(map, "worlds")?.Items ?? []).OfType<SpecMap>())
        {
            foreach (var entry in stressCase.Entries.Where(e => !axes.Concat(named).Any(a => a.Name == e.Key)))
            {
                if (finder.Find(stressCase, entry) is { } axis)
                {
                    var written = system.Written(axis);
                    named.Add(axis with { Listed = [written], Written = [QuantityFormat.Text(written, axis.Unit)] });
                }
            }
        }

        return named;
    }

    /// <summary>Reads the explicitly listed stress cases, which may combine several uncertainties.</summary>
    private IEnumerable<World> Mixed(SpecMap map, List<Axis> axes, double[] baseValues)
    {
        foreach (var item in keys.OptionalList(map, "worlds")?.Items ?? [])
        {
            if (keys.As<SpecMap>(item, "worlds", "maps of settings") is { } stressCase)
            {
                double[] settings = [.. baseValues.Zip(axes).Select(e => stressCase.TryGet(e.Second.Name, out var node)
                    ? values.Read(node, system.ParameterOf(e.Second)) ?? e.First : e.First)];
                yield return new World(string.Join(", ", axes.Zip(settings, baseValues)
                    .Where(s => s.Second != s.Third).Select(s => s.First.Text(s.Second))), settings);
            }
        }
    }

    private string Design(SpecMap map)
    {
        var design = keys.OptionalText(map, "design") ?? Designs[0];
        if (!Designs.Contains(design))
        {
            keys.Problems.Add(map, "CHOICE", $"design is {Problem.Quote(design)}; it must be one of "
                + $"{string.Join(", ", Designs)}{Suggestion.Text(design, Designs)}");
        }

        return design;
    }

    /// <summary>Creates one-at-a-time stress cases, followed by one that combines the worst levels.</summary>
    private List<World> OneByOne(SpecMap map, List<Axis> axes, double[] baseValues)
    {
        if (!IsFew(map, axes.Sum(a => (long)a.Levels), "list fewer levels"))
        {
            return [];
        }

        var cases = new List<World>();
        for (var a = 0; a < axes.Count; a++)
        {
            for (var level = 0; level < axes[a].Levels; level++)
            {
                if (axes[a].Value(level) != baseValues[a])
                {
                    cases.Add(new World(axes[a].Text(axes[a].Value(level)),
                        [.. baseValues.Select((e, i) => i == a ? axes[a].Value(level) : e)], a));
                }
            }
        }

        return axes.Count > 1 ? [.. cases, new World("all uncertainties at their worst", null)] : cases;
    }

    /// <summary>Creates a stress case for every combination of levels.</summary>
    private List<World> Product(SpecMap map, List<Axis> axes, double[] baseValues)
    {
        var count = axes.Aggregate(1L, (n, a) => Math.Min(n * a.Levels, int.MaxValue));
        if (!IsFew(map, count, "remove design to vary the uncertainties one at a time and then all together"))
        {
            return [];
        }

        var cases = new List<World>();
        for (var w = 0L; w < count; w++)
        {
            var (rest, settings) = (w, new double[axes.Count]);
            for (var a = axes.Count - 1; a >= 0; a--)
            {
                settings[a] = axes[a].Value((int)(rest % axes[a].Levels));
                rest /= axes[a].Levels;
            }

            if (!settings.SequenceEqual(baseValues))
            {
                cases.Add(NamedWorld(axes, settings));
            }
        }

        return cases;
    }

    /// <summary>
    /// Samples stress cases between the levels, independently of the campaign's seed. Duplicates, which occur with
    /// discrete levels, are removed.
    /// </summary>
    private List<World> Sampled(
        SpecMap map, List<Axis> axes, double[] baseValues, (Design Design, long Points) sample)
    {
        if (!IsFew(map, sample.Points, "use fewer points"))
        {
            return [];
        }

        var points = new DesignPoints(sample.Design, seed: 0, sample.Points, axes.Count);
        var cases = Enumerable.Range(0, (int)sample.Points)
            .Select(w => NamedWorld(axes, [.. axes.Select((axis, a) => axis.At(points.Coordinate(w, a)))]));
        return [.. cases.Where(w => !w.Settings!.SequenceEqual(baseValues)).DistinctBy(w => w.Name)];
    }

    private static World NamedWorld(List<Axis> axes, double[] settings) =>
        new(string.Join(", ", settings.Select((v, a) => axes[a].Text(v))), settings);

    private bool IsFew(SpecMap map, long count, string remedy)
    {
        if (count > WorldsMax)
        {
            keys.Problems.Add(map, "GRID_SIZE", $"{count} stress cases exceed the maximum of {WorldsMax}; {remedy}");
        }

        return count <= WorldsMax;
    }

    /// <summary>Creates default stress cases from the severities and uncertain parameters not in the sweep.</summary>
    private Worlds Own()
    {
        var uncertainties = Chances()
            .Where(c => sweep.Axes.All(s => s.Name != c.Axis.Name) && c.Expected != 0).ToList();
        if (uncertainties.Count == 0)
        {
            return Worlds.None;
        }

        double[] With(Func<Chance, double> value) => [.. uncertainties.Select(value)];
        List<World> cases = [.. uncertainties.GroupBy(c => c.World).Select(g => new World(
            g.Key, With(c => c.World == g.Key ? c.Half : c.Expected)))];
        cases.Add(new World("moderate combined stress", With(c => c.Fifth)));
        if (cases.Count > 2)
        {
            cases.Add(new World("severe combined stress", With(c => c.Half)));
        }

        return new Worlds([.. uncertainties.Select(c => c.Axis)], With(c => c.Expected), cases, IsAsked: false);
    }

    private IEnumerable<Chance> Chances()
    {
        var shocks = system.Shocks.Select(s => (s.Name, false, s.Time));
        var crises = system.Crises.Select(c => (c.Name, false, c.Time));
        var attacks = system.Instances.Where(i => i.Time is not null).Select(i => (i.Name, true, i.Time!));
        foreach (var (name, isAttack, time) in shocks.Concat(crises).Concat(attacks))
        {
            // Nested entries, such as the events of a crisis, inherit the severity of their parent.
            if (!time.IsPart)
            {
                var axis = AxisOf(name, AxisTarget.Calendar, StressTime.SeverityField,
                    StressBinder.Field(StressTime.SeverityField));
                yield return isAttack
                    ? new Chance(axis, "larger attacker budgets", time.Severity, time.Severity * Fifth,
                        time.Severity * Half)
                    : new Chance(axis, "harsher shocks", time.Severity, time.Severity * ShockFifth,
                        time.Severity * ShockHalf);
            }
        }

        foreach (var instance in system.Instances.Where(i => !i.Kind.IsAttack))
        {
            for (var p = 0; p < instance.Kind.Parameters.Count; p++)
            {
                if (instance.Kind.Parameters[p] is { Chance: { } uncertain } parameter)
                {
                    var value = instance.Values[p];
                    double Worsened(double factor)
                    {
                        var scaled = uncertain.Worse == Worse.Higher ? value * factor : value / factor;
                        return Math.Clamp(Whole(parameter, scaled), parameter.Low, parameter.High);
                    }

                    yield return new Chance(
                        AxisOf(instance.Name, AxisTarget.Instance, p, parameter),
                        uncertain.World, value, Worsened(Fifth), Worsened(Half));
                }
            }
        }
    }

    private static double Whole(ParameterInfo parameter, double value) =>
        parameter.Whole ? Math.Round(value) : value;

    private static Axis AxisOf(string owner, AxisTarget target, int index, ParameterInfo parameter) => new()
    {
        Name = $"{owner}.{parameter.Name}", Owner = owner, Target = target, Parameter = index, Levels = 1,
        Unit = parameter.Unit, Setting = parameter,
    };

    private sealed record Chance(Axis Axis, string World, double Expected, double Fifth, double Half);
}
