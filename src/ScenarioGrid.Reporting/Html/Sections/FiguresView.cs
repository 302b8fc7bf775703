using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html.Components;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>A section that consists of sentences, at most one chart, and tables.</summary>
public sealed class FiguresView(string id, string menuLabel, string title)
    : SectionView<FiguresSection, FiguresView>(id, menuLabel)
{
    public override string Title => title;

    public override bool HasContent => Sentences.Count > 0 || Tables.Count > 0;

    public IReadOnlyList<string> Sentences { get; init; } = [];

    /// <summary>A remark in small print below the sentences.</summary>
    public string? Note { get; init; }

    public Chart? Chart { get; init; }

    public FigureView? Figure => Chart is null ? null : FigureView.FromChart(Chart);

    public IReadOnlyList<MemoTable> Tables { get; init; } = [];
}
