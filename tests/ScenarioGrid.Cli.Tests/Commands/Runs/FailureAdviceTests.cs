using System.Text.Json;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Pages;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

/// <summary>A failing run names its blocking limit and the next step on every output.</summary>
/// <remarks>The theft is about the outflow limit plus $2M, and the delay is short enough from about $10M.</remarks>
[Trait("Length", "Long")]
public sealed class FailureAdviceTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("between $6M and $18M", "sweep={bridge.bucketCapacity: [6M USD, 18M USD]}")]
    [InlineData("below $18M", "sweep={bridge.bucketCapacity: [18M USD, 22M USD]}")]
    [InlineData("a lower bridge.detectionTime", "bridge.detectionTime=2h")]
    [InlineData("bridge.bucketCapacity", "sweep={}", "labels={}", "bridge.bucketCapacity=18M USD")]
    [InlineData("bridge.bucketCapacity", "sweep={bridge.bucketCapacity: [18M USD]}")]
    [InlineData("outflow limit $12M", "current={bridge.bucketCapacity: 6M USD}",
        "presets={proposal: {bridge.bucketCapacity: 18M USD}}")]
    public async Task The_advice_follows_from_the_results(string expected, params string[] overrides)
    {
        var run = (await BridgeCampaign.RunAsync(_folder.Path, "run", overrides)).Expect(ExitCode.LimitViolated);

        var finding = Assert.Single(await FindAsync());
        var advice = finding.GetProperty("advice").GetString()!;
        Assert.Contains(expected, advice, StringComparison.Ordinal);
        Assert.Equal(expected.StartsWith("between", StringComparison.Ordinal), advice.Contains("between"));
        Assert.True(finding.GetProperty("figures").GetProperty("excess").GetDouble() > 0);
        Assert.Contains($"\nNext           {advice[..9]}", run.Out, StringComparison.Ordinal);
        Assert.DoesNotContain(run.OutLines, line => line.StartsWith("Open", StringComparison.Ordinal));
        Assert.Contains("**Next:**", await File.ReadAllTextAsync(_folder["run/summary.md"]), StringComparison.Ordinal);
        Assert.Contains("<dt>Next", await File.ReadAllTextAsync(_folder["run/report.html"]), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a higher bridge.bucketRate", "detectionTime", "uncertainties={rush.multiple: [150]}")]
    [InlineData("a lower bridge.bucketRate", "outflow", "limits=[bridge.annualLoss < 100k USD]",
        "sweep={bridge.bucketCapacity: [12M USD]}")]
    public async Task The_advice_names_only_inputs_that_move_the_failing_limit(
        string helpful, string idle, params string[] overrides)
    {
        await BridgeCampaign.RunAsync(_folder.Path, "run", overrides);

        var advice = Assert.Single(await FindAsync()).GetProperty("advice").GetString();

        Assert.Contains(helpful, advice, StringComparison.Ordinal);
        Assert.DoesNotContain($"bridge.{idle}", advice, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_loss_after_a_collateral_fails_is_traced_to_its_supply_cap()
    {
        string[] run =
        [
            "run", BookCampaign.Write(_folder), "--runs", _folder.Path, "--id", "run",
            "--set", "limits=[aave.failureLoss.WETH < 250M USD]",
        ];
        await File.WriteAllTextAsync(
            _folder["assets.csv"],
            "asset,price,threshold,bonus,follows,cash\nWETH,2000,0.8,0.05,ETH,\nUSDC,1,0,0,USD,100000000\n");
        (await ConsoleRun.RunAsync(run)).Expect(ExitCode.LimitViolated);

        var advice = Assert.Single(await FindAsync()).GetProperty("advice").GetString();
        Assert.Contains("aave.assets.WETH.supplyCap", advice, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_run_that_meets_its_limits_gets_no_such_advice()
    {
        await BridgeCampaign.RunAsync(_folder.Path, "run", "sweep={bridge.bucketCapacity: [12M USD]}");

        Assert.Empty(await FindAsync());
    }

    private async Task<IEnumerable<JsonElement>> FindAsync() =>
        JsonElement.Parse(await File.ReadAllBytesAsync(_folder["run/report.json"])).GetProperty("findings")
            .EnumerateArray().Where(finding => finding.GetProperty("code").GetString() == "limit-blocks");
}
