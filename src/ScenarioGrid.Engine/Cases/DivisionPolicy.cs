using System.Numerics;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Cases;

/// <summary>The choice of the cells and cases that are divided among workers. It never affects a result.</summary>
/// <remarks>
/// Every range has its own set-up, and narrow blocks are less efficient. One machine joins all ranges. A batch is
/// therefore divided only as far as that is expected to end it sooner.
/// </remarks>
/// <param name="MinSeconds">The duration below which a cell or a case stays whole.</param>
public sealed record DivisionPolicy(double MinSeconds)
{
    /// <summary>The paths whose time every block needs in addition to that of its own (measured on lenders).</summary>
    public const int OverheadPaths = 4;

    /// <summary>The number of cells that a coordinator joins at the same time even if they are large.</summary>
    public const int MinJoinedCells = 128;

    private const int BlockPaths = ScenarioPlan.DefaultBlockPaths;

    /// <summary>The set-up of a task as a share of <see cref="MinSeconds"/>. It is 15 to 30 ms.</summary>
    private const double SetUpShare = 0.1;

    /// <summary>The share of a batch's duration that a finer division must save (assumed).</summary>
    private const double MinGain = 0.1;

    /// <summary>The share of a cell beyond which too much work would be lost by dividing it (assumed).</summary>
    private const double MaxLostShare = 1.0 / 3;

    private const int MaxHalvings = 16;
    private const int MaxTasksPerWorker = 4;

    /// <summary>The path-ticks that take as long as the starts of a scenario in the join of one case.</summary>
    /// <remarks>A join needs up to two, and one took 300 path-ticks in a system of a thousand instances.</remarks>
    private const double JoinPathTicks = 600;

    /// <summary>The time in which a coordinator receives and evaluates one value (measured on a lender).</summary>
    private const double SecondsPerValue = 3e-7;

    /// <summary>The policy that divides work of 0.3 s or more.</summary>
    /// <remarks>Joins share their machine with workers, and part of their work is on a single thread.</remarks>
    public static DivisionPolicy Default { get; } =
        new(MinSeconds: 0.3) { JoinThreads = Math.Clamp(Environment.ProcessorCount / 2, 1, 8) };

    /// <summary>The number of joins that make progress at the same time. If it is infinite, they are free.</summary>
    public double JoinThreads { get; init; } = double.PositiveInfinity;

    /// <summary>Returns true if a cell should start again as a <see cref="DividedCell"/>.</summary>
    /// <param name="plan">The campaign's plan.</param>
    /// <param name="seconds">The duration of the cell's first time slice.</param>
    /// <param name="pathTicks">The work of that slice.</param>
    public bool IsExpensive(ScenarioPlan plan, double seconds, long pathTicks)
    {
        var campaign = plan.Campaign;
        var doneShare = pathTicks / CountPathTicks(campaign);
        var isDivisible = campaign.Paths > Vec.MaxWidth || campaign.StressCases.All.Count > 0;
        return isDivisible && doneShare is > 0 and < MaxLostShare && seconds / doneShare > MinSeconds;
    }

    /// <summary>Returns true if one machine joins all cells of a sweep sooner than a worker simulates one.</summary>
    /// <param name="plan">The campaign's plan.</param>
    /// <param name="rate">The measured seconds per path-tick.</param>
    public bool AreJoinsAffordable(ScenarioPlan plan, double rate)
    {
        var campaign = plan.Campaign;
        var stressCases = campaign.StressCases.All.Count;
        var columns = campaign.Measures.Count + (double)stressCases * plan.IsUsedByCriteria.Count(isUsed => isUsed);
        var joinSeconds = (1 + stressCases) * JoinPathTicks * rate + columns * campaign.Paths * SecondsPerValue;

        // Large cells take turns, and no turn is shorter than the smallest range.
        var turns = (plan.Cells.Count + MinJoinedCells - 1) / MinJoinedCells;
        return (turns == 1 || turns * (Vec.MaxWidth + OverheadPaths) < campaign.Paths)
            && plan.Cells.Count * joinSeconds / JoinThreads < rate * CountPathTicks(campaign);
    }

    /// <summary>Returns the range size of each case of a batch, or <see cref="CaseSize.Whole"/>.</summary>
    /// <param name="cases">The cases.</param>
    /// <param name="workers">The number of workers that the batch can use.</param>
    /// <param name="rate">The measured seconds per path-tick, or 0 if there is no measurement.</param>
    internal int[] ChooseRangePaths(CaseSize[] cases, int workers, double rate)
    {
        var best = Array.ConvertAll(cases, size => size.DefaultRangePaths);
        var longest = cases.Select(size => rate * size.Ticks * size.Paths.Count).DefaultIfEmpty().Max();
        if (workers == 1 || longest <= MinSeconds)
        {
            return best;
        }

        var bestSeconds = EstimateSeconds(ListTasks(cases, best, rate), workers);
        for (var halvings = 1; halvings <= MaxHalvings; halvings++)
        {
            var target = Math.ScaleB(longest, -halvings);
            var finer = Array.ConvertAll(cases, size => GetRangePaths(size, rate, target));
            var tasks = ListTasks(cases, finer, rate);
            var joins = cases.Zip(finer).Count(pair => pair.First.AddsJoin(pair.Second));
            var seconds = EstimateSeconds(tasks, workers) + joins * JoinPathTicks * rate / JoinThreads;
            if (seconds < (1 - MinGain) * bestSeconds)
            {
                best = finer;
                bestSeconds = seconds;
            }

            if (target < MinSeconds || tasks.Count > cases.Length + MaxTasksPerWorker * workers)
            {
                break;
            }
        }

        return best;
    }

    private static double CountPathTicks(Campaign campaign) =>
        (1.0 + campaign.StressCases.All.Count) * campaign.Paths * campaign.Ticks;

    /// <summary>Returns the time until the last task ends, if each goes to the next free worker.</summary>
    private static double EstimateSeconds(List<double> tasks, int workers)
    {
        var freeAt = new PriorityQueue<double, double>();
        var end = 0.0;
        foreach (var seconds in tasks)
        {
            var finish = seconds + (freeAt.Count < workers ? 0 : freeAt.Dequeue());
            freeAt.Enqueue(finish, finish);
            end = Math.Max(end, finish);
        }

        return end;
    }

    /// <summary>Returns the size of the ranges of a case that take about a target time.</summary>
    private int GetRangePaths(CaseSize size, double rate, double target)
    {
        var seconds = rate * size.Ticks * size.Paths.Count;
        if (!size.IsDivisible || seconds <= Math.Max(MinSeconds, target))
        {
            return size.DefaultRangePaths;
        }

        var paths = (int)Math.Ceiling(size.Paths.Count * (target / seconds));
        var aligned = paths < BlockPaths
            ? Math.Max(Vec.MaxWidth, (int)BitOperations.RoundUpToPowerOf2((uint)paths))
            : (paths + BlockPaths - 1) / BlockPaths * BlockPaths;
        return Math.Min(aligned, size.MaxRangePaths);
    }

    /// <summary>Returns the expected duration of each task of a division.</summary>
    private List<double> ListTasks(CaseSize[] cases, int[] rangePaths, double rate)
    {
        double GetSeconds(CaseSize size, PathRange range)
        {
            var blocks = (range.Count + BlockPaths - 1) / BlockPaths;
            return SetUpShare * MinSeconds + rate * size.Ticks * (range.Count + OverheadPaths * blocks);
        }

        return [.. cases.Zip(rangePaths).SelectMany(c => c.First.Divide(c.Second), (c, r) => GetSeconds(c.First, r))];
    }
}
