using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Search;

/// <summary>The geometry of a full grid. Levels are equally spaced by rank, which is their order by value.</summary>
internal sealed class GridSpace : SearchSpace
{
    /// <summary>The number of cells that <see cref="DrawAround"/> draws at each distance.</summary>
    private const int DrawsPerRadius = 48;

    private readonly Dimension[] _dimensions;
    private readonly SobolSequence _sobol;
    private long _drawn;
    private long _drawnAround;

    public GridSpace(CellGrid grid, ulong seed)
        : base(grid)
    {
        long GetStep(int axis) => grid.Axes.Skip(axis + 1).Aggregate(1L, (step, later) => step * later.Levels);
        _dimensions = Array.ConvertAll(Varied, a => new Dimension(grid.Axes[a], GetStep(a), SortLevels(grid.Axes[a])));
        _sobol = new SobolSequence(Math.Max(Dimensions, 1), seed);
    }

    private int MostLevels => Grid.Axes.Max(axis => axis.Levels);

    public override double[] GetPosition(long cell) =>
        Array.ConvertAll(_dimensions, dimension => dimension.GetRank(cell) / (dimension.Levels - 1.0));

    /// <inheritdoc/>
    /// <remarks>The first cell is the centre.</remarks>
    public override List<long> Draw(int count)
    {
        var cells = new List<long>();
        for (; cells.Count < count; _drawn++)
        {
            cells.Add(_drawn == 0 ? Compose((_, dimension) => dimension.Levels / 2) : GetSobolCell(_drawn - 1));
        }

        return cells;
    }

    public override List<long> DrawAround(long cell)
    {
        List<long> cells = [.. GetDistantNeighbours(cell)];
        for (var radius = 1.0; radius * MostLevels >= 1; radius /= 2)
        {
            for (var draw = 0; draw < DrawsPerRadius; draw++)
            {
                // Moves beyond the end of a range stop there, so faces and corners are drawn often.
                var point = _drawnAround++;
                int Move(int index, Dimension dimension) =>
                    (int)Math.Round(radius * dimension.Levels * (2 * _sobol.Coordinate(point, index) - 1));
                cells.Add(Compose((index, dimension) => dimension.GetRank(cell) + Move(index, dimension)));
            }
        }

        return cells;
    }

    public override IEnumerable<long> GetCoarseCells(int count)
    {
        var kept = Array.ConvertAll(_dimensions, dimension => Math.Min(dimension.Levels, count));
        while (kept.Aggregate(1.0, (product, levels) => product * levels) > count)
        {
            if (kept.Max() == 2)
            {
                // The corners alone are too many.
                return Enumerable.Range(0, count).Select(point => GetSobolCell(point));
            }

            kept[Array.IndexOf(kept, kept.Max())]--;
        }

        IEnumerable<long> cells = [0];
        foreach (var (dimension, levels) in _dimensions.Zip(kept))
        {
            int GetRank(int index) => (int)(index * (dimension.Levels - 1L) / (levels - 1));
            cells = cells.SelectMany(cell => Enumerable.Range(0, levels).Select(i => dimension.Set(cell, GetRank(i))));
        }

        return cells;
    }

    /// <inheritdoc/>
    /// <remarks>One setting differs. A number moves in both directions, and a choice takes each other value.</remarks>
    public override IEnumerable<long> GetNeighbours(long cell, Func<int, int> getStride)
    {
        IEnumerable<int> GetRanks(Dimension dimension)
        {
            var rank = dimension.GetRank(cell);
            var stride = getStride(dimension.Levels);
            return dimension.Axis.Unit is null ? Enumerable.Range(0, dimension.Levels) : [rank - stride, rank + stride];
        }

        var neighbours = _dimensions.SelectMany(GetRanks, (dimension, rank) => dimension.Set(cell, rank));
        return Contains(cell) ? neighbours.Where(neighbour => neighbour != cell) : [];
    }

    public override IEnumerable<long> GetDistantNeighbours(long cell)
    {
        var cells = new List<long>();
        var nearest = Grid.Nearest(cell);
        for (var stride = 1; stride < 2 * MostLevels; stride *= 2)
        {
            cells.AddRange(GetNeighbours(nearest, _ => stride));
        }

        return cells.Distinct();
    }

    public override IEnumerable<long> GetReversions(long cell, long other)
    {
        var nearest = Grid.Nearest(other);
        return Contains(cell) ? _dimensions.Select(dimension => dimension.Set(cell, dimension.GetRank(nearest))) : [];
    }

    /// <summary>Returns the levels of an axis by ascending value. A range is in order, and gives null.</summary>
    private static int[]? SortLevels(Axis axis) =>
        axis.ListedLevels is null ? null : [.. Enumerable.Range(0, axis.Levels).OrderBy(axis.Value)];

    private long GetSobolCell(long point) =>
        Compose((index, dimension) => (int)(_sobol.Coordinate(point, index) * dimension.Levels));

    private long Compose(Func<int, Dimension, int> getRank)
    {
        var cell = 0L;
        for (var index = 0; index < _dimensions.Length; index++)
        {
            cell = _dimensions[index].Set(cell, getRank(index, _dimensions[index]));
        }

        return cell;
    }

    /// <summary>One axis of the grid.</summary>
    /// <param name="Axis">The axis.</param>
    /// <param name="Step">The difference between the numbers of two cells with consecutive levels.</param>
    /// <param name="Order">The level of each rank, or null if they are equal.</param>
    private sealed record Dimension(Axis Axis, long Step, int[]? Order)
    {
        public int Levels => Axis.Levels;

        public int GetRank(long cell) => Order is null ? GetLevel(cell) : Array.IndexOf(Order, GetLevel(cell));

        /// <summary>Returns a cell with another rank on this axis. A rank beyond an end stands for that end.</summary>
        public long Set(long cell, int rank)
        {
            var within = Math.Clamp(rank, 0, Levels - 1);
            return cell + ((Order?[within] ?? within) - GetLevel(cell)) * Step;
        }

        private int GetLevel(long cell) => (int)(cell / Step % Levels);
    }
}
