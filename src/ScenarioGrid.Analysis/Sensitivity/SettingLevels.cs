namespace ScenarioGrid.Analysis.Sensitivity;

/// <summary>The settings of some cells, as positions among the values that each setting takes in them.</summary>
internal sealed class SettingLevels
{
    /// <param name="count">The number of cells.</param>
    /// <param name="axes">The number of settings, which are the first of each row.</param>
    /// <param name="rows">The settings of each cell.</param>
    public SettingLevels(int count, int axes, IEnumerable<double[]> rows)
    {
        Count = count;
        Of = [.. Enumerable.Range(0, axes).Select(_ => new int[count])];
        var seen = Array.ConvertAll(Of, _ => new Dictionary<double, int>());
        foreach (var (row, settings) in rows.Index())
        {
            for (var axis = 0; axis < axes; axis++)
            {
                seen[axis].TryAdd(settings[axis], seen[axis].Count);
                Of[axis][row] = seen[axis][settings[axis]];
            }
        }

        Values = Array.ConvertAll(seen, values => values.OrderBy(pair => pair.Value).Select(p => p.Key).ToArray());
        for (var axis = 0; axis < axes; axis++)
        {
            Sort(axis, [.. Values[axis]]);
        }
    }

    /// <summary>The number of cells.</summary>
    public int Count { get; }

    /// <summary>The distinct values of each setting. They ascend, unless <see cref="Sort"/> was called.</summary>
    public double[][] Values { get; }

    /// <summary>For each setting, the position of each cell's value in <see cref="Values"/>.</summary>
    public int[][] Of { get; }

    /// <summary>Orders the values of a setting by one key for each.</summary>
    public void Sort(int axis, double[] keys)
    {
        int[] order = [.. Enumerable.Range(0, keys.Length).OrderBy(level => keys[level])];
        var positions = new int[order.Length];
        foreach (var (position, level) in order.Index())
        {
            positions[level] = position;
        }

        Values[axis] = Array.ConvertAll(order, level => Values[axis][level]);
        foreach (ref var level in Of[axis].AsSpan())
        {
            level = positions[level];
        }
    }

    /// <summary>Returns the number of combinations of some settings.</summary>
    public double CountGroups(IEnumerable<int> axes) => axes.Aggregate(1.0, (size, axis) => size * Values[axis].Length);

    /// <summary>Returns the number of a cell's combination of some settings. The first varies fastest.</summary>
    public int GetGroup(int row, ReadOnlySpan<int> axes)
    {
        var group = 0;
        for (var k = axes.Length - 1; k >= 0; k--)
        {
            group = group * Values[axes[k]].Length + Of[axes[k]][row];
        }

        return group;
    }

    /// <summary>Returns the number of cells and the sum of their values in each combination of some settings.</summary>
    public (int[] Counts, double[] Sums) Total(double[] values, params int[] axes)
    {
        var counts = new int[(int)CountGroups(axes)];
        var sums = new double[counts.Length];
        for (var row = 0; row < Count; row++)
        {
            var group = GetGroup(row, axes);
            counts[group]++;
            sums[group] += values[row];
        }

        return (counts, sums);
    }
}
