using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>The rules for a sweep of what a team cannot choose, such as the size of a shock.</summary>
/// <remarks>The mildest circumstance cannot supply a pass, so all of them must hold.</remarks>
internal static class Circumstances
{
    /// <summary>Returns true for a sweep of circumstances of which one is known not to pass.</summary>
    public static bool HasOpenCircumstance(this Frontier frontier, Campaign campaign) =>
        AreSwept(frontier, campaign) && !frontier.HoldsInEveryCell;

    /// <summary>Returns the circumstances, harshest first, as long as all of them may still hold.</summary>
    public static IEnumerable<EvaluatedCell> FindCircumstances(this Frontier frontier, Campaign campaign)
    {
        if (!AreSwept(frontier, campaign) || frontier.HasOpenCircumstance(campaign))
        {
            return [];
        }

        return frontier.Cells.OrderBy(cell => GetMildness(campaign, cell));
    }

    /// <summary>Returns a key that is smaller for a harsher circumstance.</summary>
    public static ((double, int) Severity, long Order) GetMildness(Campaign campaign, EvaluatedCell cell)
    {
        // Where no cell shows a loss, the harshest is probably at an end of the ranges.
        bool IsAtEnd(Axis axis, double value) => axis.Bounds is var (low, high) && (value == low || value == high);
        var ends = campaign.Sweep.Axes.Zip(cell.Settings, IsAtEnd).Count(isAtEnd => isAtEnd);
        return ((cell.Margin, -ends), -cell.Index);
    }

    private static bool AreSwept(Frontier frontier, Campaign campaign) =>
        frontier.Recommendation is null && campaign is { Current: null, Limits.Count: > 0 };
}
