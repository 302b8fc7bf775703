using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>
/// A what-if analysis of the recommendation, which shows the cell that would be chosen if one assumption changed.
/// </summary>
/// <param name="WithoutLimit">For each limit that excludes a better balanced cell, that cell.</param>
/// <param name="WithDoubleWeight">
/// For each objective, the cell that would be chosen if its weight were doubled, if that is a different cell.
/// </param>
/// <param name="Regret">
/// The case in which the recommendation has the largest regret, or null if it is the best cell in every case.
/// </param>
public sealed record TradeOffs(
    IReadOnlyList<(int Threshold, EvaluatedCell Cell)> WithoutLimit,
    IReadOnlyList<(int Objective, EvaluatedCell Cell)> WithDoubleWeight,
    MaxRegret? Regret)
{
    /// <summary>
    /// Maximum number of cells for this analysis, because each what-if repeats the selection over all cells.
    /// </summary>
    private const int MaxCells = 1000;

    /// <summary>Runs all what-if analyses.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="frontier">The campaign's evaluated cells and recommendation.</param>
    public static TradeOffs Compute(Campaign campaign, Frontier frontier)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        ArgumentNullException.ThrowIfNull(frontier);
        if (frontier.Recommendation is not { Passes: true, Cell: var choice } || frontier.Cells.Count > MaxCells)
        {
            return new TradeOffs([], [], null);
        }

        var cells = frontier.Cells;
        var objectives = frontier.Objectives;
        IEnumerable<(int Index, EvaluatedCell Cell)> FindChanged(int count, Func<int, EvaluatedCell> choose) =>
            Enumerable.Range(0, count)
                .Select(i => (Index: i, Cell: cells.First(c => c.Index == choose(i).Index)))
                .Where(o => o.Cell != choice);
        var eligible = cells.Where(c => c.Passes && c.PassedCaseCount == choice.PassedCaseCount).ToArray();
        var withoutLimit = FindChanged(
            campaign.Limits.Count, t => Choose([.. cells.Select(c => RemoveLimit(campaign, c, t))], objectives));
        var withDoubleWeight = FindChanged(
            objectives.Count > 1 ? objectives.Count : 0,
            o => Choose([.. eligible.Select(c => DuplicateObjective(c, o))], [.. objectives, objectives[o]]));
        return new TradeOffs(
            [.. withoutLimit.Where(o => !o.Cell.Passes)], [.. withDoubleWeight], FindMaxRegret(
                eligible, choice, objectives));
    }

    /// <summary>
    /// Returns Savage's maximum regret for each row, and the column in which it occurs. Regret is the loss minus the
    /// smallest loss in the same column.
    /// </summary>
    /// <param name="losses">The losses, with one row per option and one column per case.</param>
    public static (double Regret, int Case)[] ComputeRegrets(double[][] losses)
    {
        ArgumentNullException.ThrowIfNull(losses);
        return [.. losses.Select(
            row => row.Select((loss, w) => (loss - losses.Min(l => l[w]), w)).MaxBy(r => r.Item1))];
    }

    private static EvaluatedCell Choose(EvaluatedCell[] cells, IReadOnlyList<Objective> objectives) =>
        Recommendation.Create(cells, [], objectives).Cell;

    /// <summary>Returns a copy of a cell with one limit removed.</summary>
    private static EvaluatedCell RemoveLimit(Campaign campaign, EvaluatedCell cell, int limit)
    {
        LimitVerdict[] Remove(LimitVerdict[] all) => [.. all.Where((_, t) => t != limit)];
        StressCaseResult[] cases = [.. cell.StressCases.Select(w => Remove(w.Limits) is var rest
            ? w with { Limits = rest, IsAccepted = StressCaseVerdict.Passes(campaign.StressCases, rest) } : w)];
        return cell with
        {
            Limits = Remove(cell.Limits), StressCases = cases,
            PassesRequiredCases = !campaign.StressCases.IsUserDefined || cases.Count(w => !w.IsAccepted)
                <= campaign.StressCases.MaxFailures,
        };
    }

    /// <summary>Returns a copy of a cell with one objective duplicated, which doubles its weight.</summary>
    private static EvaluatedCell DuplicateObjective(EvaluatedCell cell, int objective)
    {
        T[] Extend<T>(IReadOnlyList<T> all) => all.Count == 0 ? [] : [.. all, all[objective]];
        return cell with
        {
            Objectives = Extend(cell.Objectives), Means = Extend(cell.Means), Residuals = Extend(cell.Residuals),
            MeanResiduals = Extend(cell.MeanResiduals),
            StressCases = [.. cell.StressCases.Select(w => w with { Objectives = Extend(w.Objectives) })],
        };
    }

    /// <summary>
    /// Finds the case in which the recommendation has the largest regret. Objectives are normalised over the cells
    /// within each case.
    /// </summary>
    private static MaxRegret? FindMaxRegret(
        EvaluatedCell[] cells, EvaluatedCell choice, IReadOnlyList<Objective> objectives)
    {
        Direction[] directions = [.. objectives.Select(o => o.Direction)];
        double[][] cases = [.. EvaluatedCell.GetObjectivesByCase(cells).Select(
            estimates => ObjectiveMatrix.Normalise(ObjectiveMatrix.ToMinimisation(
            [.. estimates.Select(e => e.Select(o => o.Value).ToArray())], directions)).Select(r => r.Sum()).ToArray())];
        double[][] losses = [.. cells.Select((_, c) => cases.Select(w => w[c]).ToArray())];
        var (regret, worstCase) = ComputeRegrets(losses)[Array.IndexOf(cells, choice)];
        var best = cells[Enumerable.Range(0, cells.Length).MinBy(c => losses[c][worstCase])];
        var shared = cells[0].StressCases.Where(w => cells.All(c => c.StressCases.Any(o => o.Name == w.Name))).ToList();
        var name = worstCase == 0 ? null : shared[worstCase - 1].Name;
        EvaluatedCell InCase(EvaluatedCell cell) => cell with
        {
            Means = cell.StressCases.FirstOrDefault(w => w.Name == name)?.Objectives ?? cell.Objectives,
            MeanResiduals = name is null ? cell.Residuals : [],
        };
        return regret <= 0 || best == choice ? null : new MaxRegret(name, InCase(best), InCase(choice));
    }
}

/// <summary>The case in which the recommendation is furthest behind the best cell for that case.</summary>
/// <param name="StressCase">The name of the stress case, or null for the base case.</param>
/// <param name="Best">The best cell in that case, with its estimates for that case only.</param>
/// <param name="Choice">The recommended cell, with its estimates for that case only.</param>
public readonly record struct MaxRegret(string? StressCase, EvaluatedCell Best, EvaluatedCell Choice);
