using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Search;

/// <summary>Runs cells of a campaign.</summary>
/// <param name="cells">The cell numbers, in ascending order.</param>
/// <param name="isScreening">
/// True for a screening run with few paths, which guides the search but does not affect verdicts.
/// </param>
/// <param name="phase">The phase of the search, for progress output.</param>
internal delegate Task<IReadOnlyList<CellResult>> CellRun(
    IReadOnlyList<long> cells, bool isScreening, SearchPhase phase);

/// <summary>
/// An adaptive search that finds the recommended configuration and the Pareto frontier of a grid by running only a
/// small share of its cells.
/// </summary>
/// <remarks>
/// <para>
/// The grid is a sweep of all combinations of levels, which are the values to try for each parameter. To screen a cell
/// is to run it with a fraction of the paths.
/// </para>
/// <para>
/// The search first screens a few levels of every parameter with few paths. It then screens the neighbours of promising
/// cells, with a shrinking step size, until there are no new neighbours. Finally it runs the promising cells and all
/// neighbours of the recommendation with the full number of paths, until the recommendation is stable.
/// </para>
/// <para>
/// The promising cells are those that the <see cref="DecisionRule"/> would choose if every cell that may pass did pass,
/// the cells that are nearly as good on the goal, the options, and the frontier of the cells that may pass.
/// </para>
/// <para>
/// Those phases see only the tactics in the file. If the <see cref="Challenge"/> then changes the recommendation, the
/// search continues around the broken choices and the surviving one, until the recommendation is stable again.
/// </para>
/// <para>
/// The selection of cells depends only on results, so the search is deterministic. All cells use common random numbers,
/// so a few paths are enough to rank two cells even though each estimate is imprecise.
/// </para>
/// </remarks>
internal sealed class AdaptiveSearch(Campaign campaign, CellRun run)
{
    /// <summary>Largest grid that is run exhaustively, because a search would save little.</summary>
    private const int MaxExhaustiveCells = 500;

    /// <summary>Factor by which a screening run reduces the number of paths.</summary>
    private const int ScreeningDivisor = 8;

    /// <summary>Minimum number of paths in a screening run.</summary>
    private const int MinScreeningPaths = 8;

    /// <summary>Target size of the first, coarse sample of the grid, as a share of all cells.</summary>
    private const double CoarseShare = 0.03;

    /// <summary>Smallest target size of the coarse sample, in cells.</summary>
    private const int MinCoarseCells = 64;

    /// <summary>
    /// Largest gap to the best cost at which a cell is still promising, as a share of the range of costs.
    /// </summary>
    private const double NearTolerance = 0.03;

    /// <summary>Maximum number of such nearly equal cells. The closest are taken first.</summary>
    private const int MaxNearCells = 100;

    /// <summary>The side of a box in <see cref="ThinFrontier"/>, as a share of an objective's range.</summary>
    private const double BoxSize = 0.07;

    private readonly CellGrid _grid = new(campaign.Sweep, campaign.Seed);
    private readonly SortedDictionary<long, CellResult> _screened = [];
    private readonly SortedDictionary<long, CellResult> _full = [];

    /// <summary>
    /// Lets attackers challenge the recommendation among the results so far. It is null if there are no tactics.
    /// </summary>
    public Func<IReadOnlyList<CellResult>, Task<DecisionState>>? Challenge { get; init; }

    private DecisionRule Rule => field ??= DecisionRule.Create(campaign, _grid);

