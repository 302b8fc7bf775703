using System.Text.Json;
using System.Text.Json.Serialization;

namespace ScenarioGrid.Engine.Statistics;

/// <summary>The reason for the status of a run or a configuration. Each reason belongs to one status.</summary>
[JsonConverter(typeof(StatusReasonConverter))]
public enum StatusReason
{
    /// <summary>The run has not finished, so its checks can still overturn the result.</summary>
    Unfinished = 0,

    /// <summary>The configuration could not be computed.</summary>
    Error = 1,

    /// <summary>Silos disagree on a result of the run.</summary>
    Disputed = 2,

    /// <summary>The campaign sets no limits.</summary>
    NoLimits = 3,

    /// <summary>The limits are met, and every check holds in every required case.</summary>
    Checked = 4,

    /// <summary>The proposal lowers the risk, although it is not shown to meet the limits.</summary>
    LowersRisk = 5,

    /// <summary>The proposal inherits a breach from the current configuration, and passes the other limits.</summary>
    InheritedBreach = 6,

    /// <summary>The base case breaches a limit, or its estimate is beyond a limit and a stress case fails.</summary>
    Breach = 7,

    /// <summary>A tactic that a search found breaches a limit in the base case.</summary>
    Attack = 8,

    /// <summary>Only a stress case breaches a limit.</summary>
    StressCase = 9,

    /// <summary>A required case neither meets nor breaches its limits at 95 % confidence, or lacks a result.</summary>
    Inconclusive = 10,

    /// <summary>Fresh paths do not confirm the result of the sweep.</summary>
    NotConfirmed = 11,

    /// <summary>A shorter time step does not confirm the result.</summary>
    TimeStep = 12,

    /// <summary>The limits are met as simulated, but not every check was made.</summary>
    NotChecked = 13,

    /// <summary>The limits are met, but the scenario hides a loss, such as one beyond its horizon.</summary>
    HiddenLoss = 14,

    /// <summary>The limits are met, but the scenario does not let an attack take effect.</summary>
    AttackBlocked = 15,

    /// <summary>The run is no evidence about a change from the current configuration.</summary>
    ChangeNotTested = 16,

    /// <summary>The limits are met, but a theft, bad debt or an attack route needs a further limit.</summary>
    LimitMissing = 17,

    /// <summary>The limits are met only under a condition, such as the stated value of an assumed input.</summary>
    Condition = 18,

    /// <summary>The configuration would pass, but the campaign is a draft.</summary>
    Draft = 19,
}

/// <summary>The converter that writes a reason as its code.</summary>
public sealed class StatusReasonConverter() : JsonStringEnumConverter<StatusReason>(JsonNamingPolicy.KebabCaseLower);
