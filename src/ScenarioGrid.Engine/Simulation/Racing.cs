using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The rules by which the sweep stops configurations that clearly fail.</summary>
/// <remarks>See "Racing" in docs/method/decision-rule.md.</remarks>
/// <remarks>
/// Racing only ever ends the evaluation of a cell with a failure. A cell that is not stopped has exactly the result
/// that an exhaustive run gives it.
/// </remarks>
public static class Racing
{
    /// <summary>The number of paths after which a case is first tested. Each later test has twice as many.</summary>
    public const int FirstPaths = 64;

    /// <summary>Returns true if a campaign may stop cells early.</summary>
    /// <remarks>
    /// Only a choice between configurations is raced. In a sweep of circumstances or a sensitivity analysis, the
    /// figures of failing cells are part of the answer.
    /// </remarks>
    public static bool AppliesTo(Campaign campaign) => !campaign.IsExhaustive && campaign.Limits.Count > 0
        && campaign.Sweep.Design != Design.Saltelli && campaign.Sweep.Cells > 1 && campaign.VariesOnlyDecisions;

    /// <summary>Returns true if a cell may be stopped early. The current configuration and presets may not.</summary>
    public static bool AppliesTo(ScenarioPlan plan, long cell) =>
        cell < plan.Cells.SweptCount && plan.Campaign.GetCellName(cell) is null && plan.Facts.IsRaced;

    /// <summary>Returns the paths of the first test.</summary>
    public static int GetFirstPaths(Campaign campaign) => Math.Min(FirstPaths, campaign.Paths);

    /// <summary>Returns the number of paths that the cells would have simulated without racing.</summary>
    /// <remarks>The budgets of the checks after the sweep follow from it, so racing does not weaken them.</remarks>
    public static long CountExhaustivePaths(Campaign campaign, IEnumerable<CellResult> results) => results.Sum(result =>
    {
        if (!result.IsStopped)
        {
            return result.Paths + result.StressCases.Sum(criteria => (long)Estimate.CountPaths(criteria));
        }

        // Without a stress case, the cell was stopped in the base case, whose failure skips them in any run.
        var stressCases = result.StressCases.Count == 0 ? 0 : campaign.StressCases.All.Count;
        return (1L + stressCases) * campaign.Paths;
    });
}
