using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>Reads what may come, or makes worse worlds where the campaign does not say.</summary>
internal sealed class WorldBinder(BoundSystem system, Sweep sweep, KeyReader keys, ValueReader values)
{
    /// <summary>Most worlds besides the expected one.</summary>
    public const int WorldsMax = 1000;

    /// <summary>How much worse what is chance gets: a fifth, and half. Alone it is half, together it is both.</summary>
    private const double Fifth = 1.2, Half = 1.5;

    /// <summary>The same for the shocks of the scenario, which are severe as they are written: a tenth, and a
    /// fifth.</summary>
    private const double ShockFifth = 1.1, ShockHalf = 1.2;

    private static readonly string[] Keys = ["design", "share", "sample", "worlds"];
    private static readonly string[] Designs = ["one-by-one", "product"];

    /// <summary>The worlds of a campaign.</summary>
    /// <param name="map">What stands under <c>across</c>, or null.</param>
    /// <param name="judged">Measures of objectives and thresholds.</param>
    /// <param name="isLimited">True when there are thresholds: only these can break in a worse world.</param>
    public Worlds Read(SpecMap? map, IReadOnlyList<MeasureSpec> judged, bool isLimited) =>
        map is not null ? Asked(map, judged) : isLimited ? Own() : Worlds.None;

    private Worlds Asked(SpecMap map, IReadOnlyList<MeasureSpec> judged)
    {
        var (settings, pairs) = (new SweepBinder(system, keys, values), new CorrelationBinder(keys));
        var standIns = new StandInBinder(system, sweep, keys);
        SpecEntry[] places = [.. map.Entries.Where(e => !Keys.Contains(e.Key) && standIns.Reads(e))];
        SpecEntry[] correlations = [.. map.Entries.Where(
            e => e.Key.StartsWith(CorrelationBinder.Prefix, StringComparison.Ordinal))];
        var axes = settings.Axes(map, [.. Keys, .. correlations.Concat(places).Select(e => e.Key)]);
        axes.AddRange(places.Select(p => standIns.ReadAxis(p, judged)).OfType<Axis>());
        axes.AddRange(correlations.Select(c => pairs.ReadAxis(map, c, system.Correlations, values)).OfType<Axis>());
        axes.AddRange(Named(map, axes));
        pairs.CheckWorlds(map, axes, system);
        standIns.CheckTogether(map, axes, map.TryGet("sample", out _) || map.TryGet("design", out _));
        foreach (var axis in axes.Where(a => sweep.Axes.Any(s => s.Name == a.Name)))
        {
            map.TryGetEntry(axis.Name, out var at);
            keys.Problems.Add(map.File, at!.Line, at.Column, "CHOICE_OR_CHANCE",
                $"{axis.Name} stands under sweep too; what is decided cannot be chance");
        }

        var share = keys.Problems.Any || !map.TryGet("share", out var node) ? 1 : values.Read(
            node, new ParameterInfo("share", Fraction.Info, 0, 1, false, null, 1, null!)) ?? 1;
        if (keys.Problems.Any || axes.Count == 0)
        {
            return Worlds.None;
        }

        double[] expected = [.. axes.Select(system.Written)];
        var sample = settings.Sample(map, axes.Count, SweepBinder.Spreading);
        if (map.TryGet("sample", out var both) && map.TryGet("design", out _))
        {
            keys.Problems.Add(both!, "CHOICE", "design and sample say different things; leave one of them out");
        }

        var worlds = sample.Design != Engine.Campaigns.Design.Grid ? Sampled(map, axes, expected, sample)
            : Design(map) == Designs[1] ? Product(map, axes, expected)
            : OneByOne(map, axes, expected);
        var last = worlds.FindIndex(w => w.Settings is null) is >= 0 and var all ? all : worlds.Count;
        worlds.InsertRange(last, Mixed(map, axes, expected));
        return new Worlds(axes, expected, worlds, IsAsked: true, share);
    }

    /// <summary>Uncertainties that only listed worlds name: alone they stay as they are written.</summary>
    private List<Axis> Named(SpecMap map, List<Axis> axes)
    {
        var (finder, named) = (new SettingFinder(system, keys.Problems), new List<Axis>());
        foreach (var world in (keys.OptionalList(map, "worlds")?.Items ?? []).OfType<SpecMap>())
        {
            foreach (var entry in world.Entries.Where(e => !axes.Concat(named).Any(a => a.Name == e.Key)))
            {
                if (finder.Find(world, entry) is { } axis)
                {
                    var written = system.Written(axis);
                    named.Add(axis with { Listed = [written], Written = [QuantityFormat.Text(written, axis.Unit)] });
                }
            }
        }

        return named;
    }

