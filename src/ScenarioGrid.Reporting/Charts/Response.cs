using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>A statistic that a chart can show over the settings.</summary>
internal sealed record Response(int Measure, string Statistic, string Name, UnitInfo Unit)
{
    /// <summary>
    /// Returns the statistics of the objectives, then those of the limits, then the mean of every measure.
    /// </summary>
    public static IReadOnlyList<Response> Of(ReportData data)
    {
        var campaign = data.Campaign;
        return
        [
            .. campaign.Objectives.Select(o => (o.Measure, o.Statistic))
                .Concat(campaign.Limits.Select(t => (t.Measure, t.Statistic)))
                .Concat(campaign.Measures.Select((_, m) => (Measure: m, Statistic: campaign.Statistics[0])))
                .Distinct()
                .Select(r => new Response(
                    r.Measure, r.Statistic, MeasureLabels.Get(campaign, r.Measure, r.Statistic),
                    data.Campaign.GetUnit(r.Measure, r.Statistic))),
        ];
    }
}
