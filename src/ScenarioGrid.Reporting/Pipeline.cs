using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Reporting;

/// <summary>The whole line: campaign, cells, scenarios, instances, measures, frontier, report.</summary>
public static class Pipeline
{
    /// <summary>Runs what is missing of a campaign.</summary>
    /// <param name="folder">Keeps campaign and results; knows what an earlier attempt left.</param>
    /// <param name="cells">Runs cells: the grid in this process, or a cluster.</param>
    /// <param name="progress">Receives how far the campaign is.</param>
    /// <param name="stop">Stops; what has arrived is kept.</param>
    public static Task RunAsync(
        RunFolder folder, ICellSource cells, Action<RunProgress> progress, CancellationToken stop)
    {
        var plan = PlanOf(folder);                                                   // Campaigns, Cells
        return cells.RunAsync(
            plan, folder.Results, folder.Add, progress, stop);          // Scenarios, Instances, Measures
    }

    /// <summary>Writes the report of a run whose results are there.</summary>
    /// <param name="folder">The run.</param>
    /// <param name="doubtful">Cells on which silos disagree, where the folder does not know it yet.</param>
    public static RunOutcome Finish(RunFolder folder, long? doubtful = null)
    {
        var outcome = Outcome(folder, withSeries: true);                             // Frontiers
        outcome = outcome with { IsGrowing = false, Doubtful = doubtful ?? outcome.Doubtful };
        RunWriter.Write(folder, outcome);                                            // Reports
        return outcome;
    }

    /// <summary>What the results of a run come to.</summary>
    /// <param name="folder">The run; not a large one, see <see cref="LargeRunSummary"/>.</param>
    /// <param name="withSeries">True to run a few cells again: for their paths over time, and for what loops add unless
    /// the run has kept it.</param>
    public static RunOutcome Outcome(RunFolder folder, bool withSeries)
    {
        var plan = PlanOf(folder);
        var results = folder.Results;
        var frontier = Frontier.Compute(folder.Campaign, plan.Cells, results);
        var looped = DiagnosticReruns.Looped(folder.Campaign, frontier);
        var kept = FeedbackTable.Read(folder, looped);
        var (series, loops, ledgers, service) = withSeries
            ? DiagnosticReruns.Of(plan, frontier, kept is null ? looped : []) : ([], [], [], null);
        var provenance = new Provenance(
            folder.Id, folder.Manifest.Engine, folder.Manifest.InputHash,
            CellResult.Hash(results), folder.Manifest.Machine);
        return new RunOutcome(folder.Campaign, plan.Cells, results, frontier, series, provenance)
        {
            Loops = kept ?? loops,
            Ledgers = ledgers,
            Breaking = RunNotes.Read(folder),
            IsGrowing = !folder.Manifest.IsFinished,
            Doubtful = folder.Manifest.Doubtful,
            Service = service,
        };
    }

    private static ScenarioPlan PlanOf(RunFolder folder) => new(folder.Campaign, folder.Manifest.BlockPaths);
}
