using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>The rule that picked the recommended cell.</summary>
public enum ChoiceRule
{
    /// <summary>The knee of the frontier, which is furthest below the plane through its extremes.</summary>
    Knee,

    /// <summary>
    /// The cell with the lowest equally weighted sum of objectives, each normalised within the base case and every
    /// stress case. This rule applies whenever the candidates have stress cases.
    /// </summary>
    LowestNormalisedSum,

    /// <summary>
    /// The cell nearest to the ideal point, because the frontier has no knee or the cells differ in only one objective.
    /// </summary>
    NearestToIdeal,

    /// <summary>The cell with the smallest violation, because no cell passes every limit.</summary>
    LeastViolation,
}

/// <summary>The recommended configuration, with the reasons for it and the closest alternatives.</summary>
/// <remarks>
/// <para>
/// The selection starts from the cells that pass every limit at 95 % confidence and keeps those that pass the most
/// stress cases. The non-dominated ones are the candidates, and their knee is chosen. Ties go to the lower cell number.
/// A nearly equal cell is preferred if it gains on other objectives, has more headroom to its limits or changes fewer
/// current settings (<see cref="TieBreaker"/>).
/// </para>
/// <para>
/// With stress cases, each objective is normalised from the best to the worst cell in every case and averaged over the
/// cases. The cell with the lowest sum is chosen. Without stress cases, dominance must be significant
/// (<see cref="UncertainDominance"/>), and objectives in which the candidates do not differ significantly are ignored.
/// The knee is then chosen or, if there is none, the candidate nearest to the ideal point (<see cref="Knee"/>).
/// </para>
/// <para>
/// If no cell passes, the cell with the smallest sum of relative violations is reported instead. Violations by the
/// confidence bounds are compared first, then failed stress cases, then violations by the point estimates. Cells with
/// equal violations are ranked like passing cells.
/// </para>
/// </remarks>
/// <param name="Cell">The recommended cell, or the cell closest to passing.</param>
/// <param name="Rule">The rule that selected it.</param>
/// <param name="Candidates">The numbers of the candidate cells, in ascending order.</param>
/// <param name="Passing">The number of cells that pass every limit.</param>
/// <param name="Steps">The effect of moving each parameter to an adjacent level.</param>
/// <param name="RunnersUp">Up to three next best cells.</param>
public sealed record Recommendation(
    EvaluatedCell Cell,
    ChoiceRule Rule,
    IReadOnlyList<long> Candidates,
    int Passing,
    IReadOnlyList<ParameterStep> Steps,
    IReadOnlyList<RunnerUp> RunnersUp)
{
    private const int MaxRunnersUp = 3;

    /// <summary>True if the recommended cell passes every limit.</summary>
    public bool Passes => Rule != ChoiceRule.LeastViolation;

    /// <summary>The recommended action.</summary>
    public RecommendedAction Action { get; init; }

    /// <summary>The number of cells that were evaluated.</summary>
    public int CellCount { get; init; }

    /// <summary>The number of passing cells that pass as many stress cases as the recommended cell.</summary>
    public int EquallyRobustCount { get; init; }

    /// <summary>
    /// The number of cells that the rule ranked. If any cell passes, these are the non-dominated ones.
    /// </summary>
    public int FrontierSize { get; init; }

    /// <summary>The indices of the objectives in which the ranked cells differ.</summary>
    public IReadOnlyList<int> DiscriminatingObjectives { get; init; } = [];

    /// <summary>The reason for preferring a nearly equal cell to the rule's choice, or null if it was kept.</summary>
    public TieBreak? TieBreak { get; init; }

    /// <summary>Chooses a cell.</summary>
    /// <param name="cells">All evaluated cells, at least one.</param>
    /// <param name="parameters">Names of the swept parameters, in the order of the settings.</param>
    /// <param name="objectives">The objectives, at least one.</param>
    /// <param name="current">The settings of the current configuration, or null if there is none.</param>
    /// <param name="hasOrder">For each parameter, true if its levels are ordered. Null means that all are.</param>
    /// <exception cref="ArgumentException">There is no cell.</exception>
    public static Recommendation Create(
        IReadOnlyList<EvaluatedCell> cells,
        IReadOnlyList<string> parameters,
        IReadOnlyList<Objective> objectives,
        double[]? current = null,
        bool[]? hasOrder = null)
    {
        if (cells.Count == 0)
        {
            throw new ArgumentException("a recommendation needs at least one measured cell", nameof(cells));
        }

        var ordered = cells.OrderBy(c => c.Index).ToArray();
        var passing = ordered.Where(c => c.Passes).ToArray();

        // A cell that passes only because an attack cannot work in it must not displace one that withstood the attack.
        var eligible = passing.Any(c => c.IsTested) ? [.. passing.Where(c => c.IsTested)] : passing;
        var mostCasesPassed = eligible.Select(p => p.PassedCaseCount).DefaultIfEmpty().Max();
        var mostRobust = eligible.Where(c => c.PassedCaseCount == mostCasesPassed).ToArray();
        var (rule, ranked, discriminating) = mostRobust.Length > 0
            ? RankByBalance(mostRobust, objectives)
            : RankByViolation(ordered, objectives);
        var rest = eligible.Except(mostRobust).ToArray();
        var others = rest.Length > 0 ? RankByBalance(rest, objectives).Ranked : [];
        var neighbourhood = new Neighbourhood(ordered, parameters.Count);
        int[] orderedParameters =
            [.. Enumerable.Range(0, parameters.Count).Where(p => hasOrder is null || hasOrder[p])];
        int CountPassingNeighbours(EvaluatedCell cell) => neighbourhood.CountPassingNeighbours(cell, orderedParameters);
        var (chosen, tieBreak) = mostRobust.Length > 0
            ? TieBreaker.Choose(ranked[0], mostRobust, objectives, current, CountPassingNeighbours)
            : (ranked[0], null);
        long[] candidates = [.. ranked.Append(chosen).Select(c => c.Index).Distinct().Order()];
        var steps =
            from parameter in parameters.Index()
            from neighbour in neighbourhood.GetNeighbours(chosen, parameter.Index)
            select new ParameterStep(parameter.Item, neighbour, ObjectiveChange.Compare(chosen, neighbour, objectives));
        var runnersUp = ranked.Where(c => c != chosen).Concat(others).Take(MaxRunnersUp)
            .Select(c => RunnerUp.Compare(c, chosen, objectives));
        return new Recommendation(chosen, rule, candidates, passing.Length, [.. steps], [.. runnersUp])
        {
            CellCount = ordered.Length,
            EquallyRobustCount = passing.Count(c => c.PassedCaseCount == chosen.PassedCaseCount),
            FrontierSize = ranked.Count,
            DiscriminatingObjectives = discriminating,
            TieBreak = tieBreak,
        };
    }

    /// <summary>Ranks the non-dominated cells by how well they balance the objectives.</summary>
    private static Ranking RankByBalance(EvaluatedCell[] passing, IReadOnlyList<Objective> objectives)
    {
        var directions = objectives.Select(o => o.Direction).ToArray();
        if (passing.All(c => c.StressCases.Count > 0))
        {
            return RankAcrossStressCases(passing, objectives);
        }

        var candidates = NonDominated(passing, objectives);
        var discriminating = FindDiscriminatingObjectives(candidates, objectives);
        int[] used = discriminating.Length > 0 ? discriminating : [.. Enumerable.Range(0, objectives.Count)];
        directions = [.. used.Select(j => directions[j])];
        double[][] points = [.. candidates.Select(c => used.Select(j => c.Means[j].Value).ToArray())];
        return RankByKnee(candidates, points, directions, discriminating);
    }

    /// <summary>
    /// Ranks cells that have stress cases by the sum of their objectives, normalised within each case.
    /// </summary>
    /// <remarks>
    /// Point estimates are compared, because differences that are not significant in one case add up over several.
    /// Objectives are normalised over all cells. Normalising over the candidates alone would give a small difference
    /// between two of them the same weight as a catastrophic one.
    /// </remarks>
    private static Ranking RankAcrossStressCases(EvaluatedCell[] cells, IReadOnlyList<Objective> objectives)
    {
        Direction[] directions = [.. objectives.Select(o => o.Direction)];
        var scores = cells.Select(_ => new double[directions.Length]).ToArray();
        foreach (var estimates in EvaluatedCell.GetObjectivesByCase(cells))
        {
            var scaled = ObjectiveMatrix.Normalise(
                ObjectiveMatrix.ToMinimisation([.. estimates.Select(Values)], directions));
            bool[] isMaterial = [.. objectives.Select(
                (o, j) => Difference.HasMaterialRange([.. estimates.Select(e => e[j].Value)], o))];
            scores = [.. scores.Zip(scaled, (sum, row) =>
                sum.Select((a, j) => a + (isMaterial[j] ? row[j] : 0)).ToArray())];
        }

        var kept = Dominance.FindNonDominated(scores, keepDuplicates: true);
        scores = [.. scores.Where((_, i) => kept[i])];
        EvaluatedCell[] candidates = [.. cells.Where((_, i) => kept[i])];
        var order = Enumerable.Range(0, candidates.Length).OrderBy(i => scores[i].Sum()).ThenBy(i => i);
        int[] discriminating =
            [.. Enumerable.Range(0, directions.Length).Where(j => scores.Any(row => row[j] != scores[0][j]))];
        return new Ranking(ChoiceRule.LowestNormalisedSum, [.. order.Select(i => candidates[i])], discriminating);
    }

    /// <summary>
    /// Ranks the candidates by knee distance or, if there is no knee, by distance to the ideal point.
    /// </summary>
    private static Ranking RankByKnee(
        EvaluatedCell[] candidates, double[][] points, Direction[] directions, int[] discriminating)
    {
        var hasKnee = discriminating.Length > 1 && Knee.Find(points, directions).IsBend;
        var scores = hasKnee
            ? [.. Knee.Distances(points, directions).Select(d => -d)]
            : Knee.IdealDistances(points, directions);
        var rule = hasKnee ? ChoiceRule.Knee : ChoiceRule.NearestToIdeal;
        var order = Enumerable.Range(0, candidates.Length).OrderBy(i => scores[i]).ThenBy(i => i);
        return new Ranking(rule, [.. order.Select(i => candidates[i])], discriminating);
    }

    /// <summary>
    /// Returns the indices of the objectives in which the cells differ materially. Normalising any other objective
    /// would amplify its sampling error.
    /// </summary>
    private static int[] FindDiscriminatingObjectives(EvaluatedCell[] cells, IReadOnlyList<Objective> objectives) =>
        [.. Enumerable.Range(0, cells[0].Means.Count).Where(j =>
        {
            var low = cells.MinBy(c => c.Means[j].Value)!;
            var high = cells.MaxBy(c => c.Means[j].Value)!;
            return cells.Any(c => Difference.ComputeForMeans(c, low, objectives, j).IsMaterial
                || Difference.ComputeForMeans(c, high, objectives, j).IsMaterial);
        })];

    /// <summary>
    /// Ranks cells when none passes. The sort keys are: (1) undecided before failed; (2) smallest violation in the base
    /// case; (3) most stress cases passed; (4) smallest violation in the stress cases; (5) smallest violation by the
    /// point estimates. Pareto rank breaks ties.
    /// </summary>
    private static Ranking RankByViolation(EvaluatedCell[] cells, IReadOnlyList<Objective> objectives)
    {
        static double SumViolations(IEnumerable<LimitVerdict> limits) => limits.Sum(limit => limit.BoundViolation);
        var groups = cells.GroupBy(c => (
            c.Limits.Any(limit => limit.Verdict == Verdict.Fail),
            SumViolations(c.Limits),
            -c.PassedCaseCount,
            c.StressCases.Sum(result => result.IsAccepted ? 0 : SumViolations(result.Limits)),
            c.Limits.Sum(limit => limit.EstimateViolation)));
        var ranked = groups.OrderBy(g => g.Key).SelectMany(tied =>
        {
            var best = RankByBalance([.. tied], objectives).Ranked;
            return best.Concat(tied.Except(best));
        });
        return new Ranking(ChoiceRule.LeastViolation, [.. ranked], []);
    }

    private static EvaluatedCell[] NonDominated(EvaluatedCell[] cells, IReadOnlyList<Objective> objectives)
    {
        double[][] values = [.. cells.Select(c => Values(c.Means))];
        double[][] errors = [.. cells.Select(c => Difference.GetEffectiveErrors(c.Means, objectives))];
        var kept = UncertainDominance.FindNonDominated(
            values, errors, [.. objectives.Select(o => o.Direction)],
            (a, b, j) => Difference.ComputeForMeans(cells[a], cells[b], objectives, j).Error);
        return [.. cells.Where((_, i) => kept[i])];
    }

    private static double[] Values(IReadOnlyList<Estimate> estimates) => [.. estimates.Select(o => o.Value)];

    /// <param name="Rule">The rule that produced the ranking.</param>
    /// <param name="Ranked">The candidates, best first.</param>
    /// <param name="DiscriminatingObjectives">The indices of the objectives in which the candidates differ.</param>
    private sealed record Ranking(ChoiceRule Rule, IReadOnlyList<EvaluatedCell> Ranked, int[] DiscriminatingObjectives);
}
