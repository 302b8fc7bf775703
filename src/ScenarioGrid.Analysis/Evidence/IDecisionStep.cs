using ScenarioGrid.Engine.Cases;

namespace ScenarioGrid.Analysis.Evidence;

/// <summary>One kind of simulation that a decision may need after the sweep.</summary>
internal interface IDecisionStep
{
    /// <summary>The name that the status of a run shows.</summary>
    string Name { get; }

    /// <summary>Gathers evidence that the present recommendation lacks.</summary>
    /// <remarks>A step must bound its own work, so that it returns null after a finite number of calls.</remarks>
    /// <returns>All evidence including the new part, or null if the step has nothing to add.</returns>
    DecisionEvidence? Advance(DecisionState state, ICaseRunner runner);
}
