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
    Incomplete = 0,

    /// <summary>Every limit is met at 95 % confidence, and every check holds.</summary>
    [JsonStringEnumMemberName("pass")]
    Pass = 1,

    /// <summary>A limit is exceeded at 95 % confidence.</summary>
    [JsonStringEnumMemberName("fail")]
    Fail = 2,

    /// <summary>Neither a pass nor a failure is shown. The <see cref="StatusReason"/> says what is lacking.</summary>
    [JsonStringEnumMemberName("open")]
    Open = 3,

    /// <summary>Silos computed different results for the same cell, and no third silo has decided.</summary>
    [JsonStringEnumMemberName("disputed")]
    Disputed = 4,

    /// <summary>The campaign sets no limits, so nothing can pass or fail.</summary>
    [JsonStringEnumMemberName("no-limits")]
    NoLimits = 5,
}

/// <summary>Operations on <see cref="RunStatus"/>.</summary>
public static class RunStatusExtensions
{
    /// <summary>Returns the name that machine-readable output uses, such as <c>no-limits</c>.</summary>
    public static string ToCode(this RunStatus status) =>
        System.Text.Json.JsonNamingPolicy.KebabCaseLower.ConvertName(status.ToString());
}
