using System.Text;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Html.Sections;

namespace ScenarioGrid.Reporting.Html;

/// <summary>A self-contained HTML file that makes no network requests.</summary>
public abstract class HtmlDocument
{
    public string Name { get; init; } = "";

    /// <summary>One line on how the figures were computed.</summary>
    public string Facts { get; init; } = "";

    public required string EngineVersion { get; init; }

    /// <summary>The summary of a run, below which the sections are folded. It is null in other documents.</summary>
    internal SummaryView? Summary { get; init; }

    /// <summary>The sections in reading order. Empty ones are left out.</summary>
    internal IReadOnlyList<ReportSection> Sections
    {
        get;
        init => field = [.. value.Where(section => section.HasContent)];
    } = [];

    /// <summary>Writes the HTML.</summary>
    public void Write(Stream to) =>
        to.Write(Encoding.UTF8.GetBytes(ComponentRenderer.Render<ReportDocument, HtmlDocument>(this)));
}
