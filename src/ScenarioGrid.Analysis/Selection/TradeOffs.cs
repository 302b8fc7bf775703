using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>The cost of each limit, shown by the cell that the rule would choose without it.</summary>
/// <param name="WithoutLimit">For each limit that excludes a cell with a clearly better goal, that cell.</param>
public sealed record TradeOffs(IReadOnlyList<(int Limit, EvaluatedCell Cell)> WithoutLimit)
{
    /// <summary>
    /// Maximum number of cells for this analysis, because each what-if repeats the selection over all cells.
    /// </summary>
    private const int MaxCells = 1000;

    /// <summary>Repeats the choice without each limit in turn.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="frontier">The campaign's evaluated cells and recommendation.</param>
    public static TradeOffs Compute(Campaign campaign, Frontier frontier)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        ArgumentNullException.ThrowIfNull(frontier);
        if (frontier.Recommendation is not { Passes: true, Cell: var choice } || frontier.Cells.Count > MaxCells)
        {
            return new TradeOffs([]);
        }

        var rule = DecisionRule.Create(campaign, new CellGrid(campaign.Sweep, campaign.Seed));
        EvaluatedCell ChooseWithout(int limit)
        {
            List<EvaluatedCell> relaxed = [.. frontier.Cells.Select(cell => RemoveLimit(campaign, cell, limit))];
            var best = new CellRanking(rule, relaxed).Choose([.. relaxed.Where(cell => cell.Passes)]) ?? choice;
            return frontier.Cells.First(cell => cell.Index == best.Index);
        }

        var choices = campaign.Limits.Select((_, limit) => (Limit: limit, Cell: ChooseWithout(limit)));
        return new TradeOffs([.. choices.Where(c => !c.Cell.Passes && rule.Goal.IsClearlyBetter(c.Cell, choice))]);
    }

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
}
