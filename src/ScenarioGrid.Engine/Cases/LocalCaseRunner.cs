using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Sharing;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Cases;

/// <summary>Simulates cases on the thread pool of this process. Spare workers take blocks of large cases.</summary>
/// <param name="campaign">The campaign.</param>
/// <param name="options">The number of workers and the cancellation token.</param>
public sealed class LocalCaseRunner(Campaign campaign, ParallelOptions options) : ICaseRunner
{
    /// <summary>The store through which cases share identical work, or null to compute everything.</summary>
    public RecordingStore? Recordings { get; init; } = RecordingStore.Shared;

    /// <summary>The counter of the simulated path-ticks, or null.</summary>
    public WorkMeter? Work { get; init; }

    /// <inheritdoc/>
    public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests) => Run(requests, (_, _) => { });

    /// <inheritdoc/>
    public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests, Action<int, CellResult> report) =>
        LocalWorkers.Run(
            requests.Count, index => CaseSimulator.CreatePlan(campaign, requests[index]), Recordings, options, report,
            Work);
}
