namespace ScenarioGrid.Engine.Campaigns;

/// <summary>
/// The cells of a sweep, by arithmetic: cell number in, one value per axis out. No list of cells exists anywhere.
/// </summary>
/// <remarks>
/// On a grid the last axis runs fastest. Sampled designs place point i by its own number and the campaign seed. Cells
/// beside the sweep, those of packages and of today, have the numbers behind.
/// </remarks>
public sealed class CellGrid
{
    private readonly Sweep _sweep;
    private readonly DesignPoints? _points;

    public CellGrid(Sweep sweep, ulong seed)
    {
        _sweep = sweep;
        _points = sweep.Design == Design.Grid
            ? null
            : new DesignPoints(sweep.Design, seed, sweep.Points, sweep.Axes.Count(a => a.IsSwept));
        Whole = sweep.Cells;
        Swept = sweep.Only?.Count(c => c < Whole) ?? Whole;
        SweptAxes = [.. sweep.Axes.Where(a => a.IsSwept)];
    }

    /// <summary>Number of cells.</summary>
    public long Count => _sweep.Only?.Count ?? Whole + _sweep.Beside.Count;

    /// <summary>Number of cells that the sweep has, whether all are run or only some.</summary>
    public long Whole { get; }

    /// <summary>Number of cells of the sweep alone: they come first.</summary>
    public long Swept { get; }

    /// <summary>All settings that differ between cells: the swept ones, then those that only packages change.</summary>
    public IReadOnlyList<Axis> Axes => _sweep.Axes;

    /// <summary>The first of them, which are swept.</summary>
    public IReadOnlyList<Axis> SweptAxes { get; }

    /// <summary>How the cells of the sweep were chosen.</summary>
    public Design Design => _sweep.Design;

    /// <summary>True when every combination of levels is a cell; cells beside the sweep do not count.</summary>
    public bool IsFullGrid => _sweep is { Design: Design.Grid, Only: null };

    /// <summary>The value of every axis in a cell, in base units.</summary>
    /// <exception cref="ArgumentOutOfRangeException">No cell has that number.</exception>
    public double[] Settings(long cell)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(cell);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(cell, Count);
        cell = _sweep.Only?[(int)cell] ?? cell;
        if (cell >= Whole)
        {
            return [.. _sweep.Beside[(int)(cell - Whole)]];
        }

        var settings = new double[Axes.Count];
        if (_sweep.Design == Design.Grid)
        {
            for (var axis = settings.Length - 1; axis >= 0; axis--)
            {
                settings[axis] = Axes[axis].Value((int)(cell % Axes[axis].Levels));
                cell /= Axes[axis].Levels;
            }

            return settings;
        }

        for (var axis = 0; axis < settings.Length; axis++)
        {
            settings[axis] = Axes[axis].IsSwept
                ? Axes[axis].At(_points!.Coordinate(cell, axis)) : Axes[axis].Value(0);
        }

        return settings;
    }

    /// <summary>The cell of a full grid nearest to a cell, setting by setting; itself where it is one.</summary>
    public long Nearest(long cell) => cell < Swept ? cell
        : Axes.Zip(Settings(cell)).Aggregate(0L, (n, a) => n * a.First.Levels + a.First.Nearest(a.Second));

    /// <summary>Level of an axis in a cell of a full grid.</summary>
    public int Level(long cell, int axis)
    {
        for (var later = Axes.Count - 1; later > axis; later--)
        {
            cell /= Axes[later].Levels;
        }

        return (int)(cell % Axes[axis].Levels);
    }
}