    /// <summary>Returns the number of paths in a screening run.</summary>
    public static int GetScreeningPaths(Campaign campaign)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        return Math.Min(campaign.Paths, Math.Max(MinScreeningPaths, campaign.Paths / ScreeningDivisor));
    }

    /// <summary>Runs the search.</summary>
    /// <returns>The results of all cells that were run with the full number of paths, in cell order.</returns>
    public async Task<IReadOnlyCollection<CellResult>> RunAsync()
    {
        if (_grid.Count <= MaxExhaustiveCells)
        {
            var allCells = Enumerable.Range(0, (int)_grid.Count).Select(cell => (long)cell);
            await RunMissingAsync(allCells, isScreening: false, SearchPhase.WholeGrid);
            return _full.Values;
        }

        // The verdict is about the current configuration, so it is always evaluated, however unpromising it is.
        var requiredCells = campaign.Sweep.Presets.Select(preset => preset.Cell).ToList();
        if (campaign.Current is { } current)
        {
            requiredCells.Add(current);
        }

        var levels = GetCoarseLevels();
        var coarseCells = GetCoarseCells(levels).Concat(requiredCells).Concat(GetSingleChanges(levels));
        await RunMissingAsync(coarseCells, isScreening: true, SearchPhase.CoarseDesign);

        // A stride is the number of levels between two neighbours. It starts at the spacing of the coarse sample.
        int[] strides =
            [.. _grid.Axes.Select((axis, a) => (axis.Levels + levels[a] - 2) / Math.Max(1, levels[a] - 1))];
        do
        {
            strides = [.. strides.Select(s => Math.Max(1, (s + 1) / 2))];
            bool foundNewCells;
            do
            {
                var neighbours = FindPromising(_screened).SelectMany(cell => GetNeighbours(cell, strides));
                foundNewCells = await RunMissingAsync(neighbours, isScreening: true, SearchPhase.PromisingNeighbours);
            }
            while (foundNewCells);
        }
        while (strides.Any(s => s > 1));

        var finalists = FindPromising(_screened).Concat(requiredCells);
        await RunMissingAsync(finalists, isScreening: false, SearchPhase.Finalists);
        while (await RunMissingAsync(
            FindRecommendationNeighbours(Frontier.Recommend(campaign, _grid, _full.Values)), isScreening: false,
            SearchPhase.RecommendationNeighbours))
        {
            // The new results can change the recommendation, whose neighbours are then run too.
        }

        while (Challenge is not null && await RunAlternativesAsync(await Challenge([.. _full.Values]), levels))
        {
            // The new cells face the tactics found so far, and a new choice gets a search of its own.
        }

        return _full.Values;
    }

    /// <summary>Runs the cells that may replace or improve a recommendation that the challenge has changed.</summary>
    /// <param name="state">The results with the evidence of the challenge.</param>
    /// <param name="levels">The number of levels of each axis in the coarse design.</param>
    /// <returns>True if any cell was run.</returns>
    private async Task<bool> RunAlternativesAsync(DecisionState state, int[] levels)
    {
        var unchallenged = Frontier.Recommend(campaign, _grid, _full.Values).Recommendation?.Cell;
        if (state.Frontier.Recommendation is not { Cell: var choice } recommendation
            || (choice.Index == unchallenged?.Index && choice.MeetsLimits == unchallenged.MeetsLimits
                && choice.BrokenCases.Count() == unchallenged.BrokenCases.Count()))
        {
            return false;
        }

        var broken = state.Evidence.TacticSearches.Where(search => search.Best is { Verdict: not Verdict.Pass });
        var nearby = broken.Select(search => search.Cell).Append(choice.Index).Distinct()
            .SelectMany(cell => GetDistantNeighbours(_grid.Nearest(cell)))
            .Concat(FindRecommendationNeighbours(state.Frontier));
        if (await RunMissingAsync(nearby, isScreening: false, SearchPhase.Alternatives))
        {
            return true;
        }

        // A surviving configuration may differ in several parameters from every broken one.
        var excluded = state.Evidence.ExcludedAttacks;
        var screened = Frontier.Recommend(campaign, _grid, _screened.Values).Cells;
        var failed = screened.Where(cell => cell.Verdict == Verdict.Fail && excluded.Count == 0);
        var coarse = GetCoarseCells(levels).Except(failed.Select(cell => cell.Index));
        return !recommendation.Cell.MeetsLimits
            && await RunMissingAsync(coarse, isScreening: false, SearchPhase.Alternatives);
    }

    /// <summary>Returns the cells in which one parameter is moved by 1, 2, 4 or more levels, up to its ends.</summary>
    private IEnumerable<long> GetDistantNeighbours(long cell)
    {
        for (var stride = 1; stride < 2 * _grid.Axes.Max(axis => axis.Levels); stride *= 2)
        {
            foreach (var neighbour in GetNeighbours(cell, [.. Enumerable.Repeat(stride, _grid.Axes.Count)]))
            {
                yield return neighbour;
            }
        }
    }

    /// <summary>Runs those of the cells that have no result yet.</summary>
    /// <returns>True if any cell was run.</returns>
    private async Task<bool> RunMissingAsync(IEnumerable<long> cells, bool isScreening, SearchPhase phase)
    {
        var results = isScreening ? _screened : _full;
        long[] missing = [.. cells.Distinct().Where(c => !results.ContainsKey(c)).Order()];
        foreach (var result in missing.Length == 0 ? [] : await run(missing, isScreening, phase))
        {
            results[result.Cell] = result;
        }

        return missing.Length > 0;
    }

    /// <summary>Returns a coarse sample of the cells that change only one of the current settings.</summary>
    private IEnumerable<long> GetSingleChanges(int[] levels) => campaign.Current is { } current
        ? GetNeighbours(_grid.Nearest(current), (axis, _) => SpreadLevels(_grid.Axes[axis], levels[axis]))
        : [];

    /// <summary>
    /// Returns the cells that the rule's choices are compared with. Each has one parameter moved by one level or reset
    /// to its current value.
    /// </summary>
    private IEnumerable<long> FindRecommendationNeighbours(Frontier frontier)
    {
        if (frontier.Recommendation is not { } recommendation)
        {
            return [];
        }

        int[] strides = [.. _grid.Axes.Select(_ => 1)];
        return FindLeaders(frontier, cell => cell.MeetsLimits).Append(recommendation.Cell)
            .SelectMany(cell => GetNeighbours(cell.Index, strides).Concat(GetReversions(cell.Index)));
    }

    /// <summary>Returns the cells in which one parameter of a cell is reset to its current value.</summary>
    private IEnumerable<long> GetReversions(long cell)
    {
        if (campaign.Current is not { } current)
        {
            return [];
        }

        var currentSettings = _grid.Settings(current);
        return GetNeighbours(cell, (axis, _) => [_grid.Axes[axis].Nearest(currentSettings[axis])]);
    }

    /// <summary>
    /// Returns the rule's choice among the eligible cells, and the most robust cell with the best goal, against which
    /// the choice is measured. If no cell is eligible, returns the one closest to passing.
    /// </summary>
    private EvaluatedCell[] FindLeaders(Frontier frontier, Func<EvaluatedCell, bool> isEligible)
    {
        var ranking = new CellRanking(Rule, frontier.Cells);
        var robust = CellRanking.GetMostRobust([.. frontier.Cells.Where(isEligible)]);
        return robust.Count == 0
            ? [ranking.FindClosestToPassing()]
            : [ranking.Choose(robust)!, robust.MinBy(Rule.Goal.GetCost)!];
    }

    /// <summary>Returns the cells that could be recommended or lie on the frontier.</summary>
    private IEnumerable<long> FindPromising(SortedDictionary<long, CellResult> results)
    {
        var frontier = Frontier.Recommend(campaign, _grid, results.Values);
        if (frontier.Recommendation is not { } recommendation)
        {
            return [];
        }

        // With few paths most cells are undecided, and an undecided cell must stay in the search.
        EvaluatedCell[] viable = [.. frontier.Cells.Where(cell => cell.Verdict != Verdict.Fail)];
        EvaluatedCell[] leaders =
            [.. FindLeaders(frontier, c => c.Verdict != Verdict.Fail), .. FindLeaders(frontier, c => c.MeetsLimits)];
        EvaluatedCell[] promising =
        [
            recommendation.Cell, .. leaders, .. recommendation.Options.Select(option => option.Cell),
            .. FindNearlyBest(viable), .. ThinFrontier(viable),
        ];
        return promising.Select(cell => cell.Index);
    }

    /// <summary>Returns the most robust cells whose goal is nearly the best, with the smallest changes first.</summary>
    private IEnumerable<EvaluatedCell> FindNearlyBest(EvaluatedCell[] viable)
    {
        var costs = viable.Select(Rule.Goal.GetCost).Where(double.IsFinite).DefaultIfEmpty().ToList();
        var robust = CellRanking.GetMostRobust(viable);
        var highest = robust.Select(Rule.Goal.GetCost).DefaultIfEmpty().Min()
            + NearTolerance * (costs.Max() - costs.Min());
        return robust.Where(cell => Rule.Goal.GetCost(cell) <= highest)
            .OrderBy(new CellRanking(Rule, viable).GetChangeSize)
            .ThenBy(Rule.Goal.GetCost)
            .Take(MaxNearCells);
    }

    private static IEnumerable<int> SpreadLevels(Axis axis, int count) =>
        Enumerable.Range(0, count).Select(level => level * (axis.Levels - 1) / Math.Max(1, count - 1));

    /// <summary>
    /// Returns one non-dominated cell per box of the objective space, so that a few hundred cells represent a frontier
    /// of thousands (epsilon-dominance; Laumanns et al., Evolutionary Computation 10, 2002).
    /// </summary>
    private IEnumerable<EvaluatedCell> ThinFrontier(EvaluatedCell[] cells)
    {
        var directed = Rule.Objectives.Index().Where(objective => !objective.Item.IsReportOnly).ToList();
        if (directed.Count == 0)
        {
            return [];
        }

        double[][] values = [.. cells.Select(cell => directed.Select(o => cell.Objectives[o.Index].Value).ToArray())];
        var rows = ObjectiveMatrix.Normalise(
            ObjectiveMatrix.ToMinimisation(values, [.. directed.Select(objective => objective.Item.Direction)]));
        var kept = Dominance.FindNonDominated(rows, keepDuplicates: false);
        return Enumerable.Range(0, cells.Length).Where(i => kept[i])
            .GroupBy(i => string.Join(' ', rows[i].Select(v => (int)(v / BoxSize))))
            .Select(box => cells[box.MinBy(i => rows[i].Sum())]);
    }

    /// <summary>
    /// Returns the number of levels of each axis in the coarse design. Both ends are always included, with as many
    /// intermediate levels as the budget allows.
    /// </summary>
    private int[] GetCoarseLevels()
    {
        int[] levels = [.. _grid.Axes.Select(a => a.IsSwept ? a.Levels : 1)];
        var budget = Math.Max(MinCoarseCells, CoarseShare * _grid.SweptCount);
        while (levels.Aggregate(1.0, (n, l) => n * l) > budget && levels.Max() > 2)
        {
            levels[Array.IndexOf(levels, levels.Max())]--;
        }

        return levels;
    }

    private IEnumerable<long> GetCoarseCells(int[] levels)
    {
        if (!_grid.IsFullGrid)
        {
            return Enumerable.Range(0, (int)_grid.SweptCount).Select(c => (long)c);
        }

        IEnumerable<long> cells = [0];
        foreach (var (axis, count) in _grid.Axes.Zip(levels))
        {
            int[] kept = [.. SpreadLevels(axis, count)];
            cells = cells.SelectMany(c => kept.Select(l => c * axis.Levels + l));
        }

        return cells;
    }

    /// <summary>
    /// Returns the cells that differ in one parameter. A numeric parameter moves by its stride in both directions, and
    /// a categorical parameter takes each of its other levels.
    /// </summary>
    private IEnumerable<long> GetNeighbours(long cell, int[] strides) =>
        GetNeighbours(cell, (a, level) => _grid.Axes[a] switch
        {
            { Unit: null, Levels: var count } => Enumerable.Range(0, count),
            { Levels: var count } => [Math.Max(0, level - strides[a]), Math.Min(count - 1, level + strides[a])],
        });

    /// <summary>
    /// Returns the cells that differ in one parameter, which takes the levels that the function returns.
    /// </summary>
    private IEnumerable<long> GetNeighbours(long cell, Func<int, int, IEnumerable<int>> getLevels)
    {
        var step = 1L;
        for (var a = _grid.Axes.Count - 1; a >= 0 && _grid.IsFullGrid && cell < _grid.SweptCount; a--)
        {
            var level = _grid.Level(cell, a);
            foreach (var other in getLevels(a, level).Where(l => l != level))
            {
                yield return cell + (other - level) * step;
            }

            step *= _grid.Axes[a].Levels;
        }
    }
}
