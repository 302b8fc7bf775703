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
    IReadOnlyList<(int Limit, EvaluatedCell Cell)> WithoutLimit,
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
            campaign.Limits.Count,
            limit => Choose([.. cells.Select(cell => RemoveLimit(campaign, cell, limit))], objectives));
        var withDoubleWeight = FindChanged(
            objectives.Count > 1 ? objectives.Count : 0,
            o => Choose([.. eligible.Select(c => DuplicateObjective(c, o))], [.. objectives, objectives[o]]));
        var regret = FindMaxRegret(eligible, choice, objectives);
        return new TradeOffs([.. withoutLimit.Where(o => !o.Cell.Passes)], [.. withDoubleWeight], regret);
    }

    /// <summary>
    /// Returns Savage's maximum regret for each row, and the column in which it occurs. Regret is the loss minus the
    /// smallest loss in the same column.
    /// </summary>
    /// <param name="losses">The losses, with one row per option and one column per case.</param>
    public static (double Regret, int Case)[] ComputeRegrets(double[][] losses)
    {
        ArgumentNullException.ThrowIfNull(losses);
        (double Regret, int Case) GetRegret(double loss, int column) => (loss - losses.Min(row => row[column]), column);
        return [.. losses.Select(row => row.Select(GetRegret).MaxBy(entry => entry.Regret))];
    }

    private static EvaluatedCell Choose(EvaluatedCell[] cells, IReadOnlyList<Objective> objectives) =>
        Recommendation.Create(cells, [], objectives).Cell;

    /// <summary>Returns a copy of a cell with one limit removed.</summary>
    private static EvaluatedCell RemoveLimit(Campaign campaign, EvaluatedCell cell, int limit)
    {
        LimitVerdict[] Remove(LimitVerdict[] all) => [.. all.Where((_, index) => index != limit)];
        StressCaseResult RemoveFromCase(StressCaseResult result)
        {
            var remaining = Remove(result.Limits);
            return result with
            {
                Limits = remaining,
                IsAccepted = StressCaseVerdict.Passes(campaign.StressCases, remaining),
            };
        }

        StressCaseResult[] cases = [.. cell.StressCases.Select(RemoveFromCase)];
        return cell with
        {
            Limits = Remove(cell.Limits),
            StressCases = cases,
            PassesRequiredCases = !campaign.StressCases.IsUserDefined
                || cases.Count(result => !result.IsAccepted) <= campaign.StressCases.MaxFailures,
        };
    }

    /// <summary>Returns a copy of a cell with one objective duplicated, which doubles its weight.</summary>
    private static EvaluatedCell DuplicateObjective(EvaluatedCell cell, int objective)
    {
        T[] Extend<T>(IReadOnlyList<T> all) => all.Count == 0 ? [] : [.. all, all[objective]];
        return cell with
        {
            Objectives = Extend(cell.Objectives),
            Means = Extend(cell.Means),
            Residuals = Extend(cell.Residuals),
            MeanResiduals = Extend(cell.MeanResiduals),
            StressCases = [.. cell.StressCases.Select(c => c with { Objectives = Extend(c.Objectives) })],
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
        double[] GetLosses(Estimate[][] estimates)
        {
            double[][] values = [.. estimates.Select(ofCell => ofCell.Select(e => e.Value).ToArray())];
            var normalised = ObjectiveMatrix.Normalise(ObjectiveMatrix.ToMinimisation(values, directions));
            return [.. normalised.Select(row => row.Sum())];
        }

        double[][] lossesByCase = [.. EvaluatedCell.GetObjectivesByCase(cells).Select(GetLosses)];
        double[][] losses = [.. cells.Select((_, cell) => lossesByCase.Select(ofCase => ofCase[cell]).ToArray())];
        var (regret, worstCase) = ComputeRegrets(losses)[Array.IndexOf(cells, choice)];
        var best = cells[Enumerable.Range(0, cells.Length).MinBy(c => losses[c][worstCase])];
        var shared = cells[0].StressCases
            .Where(result => cells.All(cell => cell.StressCases.Any(other => other.Name == result.Name)))
            .ToList();
        var name = worstCase == 0 ? null : shared[worstCase - 1].Name;
        EvaluatedCell InCase(EvaluatedCell cell) => cell with
        {
            Means = cell.StressCases.FirstOrDefault(result => result.Name == name)?.Objectives ?? cell.Objectives,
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
