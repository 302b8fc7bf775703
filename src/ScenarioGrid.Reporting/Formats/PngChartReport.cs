using ScenarioGrid.Reporting.DecisionCharts;
using ScenarioGrid.Reporting.Drawing;
using ScenarioGrid.Reporting.Memo;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>The chart of the decision memo as a PNG image, for forums that do not accept SVG.</summary>
[ReportFormat("png")]
internal sealed class PngChartReport : ReportFormat
{
    public override string FileName => $"{DecisionMemo.ChartFileName}.png";

    public override bool IsIllustration => true;

    public override void Write(ReportData data, Stream to) =>
        to.Write(PngWriter.Write(DecisionChart.Create(data)));
}
