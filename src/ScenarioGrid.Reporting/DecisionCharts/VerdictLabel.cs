using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Drawing;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.DecisionCharts;

/// <summary>A verdict in a chart. It is always written as a word, so that it can be read without colour.</summary>
internal sealed record VerdictLabel(Verdict Verdict)
{
    public const string OtherLimit = "\u2020 Because of a limit on another measure or statistic.";

    private const string Stopped = "\u00b0 Stopped at its first clear failure, so the figure may be too favourable.";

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

    /// <summary>Returns the label for the reason of a configuration.</summary>
    public static VerdictLabel FromReason(CellReason reason)
    {
        var words = VerdictWords.FromReason(reason);
        return new VerdictLabel(words.Style) { Word = words.ShortText ?? words.Text };
    }

    /// <summary>Returns the label of one case in a run. In a provisional run, only a failure is shown.</summary>
    public VerdictLabel For(RunAssessment run) =>
        run.ProvisionalReason is { } reason && Verdict != Verdict.Fail ? FromReason(reason) : this;

    private Paint Select(Paint pass, Paint fail, Paint undecided) => Verdict switch
    {
        Verdict.Pass => pass,
        Verdict.Fail => fail,
        _ => undecided,
    };
}
