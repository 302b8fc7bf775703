using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Runs;

/// <summary>The analysis of a run that is stored in a folder. It never simulates.</summary>
/// <remarks>For a large run, use <see cref="LargeRunSummary"/> instead.</remarks>
public static class StoredRun
{
    /// <summary>Analyses the results that a run has so far.</summary>
    public static RunOutcome Analyse(RunFolder folder) =>
        AddDetails(folder, Assess(folder, StoredDecision.GetState(folder)));

    /// <summary>Analyses a run that has just completed, before its manifest records that.</summary>
    /// <param name="folder">The run, with all its results.</param>
    /// <param name="evidence">The evidence for them.</param>
    /// <param name="disputedCells">The number of cells on which silos disagree.</param>
    public static RunOutcome AnalyseCompleted(RunFolder folder, DecisionEvidence evidence, long disputedCells)
    {
        var state = new DecisionState(folder.Campaign, folder.Results, evidence);
        return AddDetails(folder, Assess(folder, state, isFinished: true, disputedCells));
    }

    /// <summary>Returns the verdict and the recommendation, without the Pareto frontier or any diagnostics.</summary>
    /// <param name="folder">The run.</param>
    /// <param name="state">Its results and evidence, from <see cref="StoredDecision.GetState"/>.</param>
    public static RunOutcome Assess(RunFolder folder, DecisionState state) =>
        Assess(folder, state, folder.Manifest.IsFinished, folder.Manifest.DisputedCells);

    private static RunOutcome Assess(RunFolder folder, DecisionState state, bool isFinished, long disputedCells)
    {
        var assessment = SweepDecision.Create(folder.Campaign, state.SweepResults)
            .Assess(state.Evidence, isFinished, disputedCells);
        var manifest = folder.Manifest;
        var resultHash = CellResult.Hash(state.SweepResults);
        var provenance = new Provenance(
            folder.Id, EngineVersion.Extract(manifest.Engine), manifest.InputHash, resultHash, manifest.Machine);
        return new RunOutcome(state.Campaign, state.Grid, state.Results, state.Frontier, assessment, provenance)
        {
            Evidence = state.Evidence,
            HasLostEvidence = isFinished && state.Evidence.IsPending,
        };
    }

    private static RunOutcome AddDetails(RunFolder folder, RunOutcome outcome)
    {
        var frontier = Frontier.Compute(outcome.Campaign, outcome.Grid, outcome.Results, outcome.Evidence);
        var reruns = outcome.Evidence.Reruns ?? DiagnosticResults.None;
        return outcome with
        {
            Frontier = frontier,
            Series = reruns.Series,
            Feedback = reruns.Feedback,
            CostBenefits = reruns.CostBenefits,
            Service = reruns.Service,
            Map = StoredMap.Read(folder, outcome),
        };
    }
}
