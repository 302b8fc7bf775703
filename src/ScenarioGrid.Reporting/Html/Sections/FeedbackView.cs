using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>The part of the losses that is caused by the price impact of liquidations.</summary>
public sealed class FeedbackView(ReportData data) : SectionView<FeedbackSection, FeedbackView>("feedback", "Feedback")
{
    /// <summary>Number of leading columns that contain names instead of amounts.</summary>
    private const int TextColumns = 2;

    public override string Title => "Liquidation feedback loop";

    public override bool HasContent => Sentences.Count > 0;

    public int Paths => DiagnosticReruns.GetPathCount(data.Campaign);

    public IReadOnlyList<string> Sentences => field ??= [.. FeedbackText.GetSentences(data)];

    public IEnumerable<Row> Rows => FeedbackText.GetRows(data).Select(row => new Row(
        row.Cell, [.. row.Texts.Select((text, i) => new Entry(FeedbackText.Headings[i], text, i >= TextColumns))]));

    public sealed record Row(long Cell, IReadOnlyList<Entry> Entries);

    public sealed record Entry(string Title, string Text, bool IsNumeric);
}
