using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>The rule that picked the recommended cell.</summary>
public enum ChoiceRule
{
    /// <summary>The bend of the frontier: largest distance below the plane through its extremes.</summary>
    Knee,

    /// <summary>Nearest to the ideal, because the frontier has no bend or the cells differ on one objective only.
    /// </summary>
    NearestToIdeal,

    /// <summary>The least violation, because no cell passes every threshold.</summary>
    LeastViolation,
}

/// <summary>A cell that was nearly recommended, and what choosing it instead would change.</summary>
/// <param name="Cell">The cell.</param>
/// <param name="Changes">Each objective compared with the recommended cell.</param>
/// <param name="Sentence">The same in plain English.</param>
public sealed record RunnerUp(MeasuredCell Cell, IReadOnlyList<ObjectiveChange> Changes, string Sentence);

/// <summary>The cell to choose, why, and what the alternatives would change.</summary>
/// <remarks>
/// <para>
/// Among the cells that pass every threshold on the confidence bound, those that hold in the most other worlds go on.
/// Of these, the ones that no other beats are candidates, and their knee is chosen; ties go to the lower cell number.
/// If another is hardly worse on anything and gains on the rest, stands further from a limit or changes less of what is
/// set today, it is taken instead (<see cref="Refinement"/>).
/// </para>
/// <para>
/// Where the cells met other worlds, an objective is scaled in each world from the best cell to the worst and counts as
/// its mean over the worlds, and the knee has the least sum of them. Where they met none, a cell is beaten only beyond
/// noise (<see cref="UncertainDominance"/>), objectives on which the candidates differ only within noise do not count,
/// and the knee is that of the candidates, or the one nearest to the ideal if they have no bend (<see cref="Knee"/>).
/// </para>
/// <para>
/// If no cell passes, the cell with the least sum of relative misses is named instead, and the reasons say so: misses
/// of the confidence bounds first, then broken worlds, then misses of the estimates. Cells that miss alike are chosen
/// from like passing ones.
/// </para>
/// </remarks>
/// <param name="Cell">The recommended cell, or the nearest to passing.</param>
/// <param name="Rule">How it was picked.</param>
/// <param name="Candidates">Numbers of the cells it was picked from, ascending.</param>
/// <param name="Passing">How many cells pass every threshold.</param>
/// <param name="Reasons">Why, most important first.</param>
/// <param name="RunnersUp">The next best, up to three.</param>
public sealed record Recommendation(
    MeasuredCell Cell,
    ChoiceRule Rule,
    IReadOnlyList<long> Candidates,
    int Passing,
    IReadOnlyList<Reason> Reasons,
    IReadOnlyList<RunnerUp> RunnersUp)
{
    private const int RunnersUpMax = 3;

    /// <summary>True when the recommended cell passes every threshold.</summary>
    public bool Passes => Rule != ChoiceRule.LeastViolation;

    /// <summary>Chooses a cell.</summary>
    /// <param name="cells">All measured cells, at least one.</param>
    /// <param name="parameters">Names of the swept parameters, in the order of the settings.</param>
    /// <param name="objectives">The objectives, at least one.</param>
    /// <param name="setting">Writes a setting (parameter number, value) with its unit; else plain numbers.</param>
    /// <param name="outcome">The same for an objective.</param>
    /// <param name="today">The settings that are live, where they are known.</param>
    /// <param name="hasOrder">For each parameter, whether levels side by side are alike; null where all are.</param>
    /// <exception cref="ArgumentException">There is no cell.</exception>
    public static Recommendation Of(
        IReadOnlyList<MeasuredCell> cells,
        IReadOnlyList<string> parameters,
        IReadOnlyList<Objective> objectives,
        Func<int, double, string>? setting = null,
        Func<int, double, string>? outcome = null,
        double[]? today = null,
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
        var held = eligible.Select(p => p.Held).DefaultIfEmpty().Max();
        var safest = eligible.Where(c => c.Held == held).ToArray();
        var (rule, ranked, telling) = safest.Length > 0
            ? Balanced(safest, objectives)
            : LeastViolating(ordered, objectives);
        var rest = eligible.Except(safest).ToArray();
        var others = rest.Length > 0 ? Balanced(rest, objectives).Ranked : [];
        var near = new Neighbourhood(ordered, parameters.Count);
        int[] steps = [.. Enumerable.Range(0, parameters.Count).Where(p => hasOrder is null || hasOrder[p])];
        var (chosen, why) = safest.Length > 0
            ? Refinement.Of(ranked[0], safest, objectives, today, c => near.PassingAround(c, steps))
            : (ranked[0], null);
        var words = new Wording(parameters, objectives, setting, outcome);
        return new Recommendation(
            chosen,
            rule,
            [.. ranked.Append(chosen).Select(c => c.Index).Distinct().Order()],
            passing.Length,
            words.Reasons(chosen, rule, ordered, near, ranked.Count, telling, why),
            [.. ranked.Where(c => c != chosen).Concat(others).Take(RunnersUpMax)
                .Select(c => words.RunnerUp(c, chosen))]);
    }

    /// <returns>The rule, the candidates with the best first, and the numbers of the objectives that tell them
    /// apart.</returns>
    private static (ChoiceRule Rule, IReadOnlyList<MeasuredCell> Ranked, int[] Telling) Balanced(
        MeasuredCell[] passing, IReadOnlyList<Objective> objectives)
    {
        var directions = objectives.Select(o => o.Direction).ToArray();
        if (passing.All(c => c.Worlds.Count > 0))
        {
            return BalancedOverWorlds(passing, objectives);
        }

        var candidates = NonDominated(passing, objectives);
        var telling = Telling(candidates, objectives);
        int[] counting = telling.Length > 0 ? telling : [.. Enumerable.Range(0, objectives.Count)];
        directions = [.. counting.Select(j => directions[j])];
        double[][] points = [.. candidates.Select(c => counting.Select(j => c.Means[j].Value).ToArray())];
        return Ranked(candidates, points, directions, telling);
    }

    /// <summary>The same where the cells met other worlds: what one of them shows within noise, they show together, so
    /// estimates decide. An objective counts as its mean over the worlds, in each scaled from the best cell to the
    /// worst. The least sum is best: scaled over the candidates alone, a small difference between two of them would
    /// count as much as one between ruin and none.</summary>
    private static (ChoiceRule, IReadOnlyList<MeasuredCell>, int[]) BalancedOverWorlds(
        MeasuredCell[] cells, IReadOnlyList<Objective> objectives)
    {
        Direction[] directions = [.. objectives.Select(o => o.Direction)];
        var means = cells.Select(_ => new double[directions.Length]).ToArray();
        foreach (var there in MeasuredCell.Together(cells))
        {
            var scaled = Rows.Normalised(Rows.Minimised([.. there.Select(Values)], directions));
            bool[] isTold = [.. objectives.Select(
                (o, j) => Difference.IsWide([.. there.Select(e => e[j].Value)], o))];
            means = [.. means.Zip(scaled, (sum, row) =>
                sum.Select((a, j) => a + (isTold[j] ? row[j] : 0)).ToArray())];
        }

        var kept = Dominance.NonDominated(means, keepDuplicates: true);
        means = [.. means.Where((_, i) => kept[i])];
        MeasuredCell[] candidates = [.. cells.Where((_, i) => kept[i])];
        return (ChoiceRule.Knee, [.. Enumerable.Range(0, candidates.Length).OrderBy(i => means[i].Sum())
            .ThenBy(i => i).Select(i => candidates[i])],
            [.. Enumerable.Range(0, directions.Length).Where(j => means.Any(m => m[j] != means[0][j]))]);
    }

    /// <summary>The candidates by the knee or, without one, by the ideal.</summary>
    private static (ChoiceRule Rule, IReadOnlyList<MeasuredCell> Ranked, int[] Telling) Ranked(
        MeasuredCell[] candidates, double[][] points, Direction[] directions, int[] telling)
    {
        var isBend = telling.Length > 1 && Knee.Find(points, directions).IsBend;
        var scores = isBend
            ? [.. Knee.Distances(points, directions).Select(d => -d)]
            : Knee.IdealDistances(points, directions);
        return (isBend ? ChoiceRule.Knee : ChoiceRule.NearestToIdeal, [.. Enumerable.Range(0, candidates.Length)
            .OrderBy(i => scores[i]).ThenBy(i => i).Select(i => candidates[i])], telling);
    }

    /// <summary>Numbers of the objectives on which the cells differ beyond noise: scaled to the same range as the
    /// others, noise would decide.</summary>
    private static int[] Telling(MeasuredCell[] cells, IReadOnlyList<Objective> objectives) =>
        [.. Enumerable.Range(0, cells[0].Means.Count).Where(j =>
        {
            var (low, high) = (cells.MinBy(c => c.Means[j].Value)!, cells.MaxBy(c => c.Means[j].Value)!);
            return cells.Any(c => Difference.OfMeans(c, low, objectives, j).Matters
                || Difference.OfMeans(c, high, objectives, j).Matters);
        })];

    /// <summary>Who may still pass comes first; then who misses least in the expected world, then who holds in the most
    /// others, then who misses least there; among cells that miss alike the frontier decides.</summary>
    private static (ChoiceRule, IReadOnlyList<MeasuredCell>, int[]) LeastViolating(
        MeasuredCell[] cells, IReadOnlyList<Objective> objectives)
    {
        static double Miss(IEnumerable<ThresholdVerdict> thresholds) => thresholds.Sum(t => t.BoundMiss);
        var ranked = cells.GroupBy(c => (c.Thresholds.Any(t => t.Verdict == Verdict.Fail), Miss(c.Thresholds), -c.Held,
            c.Worlds.Sum(w => w.Holds ? 0 : Miss(w.Thresholds)),
            c.Thresholds.Sum(t => t.ValueMiss))).OrderBy(g => g.Key).SelectMany(alike =>
            {
                var best = Balanced([.. alike], objectives).Ranked;
                return best.Concat(alike.Except(best));
            });
        return (ChoiceRule.LeastViolation, [.. ranked], []);
    }

    private static MeasuredCell[] NonDominated(MeasuredCell[] cells, IReadOnlyList<Objective> objectives)
    {
        var kept = UncertainDominance.NonDominated(
            [.. cells.Select(c => Values(c.Means))], [.. cells.Select(c => Difference.Errors(c.Means, objectives))],
            [.. objectives.Select(o => o.Direction)],
            (a, b, j) => Difference.OfMeans(cells[a], cells[b], objectives, j).Error);
        return [.. cells.Where((_, i) => kept[i])];
    }

    private static double[] Values(IReadOnlyList<Estimate> estimates) => [.. estimates.Select(o => o.Value)];
}
