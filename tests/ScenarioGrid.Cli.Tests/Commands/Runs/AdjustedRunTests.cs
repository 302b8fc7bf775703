using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

[Collection(SmallRun.Collection)]
public class AdjustedRunTests
{
    private const string Text = """
        version: 1
        campaign: adjusted
        description: "Adjustment: this is only prose."
        adjustments: [{text: LINK has no oracle, material: true}]
        seed: 7
        paths: 64
        scenario:
          horizon: 2m
          tick: 1m
          instances:
            eth: {kind: merton-jump-market, spot: 2000 USD}
        limits: [eth.price.p50 < 1M USD]
        """;

    [Fact]
    public async Task Adjustments_accumulate_and_keep_a_resumed_run_from_passing()
    {
        const string Reason = "the \"seed\" is left out. It was: 7";
        var conditional = ExitCode.FromStatus(RunStatus.Open);
        using var folder = new TempFolder();
        await File.WriteAllTextAsync(folder["a.yaml"], CampaignAdjustments.Remove(Text, ["seed"], Reason));

        (await ConsoleRun.RunAsync("run", folder["a.yaml"], "--runs", folder.Path, "--id", "a")).Expect(conditional);
        (await ConsoleRun.RunAsync("resume", folder["a"], "--paths", "128")).Expect(conditional);

        using var run = await RunFolder.OpenAsync(folder["adjusted-01"], BuiltInComponents.Catalog);
        Adjustment[] expected = [new("LINK has no oracle", IsMaterial: true), new(Reason)];
        var post = await File.ReadAllTextAsync(Path.Combine(run.FullPath, "summary.md"));
        Assert.Equal(expected, run.Campaign.Adjustments);
        Assert.Contains("Adjustment: LINK has no oracle.", post, StringComparison.Ordinal);
    }
}
