using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>A section of a document. Its parts are shown in the order of these properties.</summary>
public sealed record ReportSection(string Id, string Title)
{
    public IReadOnlyList<string> Sentences { get; init; } = [];

    /// <summary>A remark in small print.</summary>
    public string? Note { get; init; }

    public IReadOnlyList<Chart> Charts { get; init; } = [];

    public IReadOnlyList<TextTable> Tables { get; init; } = [];

    public IReadOnlyList<TextBlock> Blocks { get; init; } = [];

    /// <summary>Blocks of which only the title is shown at first.</summary>
    public IReadOnlyList<TextBlock> Details { get; init; } = [];

    public bool HasContent =>
        Sentences.Count + Charts.Count + Tables.Count + Details.Count > 0 || Blocks.Any(block => !block.IsEmpty);
}
