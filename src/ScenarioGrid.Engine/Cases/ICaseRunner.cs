using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Cases;

/// <summary>An executor of batches of cases of one campaign, either in this process or on a cluster.</summary>
public interface ICaseRunner
{
    /// <summary>The number of tasks that can run at the same time. No result may depend on it.</summary>
    int Workers => 1;

    /// <summary>The measured speed of its tasks, or 0 if it is unknown. No result may depend on it.</summary>
    double SecondsPerPathTick => 0;

    /// <summary>Simulates the cases, possibly in parallel, and returns their results in the same order.</summary>
    /// <returns>The results as <see cref="CaseSimulator.Run"/> computes them.</returns>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    /// <exception cref="QuarantinedCaseException">A case has crashed or stalled the workers of a cluster.</exception>
    IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests);

    /// <summary>Returns a guess for the caller to start and dispose of, or null if workers are too few to idle.
    /// </summary>
    Guess? CreateGuess() => null;

    /// <summary>Receives the name of the step to which the following batches belong, such as "time step".</summary>
    void BeginStep(string name)
    {
    }

    /// <summary>Receives the function that returns what remains of a decision. Any thread may call that.</summary>
    void Follow(Func<Outlook?> getOutlook)
    {
    }
}
