using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Runs;

/// <summary>The analysis of a run that is stored in a folder. It never simulates.</summary>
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
        var state = folder.Digest.Decision.GetState(evidence);
        return AddDetails(folder, Assess(folder, state, isFinished: true, disputedCells));
    }

    /// <summary>Returns the verdict and the recommendation, without the Pareto frontier or any diagnostics.</summary>
    /// <param name="folder">The run.</param>
    /// <param name="state">Its results and evidence, from <see cref="StoredDecision.GetState"/>.</param>
    public static RunOutcome Assess(RunFolder folder, DecisionState state) =>
        Assess(folder, state, folder.Manifest.IsFinished, folder.Manifest.DisputedCells);

    private static RunOutcome Assess(RunFolder folder, DecisionState state, bool isFinished, long disputedCells)
    {
        var resultHash = folder.ResultHash;
        folder.CheckHash(resultHash);
        var assessment = folder.Digest.Decision.Assess(state.Evidence, isFinished, disputedCells);
        var manifest = folder.Manifest;
        var provenance = new Provenance(
            folder.Id, EngineVersion.Extract(manifest.Engine), manifest.InputHash, resultHash, manifest.Machine);
        return new RunOutcome(state.Campaign, state.Grid, state.Results, state.Frontier, assessment, provenance)
        {
            AllResults = assessment.Counts.Omitted == 0 || folder.IsInMemory
                ? state.Results
                : new FinalResults(folder, state.Evidence).Read(),
            Evidence = state.Evidence,
            HasLostEvidence = isFinished && state.Evidence.IsPending,
        };
    }

    private static RunOutcome AddDetails(RunFolder folder, RunOutcome outcome)
    {
        var frontier = folder.Digest.Decision.ComputeFrontier(folder.Digest.Decision.GetState(outcome.Evidence));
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
