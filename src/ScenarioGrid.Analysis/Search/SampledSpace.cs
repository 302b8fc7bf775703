using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Search;

/// <summary>The geometry of a sampled design. A coordinate is the rank of a value among those of the points.</summary>
/// <remarks>The points lie on no common lines, so the neighbours of a point are simply the nearest ones.</remarks>
internal sealed class SampledSpace : SearchSpace
{
    /// <summary>The number of points that a search chooses from. The first ones of any design cover it.</summary>
    private const int MaxPoints = 100_000;

    private const int DrawsAround = 256;

    private readonly double[][] _positions;

    /// <summary>The cells, without those that repeat the settings of an earlier one.</summary>
    private readonly long[] _cells;

    private readonly Dictionary<long, long[]> _nearest = [];
    private int _drawn;

    public SampledSpace(CellGrid grid)
        : base(grid)
    {
        var cells = Enumerable.Range(0, (int)Math.Min(grid.SweptCount, MaxPoints)).Select(cell => (long)cell).ToList();
        _positions = [.. cells.Select(cell => grid.Settings(cell)[..Dimensions])];
        for (var axis = 0; axis < Dimensions; axis++)
        {
            double[] values = [.. _positions.Select(position => position[axis]).Distinct().Order()];
            foreach (var position in _positions)
            {
                position[axis] = Array.BinarySearch(values, position[axis]) / Math.Max(1, values.Length - 1.0);
            }
        }

        var comparer = EqualityComparer<double[]>.Create(
            (first, second) => first.AsSpan().SequenceEqual(second),
            position => position.Aggregate(0, HashCode.Combine));
        _cells = [.. cells.DistinctBy(GetPosition, comparer)];
    }

    public override bool Contains(long cell) => cell < _positions.Length;

    public override double[] GetPosition(long cell) => _positions[cell];

    public override List<long> Draw(int count) =>
        [.. Enumerable.Range(0, count).Select(_ => _cells[_drawn++ % _cells.Length])];

    public override List<long> DrawAround(long cell) => [.. FindNearest(cell), .. Draw(DrawsAround)];

    public override IEnumerable<long> GetCoarseCells(int count) => _cells.Take(count);

    public override IEnumerable<long> GetNeighbours(long cell, Func<int, int> getStride) =>
        FindNearest(cell).Take(4 * Dimensions);

    public override IEnumerable<long> GetDistantNeighbours(long cell) => FindNearest(cell).Take(16 * Dimensions);

    public override IEnumerable<long> GetReversions(long cell, long other) => [];

    private long[] FindNearest(long cell)
    {
        if (!_nearest.TryGetValue(cell, out var nearest))
        {
            var others = _cells.Where(other => Contains(cell) && other != cell);
            nearest = [.. others.OrderBy(other => GetDistance(_positions[cell], _positions[other])).Take(DrawsAround)];
            _nearest.Add(cell, nearest);
        }

        return nearest;
    }
}
