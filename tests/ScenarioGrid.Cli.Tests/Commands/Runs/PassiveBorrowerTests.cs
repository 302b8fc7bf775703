using System.Text.Json.Nodes;
using ScenarioGrid.Analysis;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Models;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

public sealed class PassiveBorrowerTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("")]
    [InlineData("sweep: {vaults.policy: [top-up, repay]}\ncurrent: {vaults.policy: repay}")]
    public async Task The_passive_result_equals_a_run_with_the_passive_policy(string sweep)
    {
        var assumed = await RunAsync("assumed", "", sweep);
        var passive = await RunAsync("passive", ", policy: passive", "");

        Assert.Empty(passive["passiveBorrowers"]!.AsArray());
        Assert.NotEmpty(assumed["passiveBorrowers"]!.AsArray());
        Assert.All(assumed["passiveBorrowers"]!.AsArray(), comparison =>
        {
            var expected = passive["cells"]![0]!["objectives"];
            Assert.True(JsonNode.DeepEquals(expected, comparison!["passive"]!["objectives"]));
            Assert.True(GetObjective(comparison["assumed"]!) < GetObjective(comparison["passive"]!));
        });
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(", responsiveShare: 30 %", "")]
    [InlineData("", "sweep: {vaults.responsiveShare: [30 %, 90 %]}")]
    public async Task Behaviour_that_the_campaign_sets_is_not_compared(string parameters, string sweep)
    {
        var report = await RunAsync("set", parameters, sweep);

        Assert.Empty(report["passiveBorrowers"]!.AsArray());
        Assert.DoesNotContain("uncalibrated-behaviour", GetCodes(report));
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_limit_that_passive_borrowers_exceed_is_a_finding_in_every_report()
    {
        var report = await RunAsync("limit", "", await CreateLimitBetweenAsync());

        Assert.Equal("pass", (string?)report["status"]);
        Assert.Contains("limit-relies-on-behaviour", GetCodes(report));
        var shown = (await ConsoleRun.RunAsync("show", _folder["limit"])).Expect(ExitCode.Ok).Out;
        Assert.Matches("\nWarning: [^\n]*uncalibrated", shown);
        var details = (await ConsoleRun.RunAsync("show", _folder["limit"], "--details")).Out;
        Assert.Matches("[Ll]iquidated share[^\n]* pass [^\n]* fail\n", details);
        var page = await File.ReadAllTextAsync(Path.Combine(_folder["limit"], "report.html"));
        Assert.Contains("<section id=\"passive\"", page, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_stress_case_that_passive_borrowers_fail_is_a_finding()
    {
        var criteria = await CreateLimitBetweenAsync() + "\nuncertainties: {crash.size: [-35 %]}";

        var report = await RunAsync("stress", "", criteria, crash: "-5 %");

        Assert.Contains("stress-case-relies-on-behaviour", GetCodes(report));
        Assert.DoesNotContain("limit-relies-on-behaviour", GetCodes(report));
    }

    [Fact]
    public async Task The_library_a_local_run_and_a_cluster_give_equal_findings()
    {
        var file = Path.Combine(AppContext.BaseDirectory, "Campaigns", "library", "library.yaml");
        await using var silo = await EmbeddedGrid.StartAsync(BuiltInComponents.Catalog, 1);
        await using var cluster = await FakeCluster.StartForAsync(silo.Service);
        string[] options = [file, "--runs", _folder.Path, "-o", "json"];

        var library = await CampaignRunner.RunAsync(CampaignLoader.Load(file, BuiltInComponents.Catalog));
        var local = await ConsoleRun.RunAsync(["run", .. options, "--id", "local"]);
        var remote = await ConsoleRun.RunAsync(["submit", .. options, "--id", "remote", "--cluster", cluster.Address]);

        var report = JsonNode.Parse(local.Expect(ExitCode.Ok).Out)!;
        var remoteReport = JsonNode.Parse(remote.Expect(ExitCode.Ok).Out)!;
        Assert.Contains("limit-relies-on-behaviour", GetCodes(report));
        Assert.Equal(report["findings"]!.ToJsonString(), remoteReport["findings"]!.ToJsonString());
        using var stored = await RunFolder.OpenAsync(_folder["remote"], BuiltInComponents.Catalog);
        Assert.Equivalent(library.Assessment, StoredRun.Analyse(stored, withSeries: false).Assessment, strict: true);
    }

    private static double GetObjective(JsonNode result) => (double)result["objectives"]![0]!["value"]!;

    private static List<string?> GetCodes(JsonNode report) =>
        [.. report["findings"]!.AsArray().Select(finding => (string?)finding!["code"])];

    /// <summary>Returns a limit halfway between the results with the default and with passive borrowers.</summary>
    private async Task<string> CreateLimitBetweenAsync()
    {
        var comparison = (await RunAsync("probe", "", ""))["passiveBorrowers"]![0]!;
        var middle = (GetObjective(comparison["assumed"]!) + GetObjective(comparison["passive"]!)) / 2;
        return FormattableString.Invariant($"limits: [vaults.liquidatedShare.mean < {100 * middle:F3} %]");
    }

    private async Task<JsonNode> RunAsync(string name, string parameters, string rest, string crash = "-35 %")
    {
        await File.WriteAllTextAsync(_folder["c.yaml"], $$"""
            version: 1
            campaign: passive
            seed: 3
            paths: 256
            scenario:
              horizon: 12h
              tick: 10m
              stressTick: 10m
              instances:
                eth: {kind: gbm-market, spot: 2000 USD, volatility: 20 %/yr}
                pool: {kind: constant-product-venue, market: eth, liquidity: 500M USD}
                router: {kind: optimal-router, venues: [pool]}
                twap: {kind: twap-oracle, venue: pool, window: 10m}
                vaults: {kind: cdp-lending, oracle: twap, router: router, debt: 3M USD, cohorts: 16{{parameters}}}
              stress:
                - {name: crash, at: 1h, shock: price-jump, market: eth, size: {{crash}}, fall: 8h, recovery: 30d}
            objectives:
              liquidated: minimise vaults.liquidatedShare.mean
            {{rest}}
            """);
        var ended = await ConsoleRun.RunAsync(
            "run", _folder["c.yaml"], "--runs", _folder.Path, "--id", name, "-o", "json");
        return JsonNode.Parse(ended.Expect(ExitCode.Ok).Out)!;
    }
}
