using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>
/// A what-if analysis of the recommendation, which shows the cell that would be chosen if one assumption changed.
/// </summary>
/// <param name="WithoutLimit">For each limit that excludes a better balanced cell, that cell.</param>
/// <param name="CountingTwice">
/// For each objective, the cell that would be chosen if its weight were doubled, if that is a different cell.
/// </param>
/// <param name="Regret">
/// The case in which the recommendation has the largest regret, or null if it is the best cell in every case.
/// </param>
public sealed record TradeOffs(
    IReadOnlyList<(int Threshold, MeasuredCell Cell)> WithoutLimit,
    IReadOnlyList<(int Objective, MeasuredCell Cell)> CountingTwice,
    MaxRegret? Regret)
{
    /// <summary>
    /// Maximum number of cells for this analysis, because each what-if repeats the selection over all cells.
    /// </summary>
    private const int CellsMost = 1000;

    /// <summary>Runs all what-if analyses.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="frontier">The campaign's evaluated cells and recommendation.</param>
    public static TradeOffs Of(Campaign campaign, Frontier frontier)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        ArgumentNullException.ThrowIfNull(frontier);
        if (frontier.Recommendation is not { Passes: true, Cell: var choice } || frontier.Cells.Count > CellsMost)
        {
            return new TradeOffs([], [], null);
        }

        var (cells, objectives) = (frontier.Cells, frontier.Objectives);
        IEnumerable<(int Index, MeasuredCell Cell)> FindChanged(int count, Func<int, MeasuredCell> choose) =>
            Enumerable.Range(0, count)
                .Select(i => (Index: i, Cell: cells.First(c => c.Index == choose(i).Index)))
                .Where(o => o.Cell != choice);
        var eligible = cells.Where(c => c.Passes && c.Held == choice.Held).ToArray();
        var withoutLimit = FindChanged(
            campaign.Thresholds.Count, t => Chosen([.. cells.Select(c => Without(campaign, c, t))], objectives));
        var withDoubleWeight = FindChanged(
            objectives.Count > 1 ? objectives.Count : 0,
            o => Chosen([.. eligible.Select(c => Twice(c, o))], [.. objectives, objectives[o]]));
        return new TradeOffs(
            [.. withoutLimit.Where(o => !o.Cell.Passes)], [.. withDoubleWeight], Behind(eligible, choice, objectives));
    }

    /// <summary>
    /// Returns Savage's maximum regret for each row, and the column in which it occurs. Regret is the loss minus the
    /// smallest loss in the same column.
    /// </summary>
    /// <param name="losses">The losses, with one row per option and one column per case.</param>
    public static (double Regret, int Case)[] Regrets(double[][] losses)
    {
        ArgumentNullException.ThrowIfNull(losses);
        return [.. losses.Select(
            row => row.Select((loss, w) => (loss - losses.Min(l => l[w]), w)).MaxBy(r => r.Item1))];
    }

    private static MeasuredCell Chosen(MeasuredCell[] cells, IReadOnlyList<Objective> objectives) =>
        Recommendation.Of(cells, [], objectives).Cell;

    /// <summary>Returns a copy of a cell with one limit removed.</summary>
    private static MeasuredCell Without(Campaign campaign, MeasuredCell cell, int limit)
    {
        ThresholdVerdict[] Remove(ThresholdVerdict[] all) => [.. all.Where((_, t) => t != limit)];
        MeasuredWorld[] cases = [.. cell.Worlds.Select(w => Remove(w.Thresholds) is var rest
            ? w with { Thresholds = rest, Holds = WorldVerdict.Holds(campaign.Worlds, rest) } : w)];
        return cell with
        {
            Thresholds = Remove(cell.Thresholds), Worlds = cases,
            IsHeld = !campaign.Worlds.IsAsked || cases.Count(w => !w.Holds) <= campaign.Worlds.BrokenMost,
        };
    }

    /// <summary>Returns a copy of a cell with one objective duplicated, which doubles its weight.</summary>
    private static MeasuredCell Twice(MeasuredCell cell, int objective)
    {
        T[] Extend<T>(IReadOnlyList<T> all) => all.Count == 0 ? [] : [.. all, all[objective]];
        return cell with
        {
            Objectives = Extend(cell.Objectives), Means = Extend(cell.Means), Noise = Extend(cell.Noise),
            MeanNoise = Extend(cell.MeanNoise),
            Worlds = [.. cell.Worlds.Select(w => w with { Objectives = Extend(w.Objectives) })],
        };
    }

    /// <summary>
    /// Finds the case in which the recommendation has the largest regret. Objectives are normalised over the cells
    /// within each case.
    /// </summary>
    private static MaxRegret? Behind(
        MeasuredCell[] cells, MeasuredCell choice, IReadOnlyList<Objective> objectives)
    {
        Direction[] directions = [.. objectives.Select(o => o.Direction)];
        double[][] cases = [.. MeasuredCell.Together(cells).Select(estimates => Rows.Normalised(Rows.Minimised(
            [.. estimates.Select(e => e.Select(o => o.Value).ToArray())], directions)).Select(r => r.Sum()).ToArray())];
        double[][] losses = [.. cells.Select((_, c) => cases.Select(w => w[c]).ToArray())];
        var (regret, worstCase) = Regrets(losses)[Array.IndexOf(cells, choice)];
        var best = cells[Enumerable.Range(0, cells.Length).MinBy(c => losses[c][worstCase])];
        var shared = cells[0].Worlds.Where(w => cells.All(c => c.Worlds.Any(o => o.Name == w.Name))).ToList();
        var name = worstCase == 0 ? null : shared[worstCase - 1].Name;
        MeasuredCell InCase(MeasuredCell cell) => cell with
        {
            Means = cell.Worlds.FirstOrDefault(w => w.Name == name)?.Objectives ?? cell.Objectives,
            MeanNoise = name is null ? cell.Noise : [],
        };
        return regret <= 0 || best == choice ? null : new MaxRegret(name, InCase(best), InCase(choice));
    }
}

/// <summary>The case in which the recommendation is furthest behind the best cell for that case.</summary>
/// <param name="World">The name of the stress case, or null for the base case.</param>
/// <param name="Best">The best cell in that case, with its estimates for that case only.</param>
/// <param name="Choice">The recommended cell, with its estimates for that case only.</param>
public readonly record struct MaxRegret(string? World, MeasuredCell Best, MeasuredCell Choice);
