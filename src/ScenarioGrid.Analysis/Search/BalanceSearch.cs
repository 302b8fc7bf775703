using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Search;

/// <summary>Runs cells of a campaign.</summary>
/// <param name="cells">Their numbers, ascending.</param>
/// <param name="isRough">True for few paths, which tell where to look and decide nothing.</param>
/// <param name="why">What is looked at, for people.</param>
public delegate Task<IReadOnlyList<CellResult>> CellRun(IReadOnlyList<long> cells, bool isRough, string why);

/// <summary>Finds the cell that a whole grid would recommend, and its frontier, from few of its cells.</summary>
/// <remarks>
/// <para>A few levels of every setting are run on few paths. Then come the neighbours of what looks promising, first
/// far ones, then nearer ones, until no neighbour is new. What is promising then gets all its paths, with all
/// neighbours of the choice, until the choice stays.</para>
/// <code>
/// promising  = the choice, its runners-up, whatever is hardly worse than it, and the frontier of those that may pass
/// </code>
/// <para>Which cells are run depends on the results alone, so that the search goes the same way everywhere. All cells
/// meet the same shocks path by path: few paths tell which of two is better long before they tell how good it
/// is.</para>
/// </remarks>
public sealed class BalanceSearch(Campaign campaign, CellRun run)
{
    /// <summary>Cells of a grid that is run whole: there is little to save, and nothing is missed.</summary>
    private const int SmallMost = 500;

    /// <summary>Share of the paths of a cell that a first look takes, and the least.</summary>
    private const int RoughShare = 8, RoughLeast = 8;

    /// <summary>Cells of the coarse design at most, as a share of the grid, and the least.</summary>
    private const double CoarseShare = 0.03;
    private const int CoarseLeast = 64;

    /// <summary>How much worse than the choice a cell may be, of the range of an objective, and be looked at.</summary>
    private const double Near = 0.03;

    /// <summary>How many such cells are looked at, the nearest first.</summary>
    private const int NearMost = 100;

    /// <summary>Side of a box in which one cell of the frontier is enough, of the range of an objective.</summary>
    private const double Box = 0.07;

    private readonly CellGrid _grid = new(campaign.Sweep, campaign.Seed);
    private readonly SortedDictionary<long, CellResult> _rough = [], _whole = [];

