using ScenarioGrid.Reporting.Drawing;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.DecisionCharts;

/// <summary>The mean cost by cause in the current and the recommended configuration.</summary>
internal static class CostChart
{
    private const int MaxBars = 16;

    public static Picture Create(ChartContext context)
    {
        var campaign = context.Data.Campaign;
        var picture = new Picture("Mean cost by cause");
        picture.AddNote("Base case, with 95 % confidence intervals.");
        BarGroup CreateGroup(int measure)
        {
            var figure = new DecidingFigure(context.Data, measure, "mean");
            var bars = context.Compared.Select(entry => new Bar(entry.Role, figure.GetEstimate(entry.Cell), null));
            return new BarGroup(Prose.Capitalise(campaign.Measures[measure].Port.DisplayName), [.. bars]);
        }

        // The measure of the total cost follows the last cause.
        var total = campaign.Costs[^1] + 1;
        var count = MaxBars / context.Compared.Count - 1;
        var causes = campaign.Costs.Select(CreateGroup)
            .OrderByDescending(group => group.Bars.Max(bar => Math.Abs(bar.Estimate!.Value.Value))).Take(count);
        BarChart.Add(picture, new DecidingFigure(context.Data, total, "mean"), [CreateGroup(total), .. causes]);
        if (campaign.Costs.Count > count)
        {
            picture.AddNote(FormattableString.Invariant(
                $"The {count} largest of {campaign.Costs.Count} causes are shown. The total includes all."));
        }

        return picture;
    }
}
