using System.Text.Json;

namespace ScenarioGrid.Engine.Statistics;

/// <summary>Operations on <see cref="StatusReason"/>.</summary>
public static class StatusReasonExtensions
{
    /// <summary>Returns the name that machine-readable output uses, such as <c>not-checked</c>.</summary>
    public static string ToCode(this StatusReason reason) =>
        JsonNamingPolicy.KebabCaseLower.ConvertName(reason.ToString());

    /// <summary>Returns the status to which a reason belongs.</summary>
    public static RunStatus GetStatus(this StatusReason reason) => reason switch
    {
        StatusReason.Unfinished or StatusReason.Error => RunStatus.Incomplete,
        StatusReason.Disputed => RunStatus.Disputed,
        StatusReason.NoLimits => RunStatus.NoLimits,
        StatusReason.Checked or StatusReason.LowersRisk or StatusReason.InheritedBreach => RunStatus.Pass,
        StatusReason.Breach or StatusReason.Attack or StatusReason.StressCase => RunStatus.Fail,
        _ => RunStatus.Open,
    };

    /// <summary>Returns true if the simulation does not show whether the limits are met.</summary>
    public static bool IsUndecided(this StatusReason reason) =>
        reason is StatusReason.Inconclusive or StatusReason.NotConfirmed or StatusReason.TimeStep;

    /// <summary>Returns true if the limits are met, but the run does not test all that a pass needs.</summary>
    public static bool IsUntested(this StatusReason reason) => reason is StatusReason.NotChecked
        or StatusReason.HiddenLoss or StatusReason.AttackBlocked or StatusReason.ChangeNotTested;

    /// <summary>Returns true if a pass needs only facts or limits from the user.</summary>
    public static bool IsConditional(this StatusReason reason) =>
        reason is StatusReason.LimitMissing or StatusReason.Condition or StatusReason.Draft;

    /// <summary>Returns the reason of a run, given the reason that its results alone would have.</summary>
    /// <param name="reason">The reason that follows from the results.</param>
    /// <param name="isFinished">
    /// True if the run has completed. On a cluster, this includes the cells that a second silo recomputes as a check.
    /// </param>
    /// <param name="disputedCells">The number of cells on which silos disagree.</param>
    public static StatusReason GivenProgress(this StatusReason reason, bool isFinished, long disputedCells)
    {
        if (disputedCells > 0)
        {
            return StatusReason.Disputed;
        }

        return isFinished ? reason : StatusReason.Unfinished;
    }
}
