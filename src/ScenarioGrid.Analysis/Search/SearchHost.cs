using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Search;

/// <summary>The workers of a search, in this process or on a cluster. They simulate its cells as cases.</summary>
/// <remarks>The methods block until their results have arrived, so a search needs a thread of its own.</remarks>
/// <param name="rate">The measured speed of the tasks, which the runners must share.</param>
/// <param name="stop">Cancels the search.</param>
public abstract class SearchHost(WorkRate rate, CancellationToken stop)
{
    /// <summary>The step to which the work of the rounds is attributed.</summary>
    public const string Step = "search";

    /// <summary>The largest round whose cells are divided. Each of them needs a thread.</summary>
    private const int MaxDividedCells = 128;

    /// <summary>The memory for the values of the divided cells of a round.</summary>
    private const long MaxDividedBytes = 128L << 20;

    /// <summary>The time of one instance for one tick of one path until it is measured (assumed).</summary>
    private const double AssumedStepSeconds = 3e-7;

    /// <summary>The receiver of the search's events, or null.</summary>
    public ISearchLog? Log { get; init; }

    /// <summary>The choice of the cells and cases to divide.</summary>
    public DivisionPolicy Policy { get; init; } = DivisionPolicy.Default;

    /// <summary>Is cancelled when the search must stop.</summary>
    public CancellationToken Stop => stop;

    /// <summary>The number of tasks that can run at the same time. No result depends on it.</summary>
    protected abstract int Workers { get; }

    /// <summary>The measured speed of the tasks.</summary>
    protected WorkRate Rate => rate;

    /// <summary>Creates a runner for the cases of the searched campaign, or of one that was derived from it.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="runners">The number of runners that use the workers at the same time.</param>
    public abstract ICaseRunner CreateRunner(Campaign campaign, int runners = 1);

    /// <summary>Runs a round, as a <see cref="RoundRunner"/>. The task is complete when it is returned.</summary>
    public Task<IReadOnlyList<CellResult>> RunRoundAsync(
        Campaign campaign, IReadOnlyList<long> cells, SearchPhase phase)
    {
        stop.ThrowIfCancellationRequested();
        Log?.BeginRound(phase, campaign, cells.Count);
        if (rate.SecondsPerPathTick == 0)
        {
            rate.Add(AssumedStepSeconds * campaign.Instances.Count * campaign.NamedCases.Count, pathTicks: 1);
        }

        CaseRequest[] requests = [.. cells.Select(cell => CaseRequest.ForCell(campaign, cell))];
        var computed = KeepDivision(campaign, requests[0], IsWorthDividing(campaign, requests))
            ? RunDivided(campaign, cells)
            : RunWhole(campaign, requests, phase);
        IReadOnlyList<CellResult> results = [.. computed.Zip(cells, (result, cell) => result with { Cell = cell })];
        Log?.EndRound(phase, results);
        return Task.FromResult(results);
    }

    /// <summary>Simulates each cell of a round as one task.</summary>
    protected abstract IReadOnlyList<CellResult> RunWhole(
        Campaign campaign, IReadOnlyList<CaseRequest> cells, SearchPhase phase);

    /// <summary>Returns whether to divide a round. A host that stores its tasks must repeat its first choice.</summary>
    protected virtual bool KeepDivision(Campaign campaign, CaseRequest firstCell, bool isDivided) => isDivided;

    private bool IsWorthDividing(Campaign campaign, CaseRequest[] cells)
    {
        var valueBytes = (long)cells.Length * campaign.Paths * campaign.Measures.Count * sizeof(double);
        var cellSeconds = rate.SecondsPerPathTick * cells[0].Paths * campaign.Ticks;
        return cells.Length <= Math.Min(Workers / 2, MaxDividedCells) && valueBytes <= MaxDividedBytes
            && cellSeconds > Policy.MinSeconds;
    }

    private CellResult[] RunDivided(Campaign campaign, IReadOnlyList<long> cells)
    {
        var plan = new ScenarioPlan(campaign);
        Task<CellResult> StartAsync(long cell)
        {
            var runner = CreateRunner(campaign, cells.Count);
            runner.BeginStep(Step);
            return Task.Factory.StartNew(
                () => DividedCell.Run(plan, cell, runner), stop, TaskCreationOptions.LongRunning,
                TaskScheduler.Default);
        }

        return Task.WhenAll(cells.Select(StartAsync)).GetAwaiter().GetResult();
    }
}
