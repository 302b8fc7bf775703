using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Cli.Tests.WorkedCases;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Commands.Inputs;

/// <summary>Tests of a bridge's file of transfers, from <c>init</c> to a cluster.</summary>
public sealed class TransferFileTests : IDisposable
{
    private const string Rows = "2030-01-01T10:00Z,1000000\n2030-01-02T10:59Z,12000000\n2030-01-10T10:00Z,2000000\n";
    private const string Recorded = "transfers: t.csv, tvl: 300M USD, immutable: true, bugRate: 0 /yr";
    private const string Bucket = $"{Recorded}, limit: token-bucket, bucketCapacity: 8M USD, bucketRate: 4M USD/d";
    private const string Multisig = $"kind: multisig-bridge, {Bucket}";

    private readonly TempFolder _folder = new();

    private string Campaign => _folder["campaign.yaml"];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("multisig-bridge, keyCompromise: 0 /yr, commonCause: 0 /yr")]
    [InlineData("optimistic-bridge, chain: chain, fraudRate: 0 /yr")]
    [InlineData("light-client-bridge, stake: stake")]
    public void Every_escrow_bridge_queues_the_part_of_a_transfer_above_its_bucket(string kind)
    {
        Write($"kind: {kind}, {Bucket}");
        File.AppendAllText(Campaign, "\n# shortage: bridge.queue 3990000 4000000");

        Assert.All(new WorkedCase(Campaign).Run(), row => Assert.InRange(row.Mean, row.Answer.Low, row.Answer.High));
    }

    [Theory]
    [InlineData(1, "1h")]
    [InlineData(1000, "1h")]
    [InlineData(10, "12h")]
    public void A_burst_waits_as_long_in_any_number_of_rows_and_at_any_tick(int count, string tick)
    {
        // The 4M above the capacity wait for a day, and finality and signatures take about 16 minutes.
        var burst = string.Concat(Enumerable.Repeat($"2030-01-10T10:30Z,{12_000_000 / count}\n", count));
        Write($"{Multisig}, keyCompromise: 0 /yr, commonCause: 0 /yr", "2030-01-01,1\n" + burst);
        var text = File.ReadAllText(Campaign).Replace("tick: 1h", $"tick: {tick}", StringComparison.Ordinal);
        File.WriteAllText(Campaign, text + "\n# shortage: bridge.delayMax 87200 87600");

        Assert.All(new WorkedCase(Campaign).Run(), row => Assert.InRange(row.Mean, row.Answer.Low, row.Answer.High));
    }

    [Theory]
    [InlineData(Rows + "2030-01-03,-5", "NEGATIVE_VALUE", 5)]
    [InlineData(Rows + "2030-01-03,5e18", "OUT_OF_RANGE", 5)]
    [InlineData("yesterday,5\n" + Rows, "TIME_FORMAT", 2)]
    [InlineData("1970-01-01,5\n" + Rows, "OUT_OF_RANGE", 2)]
    [InlineData("2030-01-03,0", "EMPTY_FILE", 2)]
    [InlineData("", "EMPTY_FILE", 1)]
    public async Task A_bad_record_gets_one_message_with_its_file_and_line(string rows, string code, int line)
    {
        var error = Assert.Single(Assert.Throws<CampaignException>(() => Load(Multisig, rows)).Diagnostics);

        Assert.Equal(("t.csv", line, code), (error.File, error.Line, error.Code));
        Assert.Contains($"t.csv:{line}", (await InitAsync()).Expect(ExitCode.Usage).Error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(_folder["new"]));
    }

    [Theory]
    [InlineData($"{Recorded}, limit: governor, dailyLimit: 1M USD", "largeTransfer")]
    [InlineData($"{Recorded}, largeShare: 5 %", "largeShare")]
    [InlineData("limit: governor, dailyLimit: 1M USD, largeTransfer: 1M USD", "largeTransfer")]
    public void A_governor_takes_a_size_with_a_record_and_a_share_without(string settings, string key)
    {
        var errors = Assert.Throws<CampaignException>(() => Load($"kind: multisig-bridge, {settings}")).Diagnostics;

        Assert.Contains(key, Assert.Single(errors).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_order_of_rows_and_the_notation_of_times_do_not_change_the_table()
    {
        const string Unsorted = "2030-01-10 12:00+02:00,2e6\n1893492000,1000000\n2030-01-02 10:59:00 UTC,12000000\n";

        Assert.Equal(Load(Multisig).Tables.All.Single().Hash, Load(Multisig, Unsorted).Tables.All.Single().Hash);
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(48, 0)]
    [InlineData(0, 0xFF)]
    public void A_forged_table_is_rejected(int removedBytes, byte lastBits)
    {
        var bytes = Load(Multisig).Tables.All.Single().Bytes[..^removedBytes].ToArray();
        bytes[^1] |= lastBits;
        var table = new Table(bytes);
        Directory.CreateDirectory(_folder["tables"]);
        File.WriteAllBytes(_folder[$"tables/{table.Hash}"], bytes);

        var e = Assert.Throws<CampaignException>(() => Load($"kind: multisig-bridge, transfers: '{table.Reference}'"));

        Assert.Equal("TABLE", Assert.Single(e.Diagnostics).Code);
    }

    [Theory]
    [InlineData("bridge.bucketCapacity=1.5M USD", "below 2 of")]
    [InlineData("scenario.tick=4h", "recorded burst;")]
    [InlineData("paths=8", "busiest day  12M USD")]
    public async Task Validate_describes_the_record_and_its_limits(string setting, string expected)
    {
        Write(Multisig);

        var result = (await ConsoleRun.RunAsync("validate", Campaign, "--set", setting)).Expect(ExitCode.Ok);

        Assert.Contains(expected, result.Out + result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Init_sweeps_around_the_busiest_day_and_copies_the_record()
    {
        Write(Multisig);

        (await InitAsync()).Expect(ExitCode.Ok);

        var campaign = CampaignLoader.Load(_folder["new/campaign.yaml"], BuiltInComponents.Catalog);
        Assert.Equal([6e6, 12e6, 24e6], campaign.Sweep.Axes[0].ListedLevels!);
        Assert.Equal(6e6, campaign.Sweep.Axes[1].Value(0) * 86_400, tolerance: 1);
        Assert.DoesNotContain("bridge-run", campaign.Text, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_cluster_and_a_registered_bridge_give_the_local_results()
    {
        await using var grid = await EmbeddedGrid.StartAsync(BuiltInComponents.Catalog, workers: 1);
        await using var cluster = await FakeCluster.StartForAsync(grid.Service);
        string[] state = ["--state", _folder["state"]];
        Write(Multisig);

        var local = await RunAsync("run", "local");
        var remote = await RunAsync("submit", "remote", "--cluster", cluster.Address);
        string[] push = ["instance", "push", "ours", Campaign, "--instance", "bridge", "--time", "now", .. state];
        (await ConsoleRun.RunAsync(push)).Expect(ExitCode.Ok);
        Write("from: ours");
        File.Delete(_folder["t.csv"]);
        var registered = await RunAsync("run", "registered", state);

        Assert.NotNull(local);
        Assert.Equal((local, local), (remote, registered));
    }

    private async Task<string?> RunAsync(string command, string id, params string[] options)
    {
        (await ConsoleRun.RunAsync([command, Campaign, "--id", id, "--runs", _folder["runs"], .. options]))
            .Expect(ExitCode.Ok);
        return RunManifest.Read(_folder[$"runs/{id}/manifest.json"]).ResultHash;
    }

    private Task<CliResult> InitAsync() =>
        ConsoleRun.RunAsync("init", "bridge", "--transfers", _folder["t.csv"], "--dir", _folder["new"]);

    private Campaign Load(string bridge, string rows = Rows)
    {
        Write(bridge, rows);
        return CampaignLoader.Load(Campaign, BuiltInComponents.Catalog);
    }

    private void Write(string bridge, string rows = Rows)
    {
        File.WriteAllText(_folder["t.csv"], "time,amount\n" + rows);
        File.WriteAllText(Campaign, $$"""
            version: 1
            campaign: replay
            paths: 16
            scenario:
              horizon: 10d
              tick: 1h
              instances:
                eth: {kind: gbm-market}
                chain: {kind: proof-of-stake-chain}
                stake: {kind: validator-stake, market: eth}
                bridge: {{{bridge}}}
            objectives:
              wait: minimise bridge.delayMax.mean
            """);
    }
}