    /// <summary>Worlds in which several uncertainties come together, as the campaign lists them.</summary>
    private IEnumerable<World> Mixed(SpecMap map, List<Axis> axes, double[] expected)
    {
        foreach (var item in keys.OptionalList(map, "worlds")?.Items ?? [])
        {
            if (keys.As<SpecMap>(item, "worlds", "maps of settings") is { } world)
            {
                double[] settings = [.. expected.Zip(axes).Select(e => world.TryGet(e.Second.Name, out var node)
                    ? values.Read(node, system.ParameterOf(e.Second)) ?? e.First : e.First)];
                yield return new World(string.Join(", ", axes.Zip(settings, expected)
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

    /// <summary>Each uncertainty alone, then all together.</summary>
    private List<World> OneByOne(SpecMap map, List<Axis> axes, double[] expected)
    {
        if (!IsFew(map, axes.Sum(a => (long)a.Levels), "list fewer levels"))
        {
            return [];
        }

        var worlds = new List<World>();
        for (var a = 0; a < axes.Count; a++)
        {
            for (var level = 0; level < axes[a].Levels; level++)
            {
                if (axes[a].Value(level) != expected[a])
                {
                    worlds.Add(new World(axes[a].Text(axes[a].Value(level)),
                        [.. expected.Select((e, i) => i == a ? axes[a].Value(level) : e)], a));
                }
            }
        }

        return axes.Count > 1 ? [.. worlds, new World("all of it at its worst", null)] : worlds;
    }

    /// <summary>Every combination of levels.</summary>
    private List<World> Product(SpecMap map, List<Axis> axes, double[] expected)
    {
        var count = axes.Aggregate(1L, (n, a) => Math.Min(n * a.Levels, int.MaxValue));
        if (!IsFew(map, count, "leave design out: then each uncertainty comes alone, and all together"))
        {
            return [];
        }

        var worlds = new List<World>();
        for (var w = 0L; w < count; w++)
        {
            var (rest, settings) = (w, new double[axes.Count]);
            for (var a = axes.Count - 1; a >= 0; a--)
            {
                settings[a] = axes[a].Value((int)(rest % axes[a].Levels));
                rest /= axes[a].Levels;
            }

            if (!settings.SequenceEqual(expected))
            {
                worlds.Add(NamedWorld(axes, settings));
            }
        }

        return worlds;
    }

    /// <summary>Points between the levels, the same ones for every seed of the paths. Between a few choices several may
    /// be the same world.</summary>
    private List<World> Sampled(
        SpecMap map, List<Axis> axes, double[] expected, (Design Design, long Points) sample)
    {
        if (!IsFew(map, sample.Points, "take fewer points"))
        {
            return [];
        }

        var points = new DesignPoints(sample.Design, seed: 0, sample.Points, axes.Count);
        return [.. Enumerable.Range(0, (int)sample.Points)
            .Select(w => NamedWorld(axes, [.. axes.Select((axis, a) => axis.At(points.Coordinate(w, a)))]))
            .Where(w => !w.Settings!.SequenceEqual(expected)).DistinctBy(w => w.Name)];
    }

    private static World NamedWorld(List<Axis> axes, double[] settings) =>
        new(string.Join(", ", settings.Select((v, a) => axes[a].Text(v))), settings);

    private bool IsFew(SpecMap map, long count, string remedy)
    {
        if (count > WorldsMax)
        {
            keys.Problems.Add(map, "GRID_SIZE", $"{count} worlds, limit {WorldsMax}; {remedy}");
        }

        return count <= WorldsMax;
    }

    /// <summary>Worse worlds of all that the kinds say is chance, and that this campaign does not decide.</summary>
    private Worlds Own()
    {
        var chances = Chances().Where(c => sweep.Axes.All(s => s.Name != c.Axis.Name) && c.Expected != 0).ToList();
        if (chances.Count == 0)
        {
            return Worlds.None;
        }

        double[] With(Func<Chance, double> value) => [.. chances.Select(value)];
        List<World> worlds = [.. chances.GroupBy(c => c.World).Select(g => new World(
            g.Key, With(c => c.World == g.Key ? c.Half : c.Expected)))];
        worlds.Add(new World("all of it a fifth worse", With(c => c.Fifth)));
        if (worlds.Count > 2)
        {
            worlds.Add(new World("all of it half worse", With(c => c.Half)));
        }

        return new Worlds([.. chances.Select(c => c.Axis)], With(c => c.Expected), worlds, IsAsked: false);
    }

    private IEnumerable<Chance> Chances()
    {
        foreach (var (name, isAttack, time) in system.Shocks.Select(s => (s.Name, false, s.Time))
            .Concat(system.Crises.Select(c => (c.Name, false, c.Time)))
            .Concat(system.Instances.Where(i => i.Time is not null).Select(i => (i.Name, true, i.Time!))))
        {
            // The parts of a crisis are as severe as the crisis.
            if (!time.IsPart)
            {
                var axis = AxisOf(name, AxisTarget.Calendar, StressTime.SeverityField,
                    StressBinder.Field(StressTime.SeverityField));
                yield return isAttack
                    ? new Chance(axis, "richer attackers", time.Severity, time.Severity * Fifth, time.Severity * Half)
                    : new Chance(axis, "harsher shocks", time.Severity, time.Severity * ShockFifth,
                        time.Severity * ShockHalf);
            }
        }

        foreach (var instance in system.Instances.Where(i => !i.Kind.IsAttack))
        {
            for (var p = 0; p < instance.Kind.Parameters.Count; p++)
            {
                if (instance.Kind.Parameters[p] is { Chance: { } chance } parameter)
                {
                    var value = instance.Values[p];
                    double Worsened(double factor) => Math.Clamp(Whole(parameter,
                        chance.Worse == Worse.Higher ? value * factor : value / factor), parameter.Low, parameter.High);
                    yield return new Chance(
                        AxisOf(instance.Name, AxisTarget.Instance, p, parameter),
                        chance.World, value, Worsened(Fifth), Worsened(Half));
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
