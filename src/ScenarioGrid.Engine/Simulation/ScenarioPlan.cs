using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// What all cells of a campaign share: wiring, random keys, factor root; and how a cell differs: its parameter values.
/// </summary>
public sealed class ScenarioPlan
{
    /// <summary>
    /// Paths stepped together by default: small enough that the state of a block stays in the nearest caches.
    /// </summary>
    public const int DefaultBlockPaths = 64;

    /// <summary>What a number of paths stepped together must be.</summary>
    public const string BlockRule = "a multiple of 8 between 8 and 65536";

    private readonly StressTimes _times;
    private readonly bool _sweepsCalendar, _isCut;
    private readonly double[][] _root;

    /// <param name="campaign">The campaign.</param>
    /// <param name="blockPaths">Paths stepped together.</param>
    /// <param name="isCut">True to let forced sales be filled without moving a price.</param>
    public ScenarioPlan(Campaign campaign, int blockPaths = DefaultBlockPaths, bool isCut = false)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(blockPaths, Vec.Widest);
        ArgumentOutOfRangeException.ThrowIfNotEqual(blockPaths % Vec.Widest, 0);
        Campaign = campaign;
        (BlockPaths, _isCut) = (campaign.Rare is null ? blockPaths : RareSpec.Group, isCut);
        Cells = new CellGrid(campaign.Sweep, campaign.Seed);
        Keys = campaign.Instances.Select(i => PhiloxKey.Of(campaign.Seed, i.Name)).ToArray();
        SharedKey = PhiloxKey.Of(campaign.Seed, "");
        FactorPorts = campaign.Instances
            .SelectMany((spec, i) => spec.Kind.Ports
                .Select((p, port) => (p.Kind, Address: new LaneAddress(i, port, 0))))
            .Where(p => p.Kind == LaneKind.Factor).Select(p => p.Address).ToArray();
        _times = StressTimes.Of(campaign);
        Axes = [.. Cells.Axes, .. campaign.Worlds.Axes];
        _sweepsCalendar = Axes.Any(a => a.Target == AxisTarget.Calendar);
        Couplings = new Couplings(campaign.Instances, Axes, isCut);
        _root = Root(campaign.Correlations, []);
    }

    /// <summary>True when so many paths can be stepped together, see <see cref="BlockRule"/>.</summary>
    public static bool IsBlock(int paths) => paths is >= 8 and <= 65_536 && paths % Vec.Widest == 0;

    public Campaign Campaign { get; }

    public CellGrid Cells { get; }

    /// <summary>What the settings of a scenario set: the swept axes, then the uncertainties. Settings of a cell alone
    /// are those of the expected world.</summary>
    public IReadOnlyList<Axis> Axes { get; }

    /// <summary>Who reads whom in a world, and who is there in the place of another.</summary>
    public Couplings Couplings { get; }

    /// <summary>The same with paths as chance has them, not led to a rare event: each can be looked at by
    /// itself.</summary>
    public ScenarioPlan Plain =>
        Campaign.Rare is null ? this : new ScenarioPlan(Campaign with { Rare = null }, BlockPaths, _isCut);

    /// <summary>Paths of a full block; those that are led to a rare event exchange their histories within
    /// one.</summary>
    public int BlockPaths { get; }

    /// <summary>Blocks of one cell.</summary>
    public int Blocks => (Campaign.Paths + BlockPaths - 1) / BlockPaths;

    public PhiloxKey[] Keys { get; }

    public PhiloxKey SharedKey { get; }

    public LaneAddress[] FactorPorts { get; }

    /// <summary>Cholesky root of the correlations between the factors in a cell.</summary>
    public double[][] FactorRoot(double[] settings)
    {
        var pairs = Campaign.Correlations.ToArray();
        var isChanged = false;
        foreach (var (axis, value) in Axes.Zip(settings).Where(a => a.First.Target == AxisTarget.Correlation))
        {
            pairs[axis.Parameter] = pairs[axis.Parameter] with { Value = value };
            isChanged = true;
        }

        return isChanged || Couplings.HasStandIns(settings) ? Root(pairs, settings) : _root;
    }

    private double[][] Root(IReadOnlyList<CorrelationSpec> pairs, double[] settings) =>
        CorrelationMatrix.Root(Correlation.Matrix(
            [.. FactorPorts.Select(p => Couplings.FactorOf(p.Instance, settings))], pairs))
        ?? throw new InvalidOperationException("the correlation matrix was not checked before the plan was made");

    /// <summary>Lanes of a block: its paths, rounded up to whole vectors.</summary>
    public int LanesOf(int block)
    {
        var paths = Math.Min(BlockPaths, Campaign.Paths - block * BlockPaths);
        return (paths + Vec.Widest - 1) / Vec.Widest * Vec.Widest;
    }

    /// <summary>Parameter values of an instance in a cell, as the sweep sets them.</summary>
    public double[] ValuesOf(int instance, double[] settings)
    {
        var spec = Campaign.Instances[instance];
        var values = spec.Values;
        for (var axis = 0; axis < settings.Length; axis++)
        {
            var swept = Axes[axis];
            var parameter = swept.Target == AxisTarget.Instance && swept.Owner == spec.Name ? swept.Parameter
                : swept.Target == AxisTarget.Occupant && Couplings.InPlaceOf(swept.Owner, settings) == spec.Name
                ? spec.Kind.IndexOf(swept.Field) : -1;
            if (parameter >= 0)
            {
                values = ReferenceEquals(values, spec.Values) ? [.. values] : values;
                values[parameter] = settings[axis];
            }
        }

        return values;
    }

    /// <summary>Parameter values of an attack in a cell, its means multiplied by its severity, and its onset; an attack
    /// of severity 0 never begins.</summary>
    /// <param name="instance">Index of the attack.</param>
    /// <param name="settings">The cell.</param>
    /// <param name="times">The stress calendar of the cell.</param>
    public (double[] Values, double Onset) AttackOf(int instance, double[] settings, StressTimes times)
    {
        var spec = Campaign.Instances[instance];
        var moment = times.Of(spec.Name);
        var values = ValuesOf(instance, settings);
        return (
            [.. values.Zip(spec.Kind.Parameters, (v, p) => p.IsMeans ? Math.Min(v * moment.Severity, p.High) : v)],
            moment.Severity > 0 ? moment.Onset : double.PositiveInfinity);
    }

    /// <summary>The shocks of a cell.</summary>
    public IReadOnlyList<ShockCalendar.Entry> ShocksOf(double[] settings)
    {
        if (Campaign.Shocks.Count == 0)
        {
            return [];
        }

        var times = TimesOf(settings);
        return [.. Campaign.Shocks.Select(s => ShockOf(s, times.Of(s.Name), settings))];
    }

    /// <summary>The stress calendar of a cell.</summary>
    public StressTimes TimesOf(double[] settings) => _sweepsCalendar
        ? _times.With(Axes.Zip(settings).Where(a => a.First.Target == AxisTarget.Calendar)
            .Select(a => (a.First.Owner, a.First.Parameter, a.Second)))
        : _times;

    /// <summary>Seconds from the start to an entry of the stress calendar on one path, its jitter and wait
    /// included.</summary>
    public double OnsetOf(StressMoment moment, int path)
    {
        ArgumentNullException.ThrowIfNull(moment);
        var tick = new Tick(0, 1, 1, path / Vec.Width * Vec.Width, Vec.Width, SharedKey, SharedKey);
        return moment.Onset + ShockCalendar.Later(JittersOf(moment), tick, 0)[path % Vec.Width];
    }

    /// <summary>Parameter values of a shock in a cell, as the sweep sets them.</summary>
    public double[] ValuesOf(ShockSpec spec, double[] settings)
    {
        ArgumentNullException.ThrowIfNull(spec);
        ArgumentNullException.ThrowIfNull(settings);
        var values = (double[])spec.Values.Clone();
        for (var axis = 0; axis < settings.Length; axis++)
        {
            var swept = Axes[axis];
            if (swept.Owner == spec.Name && swept.Target == AxisTarget.Shock)
            {
                values[swept.Parameter] = settings[axis];
            }
        }

        return values;
    }

    private ShockCalendar.Entry ShockOf(ShockSpec spec, StressMoment moment, double[] settings) => new(
        spec.Kind.CreateShock(ValuesOf(spec, settings)), Couplings.InPlaceOf(spec.Target, settings),
        spec.Kind.Shock!.Dial, moment, JittersOf(moment));

    private (double Seconds, PhiloxKey Key, bool IsWait)[] JittersOf(StressMoment moment) =>
        [.. moment.Jitters.Select(j => (j.Seconds, PhiloxKey.Of(Campaign.Seed, "shock:" + j.Name), j.IsWait))];

    /// <summary>Sets the measures that are sums of others.</summary>
    /// <param name="settings">The cell.</param>
    /// <param name="values">For each measure its values on all paths.</param>
    /// <param name="first">The first path of those to be set.</param>
    /// <param name="count">How many they are.</param>
    public void AddUp(double[] settings, double[][] values, int first, int count)
    {
        ArgumentNullException.ThrowIfNull(values);
        foreach (var (sum, measure) in Campaign.Measures.Index().Where(m => m.Item.IsSum))
        {
            var priced = measure.Priced.Sum(p => p.Price * ValuesOf(p.Instance, settings)[p.Parameter]);
            for (var path = first; path < first + count; path++)
            {
                var all = priced;
                for (var t = 0; t < measure.Terms.Count; t++)
                {
                    all += measure.Factors[t] * values[measure.Terms[t]][path];
                }

                values[sum][path] = all;
            }
        }
    }

    /// <summary>The values of a measure on the first paths, with the bounds that its port sets.</summary>
    /// <param name="measure">Position of the measure.</param>
    /// <param name="values">For each measure its values on all paths; last their weights, where paths are
    /// led.</param>
    /// <param name="paths">How many paths.</param>
    public Sample SampleOf(int measure, double[][] values, int paths)
    {
        ArgumentNullException.ThrowIfNull(values);
        var (lowest, highest) = Campaign.BoundsOf(measure);
        var led = Campaign.Rare is null ? null
            : new LedPaths(values[measure].AsMemory(0, paths), values[^1].AsMemory(0, paths), RareSpec.Group);
        return new Sample(values[measure].AsSpan(0, paths), lowest, highest) { Led = led };
    }
}
