using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Analysis.Refinement;

/// <summary>A swept campaign to which decision steps are applied. It records their requests.</summary>
internal sealed class StepRig(Campaign campaign) : ICaseRunner
{
    public DecisionState Swept { get; } =
        new(campaign, CellRunner.Run(new ScenarioPlan(campaign)), DecisionEvidence.None);

    public List<CaseRequest> Requests { get; } = [];

    /// <summary>The number of batches with any request. Each is a round trip to a cluster.</summary>
    public int Batches { get; private set; }

    /// <summary>The error that every request returns, or null to simulate.</summary>
    public string? Error { get; init; }

    public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests)
    {
        Requests.AddRange(requests);
        Batches += requests.Count > 0 ? 1 : 0;
        return [.. requests.Select(r => Error is null ? CaseSimulator.Run(campaign, r) : new CellResult(0, [], Error))];
    }

    /// <summary>Applies the steps until none adds anything.</summary>
    public DecisionState Apply(params IDecisionStep[] steps)
    {
        var state = Swept;
        while (steps.Select(step => step.Advance(state, this)).FirstOrDefault(next => next is not null) is { } evidence)
        {
            state = state.With(evidence);
        }

        return state;
    }
}
