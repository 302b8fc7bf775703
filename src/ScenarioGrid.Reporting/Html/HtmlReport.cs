using System.Globalization;
using System.Text;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Html.Components;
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
            var view = new ReportView(data);
            to.Write(Encoding.UTF8.GetBytes(ComponentRenderer.Render<ReportDocument, IDocumentView>(view)));
        }
        finally
        {
            CultureInfo.CurrentCulture = culture;
        }
    }
}
