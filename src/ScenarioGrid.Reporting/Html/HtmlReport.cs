using System.Globalization;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Findings;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Html.Sections;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html;

/// <summary>The report as one self-contained HTML file that makes no network requests.</summary>
/// <remarks>The content security policy allows only the embedded scripts and style sheet, so text from a campaign
/// file can never run as code.</remarks>
[ReportFormat("html")]
internal sealed class HtmlReport : ReportFormat
{
    public override string FileName => "report.html";

    public override void Write(ReportData data, Stream to)
    {
        // The view models format numbers with the current culture, and the report must not depend on the machine.
        var culture = CultureInfo.CurrentCulture;
        CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
        try
        {
            var summary = data.Summarise();
            var screen = new SummaryScreen(summary);
            var sweep = summary.Reported is { } reported ? new PlottedSweep(summary, reported.Configuration) : null;
            var document = new RunDocument
            {
                Name = summary.Campaign,
                Facts = screen.Scope,
                EngineVersion = summary.Provenance.Engine,
                Summary = new SummaryView(data, screen, sweep),
                Sections = new EvidenceSections(data, screen, sweep).Create(),
            };
            document.Write(to);
        }
        finally
        {
            CultureInfo.CurrentCulture = culture;
        }
    }

    private sealed class RunDocument : HtmlDocument;
}
