using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>A recording of a component's state, outputs and pushes after initialisation and every tick.</summary>
internal sealed class Recording
{
    private readonly double[][] _ticks;
    private readonly int[] _publicRows;

    public Recording(PropertyCase testCase, Instance instance)
    {
        Paths = testCase.Paths;
        Rows = [.. GetRows(instance)];
        _publicRows = [.. Enumerable.Range(0, Rows.Length).Where(r => Rows[r].Info.Kind != LaneKind.State)];
        _ticks = [.. Enumerable.Range(0, testCase.Ticks + 1).Select(_ => new double[Rows.Length * testCase.Paths])];
    }

    /// <summary>One row of a state, output or push.</summary>
    /// <param name="Port">Index of the port.</param>
    /// <param name="Info">Metadata of the port.</param>
    /// <param name="Item">Index of the lane if the port is a list, and otherwise 0.</param>
    /// <param name="Index">Index of the row within the lane.</param>
    public sealed record Row(int Port, PortInfo Info, int Item, int Index);

    public Row[] Rows { get; }

    public int Paths { get; }

    /// <summary>Number of records: one for the initial state and one for each tick.</summary>
    public int Length => _ticks.Length;

    /// <summary>Returns one row for all paths. Record 0 is the initial state, and t + 1 is the end of tick t.</summary>
    public ReadOnlySpan<double> At(int record, int row) => _ticks[record].AsSpan(row * Paths, Paths);

    /// <summary>Records the current lane values of a block.</summary>
    public void Capture(int record, Instance instance, int firstPath)
    {
        for (var row = 0; row < Rows.Length; row++)
        {
            var (port, _, item, index) = Rows[row];
            instance.Lanes[port][item].AllRows.Slice(index * instance.Paths, instance.Paths)
                .CopyTo(_ticks[record].AsSpan(row * Paths + firstPath, instance.Paths));
        }
    }

    /// <summary>Returns the first bitwise difference between two recordings, or null.</summary>
    /// <param name="other">A recording of the same ticks and paths.</param>
    /// <param name="pathStep">1 to compare every path, 2 for the even ones only.</param>
    /// <param name="shift">The number of the path at which the other recording starts.</param>
    public Difference? FindDifference(Recording other, int pathStep = 1, int shift = 0)
    {
        if (!Rows.Select(r => (r.Port, r.Item, r.Index))
            .SequenceEqual(other.Rows.Select(r => (r.Port, r.Item, r.Index))))
        {
            return new Difference(0, "lanes", 0, Rows.Length, other.Rows.Length);
        }

        for (var record = 0; record < _ticks.Length; record++)
        {
            for (var row = 0; row < Rows.Length; row++)
            {
                var values = At(record, row)[shift..];
                var otherValues = other.At(record, row);
                for (var i = 0; i < values.Length; i += pathStep)
                {
                    if (BitConverter.DoubleToInt64Bits(values[i]) != BitConverter.DoubleToInt64Bits(otherValues[i]))
                    {
                        return new Difference(record - 1, GetRowName(row), i + shift, values[i], otherValues[i]);
                    }
                }
            }
        }

        return null;
    }

    /// <summary>Returns true if the outputs and pushes of an instance that holds all paths equal a record.</summary>
    public bool OutputsMatch(int record, Instance instance)
    {
        var next = 0;
        for (var port = 0; port < instance.Lanes.Length; port++)
        {
            if (instance.Kind.Ports[port].Kind is not (LaneKind.Output or LaneKind.Push))
            {
                continue;
            }

            foreach (var lane in instance.Lanes[port])
            {
                for (var row = 0; row < lane.Rows; row++, next++)
                {
                    if (next == _publicRows.Length
                        || !At(record, _publicRows[next]).SequenceEqual(lane.AllRows.Slice(row * Paths, Paths)))
                    {
                        return false;
                    }
                }
            }
        }

        return next == _publicRows.Length;
    }

    /// <summary>Returns the name of a row for messages.</summary>
    public string GetRowName(int row) => Rows[row] is var r && r.Index > 0 ? $"{r.Info.Name}[{r.Index}]" : r.Info.Name;

    private static IEnumerable<Row> GetRows(Instance instance)
    {
        foreach (var (port, info) in instance.Kind.Ports.Index())
        {
            if (info.Kind is not (LaneKind.State or LaneKind.Output or LaneKind.Push))
            {
                continue;
            }

            foreach (var (item, lane) in instance.Lanes[port].Index())
            {
                for (var row = 0; row < lane.Rows; row++)
                {
                    yield return new Row(port, info, item, row);
                }
            }
        }
    }
}

/// <summary>The first difference between two runs.</summary>
internal sealed record Difference(int Tick, string Port, int Path, double Left, double Right)
{
    public override string ToString() => FormattableString.Invariant(
        $"{Port} at {(Tick < 0 ? "the start" : $"tick {Tick}")}, path {Path}: {Left:R} and {Right:R}");
}
