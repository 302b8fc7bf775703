using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Sharing;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Cases;

/// <summary>Simulates cases on the thread pool of this process.</summary>
/// <param name="campaign">The campaign.</param>
/// <param name="options">The number of workers and the cancellation token.</param>
public sealed class LocalCaseRunner(Campaign campaign, ParallelOptions options) : ICaseRunner
{
    /// <summary>The store through which cases share identical work, or null to compute everything.</summary>
    public RecordingStore? Recordings { get; init; } = RecordingStore.Shared;

    /// <inheritdoc/>
    public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests)
    {
        var results = new CellResult[requests.Count];
        Parallel.For(0, requests.Count, options, index =>
        {
            var runner = CaseSimulator.CreateRunner(campaign, requests[index], Recordings);
            results[index] = runner.RunToEnd(options.CancellationToken)[0];
        });
        return results;
    }
}
