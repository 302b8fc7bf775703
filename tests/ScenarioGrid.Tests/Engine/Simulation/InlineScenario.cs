using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Loads scenarios from the text of their instances and shocks, one per line.</summary>
internal static class InlineScenario
{
    public static Campaign Load(string horizon, string tick, string instances, params string[] shocks)
    {
        var text = $"""
            version: 1
            campaign: inline
            paths: 8
            scenario:
              horizon: {horizon}
              tick: {tick}
              stressTick: {tick}
              stress: [{string.Join(", ", shocks)}]
              instances:
                {instances.ReplaceLineEndings("\n    ")}
            """;
        var folder = Directory.CreateTempSubdirectory("scenariogrid-inline-");
        try
        {
            var path = Path.Combine(folder.FullName, "campaign.yaml");
            File.WriteAllText(path, text);
            return CampaignLoader.Load(path, BuiltInComponents.Catalog);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    /// <summary>Runs a scenario, and returns the mean of each measure by its name.</summary>
    public static Func<string, double> Run(string horizon, string tick, string instances, params string[] shocks) =>
        CampaignRun.Means(Load(horizon, tick, instances, shocks));
}
