using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>The cells of a full grid along one or two axes, all other settings as in the cell judged, or as near to it
/// as the grid has them.</summary>
internal sealed class Slice(ReportData data)
{
    /// <summary>The cell in the middle.</summary>
    public long Centre { get; } = data.Outcome.Grid.Nearest(data.Judged!.Index);

    /// <summary>True where that is the cell chosen, and none that stands in for a package.</summary>
    public bool IsChosen => data.Recommendation?.Cell.Index == Centre;

    /// <summary>Levels drawn of one axis; of longer ones every n-th.</summary>
    public const int LevelsMax = 60;

    /// <summary>Packages and the settings of today that differ from the middle along these axes only, so that they have
    /// a place on the chart.</summary>
    public IEnumerable<(long Cell, string Name)> Named(params int[] axes) => data.Named
        .Where(c => c.IsSwept && Enumerable.Range(0, data.Axes.Count).Except(axes)
            .All(a => data.Outcome.Grid.Level(c.Index, a) == Level(a)))
        .Select(c => (c.Index, data.Campaign.GetCellName(c.Index)!));

    /// <summary>Levels of an axis that are drawn, the level of the centre among them.</summary>
    public int[] Levels(int axis)
    {
        var count = data.Axes[axis].Levels;
        return count <= LevelsMax
            ? [.. Enumerable.Range(0, count)]
            : [.. Enumerable.Range(0, LevelsMax).Select(i => (int)((long)i * (count - 1) / (LevelsMax - 1)))
                .Append(Level(axis)).Distinct().Order()];
    }

    /// <summary>Level of the centre.</summary>
    public int Level(int axis) => data.Outcome.Grid.Level(Centre, axis);

    /// <summary>Number of the cell at a level of an axis, all else as in the cell given.</summary>
    public long At(long cell, int axis, int level)
    {
        var stride = 1L;
        for (var later = data.Axes.Count - 1; later > axis; later--)
        {
            stride *= data.Axes[later].Levels;
        }

        return cell + stride * (level - data.Outcome.Grid.Level(cell, axis));
    }

    public string[] Labels(int axis) =>
        [.. Levels(axis).Select(l => data.Label(axis, data.Axes[axis].Value(l)))];
}
