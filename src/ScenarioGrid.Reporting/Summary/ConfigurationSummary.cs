using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>One configuration, with its status from the gate and its figures.</summary>
/// <param name="Cell">The number of the configuration.</param>
/// <param name="Name">The name of a preset or of today's configuration, or null.</param>
/// <param name="Reason">The reason for the status.</param>
/// <param name="Settings">The value of each parameter in base units.</param>
public sealed record ConfigurationSummary(
    long Cell, string? Name, StatusReason Reason, [property: JsonIgnore] double[] Settings)
{
    [JsonPropertyName("verdict")]
    public RunStatus Status => Reason.GetStatus();

    /// <summary>The value of each parameter by name: a number in base units, or the name of a choice.</summary>
    public required JsonObject Parameters { get; init; }

    /// <summary>The reason why the configuration has no figures, or null.</summary>
    public string? Error { get; init; }

    /// <summary>The figure of each limit in its worst case.</summary>
    public IReadOnlyList<Reading> Limits { get; init; } = [];

    /// <summary>The same without the checks, which only some configurations face.</summary>
    internal IReadOnlyList<Reading> SweptLimits
    {
        get => field ?? Limits;
        init;
    }

    /// <summary>The index of the limit with the worst mark and the least headroom, or null without limits.</summary>
    public int? BindingLimit => Limits.Count == 0 ? null : Limits.Index().MinBy(limit => limit.Item.Slack).Index;

    /// <summary>The figure of each objective in the scenario.</summary>
    public IReadOnlyList<Reading> Objectives { get; init; } = [];

    /// <summary>For each limit, its figure in every case. Only the compared configurations have them.</summary>
    public IReadOnlyList<IReadOnlyList<Reading>> LimitsByCase { get; init; } = [];

    /// <summary>The conditions under which it was simulated, such as a searched tactic.</summary>
    internal HashSet<ReadingSource> Conditions { get; init; } = [];

    /// <summary>True if it failed so clearly that paths or stress cases were skipped.</summary>
    public bool StoppedEarly { get; init; }

    /// <summary>True if it does not fail, and no other such configuration dominates it.</summary>
    public bool? OnFrontier { get; init; }

    public double? FrontierProbability { get; init; }

    public bool IsRecommended { get; init; }

    /// <summary>Returns the figure for a chart: that of the sweep, unless it hides a breach in a check.</summary>
    internal Reading GetPlotted(int limit)
    {
        var isHidden = Limits[limit] is { IsFromSweep: false } and ({ Headroom: < 0 } or { Mark: Verdict.Fail })
            && SweptLimits[limit].Mark != Verdict.Fail;
        return isHidden ? Limits[limit] : SweptLimits[limit];
    }
}
