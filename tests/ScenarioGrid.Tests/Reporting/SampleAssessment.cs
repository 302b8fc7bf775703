using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Tests.Analysis;

namespace ScenarioGrid.Tests.Reporting;

/// <summary>The assessment of outcomes that tests construct or modify by hand.</summary>
internal static class SampleAssessment
{
    public static RunOutcome CreateOutcome(
        Campaign campaign, IReadOnlyList<CellResult> results, DecisionEvidence? evidence = null)
    {
        var state = new DecisionState(campaign, results, evidence ?? DecisionEvidence.None);
        var frontier = Frontier.Compute(state.Campaign, state.Grid, state.Results, state.Evidence);
        var assessment = AssumedChecks.Assess(state);
        var provenance = new Provenance($"{campaign.Name}-01", "", "", "", "");
        return new RunOutcome(state.Campaign, state.Grid, state.Results, frontier, assessment, provenance)
        {
            Evidence = state.Evidence,
        };
    }

    /// <summary>Returns an outcome whose assessment reflects the changes that a test has made to it.</summary>
    public static RunOutcome Reassess(this RunOutcome outcome, bool isFinished = true, long disputedCells = 0)
    {
        var state = new DecisionState(outcome.Campaign, outcome.Results, outcome.Evidence)
        {
            Frontier = outcome.Frontier,
        };
        return outcome with { Assessment = AssumedChecks.Assess(state, isFinished, disputedCells) };
    }
}
