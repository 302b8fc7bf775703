using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Cases;

/// <summary>Simulates cases on the thread pool of this process.</summary>
/// <param name="campaign">The campaign.</param>
/// <param name="options">The number of workers and the cancellation token.</param>
public sealed class LocalCaseRunner(Campaign campaign, ParallelOptions options) : ICaseRunner
{
    /// <inheritdoc/>
    public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests)
    {
        var results = new CellResult[requests.Count];
        Parallel.For(0, requests.Count, options, index =>
            results[index] = CaseSimulator.Run(campaign, requests[index], options.CancellationToken));
        return results;
    }
}
