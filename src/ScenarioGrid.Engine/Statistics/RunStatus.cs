using System.Text.Json.Serialization;

namespace ScenarioGrid.Engine.Statistics;

/// <summary>The verdict of a run. Exit codes, reports, lists and the HTTP API all show this one value.</summary>
/// <remarks>
/// The verdict is about the proposal, for which a pass means "adopt". Without one, it is about the current
/// configuration, or else about the best configuration of the sweep. The default value is <see cref="Incomplete"/>, so
/// a missing status never reads as a pass.
/// </remarks>
[JsonConverter(typeof(JsonStringEnumConverter<RunStatus>))]
public enum RunStatus
{
    /// <summary>The run has not finished, was cancelled, or has cells that could not be computed.</summary>
    [JsonStringEnumMemberName("incomplete")]
    Incomplete,

    /// <summary>
    /// Every limit is met at 95 % confidence and also when the assumed inputs vary, and the scenario lets every attack
    /// take effect.
    /// </summary>
    [JsonStringEnumMemberName("pass")]
    Pass,

    /// <summary>A limit is exceeded at 95 % confidence.</summary>
    [JsonStringEnumMemberName("fail")]
    Fail,

    /// <summary>
    /// No limit is clearly exceeded, but a confidence interval contains its limit or there is no data.
    /// </summary>
    [JsonStringEnumMemberName("undecided")]
    Undecided,

    /// <summary>The scenario ends before its losses, makes an attack infeasible or does not test a change.</summary>
    [JsonStringEnumMemberName("not-tested")]
    NotTested,

    /// <summary>Silos computed different results for the same cell, and no third silo has decided.</summary>
    [JsonStringEnumMemberName("disputed")]
    Disputed,

    /// <summary>The campaign sets no limits, so nothing can pass or fail.</summary>
    [JsonStringEnumMemberName("no-limits")]
    NoLimits,

    /// <summary>
    /// The limits are met at the stated values, but not when the assumed inputs vary, or the campaign is a draft.
    /// </summary>
    [JsonStringEnumMemberName("conditional")]
    Conditional,
}

/// <summary>Operations on <see cref="RunStatus"/>.</summary>
public static class RunStatusExtensions
{
    /// <summary>Returns the name that machine-readable output uses, such as <c>not-tested</c>.</summary>
    public static string ToCode(this RunStatus status) =>
        System.Text.Json.JsonNamingPolicy.KebabCaseLower.ConvertName(status.ToString());

    /// <summary>Returns the status of a run, given the status that its results alone would have.</summary>
    /// <param name="status">The status that follows from the results.</param>
    /// <param name="isFinished">
    /// True if the run has completed. On a cluster, this includes the cells that a second silo recomputes as a check.
    /// </param>
    /// <param name="disputedCells">The number of cells on which silos disagree.</param>
    public static RunStatus GivenProgress(this RunStatus status, bool isFinished, long disputedCells)
    {
        if (disputedCells > 0)
        {
            return RunStatus.Disputed;
        }

        return isFinished ? status : RunStatus.Incomplete;
    }
}
