using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Runs;

/// <summary>The statuses of runs and campaigns that were stored before 0.1.0, without a reason.</summary>
public static class StoredStatus
{
    /// <summary>Returns the most general reason for a stored status, or null if it is not one of them.</summary>
    public static StatusReason? FindReason(string? status) => status switch
    {
        "pass" => StatusReason.Checked,
        "fail" => StatusReason.Breach,
        "undecided" => StatusReason.Inconclusive,
        "not-tested" => StatusReason.NotChecked,
        "conditional" => StatusReason.Condition,
        "no-limits" => StatusReason.NoLimits,
        "disputed" => StatusReason.Disputed,
        _ => null,
    };
}
