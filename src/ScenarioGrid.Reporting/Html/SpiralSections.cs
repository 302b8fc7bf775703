using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html;

/// <summary>How much of the damage is the doing of forced sales themselves.</summary>
internal static class SpiralSections
{
    public static void Spiral(ReportData data, ChartSet charts, Html html)
    {
        var sentences = FeedbackText.Sentences(data).ToList();
        if (sentences.Count == 0)
        {
            return;
        }

        html.Section("spiral", "What forced sales add", () =>
        {
            foreach (var sentence in sentences)
            {
                html.Add($"<p>{sentence}</p>");
            }

            html.Add($"<p class=\"note\">Each design was run once more on the same random numbers, with forced sales");
            html.Add($"filled but moving no price. All amounts are means over the paths. Bad debt can be less where");
            html.Add($"sales move the price, as positions may then be closed earlier in a fall.</p>");
            html.Table(FeedbackText.Head,
                FeedbackText.Rows(data).Select(
                    r => new Row([.. r.Texts], PageSections.CellRow(r.Cell))), 2, 3, 4, 5, 6);
        });
    }
}
