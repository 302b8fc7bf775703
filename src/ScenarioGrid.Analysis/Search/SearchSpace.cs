using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Search;

/// <summary>The geometry of a sweep: where its cells lie, and which of them are close to each other.</summary>
/// <remarks>
/// A position has a coordinate from 0 to 1 for each swept setting with several values. The values of a choice have no
/// order, so any two of them are as far apart as the ends of a range.
/// </remarks>
internal abstract class SearchSpace
{
    private readonly bool[] _isChoice;

    protected SearchSpace(CellGrid grid)
    {
        Grid = grid;
        bool Varies(Axis axis) => axis.IsSwept && (axis.Levels > 1 || !grid.IsFullGrid);
        Varied = [.. Enumerable.Range(0, grid.Axes.Count).Where(axis => Varies(grid.Axes[axis]))];
        _isChoice = Array.ConvertAll(Varied, axis => grid.Axes[axis].Unit is null);
    }

    /// <summary>The number of coordinates of a position.</summary>
    public int Dimensions => Varied.Length;

    protected CellGrid Grid { get; }

    /// <summary>The index of the axis of each coordinate.</summary>
    protected int[] Varied { get; }

    /// <summary>Creates the space of a sweep. The seed determines which cells it draws.</summary>
    public static SearchSpace Create(CellGrid grid, ulong seed) =>
        grid.IsFullGrid ? new GridSpace(grid, seed) : new SampledSpace(grid);

    /// <summary>Returns true if a cell has a position. A preset outside the sweep has none.</summary>
    public virtual bool Contains(long cell) => cell < Grid.SweptCount;

    /// <summary>Returns the root mean square of the differences between two positions, from 0 to 1.</summary>
    public double GetDistance(double[] first, double[] second)
    {
        var sum = 0.0;
        for (var i = 0; i < first.Length; i++)
        {
            var difference = first[i] - second[i];
            sum += _isChoice[i] && difference != 0 ? 1 : difference * difference;
        }

        return Math.Sqrt(sum / first.Length);
    }

    /// <summary>Returns the position of a cell of the sweep.</summary>
    public abstract double[] GetPosition(long cell);

    /// <summary>Returns cells that are spread evenly over the sweep. Each call continues the last.</summary>
    public abstract List<long> Draw(int count);

    /// <summary>Returns some hundred cells around a cell, at all distances but mostly close to it.</summary>
    public abstract List<long> DrawAround(long cell);

    /// <summary>Returns at most this many cells that cover the sweep, if possible with its corners.</summary>
    public abstract IEnumerable<long> GetCoarseCells(int count);

    /// <summary>Returns the cells next to a cell.</summary>
    /// <param name="cell">The cell.</param>
    /// <param name="getStride">Returns the number of levels to move by, given the number of levels of an axis.</param>
    public abstract IEnumerable<long> GetNeighbours(long cell, Func<int, int> getStride);

    /// <summary>Returns the cells that differ from a cell in one setting, by 1, 2, 4 or more levels.</summary>
    public abstract IEnumerable<long> GetDistantNeighbours(long cell);

    /// <summary>Returns the cells in which one setting of a cell is that of another, as nearly as possible.</summary>
    public abstract IEnumerable<long> GetReversions(long cell, long other);
}
