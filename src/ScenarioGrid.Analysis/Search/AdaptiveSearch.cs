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
/// A <see cref="GuidedSearch"/> first looks for a cell that meets the limits, and then for a better one.
/// </para>
/// <para>
/// The search then screens cells, which is to run them with a fraction of the paths: a coarse design, and the
/// neighbours of promising cells with a shrinking step size. Finally it runs the promising cells and all neighbours of
/// the recommendation with the full number of paths, until the recommendation is stable.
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
    public const int MaxExhaustiveCells = 500;

    /// <summary>Largest number of cells in a round. More are divided into several rounds.</summary>
    public const int MaxRoundCells = 1000;

    /// <summary>Largest number of cells that are screened, and also of those that are run with all paths.</summary>
    private const int MaxCells = 20_000;

    /// <summary>Largest number of consecutive rounds that the model guides.</summary>
    private const int MaxGuidedRounds = 50;

    /// <summary>Factor by which a screening run reduces the number of paths.</summary>
    private const int ScreeningDivisor = 8;

    /// <summary>Minimum number of paths in a screening run.</summary>
    private const int MinScreeningPaths = 8;

    /// <summary>Size of the coarse design while no cell meets the limits, as a share of all cells.</summary>
    private const double CoarseShare = 0.03;

    /// <summary>Size of the coarse design otherwise, and its smallest size.</summary>
    private const int MinCoarseCells = 64;

    /// <summary>
    /// Largest gap to the best cost at which a cell is still promising, as a share of the range of costs.
    /// </summary>
    private const double NearTolerance = 0.03;

    /// <summary>Maximum number of such nearly equal cells. The closest are taken first.</summary>
    private const int MaxNearCells = 25;

    /// <summary>The side of a box in <see cref="ThinFrontier"/>, as a share of an objective's range.</summary>
    private const double BoxSize = 0.07;

    private readonly CellGrid _grid = new(campaign.Sweep, campaign.Seed);
    private readonly SortedDictionary<long, CellResult> _screened = [];
    private readonly SortedDictionary<long, CellResult> _full = [];

    /// <summary>
    /// Lets attackers challenge the recommendation among the results so far. It is null if there are no tactics.
    /// </summary>
    public Func<IReadOnlyList<CellResult>, Task<DecisionState>>? Challenge { get; init; }

    /// <summary>The seed that determines which cells are drawn. It does not affect their results.</summary>
    public ulong Seed { get; init; } = campaign.Seed;

    private SearchSpace Space => field ??= SearchSpace.Create(_grid, Seed);

    /// <summary>The size of the coarse design while no cell meets the limits.</summary>
    private int WideCoarseCells => (int)Math.Clamp(CoarseShare * _grid.SweptCount, MinCoarseCells, MaxRoundCells);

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
        if (_grid.SweptCount <= MaxExhaustiveCells)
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

        var guide = new GuidedSearch(campaign, _grid, Space);
        await RunMissingAsync(requiredCells.Concat(guide.Begin()), isScreening: false, SearchPhase.FirstSample);
        await FollowAsync(guide);
        await ScreenAsync(guide.HasPass ? MinCoarseCells : WideCoarseCells);
        await RunMissingAsync(FindPromising(_screened), isScreening: false, SearchPhase.Finalists);

        // The model goes on only if the finalists are better than the cells that it has found.
        await FollowAsync(guide);
        await SettleAsync();
        while (Challenge is not null && await RunAlternativesAsync(await Challenge([.. _full.Values])))
        {
            // The new cells face the tactics found so far, and a new choice gets a search of its own.
        }

        return _full.Values;
    }

    private async Task FollowAsync(GuidedSearch guide)
    {
        var rounds = 0;
        while (rounds < MaxGuidedRounds
            && await RunMissingAsync(guide.ChooseRound(_full.Values), isScreening: false, SearchPhase.Guided))
        {
            rounds++;
        }
    }

    /// <summary>Screens a coarse design, and then the neighbours of the promising cells.</summary>
    private async Task ScreenAsync(int coarseCells)
    {
        // Cells are compared on the same paths, so the promising ones so far are screened too.
        var singleChanges = campaign.Current is { } current ? Space.GetDistantNeighbours(current) : [];
        long[] first = [.. FindPromising(_full), .. singleChanges, .. Space.GetCoarseCells(coarseCells)];
        await RunMissingAsync(first, isScreening: true, SearchPhase.CoarseDesign);

        // A stride is the number of levels between two neighbours. It starts at a quarter of the range.
        var mostLevels = _grid.Axes.Max(axis => axis.Levels);
        for (var parts = 4; parts < 2 * Math.Max(mostLevels, 4); parts *= 2)
        {
            IEnumerable<long> GetNeighbours(long cell) => Space.GetNeighbours(cell, levels => (levels - 1) / parts + 1);
            while (await RunMissingAsync(
                FindPromising(_screened).SelectMany(GetNeighbours), isScreening: true, SearchPhase.PromisingNeighbours))
            {
                // The new results can make other cells promising.
            }
        }
    }

    /// <summary>Runs the neighbours of the recommendation until it is stable.</summary>
    private async Task SettleAsync()
    {
        const int RoundsOfSingleSteps = 3;
        for (var round = 0; ; round++)
        {
            // A recommendation that keeps moving has far to go, so it also tries longer steps.
            var frontier = Frontier.Recommend(campaign, _grid, _full.Values);
            var distant = round >= RoundsOfSingleSteps && frontier.Recommendation is { } recommendation
                ? Space.GetDistantNeighbours(recommendation.Cell.Index)
                : [];
            var cells = FindRecommendationNeighbours(frontier).Concat(distant);
            if (!await RunMissingAsync(cells, isScreening: false, SearchPhase.RecommendationNeighbours))
            {
                return;
            }
        }
    }

    /// <summary>Runs the cells that may replace or improve a recommendation that the challenge has changed.</summary>
    /// <param name="state">The results with the evidence of the challenge.</param>
    /// <returns>True if any cell was run.</returns>
    private async Task<bool> RunAlternativesAsync(DecisionState state)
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
            .SelectMany(Space.GetDistantNeighbours)
            .Concat(FindRecommendationNeighbours(state.Frontier));
        if (await RunMissingAsync(nearby, isScreening: false, SearchPhase.Alternatives))
        {
            return true;
        }

        // A surviving configuration may differ in several parameters from every broken one.
        var excluded = state.Evidence.ExcludedAttacks;
        var screened = Frontier.Recommend(campaign, _grid, _screened.Values).Cells;
        var failed = screened.Where(cell => cell.Verdict == Verdict.Fail && excluded.Count == 0);
        var coarse = Space.GetCoarseCells(WideCoarseCells).Except(failed.Select(cell => cell.Index));
        return !recommendation.Cell.MeetsLimits
            && await RunMissingAsync(coarse, isScreening: false, SearchPhase.Alternatives);
    }

    /// <summary>Runs those of the cells that have no result yet.</summary>
    /// <returns>True if any cell was run.</returns>
    private async Task<bool> RunMissingAsync(IEnumerable<long> cells, bool isScreening, SearchPhase phase)
    {
        var results = isScreening ? _screened : _full;
        long[] missing = [.. cells.Distinct().Where(c => !results.ContainsKey(c)).Take(MaxCells - results.Count)];
        foreach (var round in missing.Order().Chunk(MaxRoundCells))
        {
            foreach (var result in await run(round, isScreening, phase))
            {
                results[result.Cell] = result;
            }
        }

        return missing.Length > 0;
    }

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

        IEnumerable<long> Revert(long cell) =>
            campaign.Current is { } current ? Space.GetReversions(cell, current) : [];
        return FindLeaders(frontier, cell => cell.MeetsLimits).Append(recommendation.Cell)
            .SelectMany(cell => Space.GetNeighbours(cell.Index, _ => 1).Concat(Revert(cell.Index)));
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
        if (Rule is { Goal.PrimaryObjective: null, CurrentSettings: null })
        {
            // All cells are equally good.
            return [];
        }

        var costs = viable.Select(Rule.Goal.GetCost).Where(double.IsFinite).DefaultIfEmpty().ToList();
        var robust = CellRanking.GetMostRobust(viable);
        var highest = robust.Select(Rule.Goal.GetCost).DefaultIfEmpty().Min()
            + NearTolerance * (costs.Max() - costs.Min());
        return robust.Where(cell => Rule.Goal.GetCost(cell) <= highest)
            .OrderBy(new CellRanking(Rule, viable).GetChangeSize)
            .ThenBy(Rule.Goal.GetCost)
            .Take(MaxNearCells);
    }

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
}
