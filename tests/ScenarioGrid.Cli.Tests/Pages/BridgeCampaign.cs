namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>A bridge whose outflow limit trades a theft against the delay on a busy day.</summary>
internal static class BridgeCampaign
{
    public const string Text = """
        version: 1
        campaign: bridge
        paths: 128
        scenario:
          horizon: 8h
          instances:
            bridge: {kind: multisig-bridge, tvl: 60M USD, outflow: 1M USD/d, detectionTime: 30m,
                     limit: token-bucket, bucketRate: 24M USD/d, immutable: true}  # no owner can lift it
          stress:
            - {name: keys, at: 1h, shock: key-compromise, target: bridge}
            - {name: rush, at: 1h, shock: bridge-run, bridge: bridge, multiple: 120, for: 4h}
          cases: {theft: [keys], busy-day: [rush]}
        sweep:
          bridge.bucketCapacity: [6M USD, 12M USD, 18M USD]
        labels: {bridge.bucketCapacity: Outflow limit}
        limits:
          - bridge.stolen.p95 in theft < 16M USD
          - bridge.delayMax.p95 in busy-day < 7h
          - bridge.annualLoss < 2M USD

        """;

    /// <summary>Runs the campaign with some overrides into a folder of runs.</summary>
    public static async Task<CliResult> RunAsync(string root, string id, params string[] overrides)
    {
        var file = Path.Combine(root, "bridge.yaml");
        await File.WriteAllTextAsync(file, Text);
        var settings = overrides.SelectMany(setting => new[] { "--set", setting });
        return await ConsoleRun.RunAsync(["run", file, "--runs", root, "--id", id, .. settings]);
    }
}
