using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis;

/// <summary>The entry point for programs that use ScenarioGrid as a library.</summary>
/// <remarks>
/// A campaign runs in this process, on the thread pool, and writes no file. Its results are bit-for-bit those of
/// <c>scenariogrid run</c>. All results are kept in memory, so use the command line for millions of cells.
/// </remarks>
/// <example>
/// <code>
/// var campaign = CampaignLoader.Load("oracle-window.yaml", BuiltInComponents.Catalog);
/// var result = await CampaignRunner.RunAsync(campaign);
/// var badDebt = result.GetEstimate(cell: 0, "vaults.badDebt.es99");
/// </code>
/// </example>
public static class CampaignRunner
{
    /// <summary>Runs every cell of a campaign, analyses the results and checks the recommendation.</summary>
    /// <remarks>
    /// A cell that cannot be computed does not cause an exception. Its result contains the error, and the status of the
    /// run is <see cref="RunStatus.Incomplete"/>.
    /// </remarks>
    /// <param name="campaign">The campaign, usually from <see cref="Engine.Loading.CampaignLoader"/>.</param>
    /// <param name="options">The options, or null for the defaults.</param>
    /// <param name="progress">Receives the progress several times per second, one call at a time.</param>
    /// <param name="cancellationToken">Cancels the run.</param>
    /// <exception cref="ArgumentException">An option is out of range.</exception>
    /// <exception cref="InsufficientMemoryException">The workers need more memory than is available.</exception>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    public static async Task<CampaignResult> RunAsync(
        Campaign campaign, CampaignRunOptions? options = null, IProgress<RunProgress>? progress = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        options ??= new CampaignRunOptions();
        Validate(options);

        var plan = new ScenarioPlan(campaign, options.BlockPaths);
        var workers = (int)Math.Min(options.Workers, plan.Cells.Count);
        if (WorkerMemory.CheckBudget(plan, WorkerMemory.GetBudget(workers)) is { } shortage)
        {
            throw new InsufficientMemoryException(shortage);
        }

        if (workers < options.Workers)
        {
            workers += (int)Math.Min(options.Workers - workers, WorkerMemory.CountSpareWorkers(plan, workers));
        }

        var counter = new ProgressCounter(plan.Cells.Count, progress);
        var sweep = new LocalWorkers(plan, workers, counter.Add);
        var results = await sweep.RunAsync(cancellationToken).ConfigureAwait(false);
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = workers, CancellationToken = cancellationToken };
        var decision = SweepDecision.Create(campaign, results);
        var cases = new LocalCaseRunner(campaign, parallel)
        {
            Rate = sweep.Rate, Store = SimulationStore.CreateInMemory(),
        };
        var evidence = decision.GatherEvidence(cases, cell => results[cell], forReport: false, cancellationToken);
        return new CampaignResult(decision, evidence, CellResult.Hash(results), swept: results);
    }

    private static void Validate(CampaignRunOptions options)
    {
        if (options.Workers < 1)
        {
            throw new ArgumentException("Workers must be at least 1.", nameof(options));
        }

        if (!ScenarioPlan.IsValidBlockSize(options.BlockPaths))
        {
            throw new ArgumentException($"BlockPaths must be {ScenarioPlan.BlockSizeRule}.", nameof(options));
        }
    }

    /// <summary>The progress of one run, to which all workers add.</summary>
    private sealed class ProgressCounter(long cells, IProgress<RunProgress>? progress)
    {
        private readonly Lock _lock = new();
        private RunProgress _total = new(cells, Done: 0, Failed: 0, PathTicks: 0);

        public void Add(IReadOnlyList<CellResult> finished, long pathTicks)
        {
            lock (_lock)
            {
                _total = _total with
                {
                    Done = _total.Done + finished.Count,
                    Failed = _total.Failed + finished.Count(result => result.Error is not null),
                    PathTicks = _total.PathTicks + pathTicks,
                };
                progress?.Report(_total);
            }
        }
    }
}
