using System.Runtime.CompilerServices;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Sharing;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// The tick loop of a <see cref="ScenarioBlock"/> in which instances are replayed from earlier cases or recorded for
/// later ones. It gives the same bits as the plain loop (docs/adr/0029).
/// </summary>
internal sealed class SharedBlock
{
    /// <summary>
    /// The largest product of instances, paths and ticks in a block that is shared. An instance that forks catches up
    /// within one time slice, and this size takes a few seconds.
    /// </summary>
    private const long MaxBlockSize = 1L << 26;

    /// <summary>The number of path-ticks in a block below which stepping an instance is faster than its keys.</summary>
    private const long MinPathTicks = 256;

    private readonly ScenarioPlan _plan;
    private readonly ScenarioBlock _block;
    private readonly RecordingStore _store;
    private readonly Dictionary<Lane, Signal> _signals = [];
    private readonly (Signal Original, Signal Copy)[] _delays;
    private readonly SharedInstance[] _instances;
    private readonly SharedInstance[] _markets;
    private readonly (SharedInstance Instance, int Action)[] _schedule;

    /// <summary>The position of the instance behind each measure that is not a sum.</summary>
    private readonly Dictionary<int, int> _owners;

    private ContentKey _key;
    private Recorder? _recorder;

    public SharedBlock(ScenarioPlan plan, double[] settings, ScenarioBlock block, RecordingStore store)
    {
        _plan = plan;
        _block = block;
        _store = store;
        var keys = new SharingKeys(plan, settings, plan.WiringVariants.GetWiring(settings));
        var steps = block.Phases.SelectMany(phase => phase.Instances.Select(index => (Index: index, phase.Action)));
        var actions = steps.ToLookup(step => step.Index, step => step.Action);
        var measures = plan.Campaign.Measures.Index().Where(measure => plan.Reads(measure.Item))
            .Select(measure => (Measure: measure.Index, Lane: FindLane(measure.Item, settings)))
            .ToLookup(measure => measure.Lane.Instance);
        _owners = measures.SelectMany(group => group).ToDictionary(m => m.Measure, m => m.Lane.Instance);
        _instances = [.. plan.Campaign.Instances.Select((_, i) =>
            CreateInstance(i, keys, [.. actions[i]], [.. measures[i]]))];
        _markets = [.. plan.FactorPorts.Select(port => _instances[port.Instance])];
        _delays = [.. block.DelayedLanes.Select(delay => (GetSignal(delay.Original), GetSignal(delay.Copy)))];
        var actionsDone = new int[_instances.Length];
        _schedule = [.. steps.Select(step => (_instances[step.Index], actionsDone[step.Index]++))];
        Stepped = _instances.Where(instance => !instance.IsReplayed).Select(instance => instance.Instance);
    }

    public RecordingStore Store => _store;

    /// <summary>True if any instance started the block with a replay or a recording.</summary>
    public bool IsActive { get; private set; }

    /// <summary>The instances that are not being replayed.</summary>
    public IEnumerable<Instance> Stepped { get; }

    /// <summary>Returns true if the blocks of a plan can be shared.</summary>
    public static bool Supports(ScenarioPlan plan)
    {
        var pathTicks = (long)plan.GetPaddedPathCount(0) * plan.Campaign.Ticks;
        return pathTicks >= MinPathTicks && pathTicks * plan.Campaign.Instances.Count <= MaxBlockSize;
    }

    /// <summary>Decides for each instance of a block that has just started whether to replay or record it.</summary>
    public void Start()
    {
        _key = SharingKeys.CreateBlockKey(_plan.Campaign, _block);
        var recordings = _store.Open(_key, _plan.Blocks, creates: _instances.Any(i => i.IsWorthRecording));
        _recorder = recordings is null ? null : new Recorder(_store, recordings);
        if (recordings is not null)
        {
            foreach (var signal in _signals.Values)
            {
                signal.Start(recordings);
            }
        }

        Array.ForEach(_instances, instance => instance.Start(_recorder));
        IsActive = _instances.Any(instance => instance.IsReplayed || instance.IsRecorded);
    }

    /// <summary>Simulates one tick.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Step(int tick)
    {
        foreach (var instance in _instances)
        {
            instance.BeginTick(tick);
        }

        foreach (var market in _markets)
        {
            if (!market.IsReplayed)
            {
                _block.DrawFactors(tick);
                break;
            }
        }

        foreach (var (original, copy) in _delays)
        {
            copy.CopyFrom(original);
        }

        foreach (var (instance, action) in _schedule)
        {
            instance.Advance(action, tick);
        }

        foreach (var instance in _instances)
        {
            instance.EndTick(tick);
        }
    }

    /// <summary>Publishes the recordings after the last tick.</summary>
    public void Complete()
    {
        _store.Count(_instances.Aggregate(default(SharingCounts), (sum, instance) => sum.Add(instance.Complete(_key))));
        _recorder?.Complete();
    }

    /// <summary>Returns the per-path values of a measure of a replayed instance, or null for any other.</summary>
    public double[]? FindReplayedValues(int measure) => _instances[_owners[measure]].FindReplayedValues(measure);

    private LaneAddress FindLane(MeasureSpec measure, double[] settings)
    {
        var (instance, item) = _plan.WiringVariants.ResolveMeasure(measure, settings);
        return new LaneAddress(instance, _block.Instances[instance].Kind.IndexOfPort(measure.Port.Name), item);
    }

    private SharedInstance CreateInstance(
        int index, SharingKeys keys, PhaseAction[] actions, (int Measure, LaneAddress Lane)[] measures)
    {
        var instance = _block.Instances[index];
        var stepper = new InstanceStepper(_block, index, actions, [.. measures.Select(m => m.Measure)]);

        // An instance can repeat its work in one named case, and never do so in another.
        var name = _plan.NamedCase is > 0 and var other ? $"{instance.Name} {other}" : instance.Name;
        return new SharedInstance(stepper, _store, _store.History.GetRate(_plan.Campaign.Name, name))
        {
            Key = keys.CreateInstanceKey(index, instance, actions, [.. measures.Select(m => m.Lane)]),
            Reads = [.. keys.GetReads(index).Select(wire => GetSignal(_block.GetSourceLane(wire)))],
            Writes = [.. keys.GetWrites(index).Select(lane => GetSignal(_block.LaneAt(lane)))],
            Ticks = _plan.Campaign.Ticks,
        };
    }

    private Signal GetSignal(Lane lane)
    {
        if (!_signals.TryGetValue(lane, out var signal))
        {
            signal = new Signal(lane);
            _signals.Add(lane, signal);
        }

        return signal;
    }
}
