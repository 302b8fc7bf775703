using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Sweeps;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli;

/// <summary>The steps of a run, from the sweep to the stress map. Every command that completes a run uses them.
/// </summary>
/// <remarks>Each step reuses what the folder already contains, so the same steps resume and repair a run.</remarks>
/// <param name="run">The run, whose lock this process holds.</param>
/// <param name="sweep">The source of its results.</param>
/// <param name="screen">The display of its outcome.</param>
internal sealed class RunPipeline(RunFolder run, ISweep sweep, IRunScreen screen)
{
    /// <summary>The environment variable whose value 0 leaves the stress map out.</summary>
    public const string MapVariable = "SCENARIOGRID_MAP";

    /// <summary>The number of threads for the simulations that this process runs after the sweep.</summary>
    public int Workers { get; init; } = Environment.ProcessorCount;

    /// <summary>Completes the run as far as its sweep allows, and returns its status.</summary>
    public async Task<RunStatus> RunAsync(CancellationToken stop)
    {
        RunOutcome? outcome = null;
        try
        {
            // A cluster delivers the record with the results, and an embedded silo delivers the evidence.
            if (await sweep.RunAsync(stop) && run is { HasRecord: false, CanCompute: true })
            {
                var hash = await Cancellable.RunAsync(() => run.ResultHash, stop);
                var evidence = StoredDecision.Read(run, hash) ?? await DecideAsync(stop);
                outcome = await AssessAsync(evidence, stop);
                RunWriter.Write(run, outcome);
            }

            sweep.RecordEnd();
        }
        catch (Exception e) when (e is not (IOException or UnauthorizedAccessException))
        {
            sweep.RecordInterruption();
            throw;
        }
        finally
        {
            run.ReportKeptFiles(screen.Warn);
        }

        if (outcome is null && run.HasRecord)
        {
            await RunWriter.AddCellTableAsync(run, stop);
            run.ReportKeptFiles(screen.Warn);
        }

        await screen.ShowVerdictAsync(run, stop);
        if (run is { HasRecord: true, CanCompute: true } && screen.NeedsMap)
        {
            await screen.WaitForMapAsync(AddStressMapAsync(outcome, stop));
        }

        return run.Manifest.Status ?? RunStatus.Incomplete;
    }

    /// <summary>Returns true if a run that is shown on a screen gets the stress map that its campaign has by default.
    /// </summary>
    public static bool WantsMap(IRunScreen screen) =>
        screen.NeedsMap && Environment.GetEnvironmentVariable(MapVariable) != "0";

    /// <summary>Computes the map of the reported configuration if the run can have one, and adds it to the record.
    /// </summary>
    /// <returns>True if the run now has a map.</returns>
    public static async Task<bool> AddMapAsync(
        RunFolder folder, RunOutcome outcome, ParallelOptions options, Action<string> warn)
    {
        if (outcome.Assessment.IsUnreliable)
        {
            return false;
        }

        var state = folder.Digest.Decision.GetState(outcome.Evidence);
        var runner = new LocalCaseRunner(folder.Campaign, options)
        {
            Rate = folder.Manifest.GetSweepRate(), Store = UserCache.OpenSimulations(),
        };
        var map = await Task.Run(() => StressMapper.Compute(state, runner), options.CancellationToken);
        foreach (var message in map is null ? [] : RunWriter.WriteMap(folder, outcome with { Map = map }))
        {
            warn(message);
        }

        folder.ReportKeptFiles(warn);
        StoredMap.Save(folder, StoredMap.Write(map, outcome.Provenance.ResultHash));
        return map is not null;
    }

    /// <summary>Gathers the evidence in this process. Returns it as it is stored, so that readers see the same.
    /// </summary>
    private async Task<DecisionEvidence> DecideAsync(CancellationToken stop)
    {
        var store = run.KeepValues(sweep.Store);
        DecisionEvidence Gather()
        {
            var runner = new LocalCaseRunner(run.Campaign, CreateOptions(stop))
            {
                CountPathTicks = run.Work.Add,
                Rate = run.Manifest.GetSweepRate(),
                Store = store,
            };
            var cases = new FolderCaseRunner(run, runner);
            return run.Digest.Decision.GatherEvidence(cases, cell => run.Find(cell)!, forReport: true, stop);
        }

        var evidence = await Cancellable.RunAsync(Gather, stop);
        var hash = run.ResultHash;
        StoredDecision.Save(run, DecisionFormat.Write(evidence, hash));
        return StoredDecision.Read(run, hash)!;
    }

    private Task<RunOutcome> AssessAsync(DecisionEvidence evidence, CancellationToken stop)
    {
        run.Work.Begin(WorkMeter.Report);
        return Cancellable.RunAsync(() => StoredRun.AnalyseCompleted(run, evidence, sweep.DisputedCells), stop);
    }

    /// <summary>Adds the stress map. An interruption or a fault only leaves it out, because the verdict stands.
    /// </summary>
    /// <param name="outcome">The outcome of the run, or null if a cluster has decided it.</param>
    /// <param name="stop">Cancels the map.</param>
    private async Task AddStressMapAsync(RunOutcome? outcome, CancellationToken stop)
    {
        try
        {
            // A cluster delivers the map with the evidence.
            if (WantsMap(screen) && StressMapper.IsDefaultFor(run.Campaign) && !StoredMap.IsSettled(run))
            {
                outcome ??= await Cancellable.RunAsync(() => StoredRun.Analyse(run), stop);
                await AddMapAsync(run, outcome, CreateOptions(stop), screen.Warn);
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The report without a map is already written.
        }
        catch (Exception e) when (e is not (IOException or UnauthorizedAccessException))
        {
            screen.Warn($"the stress map could not be computed, which does not affect the verdict: {e.Message}");
        }
    }

    private ParallelOptions CreateOptions(CancellationToken stop) =>
        new() { MaxDegreeOfParallelism = Workers, CancellationToken = stop };
}
