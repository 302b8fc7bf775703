using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Reuse;

namespace ScenarioGrid.Bench.Scaling;

/// <summary>The CPU time and the path-ticks of some work.</summary>
internal readonly record struct Cost(double Seconds, double PathTicks)
{
    public static Cost operator +(Cost a, Cost b) => new(a.Seconds + b.Seconds, a.PathTicks + b.PathTicks);

    public static Cost operator -(Cost a, Cost b) => a + -1 * b;

    public static Cost operator *(double factor, Cost cost) => new(factor * cost.Seconds, factor * cost.PathTicks);
}

/// <summary>The recording of one task.</summary>
/// <param name="Result">The serialised result. It is empty for a first time slice that has not finished its cell.
/// </param>
/// <param name="Own">The cost that no stored value saves, such as that of the set-up and the statistics.</param>
/// <param name="BlockPaths">The width of the task's blocks.</param>
/// <param name="Uses">The paths that it simulates, unless the cluster has their values.</param>
internal sealed record Take(byte[] Result, Cost Own, int BlockPaths, PieceUse[] Uses);

/// <summary>Some paths of a piece.</summary>
internal readonly record struct PieceUse(Guid Piece, PathRange Paths);

/// <summary>A record of values, as the engine stores it.</summary>
internal sealed record StoredValues(SimulationKey Key, ulong[] Words)
{
    public RecordHeader Header => RecordHeader.Read(Words);

    /// <summary>Returns the record of the paths that it has in common with a range, or null if there are none.
    /// </summary>
    public ulong[]? Slice(PathRange paths)
    {
        var first = Math.Max(paths.First, Header.FirstPath);
        var count = Math.Min(paths.End, Header.EndPath) - first;
        if (count <= 0 || count == Header.Paths)
        {
            return count > 0 ? Words : null;
        }

        ReadOnlyMemory<double> Copy(Range column)
        {
            var values = new double[count];
            ValueRecord.Copy(Words.AsSpan(column), first - Header.FirstPath, values);
            return values;
        }

        var columns = ValueRecord.FindColumns(Words, Header)!;
        return ValueRecord.Write(Key.Case, first, [.. columns.Keys], [.. columns.Values.Select(Copy)]);
    }
}

/// <summary>Consecutive paths of one simulation that were really computed. Any task may use a part of them.</summary>
/// <param name="Id">Its identity on the tape.</param>
/// <param name="Cost">The cost of all its paths.</param>
/// <param name="BlockPaths">The width of its blocks.</param>
/// <param name="Values">Its values, followed by those of other simulations that it has also served.</param>
internal sealed record Piece(Guid Id, Cost Cost, int BlockPaths, StoredValues[] Values)
{
    public SimulationKey Key => Values[0].Key;

    /// <summary>The records of the simulation itself, in the order of their paths.</summary>
    public IEnumerable<StoredValues> OwnValues => Values.Where(values => values.Key == Key);

    public PathRange Paths => new(Values[0].Header.FirstPath, OwnValues.Last().Header.EndPath);

    /// <summary>Returns the cost of some of its paths. That of another width of blocks is an estimate.</summary>
    public Cost GetCost(int paths, int blockPaths)
    {
        static double GetWeight(int width) => 1 + (double)DivisionPolicy.OverheadPaths / width;

        var share = (double)paths / Paths.Count * Cost;
        return share with { Seconds = share.Seconds * GetWeight(blockPaths) / GetWeight(BlockPaths) };
    }
}
