using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Components;

/// <summary>A short label on a coloured background.</summary>
/// <param name="Text">The label.</param>
/// <param name="Style">The CSS class: pass, fail, undecided, choice or plain.</param>
public sealed record BadgeView(string Text, string Style = "plain")
{
    /// <summary>Returns the badge of a verdict.</summary>
    public static BadgeView FromVerdict(Verdict verdict) => Create(verdict.ToString().ToLowerInvariant(), verdict);

    /// <summary>Returns the badge of a limit. It shows no pass in an unfinished or disputed run.</summary>
    public static BadgeView FromLimit(RunAssessment run, Verdict verdict) =>
        Create(VerdictWords.FromLimit(run, verdict));

    /// <summary>Returns the badge of a configuration's limit. An open check withholds its pass.</summary>
    public static BadgeView FromLimit(ReportData data, EvaluatedCell cell, Verdict verdict) =>
        verdict == Verdict.Pass && data.IsCandidate(cell)
            ? FromReason(data.GetVerdict(cell).Basis)
            : FromLimit(data.Assessment, verdict);

    /// <summary>Returns the badge for the reason of a configuration.</summary>
    public static BadgeView FromReason(StatusReason reason) => Create(VerdictWords.FromReason(reason));

    /// <summary>Returns the badge of a text that has a verdict.</summary>
    public static BadgeView FromText(TextValue value) => Create(value.Text, value.Verdict ?? Verdict.Undecided);

    private static BadgeView Create(VerdictWords words) => Create(words.Text, words.Style);

    /// <summary>Creates a badge with a symbol, so that it can be read without colour.</summary>
    private static BadgeView Create(string text, Verdict style) => style switch
    {
        Verdict.Pass => new($"\u2713 {text}", "pass"),
        Verdict.Fail => new($"\u2717 {text}", "fail"),
        _ => new($"? {text}", "undecided"),
    };
}
