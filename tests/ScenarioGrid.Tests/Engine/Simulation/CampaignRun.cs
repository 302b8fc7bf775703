using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>A helper that runs one cell of a campaign given as YAML text.</summary>
internal static class CampaignRun
{
    /// <summary>Runs the cell and returns a lookup from measure name to mean.</summary>
    public static Func<string, double> Means(string text, long cell = 0) => Means(TestCampaigns.Parse(text), cell);

    /// <inheritdoc cref="Means(string, long)"/>
    public static Func<string, double> Means(Campaign campaign, long cell = 0)
    {
        var plan = new ScenarioPlan(campaign);
        var result = CellRunner.Run(plan, [cell]).Single();
        Assert.Null(result.Error);
        var mean = campaign.Statistics.ToList().IndexOf("mean");
        return measure => result.At(campaign.IndexOfMeasure(measure), mean, campaign.Statistics.Count).Value;
    }
}
