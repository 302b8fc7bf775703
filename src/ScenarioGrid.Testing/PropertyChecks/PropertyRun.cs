using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>
/// A run of one component that mimics the engine: the instance is bound once and started for each block, and its inputs
/// share their storage with source lanes.
/// </summary>
internal sealed class PropertyRun
{
    private readonly PropertyCase _case;
    private readonly InputSignals _inputs;
    private readonly int _blockPaths;
    private Lane[][] _sources = [];

    /// <param name="testCase">The scenario.</param>
    /// <param name="blockPaths">Paths of a block.</param>
    /// <param name="inputs">Signals that replace those of the scenario, or null.</param>
    public PropertyRun(PropertyCase testCase, int blockPaths, InputSignals? inputs = null)
    {
        _case = testCase;
        _blockPaths = blockPaths;
        _inputs = inputs ?? testCase.Inputs;
        Instance = Bind();
    }

    /// <summary>The instance being stepped.</summary>
    public Instance Instance { get; private set; }

    /// <summary>Called after the start of each block.</summary>
    public Action? AfterStart { get; init; }

    /// <summary>A callback that replaces each step. It must step the component itself.</summary>
    public Action<Component, Tick>? Stepping { get; init; }

    /// <summary>Number of the first path of the scenario.</summary>
    public int FirstPath { get; init; }

    /// <summary>Number of initialisation passes before the first tick of a block.</summary>
    public int StartPasses { get; init; } = 3;

    /// <summary>The tick before which the state is saved and restored into a new instance, or -1 for none.</summary>
    public int RestoreAt { get; init; } = -1;

    /// <summary>Runs all blocks.</summary>
    public Recording Record()
    {
        var recording = new Recording(_case, Instance);
        for (var first = 0; first < _case.Paths; first += _blockPaths)
        {
            Start(first);
            AfterStart?.Invoke();
            recording.Capture(0, Instance, first);
            for (var index = 0; index < _case.Ticks; index++)
            {
                Step(index, first);
                recording.Capture(index + 1, Instance, first);
            }
        }

        return recording;
    }

    /// <summary>
    /// Runs all paths in one block, and returns true as soon as an output or push differs from a recording. Differences
    /// in private state are ignored.
    /// </summary>
    public bool OutputsDifferFrom(Recording other)
    {
        Start(0);
        var differs = !other.OutputsMatch(0, Instance);
        for (var index = 0; index < _case.Ticks && !differs; index++)
        {
            Step(index, 0);
            differs = !other.OutputsMatch(index + 1, Instance);
        }

        return differs;
    }

    /// <summary>
    /// Initialises a block in passes, as the engine does: first with default inputs, then with their initial values.
    /// </summary>
    public void Start(int firstPath)
    {
        var tick = _case.TickAt(0, FirstPath + firstPath, _blockPaths);
        Instance.Reset();
        foreach (var source in _sources.SelectMany(s => s))
        {
            source.AllRows.Fill(source.Initial);
        }

        Instance.Start(tick);
        Feed(0, firstPath, LaneKind.Input);
        for (var pass = 1; pass < StartPasses; pass++)
        {
            Instance.Start(tick);
        }
    }

    /// <summary>Advances by one tick.</summary>
    public void Step(int index, int firstPath)
    {
        if (index == RestoreAt)
        {
            var saved = Instance.Save();
            Instance = Bind();
            Instance.Restore(saved);
        }

        Feed(index, firstPath, LaneKind.Input, LaneKind.Inbox, LaneKind.StressInput, LaneKind.Factor);
        SimulateFills();
        var tick = _case.TickAt(index, FirstPath + firstPath, _blockPaths);
        if (Stepping is null)
        {
            Instance.Component.Step(tick);
        }
        else
        {
            Stepping(Instance.Component, tick);
        }
    }

    private Instance Bind()
    {
        var instance = _case.Bind(_blockPaths);
        _sources = new Lane[instance.Lanes.Length][];
        for (var port = 0; port < _sources.Length; port++)
        {
            var info = _case.Kind.Ports[port];
            _sources[port] = info.Kind == LaneKind.Input ? [.. instance.Lanes[port].Select(Attach)] : [];

            Lane Attach(Lane input)
            {
                var source = Lane.State<Number>(input.Fallback ?? 0, input.Rows);
                source.Attach(_blockPaths);
                input.Attach(source);
                return source;
            }
        }

        return instance;
    }

    private void Feed(int index, int firstPath, params ReadOnlySpan<LaneKind> kinds)
    {
        for (var port = 0; port < _sources.Length; port++)
        {
            if (!kinds.Contains(_case.Kind.Ports[port].Kind) || !_inputs.Feeds(port))
            {
                continue;
            }

            for (var item = 0; item < Instance.Lanes[port].Length; item++)
            {
                var lane = Instance.Lanes[port][item];
                for (var row = 0; row < lane.Rows; row++)
                {
                    _inputs.At(port, item, row, index, firstPath, _blockPaths)
                        .CopyTo(lane.AllRows[(row * _blockPaths)..]);
                }
            }
        }
    }

    /// <summary>Simulates a venue that reports a partial fill of the previous order.</summary>
    private void SimulateFills()
    {
        for (var port = 0; port < _sources.Length; port++)
        {
            if (_case.Kind.Ports[port] is not { Kind: LaneKind.Push } push
                || push.Route!.Port is not (WellKnownNames.Ports.Sell or WellKnownNames.Ports.Buy))
            {
                continue;
            }

            var isSell = push.Route.Port == WellKnownNames.Ports.Sell;
            for (var item = 0; item < Instance.Lanes[port].Length; item++)
            {
                var order = Instance.Lanes[port][item].Span;
                if (FindSource(push, isSell ? "sellFill" : "buyFill", item) is not { } fill)
                {
                    continue;
                }

                for (var path = 0; path < order.Length; path++)
                // The filled share of an order is 1 minus half the previous share, so it varies over time.
                {
                    fill.Span[path] = order[path] > 0 ? 1 - 0.5 * fill.Span[path] : 0;
                }
            }
        }
    }

    /// <summary>Returns the source lane of the named input from the instance that receives a push, or null.</summary>
    private Lane? FindSource(PortInfo push, string name, int item)
    {
        for (var port = 0; port < _sources.Length; port++)
        {
            if (_case.Kind.Ports[port] is { Kind: LaneKind.Input, Route: { } route } && route.Port == name
                && route.Slots.SequenceEqual(push.Route!.Slots))
            {
                return _sources[port][item];
            }
        }

        return null;
    }
}
