using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>
/// A slice along one or two axes through a full grid, which is a sweep of every combination of values. An axis is a
/// varied parameter, and a level is the index of a value on its axis. The other parameters are fixed as in the grid
/// cell that is nearest to <see cref="ReportData.Reported"/>.
/// </summary>
internal sealed class Slice(ReportData data)
{
    /// <summary>The cell through which the slice passes.</summary>
    public long Centre { get; } = data.Outcome.Grid.Nearest(data.Reported!.Index);

    /// <summary>True if the centre is the recommended cell. A recommended preset can lie off the grid.</summary>
    public bool IsChosen => data.Recommendation?.Cell.Index == Centre;

    /// <summary>Maximum number of levels drawn per axis. Longer axes are sampled evenly.</summary>
    public const int MaxLevels = 60;

    /// <summary>
    /// Returns the current configuration and the presets, if they lie in the slice along the given axes.
    /// </summary>
    public IEnumerable<(long Cell, string Name)> Named(params int[] axes) => data.NamedCells
        .Where(c => c.IsSwept && Enumerable.Range(0, data.Axes.Count).Except(axes)
            .All(a => data.Outcome.Grid.Level(c.Index, a) == Level(a)))
        .Select(c => (c.Index, data.Campaign.GetCellName(c.Index)!));

    /// <summary>Returns the levels of an axis that are drawn, which include the level of the centre.</summary>
    public int[] Levels(int axis)
    {
        var count = data.Axes[axis].Levels;
        return count <= MaxLevels
            ? [.. Enumerable.Range(0, count)]
            : [.. Enumerable.Range(0, MaxLevels).Select(i => (int)((long)i * (count - 1) / (MaxLevels - 1)))
                .Append(Level(axis)).Distinct().Order()];
    }

    /// <summary>Returns the level of the centre on an axis.</summary>
    public int Level(int axis) => data.Outcome.Grid.Level(Centre, axis);

    /// <summary>Returns the cell that differs from a given one only in its level on one axis.</summary>
    public long At(long cell, int axis, int level)
    {
        var stride = 1L;
        for (var laterAxis = data.Axes.Count - 1; laterAxis > axis; laterAxis--)
        {
            stride *= data.Axes[laterAxis].Levels;
        }

        return cell + stride * (level - data.Outcome.Grid.Level(cell, axis));
    }

    public string[] Labels(int axis) =>
        [.. Levels(axis).Select(l => data.Label(axis, data.Axes[axis].Value(l)))];
}
