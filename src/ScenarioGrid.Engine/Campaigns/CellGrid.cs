namespace ScenarioGrid.Engine.Campaigns;

/// <summary>
/// The mapping from a cell number to its configuration, with one value per axis. Cells are computed on demand.
/// </summary>
/// <remarks>
/// On a grid, the last axis varies fastest. In a sampled design, a point depends on its index and the campaign's
/// seed. Extra cells for presets and the current configuration are numbered after those of the design.
/// </remarks>
public sealed class CellGrid
{
    private readonly Sweep _sweep;
    private readonly DesignPoints? _points;

    /// <summary>The levels of each axis that were computed already, and 0 for the others.</summary>
    private readonly double[]?[] _levels;

    public CellGrid(Sweep sweep, ulong seed)
    {
        _sweep = sweep;
        _levels = new double[sweep.Axes.Count][];
        _points = sweep.Design == Design.Grid
            ? null
            : new DesignPoints(sweep.Design, seed, sweep.Points, sweep.Axes.Count(a => a.IsSwept));
        DesignCount = sweep.Cells;
        SweptCount = sweep.Only?.Count(c => c < DesignCount) ?? DesignCount;
        SweptAxes = [.. sweep.Axes.Where(a => a.IsSwept)];
    }

    /// <summary>Number of cells to run, including extra cells.</summary>
    public long Count => _sweep.Only?.Count ?? DesignCount + _sweep.ExtraCells.Count;

    /// <summary>Number of cells in the full sampling design, even if only a subset is run.</summary>
    public long DesignCount { get; }

    /// <summary>Number of cells to run that belong to the sampling design. They precede the extra cells.</summary>
    public long SweptCount { get; }

    /// <summary>All settings that vary: the swept ones, followed by those that only presets change.</summary>
    public IReadOnlyList<Axis> Axes => _sweep.Axes;

    /// <summary>The swept axes, which are a prefix of <see cref="Axes"/>.</summary>
    public IReadOnlyList<Axis> SweptAxes { get; }

    /// <summary>The sampling design.</summary>
    public Design Design => _sweep.Design;

    /// <summary>True if every combination of levels is run. Extra cells do not affect this.</summary>
    public bool IsFullGrid => _sweep is { Design: Design.Grid, Only: null };

    /// <summary>Returns the value of every axis in a cell, in base units.</summary>
    /// <exception cref="ArgumentOutOfRangeException">No cell has that number.</exception>
    public double[] Settings(long cell)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(cell);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(cell, Count);
        cell = _sweep.Only?[(int)cell] ?? cell;
        if (cell >= DesignCount)
        {
            return [.. _sweep.ExtraCells[(int)(cell - DesignCount)]];
        }

        var settings = new double[Axes.Count];
        if (_sweep.Design == Design.Grid)
        {
            for (var axis = settings.Length - 1; axis >= 0; axis--)
            {
                settings[axis] = GetLevel(axis, (int)(cell % Axes[axis].Levels));
                cell /= Axes[axis].Levels;
            }

            return settings;
        }

        for (var axis = 0; axis < settings.Length; axis++)
        {
            settings[axis] = Axes[axis].IsSwept ? GetSampledValue(cell, axis) : Axes[axis].Value(0);
        }

        return settings;
    }

    /// <summary>Returns some cells that are spread over a large grid, so that early results describe all of it.
    /// </summary>
    /// <remarks>A sampled design needs none, because its first points are spread already.</remarks>
    public IEnumerable<long> ListScouts()
    {
        const int Scouts = 128;

        // Multiples of the golden ratio fill an interval evenly, and have no period that a later axis could share.
        const double Step = 0.6180339887498949;
        var count = IsFullGrid && SweptAxes.Count > 1 && DesignCount > 4 * Scouts ? Scouts : 0;
        return Enumerable.Range(1, count).Select(scout => (long)(scout * Step % 1 * DesignCount));
    }

    /// <summary>Returns the grid cell that has the nearest level on each axis. A grid cell maps to itself.</summary>
    public long Nearest(long cell) => cell < SweptCount ? cell
        : Axes.Zip(Settings(cell)).Aggregate(0L, (n, a) => n * a.First.Levels + a.First.Nearest(a.Second));

    /// <summary>Returns the cell of a full grid that has some settings, or null if there is none.</summary>
    public long? Find(double[] settings)
    {
        var cell = 0L;
        foreach (var (axis, value) in Axes.Zip(settings))
        {
            var level = axis.Nearest(value);
            if (!IsFullGrid || !Axis.IsSame(axis.Value(level), value))
            {
                return null;
            }

            cell = cell * axis.Levels + level;
        }

        return cell;
    }

    /// <summary>Returns the level index of an axis in a cell of a full grid.</summary>
    public int Level(long cell, int axis)
    {
        for (var later = Axes.Count - 1; later > axis; later--)
        {
            cell /= Axes[later].Levels;
        }

        return (int)(cell % Axes[axis].Levels);
    }

    private double GetSampledValue(long point, int axis) =>
        _sweep.Replacements?.TryGetValue(point, out var combination) == true
            ? DistinctSample.GetValue(SweptAxes, combination, axis)
            : Axes[axis].At(_points!.Coordinate(point, axis));

    private double GetLevel(int axis, int level)
    {
        var known = _levels[axis] ??= new double[Axes[axis].Levels];
        return known[level] != 0 ? known[level] : known[level] = Axes[axis].Value(level);
    }
}
