using System.Text.Json.Nodes;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Commands;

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
    [InlineData(", responsiveShare: 30 %", "")]
    [InlineData("", "sweep: {vaults.responsiveShare: [30 %, 90 %]}")]
    public async Task Behaviour_that_the_campaign_sets_is_not_compared(string parameters, string sweep)
    {
        var report = await RunAsync("set", parameters, sweep);

        Assert.Empty(report["passiveBorrowers"]!.AsArray());
        Assert.DoesNotContain("uncalibrated-behaviour", GetCodes(report));
    }

    [Fact]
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
