using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Tracing;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Web.Pages;

/// <summary>The cells of a run whose paths can be traced.</summary>
/// <param name="Campaign">The campaign.</param>
/// <param name="Grid">Its cells.</param>
/// <param name="Recommendation">The recommendation from the results so far, or null if there is none.</param>
public sealed record TraceableCells(Campaign Campaign, CellGrid Grid, Recommendation? Recommendation)
{
    /// <summary>The cell that the status describes, which is shown by default.</summary>
    public long DefaultCell => Recommendation?.Cell.Index ?? Campaign.Current ?? 0;

    /// <summary>
    /// The case of <see cref="DefaultCell"/> that decided the status: 0 for the base case, and from 1 for the stress
    /// cases. It has the worst verdict, and among those the smallest margin to a limit.
    /// </summary>
    public int DefaultCase => Recommendation is null ? 0 : FindDecidingCase(Recommendation.Cell);

    /// <summary>The path that is shown by default.</summary>
    public string DefaultPath => PathChoice.CanRank(Campaign) ? PathChoice.Worst : "0";

    /// <summary>Reads the cells and the recommendation of a run.</summary>
    public static TraceableCells Read(RunFolder folder)
    {
        ArgumentNullException.ThrowIfNull(folder);
        if (folder.IsLarge)
        {
            return new TraceableCells(folder.Campaign, folder.Grid, null);
        }

        var state = StoredDecision.GetState(folder);
        return new TraceableCells(state.Campaign, state.Grid, state.Frontier.Recommendation);
    }

    private static int FindDecidingCase(EvaluatedCell cell)
    {
        var cases = cell.StressCases.Select(result => result.Limits).Prepend(cell.Limits);

        // No path shows an exact figure, so only the simulated limits count.
        var limits = cases.Index().SelectMany(
            entry => entry.Item.Where(limit => !limit.IsExact), (entry, limit) => (Case: entry.Index, Limit: limit));
        var worstFirst = limits.OrderBy(entry => entry.Limit.Verdict != Verdict.Fail)
            .ThenBy(entry => entry.Limit.Verdict != Verdict.Undecided)
            .ThenBy(entry => entry.Limit.Margin);
        return worstFirst.Select(entry => entry.Case).FirstOrDefault();
    }
}
