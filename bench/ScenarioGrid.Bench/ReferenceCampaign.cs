using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;

namespace ScenarioGrid.Bench;

/// <summary>The reference campaign: one coupled system of four instances, 1,000 ticks of 10 minutes.</summary>
public static class ReferenceCampaign
{
    /// <summary>The built-in component kinds and those of the benchmark project.</summary>
    public static ComponentCatalog Catalog { get; } =
        new(BuiltInComponents.Assembly, typeof(ReferenceCampaign).Assembly);

    /// <summary>Returns the text of the campaign file.</summary>
    /// <param name="paths">Number of Monte Carlo paths.</param>
    /// <param name="skipIdle">Whether to skip groups of paths in which nothing can be liquidated.</param>
    public static string Text(int paths, bool skipIdle) => $$"""
        version: 1
        campaign: reference
        seed: 20240607
        paths: {{paths}}
        scenario:
          horizon: 600000s
          tick: 10m
          instances:
            market: {kind: reference-market}
            oracle: {kind: reference-oracle, venue: pool}
            vaults: {kind: reference-lending, oracle: oracle, market: market, venue: pool, skipIdle: {{Yaml(skipIdle)}}}
            pool: {kind: reference-pool, market: market}
        objectives:
          robustness: minimise vaults.badDebt.mean
        """;

    private static string Yaml(bool isOn) => isOn ? "true" : "false";

    /// <summary>Parses a campaign that may use the benchmark's component kinds.</summary>
    /// <exception cref="InvalidOperationException">The text is not valid.</exception>
    public static Campaign Read(string text)
    {
        var problems = new DiagnosticBag();
        return CampaignFile.Read(text, Catalog, problems) ?? throw new InvalidOperationException(problems.ToString());
    }
}