    /// <summary>Paths of a first look.</summary>
    public static int RoughPaths(Campaign campaign)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        return campaign.Rare is not null ? campaign.PathsFirst
            : Math.Min(campaign.PathsFirst, Math.Max(RoughLeast, campaign.PathsFirst / RoughShare));
    }

    /// <summary>Searches.</summary>
    /// <returns>The results of all cells that got all their paths, in cell order.</returns>
    public async Task<IReadOnlyCollection<CellResult>> Run()
    {
        if (_grid.Count <= SmallMost)
        {
            await Take(Enumerable.Range(0, (int)_grid.Count).Select(c => (long)c), isRough: false, "the whole grid");
            return _whole.Values;
        }

        // The verdict is about the current configuration, so it is always evaluated, however unpromising it is.
        var named = campaign.Sweep.Packages.Select(preset => preset.Cell).ToList();
        if (campaign.Current is { } current)
        {
            named.Add(current);
        }

        var levels = CoarseLevels();
        await Take(Coarse(levels).Concat(named), isRough: true, "a coarse design");
        int[] strides =
            [.. _grid.Axes.Select((axis, a) => (axis.Levels + levels[a] - 2) / Math.Max(1, levels[a] - 1))];
        do
        {
            strides = [.. strides.Select(s => Math.Max(1, (s + 1) / 2))];
            while (await Take(Promising(_rough).SelectMany(c => Around(c, strides)), isRough: true,
                "round what looks promising"))
            {
            }
        }
        while (strides.Any(s => s > 1));

        await Take(
            Promising(_rough).Concat(Ends()).Concat(named), isRough: false, "the frontier, and near the choice");
        while (await Take(Neighbours(), isRough: false, "round the choice"))
        {
        }

        return _whole.Values;
    }

    /// <summary>Runs those cells that are not known yet.</summary>
    /// <returns>True where there were any.</returns>
    private async Task<bool> Take(IEnumerable<long> cells, bool isRough, string why)
    {
        var known = isRough ? _rough : _whole;
        long[] fresh = [.. cells.Distinct().Where(c => !known.ContainsKey(c)).Order()];
        foreach (var result in fresh.Length == 0 ? [] : await run(fresh, isRough, why))
        {
            known[result.Cell] = result;
        }

        return fresh.Length > 0;
    }

    /// <summary>The best and the worst cell on every objective in every world, of those that hold in most: a choice
    /// scales by them.</summary>
    private IEnumerable<long> Ends()
    {
        MeasuredCell[] cells = [.. Frontier.Choice(campaign, _grid, _rough.Values).Cells
            .Where(c => c.Verdict != Verdict.Fail)];
        var safest = cells.Where(c => c.Held == cells.Max(o => o.Held)).ToArray();
        return safest.Length == 0 ? [] : MeasuredCell.Together(safest).SelectMany(there =>
            Enumerable.Range(0, campaign.Objectives.Count).SelectMany(o => new[]
            {
                safest[Enumerable.Range(0, safest.Length).MinBy(c => there[c][o].Value)].Index,
                safest[Enumerable.Range(0, safest.Length).MaxBy(c => there[c][o].Value)].Index,
            }));
    }

    /// <summary>What the choice is compared with: a step of each setting either way, and each as it is today.</summary>
    private IEnumerable<long> Neighbours()
    {
        if (Frontier.Choice(campaign, _grid, _whole.Values).Recommendation?.Cell.Index is not { } choice)
        {
            return [];
        }

        var today = campaign.Current is { } current ? _grid.Settings(current) : null;
        return Around(choice, [.. _grid.Axes.Select(_ => 1)]).Concat(today is null ? [] : Around(choice, (a, _) =>
            _grid.Axes[a].Nearest(today[a]) is var level && _grid.Axes[a].Value(level) == today[a] ? [level] : []));
    }

    /// <summary>Cells that may be chosen, or stand on the frontier.</summary>
    private IEnumerable<long> Promising(SortedDictionary<long, CellResult> known)
    {
        var frontier = Frontier.Choice(campaign, _grid, known.Values);
        if (frontier.Recommendation is not { } choice)
        {
            return [];
        }

        MeasuredCell[] open = [.. frontier.Cells.Where(c => c.Verdict != Verdict.Fail)];
        Direction[] directions = [.. frontier.Objectives.Select(o => o.Direction)];
        var rows = Rows.Normalised(Rows.Minimised(
            [.. open.Select(c => c.Means.Select(m => m.Value).ToArray())], directions));
        var own = Array.IndexOf(open, choice.Cell);
        var near = own < 0 ? [] : open
            .Select((cell, i) => (Cell: cell, Behind: rows[i].Zip(rows[own], (a, b) => a - b).Max()))
            .Where(c => c.Cell.Held >= choice.Cell.Held && c.Behind <= Near).OrderBy(c => c.Behind)
            .ThenBy(c => c.Cell.Index).Take(NearMost).Select(c => c.Cell);
        return choice.RunnersUp.Select(r => r.Cell).Prepend(choice.Cell).Concat(near).Concat(Leading(open, rows))
            .Select(c => c.Index);
    }

    /// <summary>Cells that no other beats: one of each box of objectives, so that a frontier of thousands is known by
    /// some hundreds (Laumanns et al., Evolutionary Computation 10, 2002).</summary>
    private static IEnumerable<MeasuredCell> Leading(MeasuredCell[] cells, double[][] rows)
    {
        var kept = Dominance.NonDominated(rows, keepDuplicates: false);
        return Enumerable.Range(0, cells.Length).Where(i => kept[i])
            .GroupBy(i => string.Join(' ', rows[i].Select(v => (int)(v / Box))))
            .Select(box => cells[box.MinBy(i => rows[i].Sum())]);
    }

    /// <summary>Levels of every axis in the coarse design: both ends, and as many between as there is room
    /// for.</summary>
    private int[] CoarseLevels()
    {
        int[] levels = [.. _grid.Axes.Select(a => a.IsSwept ? a.Levels : 1)];
        var most = Math.Max(CoarseLeast, CoarseShare * _grid.Swept);
        while (levels.Aggregate(1.0, (n, l) => n * l) > most && levels.Max() > 2)
        {
            levels[Array.IndexOf(levels, levels.Max())]--;
        }

        return levels;
    }

    private IEnumerable<long> Coarse(int[] levels)
    {
        if (!_grid.IsFullGrid)
        {
            return Enumerable.Range(0, (int)_grid.Swept).Select(c => (long)c);
        }

        IEnumerable<long> cells = [0];
        foreach (var (axis, count) in _grid.Axes.Zip(levels))
        {
            int[] kept = [.. Enumerable.Range(0, count).Select(l => l * (axis.Levels - 1) / Math.Max(1, count - 1))];
            cells = cells.SelectMany(c => kept.Select(l => c * axis.Levels + l));
        }

        return cells;
    }

    /// <summary>Cells that differ in one setting: by a stride either way, or in any way where levels have no
    /// order.</summary>
    private IEnumerable<long> Around(long cell, int[] strides) => Around(cell, (a, level) => _grid.Axes[a] switch
    {
        { Unit: null, Levels: var all } => Enumerable.Range(0, all),
        { Levels: var all } => [Math.Max(0, level - strides[a]), Math.Min(all - 1, level + strides[a])],
    });

    /// <summary>Cells that differ in one setting, which has some other levels.</summary>
    private IEnumerable<long> Around(long cell, Func<int, int, IEnumerable<int>> levelsOf)
    {
        var step = 1L;
        for (var a = _grid.Axes.Count - 1; a >= 0 && _grid.IsFullGrid && cell < _grid.Swept; a--)
        {
            var level = _grid.Level(cell, a);
            foreach (var other in levelsOf(a, level).Where(l => l != level))
            {
                yield return cell + (other - level) * step;
            }

            step *= _grid.Axes[a].Levels;
        }
    }
}
