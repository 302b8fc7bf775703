namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>
/// Plausible random values on each path for a component's inputs, inboxes, stress inputs and risk factors.
/// </summary>
/// <remarks>
/// All prices of a path follow one random walk, and pool reserves are consistent with it, so the inputs resemble a
/// market rather than independent noise. The values of a path depend only on the seed and the path number.
/// </remarks>
internal sealed class InputSignals
{
    private readonly ComponentKind _kind;
    private readonly bool[] _isConnected;
    private readonly int _paths;
    private readonly double[][][] _values;

    private InputSignals(ComponentKind kind, bool[] isConnected, int paths, double[][][] values)
    {
        _kind = kind;
        _isConnected = isConnected;
        _paths = paths;
        _values = values;
    }

    /// <summary>Generates signals for the given numbers of paths and ticks.</summary>
    /// <param name="subject">The kind whose ports are fed.</param>
    /// <param name="listCounts">The number of lanes of each port.</param>
    /// <param name="seed">Seed of the whole scenario.</param>
    /// <param name="ticks">Ticks of the scenario.</param>
    /// <param name="seconds">Length of a tick.</param>
    /// <param name="paths">Paths of the scenario.</param>
    public static InputSignals Draw(
        TestSubject subject, int[] listCounts, int seed, int ticks, double seconds, int paths)
    {
        var kind = subject.Kind;
        var random = new Random(seed);

        // Each optional slot is set with a probability of 70 %.
        var isSlotSet = kind.Ports.Where(p => p.Route is not null).Select(p => GetSlotPath(p)).Distinct()
            .ToDictionary(s => s, _ => random.Next(10) < 7, StringComparer.Ordinal);
        var isConnected = kind.Ports
            .Select(p => p.Kind != LaneKind.Input || p.Fallback is null || isSlotSet[GetSlotPath(p)])
            .ToArray();
        var latency = 1 + random.Next(2);
        var quietness = random.NextDouble();

        // In half of the scenarios, all paths share an initial state, as in a campaign. Otherwise they are independent.
        (double Price, double Reserve)? sharedStart = random.Next(2) == 0
            ? null
            : (Math.Pow(10, 5 * random.NextDouble()), Math.Pow(10, 2 + 5 * random.NextDouble()));
        var values = kind.Ports.Select((port, i) => Enumerable.Range(0, IsFed(port) ? listCounts[i] * port.Rows : 0)
            .Select(_ => new double[ticks * paths]).ToArray()).ToArray();
        var fedPorts = kind.Ports.Index().Where(port => IsFed(port.Item))
            .Select(port => (port.Index, port.Item, subject.Ranges.Get(port.Item))).ToArray();
        for (var path = 0; path < paths; path++)
        {
            var pathRandom = new Random(unchecked(seed * 7919 + path));
            var generator = new SignalGenerator(pathRandom, seconds, quietness, latency, sharedStart);
            var signals = new List<(double[] Lane, Func<double, double> Next, double Low, double High)>();
            foreach (var (port, info, (low, high)) in fedPorts)
            {
                foreach (var (row, lane) in values[port].Index())
                {
                    signals.Add((lane, generator.GetProcess(info, row / info.Rows, row % info.Rows), low, high));
                }
            }

            for (var tick = 0; tick < ticks; tick++)
            {
                generator.Advance();
                foreach (var (lane, next, low, high) in signals)
                {
                    var last = tick == 0 ? double.NaN : lane[(tick - 1) * paths + path];
                    lane[tick * paths + path] = Math.Clamp(next(last), low, high);
                }
            }
        }

        return new InputSignals(kind, isConnected, paths, values);
    }

    /// <summary>Returns true if a port is fed externally and its slot is filled.</summary>
    public bool Feeds(int port) => _isConnected[port] && IsFed(_kind.Ports[port]);

    /// <summary>
    /// Returns a row's values at a tick, starting at <paramref name="firstPath"/>. If parameters give the lane more
    /// rows than usual, the rows repeat.
    /// </summary>
    public ReadOnlySpan<double> At(int port, int item, int row, int tick, int firstPath, int paths)
    {
        var rows = _kind.Ports[port].Rows;
        return _values[port][item * rows + row % rows].AsSpan(tick * _paths + firstPath, paths);
    }

    /// <summary>Returns a copy whose odd paths are taken from other signals.</summary>
    public InputSignals WithOddPathsOf(InputSignals other)
    {
        var interleaved = _values.Select((port, p) => port.Select((lane, item) =>
            lane.Select((value, i) => i % _paths % 2 == 0 ? value : other._values[p][item][i]).ToArray())
            .ToArray()).ToArray();
        return new InputSignals(_kind, _isConnected, _paths, interleaved);
    }

    /// <summary>Returns a copy that is rotated to start the given number of paths later.</summary>
    public InputSignals Rotate(int paths)
    {
        var rotated = _values.Select(port => port.Select(lane => lane.Select((_, i) =>
            lane[i / _paths * _paths + (i + paths) % _paths]).ToArray()).ToArray()).ToArray();
        return new InputSignals(_kind, _isConnected, _paths, rotated);
    }

    /// <summary>Formats the inputs of a path at a tick for a failure message.</summary>
    public string Describe(int tick, int path)
    {
        string Format(int port) =>
            FormattableString.Invariant($"{_kind.Ports[port].Name} = {_values[port][0][tick * _paths + path]:R}");
        return string.Join(", ", Enumerable.Range(0, _kind.Ports.Count).Where(Feeds).Select(Format));
    }

    private static bool IsFed(PortInfo port) =>
        port.Kind is LaneKind.Input or LaneKind.Inbox or LaneKind.StressInput or LaneKind.Factor;

    private static string GetSlotPath(PortInfo port) => string.Join('/', port.Route!.Slots);
}
