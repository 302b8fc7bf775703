using System.Text;
using ScenarioGrid.Reporting.DecisionCharts;
using ScenarioGrid.Reporting.Drawing;
using ScenarioGrid.Reporting.Memo;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>The chart of the decision memo as a vector image.</summary>
[ReportFormat("svg")]
internal sealed class SvgChartReport : ReportFormat
{
    public override string FileName => $"{DecisionMemo.ChartFileName}.svg";

    public override bool IsIllustration => true;

    public override void Write(ReportData data, Stream to) =>
        to.Write(Encoding.UTF8.GetBytes(SvgWriter.Write(DecisionChart.Create(data)) + "\n"));
}
