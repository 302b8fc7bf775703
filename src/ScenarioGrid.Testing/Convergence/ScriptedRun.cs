using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Testing.Convergence;

/// <summary>A run of one component under a <see cref="Script"/>.</summary>
/// <remarks>Venues fill every order at their spot price and fee, and lenders grant every loan.</remarks>
internal sealed class ScriptedRun
{
    /// <summary>Depth of the second venue of a list, relative to the first.</summary>
    private const double SecondVenueDepth = 0.3;

    private readonly ConvergenceSubject _subject;
    private readonly Script _script;
    private readonly Instance _instance;
    private readonly List<Feed> _feeds = [];
    private readonly List<Reply> _replies = [];
    private readonly Lane[] _factors;

    public ScriptedRun(ConvergenceSubject subject, double[] values, Script script, int paths)
    {
        _subject = subject;
        _script = script;
        _instance = CalmInputs.Bind(subject.Kind, values, script.Onset, paths);
        _factors = [.. subject.Kind.Ports.Where(port => port.Kind == LaneKind.Factor).SelectMany(GetLanes)];
        var signals = new ScriptedSignals(script);
        foreach (var port in subject.Kind.Ports)
        {
            if (port.Kind == LaneKind.Input)
            {
                ConnectInput(port, signals);
            }
            else if (port.Kind is LaneKind.Inbox or LaneKind.StressInput)
            {
                var signal = port.Kind == LaneKind.Inbox ? signals.FindInbox(port) : signals.FindStressInput(port);
                AddFeeds(port, [port.Initial], signal);
            }
        }
    }

    /// <summary>Initialises the component with calm inputs.</summary>
    public Component Start(TimeGrid grid, ulong seed)
    {
        var tick = new Tick(grid[0], 0, _instance.Paths, PhiloxKey.Create(seed, "own"), PhiloxKey.Create(seed, ""));
        _instance.Start(tick);
        _instance.Start(tick);
        return _instance.Component;
    }

    /// <summary>Runs the scenario, and returns the statistics of every output and push.</summary>
    public PortRecord[] Run(TimeGrid grid, ulong seed)
    {
        var key = PhiloxKey.Create(seed, "own");
        var sharedKey = PhiloxKey.Create(seed, "");
        var factorKey = PhiloxKey.Create(seed, "factors");
        var component = Start(grid, seed);
        var records = PortRecord.CreateAll(_instance);
        var previousPriceRatio = 1.0;
        for (var index = 0; index < grid.Count; index++)
        {
            var time = grid[index];
            var tick = new Tick(time, 0, _instance.Paths, key, sharedKey);
            foreach (var feed in _feeds)
            {
                feed.Lane.Row(feed.Row).Fill(feed.Signal(time, feed.Calm));
            }

            foreach (var reply in _replies)
            {
                reply.Publish(previousPriceRatio);
            }

            DrawFactors(tick.WithKey(factorKey));
            component.Step(tick);
            foreach (var record in records)
            {
                record.Add(time);
            }

            previousPriceRatio = _script.GetPriceRatio(time);
        }

        return records;
    }

    private Lane[] GetLanes(PortInfo port) => _instance.Port(port.Name);

    private void ConnectInput(PortInfo input, ScriptedSignals signals)
    {
        var (calm, source) = _subject.GetInput(input);
        var isEarlier = source is null || source.Stage < _subject.Kind.Stage;
        var signal = CalmInputs.IsUnset(input)
            ? null
            : signals.FindInput(input, source?.Family == Family.Oracles, isEarlier);
        AddFeeds(input, calm, signal);
        foreach (var (item, lane) in GetLanes(input).Index())
        {
            if (Reply.Find(input, lane, calm[0], push => FindPush(input, push, item)) is { } reply)
            {
                _replies.Add(reply);
            }
        }
    }

    /// <summary>Returns the lane that pushes to the named inbox of an input's source, or null.</summary>
    private Lane? FindPush(PortInfo input, string inbox, int item)
    {
        var push = _subject.Kind.Ports.FirstOrDefault(port => port.Kind == LaneKind.Push
            && port.Route!.Port == inbox && port.Route.Slots.SequenceEqual(input.Route!.Slots));
        return push is null ? null : GetLanes(push)[item];
    }

    private void AddFeeds(PortInfo port, double[] calm, Signal? signal)
    {
        var isDepth = port.Route?.Port is "reserveBase" or "reserveQuote" or "sellDepths" or "buyDepths";
        foreach (var (item, lane) in GetLanes(port).Index())
        {
            for (var row = 0; row < lane.Rows; row++)
            {
                var value = calm[row % calm.Length] * (isDepth && item > 0 ? SecondVenueDepth : 1);
                lane.Row(row).Fill(value);
                if (signal is not null)
                {
                    _feeds.Add(new Feed(lane, row, value, signal));
                }
            }
        }
    }

    private void DrawFactors(in Tick tick)
    {
        var draw = 0;
        foreach (var lane in _factors)
        {
            for (var row = 0; row < lane.Rows; row++)
            {
                for (var i = 0; i < tick.Vectors; i++)
                {
                    lane[row, i] = tick.Normal(draw, i);
                }

                draw++;
            }
        }
    }

    private sealed record Feed(Lane Lane, int Row, double Calm, Signal Signal);
}
