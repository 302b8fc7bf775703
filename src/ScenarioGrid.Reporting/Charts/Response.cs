using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>A response variable: a statistic of a measure that a chart plots against the swept parameters.</summary>
internal sealed record Response(int Measure, string Statistic, string Name, UnitInfo Unit)
{
    /// <summary>
    /// Returns the statistics of the objectives, then those of the limits, then the mean of every measure.
    /// </summary>
    public static IReadOnlyList<Response> GetAll(ReportData data)
    {
        var campaign = data.Campaign;
        var objectives = campaign.Objectives.Select(o => (o.Measure, o.Statistic));
        var limits = campaign.Limits.Select(t => (t.Measure, t.Statistic));
        var means = campaign.Measures.Select((_, m) => (Measure: m, Statistic: campaign.Statistics[0]));
        Response Create(int measure, string statistic) => new(
            measure, statistic, MeasureLabels.Get(campaign, measure, statistic), campaign.GetUnit(measure, statistic));

        return [.. objectives.Concat(limits).Concat(means).Distinct().Select(r => Create(r.Measure, r.Statistic))];
    }
}
