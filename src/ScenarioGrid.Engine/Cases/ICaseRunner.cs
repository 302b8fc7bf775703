using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Cases;

/// <summary>An executor of batches of cases of one campaign, either in this process or on a cluster.</summary>
public interface ICaseRunner
{
    /// <summary>Simulates the cases, possibly in parallel, and returns their results in the same order.</summary>
    /// <returns>The results as <see cref="CaseSimulator.Run"/> computes them.</returns>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests);
}
