using System.Text.Json;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Cli.Tests.Commands.Monitoring;

/// <summary>Tests the commands <c>instance</c> and <c>monitor</c>, and <c>from:</c>, on a state folder.</summary>
[Trait("Run", "Nightly")]
public sealed class MonitoringCommandTests : IDisposable
{
    private const string Contract = "0x00000000000000000000000000000000000000aa";

    private const string Campaign = """
        version: 1
        campaign: watched
        seed: 7
        paths: 64
        scenario:
          horizon: 1h
          tick: 1m
          instances:
            eth: {kind: merton-jump-market, spot: 194 USD, volatility: 93 %/yr}
            ethereum: {kind: proof-of-stake-chain, market: eth}
            pool: {from: weth-usdc, chain: ethereum, market: eth}
        objectives:
          volume: maximise pool.volume.mean
        limits:
          - pool.volume.mean > 1 USD
        """;

    private readonly TempFolder _folder = new();

    public MonitoringCommandTests() => File.WriteAllText(CampaignFile, Campaign);

    private string CampaignFile => _folder["campaign.yaml"];

    private string State => _folder["state"];

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_run_keeps_the_snapshot_that_it_used_after_the_instance_is_removed()
    {
        await PushAsync("40M");
        await PushAsync("13M");

        var diff = ParseJson(await RunAsync("instance", "diff", "weth-usdc", "-o", "json"));
        Assert.Equal("13M USD", diff.GetProperty("parameters")[0].GetProperty("to").GetString());
        var shown = (await RunAsync("instance", "show", "weth-usdc")).Expect(ExitCode.Ok);
        Assert.Contains("price impact", shown.Out, StringComparison.Ordinal);
        (await RunAsync("run", CampaignFile, "--runs", _folder["runs"], "--id", "pinned")).Expect(ExitCode.Ok);
        (await RunAsync("instance", "rm", "weth-usdc", "--yes")).Expect(ExitCode.Ok);

        (await RunAsync("validate", CampaignFile)).Expect(ExitCode.Usage);
        var stored = _folder["runs/pinned/campaign.yaml"];
        Assert.Contains("13M USD", await File.ReadAllTextAsync(stored), StringComparison.Ordinal);
        (await ConsoleRun.RunAsync("validate", stored)).Expect(ExitCode.Ok);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_monitor_without_a_result_is_not_a_pass()
    {
        await PushAsync("40M");

        var added = ParseJson(await RunAsync("monitor", "add", CampaignFile, "--max-age", "2d", "-o", "json"));

        Assert.Equal("2.00:00:00", added.GetProperty("maxDataAge").GetString());
        (await RunAsync("monitor", "show", "watched")).Expect(ExitCode.Open);
        var paused = ParseJson(await RunAsync("monitor", "pause", "watched", "-o", "json"));
        Assert.Equal("paused", paused.GetProperty("state").GetString());
        var resumed = ParseJson(await RunAsync("monitor", "resume", "watched", "-o", "json"));
        Assert.Equal("pending", resumed.GetProperty("state").GetString());
        (await RunAsync("monitor", "rm", "watched", "--yes")).Expect(ExitCode.Ok);
        (await RunAsync("monitor", "show", "watched")).Expect(ExitCode.NotFound);
    }

    [Fact]
    public async Task Resume_confirms_only_the_evaluation_that_it_names()
    {
        await PushAsync("40M");
        (await RunAsync("monitor", "add", CampaignFile)).Expect(ExitCode.Ok);

        var confirmed = await RunAsync("monitor", "resume", "watched", "--confirm", "7");

        Assert.Contains("entry 7 is not the latest evaluation", confirmed.Error, StringComparison.Ordinal);
        (await RunAsync("monitor", "resume", "watched")).Expect(ExitCode.Ok);
        (await RunAsync("monitor", "pause", "watched")).Expect(ExitCode.Ok);
        var whilePaused = await RunAsync("monitor", "resume", "watched", "--confirm", "7");
        Assert.Contains("is paused; resume it", whilePaused.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Commands_that_only_read_create_no_state_folder()
    {
        Assert.Equal(0, ParseJson(await RunAsync("instance", "list", "-o", "json")).GetArrayLength());
        Assert.Equal(0, ParseJson(await RunAsync("monitor", "list", "-o", "json")).GetArrayLength());
        (await RunAsync("instance", "show", "weth-usdc")).Expect(ExitCode.NotFound);
        (await RunAsync("validate", CampaignFile)).Expect(ExitCode.Usage);
        Assert.False(Directory.Exists(State));
    }

    [Fact]
    public async Task A_campaign_without_references_does_not_contact_the_cluster()
    {
        await File.WriteAllTextAsync(CampaignFile, Campaign.Replace(
            "from: weth-usdc", "kind: constant-product-venue, liquidity: 40M USD", StringComparison.Ordinal));

        var result = await ConsoleRun.RunAsync("validate", CampaignFile, "--cluster", "http://127.0.0.1:9");

        Assert.Contains("--cluster has no effect", result.Expect(ExitCode.Ok).Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData($"instance refresh a --endpoint https://node/secret --kind safe --address {Contract} --every 1h")]
    [InlineData("instance refresh a --endpoint node --kind safe --address https://node/secret --every 1h")]
    [InlineData("monitor add campaign.yaml --webhook https://chat/secret")]
    [InlineData("instance refresh a --endpoint node")]
    [InlineData("instance refresh a --option chain-id=1")]
    [InlineData("monitor add campaign.yaml --max-age 0")]
    [InlineData("monitor show ..")]
    [InlineData("instance list --cluster http://127.0.0.1:9")]
    public async Task An_invalid_command_line_is_rejected_before_anything_starts_and_no_URL_is_repeated(string line)
    {
        var result = (await RunAsync(line.Split(' '))).Expect(ExitCode.Usage);
        Assert.DoesNotContain("secret", result.Error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(State));
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task Init_connects_an_import_to_a_registered_venue_and_lacks_the_depth_without_one()
    {
        var import = Directory.CreateDirectory(_folder["aave"]).FullName;
        void Write(string name, string text) => File.WriteAllText(Path.Combine(import, name), text);
        Write("p.csv", "account,asset,supplied,borrowed\na,WETH,1000,0\na,USDC,0,900000");
        Write("a.csv", "asset,price,threshold,bonus,follows\nWETH,2000,0.8,0.05,ETH\nUSDC,1,0,0,USD");
        Write("instances.yaml", "{kind: cdp-lending, positions: {file: p.csv, assets: a.csv}}");
        Write("provenance.json", """{"chainId": 8453, "blockHash": "0x", "blockTime": "2026-01-01T00:00:00Z"}""");

        var first = await ConsoleRun.RunAsync("init", "--dir", _folder["first"], "--from", import);
        Assert.Contains("missing: the depth of ETH on base", first.Expect(ExitCode.Ok).Error, StringComparison.Ordinal);

        await PushAsync("40M", "--chain", "base", "--asset", "WETH", "--quote", "USDC");
        var exposure = (await RunAsync("instance", "exposure", "WETH")).Expect(ExitCode.Ok);
        Assert.Contains("$20M", exposure.Out, StringComparison.Ordinal);
        var second = await RunAsync("init", "--dir", _folder["system"], "--from", import, "weth-*");
        Assert.DoesNotContain("missing:", second.Expect(ExitCode.Ok).Error, StringComparison.Ordinal);
        Directory.Delete(import, recursive: true);
        (await RunAsync("validate", _folder["system/campaign.yaml"])).Expect(ExitCode.Ok);
    }

    [Theory]
    [InlineData("init --from x --crisis october-2024", "october-2025")]
    [InlineData("init aave-v3 --crisis october-2025", "--from")]
    public async Task Init_rejects_a_crisis_that_it_cannot_add(string line, string hint)
    {
        var result = await ConsoleRun.RunAsync([.. line.Split(' '), "--dir", _folder["system"]]);

        Assert.Contains(hint, result.Expect(ExitCode.Usage).Error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(_folder["system"]));
    }

    [Fact]
    public void Only_a_pass_has_exit_code_0()
    {
        var successful = Enum.GetValues<MonitorState>().Where(state => ExitCode.FromState(state) == ExitCode.Ok);
        Assert.Equal([MonitorState.Pass], successful);
        Assert.Equal(ExitCode.LimitViolated, ExitCode.FromState(MonitorState.Fail));
    }

    private static JsonElement ParseJson(CliResult result) =>
        JsonSerializer.Deserialize<JsonElement>(result.Expect(ExitCode.Ok).Out);

    private Task<CliResult> RunAsync(params string[] args) => ConsoleRun.RunAsync([.. args, "--state", State]);

    private async Task PushAsync(string liquidity, params string[] options)
    {
        var file = _folder["pool.yaml"];
        await File.WriteAllTextAsync(
            file, $"scenario: {{instances: {{pool: {{kind: constant-product-venue, liquidity: {liquidity} USD}}}}}}");
        (await RunAsync(["instance", "push", "weth-usdc", file, "--time", "now", .. options])).Expect(ExitCode.Ok);
    }
}
