using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Cases;

/// <summary>The time series and final values on the paths of one case.</summary>
/// <param name="Values">The values over time, indexed by requested series, time point and path.</param>
/// <param name="FinalValues">
/// The final values, indexed by measure of the campaign and path. Only the requested measures have any.
/// </param>
/// <param name="Error">The first fault of the simulation, or null. After a fault, there are no values.</param>
public sealed record CellPaths(double[][][] Values, double[][] FinalValues, string? Error)
{
    /// <summary>Returns the time points of a series, in seconds from the start.</summary>
    public static double[] GetSeconds(TimeGrid grid) => [.. BlockRequest.SelectTicks(grid).Select(t => grid[t].End)];

    /// <summary>Divides cases into independent blocks, simulates them in one batch and joins their values.</summary>
    /// <param name="cases">The cases with all their paths. Each has a <see cref="CaseRequest.Block"/>.</param>
    /// <param name="blockPaths">The number of paths of a block, a multiple of 8. It does not affect the values.</param>
    /// <param name="runner">The executor of cases.</param>
    public static CellPaths[] Simulate(IReadOnlyList<CaseRequest> cases, int blockPaths, ICaseRunner runner)
    {
        CaseRequest[][] blocks = [.. cases.Select(request => Divide(request, blockPaths).ToArray())];
        var results = new Queue<CellResult>(cases.Count == 0 ? [] : runner.Run([.. blocks.SelectMany(b => b)]));
        return [.. cases.Zip(blocks, (whole, parts) => Join(whole.Block!, [.. parts.Select(_ => results.Dequeue())]))];
    }

    private static IEnumerable<CaseRequest> Divide(CaseRequest request, int blockPaths) =>
        Enumerable.Range(0, request.Paths).Chunk(blockPaths).Select(paths =>
            request with { Paths = paths.Length, Block = request.Block! with { FirstPath = paths[0] } });

    private static CellPaths Join(BlockRequest request, CellResult[] blocks)
    {
        if (Array.Find(blocks, block => block.Error is not null) is { } failed)
        {
            return new CellPaths([], [], failed.Error);
        }

        double[] JoinColumn(int column) => column < 0 ? [] : [.. blocks.SelectMany(block => block.PathValues[column])];

        var measures = request.Measures;
        var finalValues = Enumerable.Range(0, measures.Append(-1).Max() + 1)
            .Select(measure => JoinColumn(Array.IndexOf(measures, measure)));
        var points = Enumerable.Range(0, blocks[0].PathValues.Count).Skip(measures.Length).Select(JoinColumn).ToArray();
        var series = points.Length == 0 ? [] : points.Chunk(points.Length / request.Series.Length);
        return new CellPaths([.. series], [.. finalValues], Error: null);
    }
}
