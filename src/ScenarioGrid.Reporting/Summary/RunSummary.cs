using System.Text.Json.Serialization;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Sensitivity;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The result of a run in numbers and codes. Every output renders it, and decides nothing.</summary>
/// <remarks>It is report.json. Texts can contain names from the campaign, so every output must escape them.</remarks>
/// <param name="Campaign">The name of the campaign.</param>
/// <param name="Reason">The reason for the status of the run.</param>
/// <param name="Current">The status of today's configuration, or null without one.</param>
/// <param name="Counts">The configurations, counted by outcome.</param>
/// <param name="Provenance">The identity of the run.</param>
public sealed record RunSummary(
    string Campaign, StatusReason Reason, RunStatus? Current, CellCounts Counts, Provenance Provenance)
{
    /// <summary>The status of the run.</summary>
    public RunStatus Status => Reason.GetStatus();

    /// <summary>The version of the format. It increases when a field changes or is removed.</summary>
    public int SchemaVersion { get; } = 8;

    public required string Description { get; init; }

    public required ulong Seed { get; init; }

    public required int Paths { get; init; }

    public required double HorizonSeconds { get; init; }

    public required RecommendationSummary Recommendation { get; init; }

    /// <summary>The configuration that the headline describes, or null if none has a result.</summary>
    public required ComparedColumn? Reported { get; init; }

    /// <summary>The configurations that the table compares, from left to right.</summary>
    public required IReadOnlyList<ComparedColumn> Columns { get; init; }

    /// <summary>The stresses of each named case, followed by those of the deciding stress case.</summary>
    public required IReadOnlyList<ScenarioCase> Scenario { get; init; }

    /// <summary>The parameters that differ between configurations.</summary>
    public required IReadOnlyList<VariedParameter> Parameters { get; init; }

    /// <summary>The limits, in the order of the campaign.</summary>
    public required IReadOnlyList<Metric> Limits { get; init; }

    /// <summary>The indices of the limits, with the tightest in the reported configuration first.</summary>
    public required IReadOnlyList<int> TightestFirst { get; init; }

    /// <summary>The objectives, with the primary one first. Without limits or objectives, a few means.</summary>
    public required IReadOnlyList<Metric> Objectives { get; init; }

    /// <summary>The main exact figures that the change moves, and that are neither limits nor objectives.</summary>
    public required IReadOnlyList<ExactEffect> Effects { get; init; }

    /// <summary>The losses by instance in today's and the reported configuration, largest first within each.</summary>
    /// <remarks>Each is from the named case in which it is largest.</remarks>
    public required IReadOnlyList<LossByInstance> Losses { get; init; }

    /// <summary>The same losses in every named case. It is empty for a scenario with only one.</summary>
    [AddedField]
    public IReadOnlyList<LossByInstance> LossesByCase { get; init; } = [];

    /// <summary>The named case without stress, or else "(calm)". It is null if the run has neither.</summary>
    [AddedField]
    public string? CalmCase { get; init; }

    /// <summary>The losses in the added case "(calm)", to which no limit applies.</summary>
    [AddedField]
    public IReadOnlyList<LossByInstance> CalmLosses { get; init; } = [];

    /// <summary>What the sweep says about its whole grid, or null unless it has limits and several settings.</summary>
    [AddedField]
    public GridSummary? Grid { get; init; }

    /// <summary>The thefts that an attacker cashes out, in today's and the reported configuration.</summary>
    public required IReadOnlyList<TheftSummary> Thefts { get; init; }

    /// <summary>The checks of the reported configuration that have a subject.</summary>
    public IReadOnlyList<CheckState> Checks { get; init; } = [];

    /// <summary>All findings, by topic.</summary>
    public IReadOnlyList<LabelledFinding> Findings { get; init; } = [];

    /// <summary>The configurations on the shortlist, by number. Only a large sweep has others.</summary>
    [JsonPropertyName("cells")]
    public required IReadOnlyList<ConfigurationSummary> Configurations { get; init; }

    /// <summary>The title and the evidence, which only report.json adds to the summary.</summary>
    [JsonExtensionData]
    public Dictionary<string, object?>? Evidence { get; init; }

    /// <summary>Today's configuration, or null without one.</summary>
    [JsonIgnore]
    public ComparedColumn? Today => Columns.FirstOrDefault(column => column.Role == CellRole.Current);

    /// <summary>Returns the label of a row of findings. A failing run has no row with the name of another status.
    /// </summary>
    internal string GetLabel(FindingTopic topic) =>
        topic == FindingTopic.Open && Status == RunStatus.Fail ? "Problem" : ReadingText.GetLabel(topic);
}

/// <summary>A configuration in the table of limits.</summary>
/// <param name="Role">The reason why it is shown.</param>
/// <param name="Configuration">The configuration.</param>
public sealed record ComparedColumn(CellRole Role, [property: JsonIgnore] ConfigurationSummary Configuration)
{
    /// <summary>The number of the configuration.</summary>
    public long Cell => Configuration.Cell;

    /// <summary>The index of the parameter along which failing neighbours are compared, or null.</summary>
    public int? Parameter { get; init; }
}

/// <summary>The stresses that occur together in one case.</summary>
/// <param name="Name">The name of the case. It is empty for a scenario without named cases.</param>
/// <param name="Stresses">Each stress in the units of its inputs.</param>
/// <param name="IsStressCase">True if the stresses are the differences of a stress case from the scenario.</param>
public sealed record ScenarioCase(string Name, IReadOnlyList<string> Stresses, bool IsStressCase = false);

/// <summary>A parameter that differs between configurations.</summary>
public sealed record VariedParameter([property: JsonIgnore] Axis Axis)
{
    public string Name => Axis.Name;

    public string Label => Axis.Label;

    /// <summary>The symbol of the base unit, or null for a choice or a switch.</summary>
    public string? Unit => Axis.Unit?.Symbol;

    public int Levels => Axis.Levels;

    /// <summary>Formats a value, as in "$12M". It omits a token that the label names.</summary>
    public string Format(double value)
    {
        var text = value == 0 && Unit == "s" ? "0" : ConfigurationText.FormatValue(Axis, value);
        var namesToken = Axis.Unit is { } unit && BookFigures.IsAssetUnit(unit) && Label.Contains(unit.Symbol);
        return Figures.Compact(namesToken ? BookFigures.RemoveSymbol(text, Axis.Unit!) : text);
    }

    /// <summary>Formats a value that follows the label. A name is quoted, so that it does not extend it.</summary>
    public string Quote(double value) =>
        Axis is { Setting.Choices: not null } or { Target: AxisTarget.Slot or AxisTarget.Substitute }
            ? Prose.Quote(Format(value))
            : Format(value);
}

/// <summary>An exact figure today and after the change.</summary>
public sealed record ExactEffect(Metric Measure, double Before, double After);

/// <summary>One loss of one instance in the scenario, in dollars. Losses of different types can overlap.</summary>
public sealed record LossByInstance(
    long Cell, string Instance, string? Chain, string Measure, string Type, double Mean, double Es99,
    bool IsPartial = false)
{
    /// <summary>The named case, or an empty text for a scenario without named cases.</summary>
    [AddedField]
    public string Case { get; init; } = "";

    /// <summary>The mean as a share of the value or the loans that the instance secures, or null if that is unknown.
    /// </summary>
    [AddedField]
    public double? Share { get; init; }
}
