using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Components;

/// <summary>A short label on a coloured background.</summary>
/// <param name="Text">The label.</param>
/// <param name="Style">The CSS class: pass, fail, undecided, choice or plain.</param>
public sealed record BadgeView(string Text, string Style = "plain")
{
    /// <summary>Returns the badge of a verdict.</summary>
    public static BadgeView FromVerdict(Verdict verdict) =>
        new(ReportData.FormatVerdict(verdict), verdict.ToString().ToLowerInvariant());

    /// <summary>Returns the badge of a limit in a configuration. It shows no pass before the run's checks.</summary>
    public static BadgeView FromLimit(EvaluatedCell cell, Verdict verdict) =>
        cell.AwaitsChecks && verdict != Verdict.Fail ? new("? not yet checked", "undecided") : FromVerdict(verdict);

    /// <summary>Returns the badge of a configuration, including the checks that can withhold its pass.</summary>
    public static BadgeView FromCell(EvaluatedCell cell) => cell switch
    {
        { IsConditional: true } => new("? conditional", "undecided"),
        { Passes: true, IsTested: false } => new("? not tested", "undecided"),
        _ => FromLimit(cell, cell.Verdict),
    };

    /// <summary>Returns the badge that marks a configuration as recommended, on the frontier or dominated.</summary>
    public static BadgeView FromStatus(ReportData data, long cell) => data.Recommendation?.Cell.Index == cell
        ? new BadgeView($"\u25c6 {data.GetStanding(cell)}", "choice")
        : new BadgeView(data.GetStanding(cell));
}
