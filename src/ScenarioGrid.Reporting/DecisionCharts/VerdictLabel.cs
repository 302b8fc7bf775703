using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Drawing;

namespace ScenarioGrid.Reporting.DecisionCharts;

/// <summary>A verdict in a chart. It is always written as a word, so that it can be read without colour.</summary>
internal sealed record VerdictLabel(Verdict Verdict)
{
    public const string OtherLimit = "\u2020 Because of a limit on another measure or statistic.";

    private const string Stopped = "\u00b0 Stopped at its first clear failure, so the figure may be too favourable.";

    /// <summary>The label of a pass in a configuration in which an attack cannot take effect.</summary>
    public static VerdictLabel NotTested { get; } = new(Verdict.Undecided) { Word = "not tested" };

    /// <summary>The label of a pass that does not hold when the assumed inputs vary.</summary>
    public static VerdictLabel Conditional { get; } = new(Verdict.Undecided) { Word = "conditional" };

    public string Word { get; init; } = Verdict.ToString().ToLowerInvariant();

    /// <summary>An explanation whose first character is the mark that follows the word, or null.</summary>
    public string? Footnote { get; init; }

    /// <summary>True if racing has stopped the configuration, so that its figure is rough.</summary>
    public bool IsStopped { get; init; }

    public string Text => Word + Footnote?[..1] + (IsStopped ? Stopped[..1] : "");

    public Paint TextPaint => Select(Paint.Good, Paint.Bad, Paint.Unsure);

    public Paint AreaPaint => Select(Paint.GoodArea, Paint.BadArea, Paint.UnsureArea);

    /// <summary>Returns the footnotes of the verdicts of a chart, each once.</summary>
    public static IEnumerable<string> ListFootnotes(IEnumerable<VerdictLabel?> labels) =>
        labels.SelectMany(label => new[] { label?.Footnote, label?.IsStopped == true ? Stopped : null })
            .OfType<string>().Distinct().Order(StringComparer.Ordinal);

    /// <summary>Returns the label for a configuration, which is not called undecided before its checks.</summary>
    public VerdictLabel For(EvaluatedCell cell) =>
        cell.AwaitsChecks && Verdict != Verdict.Fail ? new(Verdict.Undecided) { Word = "unchecked" } : this;

    private Paint Select(Paint pass, Paint fail, Paint undecided) => Verdict switch
    {
        Verdict.Pass => pass,
        Verdict.Fail => fail,
        _ => undecided,
    };
}
