using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Reporting;

/// <summary>
/// The operations on a run that is stored in a folder: simulating its cells, analysing the results and writing the
/// reports.
/// </summary>
public static class StoredRun
{
    /// <summary>Simulates the cells that have no result yet.</summary>
    /// <param name="folder">The run, with the results of any earlier attempts.</param>
    /// <param name="cells">Simulates cells, in this process or on a cluster.</param>
    /// <param name="progress">Receives progress updates.</param>
    /// <param name="stop">Cancels the simulation. Results that have arrived are kept.</param>
    public static Task RunMissingCellsAsync(
        RunFolder folder, ICellSource cells, Action<RunProgress> progress, CancellationToken stop)
    {
        return cells.RunAsync(CreatePlan(folder), folder.Results, folder.Add, progress, stop);
    }

    /// <summary>Analyses a run that has all its results, and writes its reports.</summary>
    /// <param name="folder">The run.</param>
    /// <param name="disputedCells">The number of disputed cells, or null to use the number in the manifest.</param>
    public static RunOutcome WriteReports(RunFolder folder, long? disputedCells = null) =>
        WriteReports(folder, disputedCells, new ParallelOptions());

    /// <summary>Analyses a run that has all its results, and writes its reports.</summary>
    /// <param name="folder">The run.</param>
    /// <param name="disputedCells">The number of disputed cells, or null to use the number in the manifest.</param>
    /// <param name="options">The workers for the simulation with passive borrowers, which uses all paths.</param>
    public static RunOutcome WriteReports(RunFolder folder, long? disputedCells, ParallelOptions options)
    {
        var outcome = Analyse(folder, withSeries: true, options);
        outcome = outcome with { IsInProgress = false, DisputedCells = disputedCells ?? outcome.DisputedCells };
        RunWriter.Write(folder, outcome);
        return outcome;
    }

    /// <summary>Analyses the results of a run. The evidence is gathered now unless the run has stored it.
    /// </summary>
    /// <param name="folder">The run. For a large run, use <see cref="LargeRunSummary"/> instead.</param>
    /// <param name="withSeries">
    /// True to simulate a few cells again for their time series. The effect of the liquidation feedback loop and the
    /// results with passive borrowers are then simulated too, unless the run has stored them.
    /// </param>
    /// <param name="options">The workers for the simulation with passive borrowers, or null for the defaults.</param>
    public static RunOutcome Analyse(RunFolder folder, bool withSeries, ParallelOptions? options = null)
    {
        var state = StoredDecision.GetState(folder);
        var plan = new ScenarioPlan(state.Campaign, folder.Manifest.BlockPaths);
        var results = state.Results;
        var frontier = Frontier.Compute(state.Campaign, plan.Cells, results, state.Evidence.AttackCases);
        var feedbackCells = DiagnosticReruns.SelectFeedbackCells(state.Campaign, frontier);
        var storedFeedback = FeedbackTable.Read(folder, feedbackCells);
        var missingFeedback = storedFeedback is null ? feedbackCells : [];
        var reruns = withSeries ? DiagnosticReruns.Run(plan, frontier, missingFeedback) : DiagnosticResults.None;
        var provenance = new Provenance(
            folder.Id, EngineVersion.Extract(folder.Manifest.Engine), folder.Manifest.InputHash,
            folder.ResultHash, folder.Manifest.Machine);
        return new RunOutcome(state.Campaign, plan.Cells, results, frontier, reruns.Series, provenance)
        {
            Feedback = storedFeedback ?? reruns.Feedback,
            Passive = ComparePassive(folder, plan, state, withSeries, options),
            Evidence = state.Evidence,
            CostBenefits = reruns.CostBenefits,
            ReverseStressNotes = RunNotes.Read(folder),
            IsInProgress = !folder.Manifest.IsFinished,
            DisputedCells = folder.Manifest.DisputedCells,
            Service = reruns.Service,
        };
    }

    /// <summary>Returns the results with passive borrowers of the cells that have uncalibrated behaviour.</summary>
    private static PassiveComparison[] ComparePassive(
        RunFolder folder, ScenarioPlan plan, DecisionState state, bool maySimulate, ParallelOptions? options)
    {
        var context = new AssessmentContext(plan.Campaign, plan.Cells, state.Frontier, state.Results);
        PassiveComparison? Compare(EvaluatedCell cell)
        {
            var excluded = state.Evidence.ExcludedAttacks;
            var original = context.Results[cell.Index];
            var result = PassiveResults.Read(folder, cell.Index)
                ?? (maySimulate ? PassiveBorrowers.Simulate(plan, cell, original, excluded, options) : null);
            return result is null ? null : PassiveComparison.Create(plan.Campaign, plan.Cells, cell, result);
        }

        var cells = context.AssessedCells
            .Where(cell => PassiveBorrowers.FindUncalibrated(plan.Campaign, cell.Settings).Count > 0);
        return [.. cells.Select(Compare).OfType<PassiveComparison>()];
    }

    private static ScenarioPlan CreatePlan(RunFolder folder) => new(folder.Campaign, folder.Manifest.BlockPaths);
}
