using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html.Sections;
using ScenarioGrid.Reporting.Tables;

namespace ScenarioGrid.Reporting.Html;

/// <summary>The exposure of a book or a campaign as one self-contained HTML file.</summary>
public sealed class ExposurePage : HtmlDocument
{
    /// <param name="exposure">The figures.</param>
    /// <param name="warnings">The warnings about the input files.</param>
    public ExposurePage(BookExposure exposure, IEnumerable<Diagnostic> warnings)
        : this(CreateSections(exposure), warnings)
    {
    }

    /// <summary>Creates the page of a book that has only totals.</summary>
    public ExposurePage(PositionBook book, IEnumerable<Diagnostic> warnings)
        : this([CreateReserves(book)], warnings)
    {
    }

    /// <summary>Creates the page of a proposal.</summary>
    public ExposurePage(ChangeSummary change, IEnumerable<Diagnostic> warnings)
        : this(CreateSections(change.Sentences, change.Blocks), warnings)
    {
    }

    /// <summary>Creates the page of a campaign.</summary>
    public ExposurePage(ExposureSummary summary, IEnumerable<Diagnostic> warnings)
        : this(CreateSections(summary.Sentences, summary.Blocks), warnings)
    {
        Facts = "Computed without simulation.";
    }

    private ExposurePage(List<ReportSection> sections, IEnumerable<Diagnostic> warnings)
    {
        sections.Insert(1, new ReportSection("warnings", "Warnings about the files")
        {
            Sentences = [.. warnings.Select(warning => warning.ToString())],
        });
        Sections = sections;
        Facts = "Computed from the full book, without simulation.";
    }

    private static ReportSection CreateReserves(PositionBook book) =>
        new("reserves", "Reserves") { Tables = ReserveTables.Create(book) };

    private static List<ReportSection> CreateSections(IReadOnlyList<string> sentences, IEnumerable<TextBlock> blocks)
    {
        var sections = blocks.Select(block => new ReportSection(block.Id, block.Title)
        {
            Sentences = [.. block.Notes.Select(note => $"{note.Label}: {note.Text}")],
            Tables = block.Tables,
        });
        return [new ReportSection("summary", "Summary") { Sentences = sentences }, .. sections];
    }

    private static List<ReportSection> CreateSections(BookExposure exposure)
    {
        var text = new ExposureText(exposure);
        var summary = new ReportSection("summary", "Summary")
        {
            Sentences = text.Shock is { } shock ? [.. text.Summary, shock] : text.Summary,
            Note = ExposureText.Assumptions,
        };
        List<ReportSection> sections = [summary, CreateReserves(exposure.Book)];
        void Add(string id, string title, Chart? chart, params TextTable[] tables) =>
            sections.Add(new ReportSection(id, title) { Charts = chart is null ? [] : [chart], Tables = tables });

        Add("moves", "Price moves", ExposureCharts.CreatePriceMoves(exposure), text.PriceMoves, text.Shortfalls);
        Add("depegs", "Depegs", ExposureCharts.CreateDepegs(exposure), text.Depegs, text.DepegShortfalls);
        Add("pegs", "Peg failures", null, [.. text.PegFailures]);
        Add("cuts", "Threshold cuts", ExposureCharts.CreateThresholdCuts(exposure), text.ThresholdCuts);
        Add("health", "Health", ExposureCharts.CreateHealth(exposure), text.Health);
        Add("book", "Accounts and assets", null, text.LargestAccounts, text.Assets);
        return sections;
    }
}
