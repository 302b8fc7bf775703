using System.Text.Json.Nodes;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

public sealed class CampaignExposureTests : IDisposable
{
    private const string Campaign = """
        version: 1
        campaign: routes
        paths: 8
        scenario:
          horizon: 1d
          tick: 1h
          instances:
            bridge: {kind: multisig-bridge, signers: 9, threshold: 2, tvl: 100M USD}
            eth: {kind: gbm-market}
            ethereum: {kind: proof-of-stake-chain, market: eth}
            other: {kind: optimistic-bridge, chain: ethereum, immutable: true}
        current: {bridge.threshold: 3}
        presets: {proposal: {bridge.threshold: 5}}
        uncertainties: {bridge.commonCause: [6 %/yr]}
        limits: [bridge.annualLoss < 50M USD, other.annualLoss < 50M USD, other.pricedLoss < 400M USD]
        """;

    private readonly TempFolder _folder = new();

    public CampaignExposureTests() => File.WriteAllText(_folder["c.yaml"], Campaign);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task The_current_configuration_is_compared_with_the_proposal()
    {
        var json = await ReadJsonAsync();

        var current = Find(json["current"]!["routes"], "signers");
        var proposed = Find(json["proposed"]!["routes"], "signers");
        Assert.StartsWith("3 of 9", (string?)current["needs"]);
        Assert.StartsWith("5 of 9", (string?)proposed["needs"]);
        Assert.Equal(100e6, (double)proposed["takes"]!);
        Assert.InRange((double)proposed["annualRate"]!, 0.045, (double)current["annualRate"]!);
    }

    [Theory]
    [InlineData("bridge.tvl=200M USD", 200e6)]
    [InlineData("bridge.commonCause=12%/yr", 100e6)]
    public async Task A_change_starts_from_the_current_configuration(string change, double quorumLoss)
    {
        var json = await ReadJsonAsync("--change", change);

        double Get(string configuration, string name) => (double)Find(json[configuration]!["figures"], name)["value"]!;
        Assert.Equal(change.Split('=')[0], (string?)Assert.Single(json["changes"]!.AsArray())!["setting"]);
        Assert.Equal(quorumLoss, Get("proposed", "quorumLoss"));
        Assert.True(Get("proposed", "annualLoss") > Get("current", "annualLoss"));
    }

    [Fact]
    public async Task An_unknown_rate_is_not_zero_in_any_format()
    {
        var text = (await RunAsync("--html", _folder["page.html"])).Expect(ExitCode.Ok).Out;
        var route = Find((await ReadJsonAsync())["current"]!["routes"], "exhaustion", "other");

        Assert.Null(route["annualRate"]);
        Assert.Matches("exhaustion.*unknown", text);
        Assert.Contains(">unknown<", await File.ReadAllTextAsync(_folder["page.html"]));
    }

    [Theory]
    [InlineData("--change", "bridge.treshold=4", "threshold")]
    [InlineData("--change", "brigde.threshold=4", "bridge")]
    [InlineData("--change", "bridge.threshold=10", "signers")]
    [InlineData("--change", "bridge.tvl=3h", "USD")]
    [InlineData("--change", "bridge.threshold", "instance.parameter=value")]
    [InlineData("--shock", "ETH=-5%", "book")]
    public async Task An_invalid_option_gets_one_message(string option, string value, string hint)
    {
        var ended = (await RunAsync(option, value)).Expect(ExitCode.Usage);

        Assert.Single(ended.Error.Split('\n'), line => line.Contains(option));
        Assert.Contains(hint, ended.Error);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task The_reports_of_a_passing_run_have_the_same_routes()
    {
        var run = await ConsoleRun.RunAsync("run", _folder["c.yaml"], "--runs", _folder["runs"]);

        string Read(string name) =>
            File.ReadAllText(Directory.GetFiles(_folder["runs"], name, SearchOption.AllDirectories)[0]);
        Assert.Contains("Still at risk", run.Expect(ExitCode.Ok).Out);
        Assert.All(["summary.md", "report.html"], name => Assert.Contains("bridge: signers", Read(name)));
        Assert.Contains("Limits by case", Read("summary.md"));
        var expected = (await ReadJsonAsync())["current"]!["routes"]!;
        var reported = JsonNode.Parse(Read("report.json"))!["exposure"]![0]!["routes"]!;
        Assert.Equal(expected.ToJsonString(), reported.ToJsonString());
    }

    private static JsonNode Find(JsonNode? rows, string name, string instance = "bridge") =>
        rows!.AsArray().Single(row => (string?)row!["name"] == name && (string?)row["instance"] == instance)!;

    private Task<CliResult> RunAsync(params string[] options) =>
        ConsoleRun.RunAsync(["exposure", _folder["c.yaml"], .. options]);

    private async Task<JsonNode> ReadJsonAsync(params string[] options) =>
        JsonNode.Parse((await RunAsync(["--json", .. options])).Expect(ExitCode.Ok).Out)!;
}
