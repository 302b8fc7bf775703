using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Cases;

/// <summary>A runner whose workers would idle unless expensive cases were divided into ranges of paths.</summary>
/// <remarks>A range is an ordinary request. The results do not depend on the division.</remarks>
/// <param name="campaign">The campaign.</param>
public abstract class DividingRunner(Campaign campaign) : ICaseRunner
{
    /// <summary>The choice of the cases to divide.</summary>
    public DivisionPolicy Policy { get; init; } = DivisionPolicy.Default;

    /// <summary>The measured speed of the tasks. Nothing is divided before the first measurement.</summary>
    public WorkRate Rate { get; init; } = new();

    /// <inheritdoc/>
    public abstract int Workers { get; }

    /// <inheritdoc/>
    public double SecondsPerPathTick => Rate.SecondsPerPathTick;

    /// <summary>The campaign.</summary>
    protected Campaign Campaign => campaign;

    /// <inheritdoc/>
    public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests)
    {
        var results = new CellResult[requests.Count];
        DividedCase[] cases = [.. requests.Select(request => new DividedCase(campaign, request))];
        var tasks = PutContinuationsFirst(ListTasks(cases));
        Simulate(tasks.ConvertAll(task => task.Request), (index, result) =>
        {
            var (position, range, _) = tasks[index];
            if ((range is null ? result : cases[position].Add(range.Value, result)) is { } whole)
            {
                results[position] = whole;
            }
        });

        // The fault that is found first depends on the size of a block, so the whole case must name it.
        var failed = Enumerable.Range(0, cases.Length).Where(position => cases[position].HasFailed).ToList();
        Simulate(failed.ConvertAll(position => requests[position]), (index, result) => results[failed[index]] = result);
        return results;
    }

    /// <inheritdoc/>
    public virtual Guess? CreateGuess() => null;

    /// <inheritdoc/>
    public virtual void BeginStep(string name)
    {
    }

    /// <inheritdoc/>
    public virtual void Follow(Func<Outlook?> getOutlook)
    {
    }

    /// <summary>Simulates each request as one task, and adds its duration to the <see cref="Rate"/>.</summary>
    /// <param name="tasks">The requests. There may be none.</param>
    /// <param name="report">Receives the position and the result of each once, on any thread, before the return.
    /// </param>
    protected abstract void Simulate(IReadOnlyList<CaseRequest> tasks, Action<int, CellResult> report);

    /// <summary>Returns the range size to use for a case. A runner that stores tasks must repeat its first choice.
    /// </summary>
    protected virtual int KeepDivision(CaseRequest request, int rangePaths) => rangePaths;

    /// <summary>Moves each case whose continuation is in the batch to the end, when a store probably has it.</summary>
    private static List<CaseTask> PutContinuationsFirst(List<CaseTask> tasks)
    {
        var shorter = tasks.ConvertAll(task => task.Request.FindShorterCase()?.ToJson());
        var continued = shorter.OfType<string>().ToHashSet();
        if (continued.Count == 0)
        {
            return tasks;
        }

        var own = tasks.ConvertAll(task => task.Request.Continuation is null ? task.Request.ToJson() : null);
        continued.IntersectWith(own.OfType<string>());
        bool IsPaired(string? request) => request is not null && continued.Contains(request);
        CaseTask Mark(CaseTask task, int position) => IsPaired(shorter[position])
            ? task with { Request = task.Request with { PrecedesShorterCase = true } }
            : task;
        return [.. tasks.Select(Mark).Index().OrderBy(task => IsPaired(own[task.Index])).Select(task => task.Item)];
    }

    private List<CaseTask> ListTasks(DividedCase[] cases)
    {
        var sizes = Array.ConvertAll(cases, divided => divided.Measure());
        var chosen = Policy.ChooseRangePaths(sizes, Workers, Rate.SecondsPerPathTick);
        var tasks = new List<CaseTask>();
        foreach (var (position, divided) in cases.Index())
        {
            var hasChoice = sizes[position].IsDivisible;
            var rangePaths = hasChoice ? KeepDivision(divided.Request, chosen[position]) : chosen[position];
            PathRange[] ranges = [.. sizes[position].Divide(rangePaths)];
            var known = (sizes[position] with { Paths = divided.KnownPaths }).Divide(sizes[position].MaxRangePaths);
            tasks.AddRange(ranges.Length > 1
                ? ranges.Concat(known).Select(range => new CaseTask(position, range, divided.CreateRequest(range)))
                : [new CaseTask(position, Range: null, divided.Request)]);
        }

        return tasks;
    }

    /// <summary>A range of the case at a position of the batch, or the whole case if the range is null.</summary>
    private sealed record CaseTask(int Position, PathRange? Range, CaseRequest Request);
}
