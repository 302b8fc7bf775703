using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Runs;

/// <summary>The analysis of a run's results and evidence, from which its record is written. It never simulates.
/// </summary>
public static class StoredRun
{
    /// <summary>Analyses the results that a run has so far.</summary>
    /// <exception cref="RunFolderException">The results or the evidence are damaged.</exception>
    public static RunOutcome Analyse(RunFolder folder) => Analyse(
        folder, StoredDecision.ReadOrPending(folder), folder.Manifest.IsFinished, folder.Manifest.DisputedCells);

    /// <summary>Analyses a run that has just completed, before its manifest records that.</summary>
    /// <param name="folder">The run, with all its results.</param>
    /// <param name="evidence">The evidence for them.</param>
    /// <param name="disputedCells">The number of cells on which silos disagree.</param>
    public static RunOutcome AnalyseCompleted(RunFolder folder, DecisionEvidence evidence, long disputedCells) =>
        Analyse(folder, evidence, isFinished: true, disputedCells);

    /// <summary>Combines a decision and its verdict with everything else that reports show, apart from the map.
    /// </summary>
    public static RunOutcome Complete(
        SweepDecision decision, DecisionEvidence evidence, RunAssessment assessment, Provenance provenance)
    {
        var state = decision.GetState(evidence);
        var reruns = state.Evidence.Reruns ?? DiagnosticResults.None;
        var frontier = decision.ComputeFrontier(state);
        return new RunOutcome(state.Campaign, state.Grid, state.Results, frontier, assessment, provenance)
        {
            Omitted = decision.Omitted,
            Evidence = state.Evidence,
            Series = reruns.Series,
            Feedback = reruns.Feedback,
            CostBenefits = reruns.CostBenefits,
            Service = reruns.Service,
        };
    }

    private static RunOutcome Analyse(RunFolder folder, DecisionEvidence evidence, bool isFinished, long disputedCells)
    {
        var (decision, resultHash, _) = folder.Digest;
        folder.CheckHash(resultHash);
        var manifest = folder.Manifest;
        var provenance = new Provenance(
            folder.Id, EngineVersion.Extract(manifest.Engine), manifest.InputHash, resultHash, manifest.Machine);
        var outcome = Complete(decision, evidence, decision.Assess(evidence, isFinished, disputedCells), provenance);
        return outcome with { Map = StoredMap.Read(folder, outcome) };
    }
}
