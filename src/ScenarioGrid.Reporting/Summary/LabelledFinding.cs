using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The row in which a finding appears, in the order of the screen.</summary>
public enum FindingTopic
{
    /// <summary>The reason for the choice, or why a proposal passes beside a breach.</summary>
    Why,

    /// <summary>A question that keeps the run from passing or from being relied on.</summary>
    Open,

    Warning,

    /// <summary>The figures and effects that come from formulas in the campaign file.</summary>
    OwnFormulas,

    StillAtRisk,
    LimitReached,

    /// <summary>A configuration with a better objective, and the reason why it is not recommended.</summary>
    PassedOver,

    Assumed,
    NotTested,

    /// <summary>The part of a large sweep that the report shows.</summary>
    Shown,

    /// <summary>Background, or a fact that the table shows. The first screen leaves it out.</summary>
    Background,
}

/// <summary>A finding with its topic and the filled template of its code. Only the wording can change.</summary>
/// <param name="Topic">The row in which it appears.</param>
/// <param name="Text">A few words for the first screen.</param>
/// <param name="Detail">Further sentences. It may be empty.</param>
/// <param name="Advice">The instruction for the user of the tool. It may be empty.</param>
public sealed record LabelledFinding(FindingTopic Topic, string Text, string Detail = "", string Advice = "")
{
    /// <summary>The code, which <c>docs/reference/kinds/findings.md</c> defines.</summary>
    public FindingCode Code { get; init; }

    public FindingSeverity Severity { get; init; }

    /// <inheritdoc cref="Finding.Subject"/>
    public string? Subject { get; init; }

    /// <inheritdoc cref="Finding.Parent"/>
    public string? Parent { get; init; }

    /// <inheritdoc cref="Finding.Cell"/>
    public long? Cell { get; init; }

    /// <inheritdoc cref="Finding.Figures"/>
    public IReadOnlyDictionary<string, double> Figures { get; init; } = new Dictionary<string, double>();

    /// <summary>The shell command that follows the advice, or null.</summary>
    public string? Command { get; init; }

    /// <summary>The limit that settles the finding, as the section <c>limits</c> writes it, or null.</summary>
    public string? MissingLimit { get; init; }

    /// <summary>Returns the text, the detail and the advice.</summary>
    public override string ToString() => $"{Text}. {new Note(Detail, Advice)}".TrimEnd();

    /// <summary>Creates a remark on the report, which has no part in the status.</summary>
    internal static LabelledFinding Caveat(
        FindingCode code, FindingTopic topic, string text, string detail = "", string advice = "") =>
        new(topic, text, detail, advice)
        {
            Code = code,
            Severity = topic <= FindingTopic.Warning ? FindingSeverity.Warning : FindingSeverity.Info,
        };

    /// <summary>Returns these words with the code and the figures of a finding.</summary>
    internal LabelledFinding For(Finding finding) => this with
    {
        Code = finding.Code,
        Severity = finding.Severity,
        Subject = finding.Subject,
        Parent = finding.Parent,
        Cell = finding.Cell,
        Figures = finding.Figures,
        MissingLimit = finding.Missing?.ToString(),
    };

    internal LabelledFinding About(string? subject, long? cell = null) => this with { Subject = subject, Cell = cell };

    /// <summary>Returns a copy with one more figure, unless it is missing or not finite.</summary>
    internal LabelledFinding With(string name, double? value) => value is { } figure && double.IsFinite(figure)
        ? this with { Figures = new Dictionary<string, double>(Figures) { [name] = figure } }
        : this;
}
