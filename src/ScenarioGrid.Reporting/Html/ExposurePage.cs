using System.Text;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Html.Sections;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html;

/// <summary>A <see cref="BookExposure"/> as one self-contained HTML file with charts.</summary>
public sealed class ExposurePage : IDocumentView
{
    /// <param name="exposure">The figures.</param>
    /// <param name="warnings">The warnings about the input files.</param>
    public ExposurePage(BookExposure exposure, IEnumerable<Diagnostic> warnings)
    {
        var sections = CreateSections(exposure, warnings);
        var charts = sections.Select(section => section.Chart).OfType<Chart>();
        Sections = sections.FindAll(section => section.HasContent);
        Charts = new ChartSet(new ChartData([], [], [], null), [], [.. charts]);
    }

    public required string Name { get; init; }

    public string Description => "";

    public string Facts => "Computed account by account, without simulation.";

    public required string EngineVersion { get; init; }

    public ChartSet Charts { get; }

    public IReadOnlyList<SectionView> Sections { get; }

    /// <summary>Writes the HTML.</summary>
    public void Write(Stream to) =>
        to.Write(Encoding.UTF8.GetBytes(ComponentRenderer.Render<ReportDocument, IDocumentView>(this)));

    private static List<FiguresView> CreateSections(BookExposure exposure, IEnumerable<Diagnostic> warnings)
    {
        var text = new ExposureText(exposure);
        var summary = new FiguresView("summary", "Summary", "Summary")
        {
            Sentences = text.Shock is { } shock ? [.. text.Summary, shock] : text.Summary,
            Note = ExposureText.Assumptions,
        };
        var input = new FiguresView("warnings", "Warnings", "Warnings about the files")
        {
            Sentences = [.. warnings.Select(warning => warning.ToString())],
        };
        List<FiguresView> sections = [summary, input];
        void Add(string id, string title, Chart? chart, params MemoTable[] tables) =>
            sections.Add(new FiguresView(id, title, title) { Chart = chart, Tables = tables });

        Add("moves", "Price moves", ExposureCharts.CreatePriceMoves(exposure), text.PriceMoves, text.Shortfalls);
        Add("depegs", "Depegs", ExposureCharts.CreateDepegs(exposure), text.Depegs, text.DepegShortfalls);
        Add("pegs", "Peg failures", null, [.. text.PegFailures]);
        Add("cuts", "Threshold cuts", ExposureCharts.CreateThresholdCuts(exposure), text.ThresholdCuts);
        Add("health", "Health", ExposureCharts.CreateHealth(exposure), text.Health);
        Add("book", "Accounts and assets", null, text.LargestAccounts, text.Assets);
        return sections;
    }
}
