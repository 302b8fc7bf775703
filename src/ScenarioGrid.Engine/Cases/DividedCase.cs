using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Cases;

/// <summary>A case whose ranges of paths are simulated as separate tasks, and the join of their values.</summary>
/// <remarks>A path depends only on its number, so the result is that of <see cref="CaseSimulator.Run"/>.</remarks>
internal sealed class DividedCase
{
    private readonly Lock _lock = new();
    private readonly Campaign _campaign;
    private readonly PathRange _paths;
    private double[][]? _columns;
    private int _missingPaths;

    public DividedCase(Campaign campaign, CaseRequest request)
    {
        _campaign = campaign;
        _paths = new PathRange(request.ValuesFrom ?? 0, request.Paths);
        _missingPaths = _paths.Count;
        Request = request;
        var known = Math.Min(request.KnownPaths, request.Paths - 1);
        KnownPaths = _paths with { End = Math.Max(_paths.First, known - known % ScenarioPlan.DefaultBlockPaths) };
    }

    /// <summary>The request of the whole case.</summary>
    public CaseRequest Request { get; }

    /// <summary>The first whole blocks, which a store probably has. They do not count as work.</summary>
    public PathRange KnownPaths { get; }

    /// <summary>True if a range has ended with an error. The case then has no joined result.</summary>
    public bool HasFailed { get; private set; }

    /// <summary>Estimates the work of the case without building it.</summary>
    public CaseSize Measure()
    {
        const int BlockPaths = ScenarioPlan.DefaultBlockPaths;

        var grid = Request.Block?.Grid ?? _campaign.Grid;
        var measured = Request.IncludesUnstoredMeasures ? _campaign.WithAllMeasures() : _campaign;
        var columns = Request.GetValueColumns(measured).Length;
        var blockBytes = BlockPaths * sizeof(double) * Math.Max(1, columns);
        var maxPaths = BlockPaths * Math.Max(1, WorkerMemory.MaxRangeBytes / blockBytes);
        var unknown = _paths with { First = KnownPaths.End };
        return new CaseSize(unknown, Request.Continuation?.EstimateTicks(grid) ?? grid.Count)
        {
            IsDivisible = columns > 0
                && Request is { Cell: null, OmitsEstimates: false, Block: not { ScreensMarkets: true } },
            MaxRangePaths = maxPaths,
            DefaultRangePaths = Request.ValuesFrom is null ? CaseSize.Whole : maxPaths,
        };
    }

    /// <summary>Returns the request for the values of a range.</summary>
    public CaseRequest CreateRequest(PathRange range)
    {
        if (Request.Block is not { } block)
        {
            return Request.ForValues(range.First, range.End);
        }

        var part = block.PathNumbers is { } numbers
            ? block with { PathNumbers = numbers[range.First..range.End] }
            : block with { FirstPath = block.FirstPath + range.First };
        return Request with { Paths = range.Count, Block = part };
    }

    /// <summary>Adds the result of a range, on any thread.</summary>
    /// <returns>The result of the case if this was its last range and none has failed, and otherwise null.</returns>
    public CellResult? Add(PathRange range, CellResult part)
    {
        double[][] columns;
        lock (_lock)
        {
            HasFailed |= part.Error is not null;
            if (HasFailed)
            {
                return null;
            }

            columns = _columns ??= [.. part.PathValues.Select(_ => new double[_paths.Count])];
            foreach (var (values, column) in part.PathValues.Zip(columns))
            {
                values.CopyTo(column, range.First - _paths.First);
            }

            _missingPaths -= range.Count;
            if (_missingPaths > 0)
            {
                return null;
            }

            _columns = null;
        }

        return Request is { Block: null, ValuesFrom: null }
            ? CaseSimulator.Evaluate(_campaign, Request, columns)
            : new CellResult(Cell: 0, [], Error: null) { PathValues = columns };
    }
}
