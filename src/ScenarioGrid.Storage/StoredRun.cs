using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Storage;

/// <summary>The analysis of a run that is stored in a folder.</summary>
/// <remarks>For a large run, use <see cref="LargeRunSummary"/> instead.</remarks>
public static class StoredRun
{
    /// <summary>Analyses the results that a run has so far.</summary>
    /// <param name="folder">The run.</param>
    /// <param name="withSeries">
    /// True to simulate the <see cref="DiagnosticReruns"/> here if the evidence lacks them, as that of an unfinished
    /// run does. They do not affect the assessment, and are never simulated for a cluster's campaign.
    /// </param>
    public static RunOutcome Analyse(RunFolder folder, bool withSeries) =>
        AddDetails(
            folder, Assess(folder, StoredDecision.GetState(folder)), withSeries && folder.Manifest.Cluster is null);

    /// <summary>Analyses a run that has just completed, before its manifest records that.</summary>
    /// <param name="folder">The run, with all its results.</param>
    /// <param name="disputedCells">The number of cells on which silos disagree.</param>
    public static RunOutcome AnalyseCompleted(RunFolder folder, long disputedCells)
    {
        var outcome = Assess(folder, StoredDecision.GetState(folder), isFinished: true, disputedCells);
        return AddDetails(folder, outcome, withSeries: true);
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
        };
    }

    private static RunOutcome AddDetails(RunFolder folder, RunOutcome outcome, bool withSeries)
    {
        var frontier = Frontier.Compute(outcome.Campaign, outcome.Grid, outcome.Results, outcome.Evidence);
        var runner = new LocalCaseRunner(folder.Campaign, new ParallelOptions());
        var reruns = outcome.Evidence.Reruns
            ?? (withSeries ? DiagnosticReruns.Run(outcome.Campaign, frontier, runner) : DiagnosticResults.None);
        return outcome with
        {
            Frontier = frontier,
            Series = reruns.Series,
            Feedback = reruns.Feedback,
            CostBenefits = reruns.CostBenefits,
            Service = reruns.Service,
            Map = StoredMap.Read(folder, outcome),
            ReverseStressNotes = RunNotes.Read(folder),
        };
    }
}
