using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The inputs of an attack before the first tick, on which it can start again with other parameters.</summary>
/// <remarks>
/// The other instances start the same whatever those parameters are, unless the attack then gives them other values.
/// Only such parameters need another start of the whole scenario. Any number of threads may use this class.
/// </remarks>
public sealed class AttackSurroundings
{
    private readonly ScenarioPlan _plan;
    private readonly double[] _settings;
    private readonly int _attack;
    private readonly int _passes;

    /// <summary>Each lane of the attack as it was started in the whole scenario, in the order of the ports.</summary>
    private readonly StartedLane[] _lanes;

    private readonly Component? _model;

    /// <summary>False if the attack depends on more than its inputs.</summary>
    private readonly bool _startsAlone;

    /// <summary>Starts the whole scenario once, and keeps only what the attack reads.</summary>
    /// <param name="plan">The plan of a campaign without measures, with blocks of one vector.</param>
    /// <param name="settings">The settings of the case.</param>
    /// <param name="attack">The index of the attack among the instances.</param>
    /// <param name="started">The attack with the parameters in the campaign.</param>
    /// <exception cref="ScenarioFaultException">An instance rejects its initial inputs.</exception>
    public AttackSurroundings(ScenarioPlan plan, double[] settings, int attack, out Attack started)
    {
        _plan = plan;
        _settings = settings;
        _attack = attack;
        var instances = StartAll(plan);
        var wiring = plan.WiringVariants.GetWiring(settings);
        var own = instances[attack];
        started = (Attack)own.Component;
        BlockSeconds = FindBlockSeconds(instances);
        _passes = wiring.InitialisationPasses;
        _model = own.FindModelSource(attack, wiring) is { } source ? instances[source].Component : null;
        _lanes = CopyLanes(own, wiring);
        _startsAlone = started is not IMarketObserver
            && TryStartAlone(plan.GetParameterValues(attack, settings)) is { } again
            && ListLanes(again).Zip(_lanes).All(pair => pair.Second.HasValuesOf(pair.First));
    }

    /// <summary>The time between the blocks of the attack's chain, in seconds.</summary>
    public double BlockSeconds { get; }

    /// <summary>Returns the attack before the first tick, if the campaign gave it other parameter values.</summary>
    /// <exception cref="ScenarioFaultException">An instance rejects its initial inputs.</exception>
    public Attack Start(double[] values)
    {
        if (_startsAlone && TryStartAlone(values) is { } alone)
        {
            return (Attack)alone.Component;
        }

        var specs = _plan.Campaign.Instances.Select((spec, i) => i == _attack ? spec with { Values = values } : spec);
        var plan = new ScenarioPlan(_plan.Campaign with { Instances = [.. specs] }, Vec.MaxWidth);
        return (Attack)StartAll(plan)[_attack].Component;
    }

    private static Lane[] ListLanes(Instance instance) => [.. instance.Lanes.SelectMany(lanes => lanes)];

    private Instance[] StartAll(ScenarioPlan plan)
    {
        var instances = ScenarioFactory.CreateInstances(plan);
        ScenarioFactory.StartBlock(plan, _settings, instances, blockIndex: 0, last: null);
        return instances;
    }

    private double FindBlockSeconds(Instance[] instances)
    {
        var chains = instances.Where(instance => instance.Component.BlockSeconds > 0).ToArray();
        var names = _plan.WiringVariants.ResolveSlots(_settings)[_attack].Slots.Values.SelectMany(slot => slot);
        return chains.Where(chain => names.Contains(chain.Name)).Min(chain => chain.Component.BlockSeconds)
            ?? chains.Min(chain => chain.Component.BlockSeconds)
            ?? _plan.Campaign.BlockSeconds;
    }

    private StartedLane[] CopyLanes(Instance own, Wiring wiring)
    {
        var wires = wiring.Inputs.Concat(wiring.Inboxes.SelectMany(box => box.Wires));
        var sent = wires.Where(wire => wire.From.Instance == _attack)
            .Select(wire => own.Lanes[wire.From.Port][wire.From.Item]).ToHashSet();
        var lanes = ListLanes(own);
        var copies = new DelayedOutputs(lanes);
        copies.Update();
        return Array.ConvertAll(lanes, lane => new StartedLane(copies.GetCopy(lane))
        {
            IsBorrowed = lane.IsBorrowed,
            IsSent = sent.Contains(lane),
            IsDriven = lane.IsDriven,
            SenderCount = lane.SenderCount,
        });
    }

    /// <summary>Starts the attack on its known inputs. Returns null if the whole scenario could start otherwise.
    /// </summary>
    private Instance? TryStartAlone(double[] declared)
    {
        var instance = Bind(_plan.Campaign.Instances[_attack] with { Values = declared });
        var tick = new Tick(_plan.Campaign.Grid[0], 0, Vec.MaxWidth, _plan.Keys[_attack], _plan.SharedKey);
        instance.Reset();
        for (var pass = 0; pass < _passes; pass++)
        {
            instance.Start(tick);
        }

        var component = instance.Component;
        var affectsOthers = ListLanes(instance).Zip(_lanes)
            .Any(pair => pair.Second.IsSent && !pair.Second.HasValuesOf(pair.First));
        var needsShorterTicks = component.GetTickLimits(_plan.Campaign.BlockSeconds)
            .Any(limit => limit.IsRequired && !limit.Allows(_plan.Campaign.Grid.LongestTick));
        return affectsOthers || needsShorterTicks || component.CheckStart().Any() ? null : instance;
    }

    private Instance Bind(InstanceSpec spec)
    {
        var (values, onset) = _plan.GetAttackParameters(spec, _settings, _plan.GetSchedule(_settings));
        var instance = new Instance(spec.Name, spec.Kind) { PinnedTactics = spec.PinnedTactics };
        instance.Create(values, onset, spec.Series, _plan.WiringVariants.Declared.ListCounts[_attack]);
        if (_model is not null)
        {
            ((IModelReader)instance.Component).ReadModel(_model);
        }

        var lanes = ListLanes(instance).Zip(_lanes).ToList();
        foreach (var (table, known) in lanes.Where(pair => pair.First.IsTable))
        {
            table.UseRowCountOf(known.Values);
        }

        instance.OwnLanesExcept(lanes.Where(pair => pair.Second.IsBorrowed).Select(pair => pair.First).ToHashSet());
        var doubles = (int)(instance.CountBytes(Vec.MaxWidth) / sizeof(double));
        instance.Attach(new LaneMemory(doubles), offset: 0, Vec.MaxWidth);
        lanes.ForEach(pair => pair.Second.Connect(pair.First));
        return instance;
    }

    /// <summary>A copy of the values of a lane, and its place in the wiring.</summary>
    private sealed record StartedLane(Lane Values)
    {
        public bool IsBorrowed { get; init; }

        /// <summary>True if another instance receives the values.</summary>
        public bool IsSent { get; init; }

        public bool IsDriven { get; init; }

        public int SenderCount { get; init; }

        public bool HasValuesOf(Lane lane) => lane.AllRows.SequenceEqual(Values.AllRows);

        public void Connect(Lane lane)
        {
            lane.IsDriven = IsDriven;
            lane.SenderCount = SenderCount;
            if (IsBorrowed)
            {
                lane.Attach(Values);
            }
        }
    }
}
