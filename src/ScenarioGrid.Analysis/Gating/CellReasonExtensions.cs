using System.Text.Json;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Gating;

/// <summary>Operations on <see cref="CellReason"/>.</summary>
public static class CellReasonExtensions
{
    /// <summary>Returns the name that machine-readable output uses, such as <c>not-checked</c>.</summary>
    public static string ToCode(this CellReason reason) =>
        JsonNamingPolicy.KebabCaseLower.ConvertName(reason.ToString());

    /// <summary>Returns the status to which a reason belongs.</summary>
    public static RunStatus GetStatus(this CellReason reason) => reason switch
    {
        CellReason.Unfinished or CellReason.Error => RunStatus.Incomplete,
        CellReason.Disputed => RunStatus.Disputed,
        CellReason.NoLimits => RunStatus.NoLimits,
        CellReason.Checked or CellReason.LowersRisk or CellReason.InheritedBreach => RunStatus.Pass,
        CellReason.Breach or CellReason.Attack or CellReason.StressCase => RunStatus.Fail,
        CellReason.Inconclusive or CellReason.NotConfirmed or CellReason.TimeStep => RunStatus.Undecided,
        CellReason.NotChecked or CellReason.HiddenLoss => RunStatus.NotTested,
        CellReason.AttackBlocked or CellReason.ChangeNotTested => RunStatus.NotTested,
        CellReason.Condition or CellReason.Draft => RunStatus.Conditional,
        _ => throw new ArgumentOutOfRangeException(nameof(reason)),
    };
}
