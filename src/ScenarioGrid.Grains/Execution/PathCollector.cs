using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Execution;

/// <summary>The values of the paths of finished cells, on their way to the job store. It is not thread-safe.</summary>
internal sealed class PathCollector : IPathValueCache
{
    private readonly Dictionary<long, IReadOnlyList<StressCasePaths>> _cells = [];

    public bool HasRoom => true;

    public IReadOnlyList<StressCasePaths> Read(long cell) => [];

    public void Write(long cell, IReadOnlyList<StressCasePaths> cases) => _cells[cell] = cases;

    /// <summary>Removes and serialises the values behind a result. A result with an error has none.</summary>
    public byte[] Take(CellResult result) => _cells.Remove(result.Cell, out var cases)
        ? SweptPathFormat.Write(cases, ShardRecord.ComputeHash(result))
        : [];
}
