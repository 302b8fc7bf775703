using ScenarioGrid.Cli.Commands.Runs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Cli.Tests.Pages;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;
using ScenarioGrid.Web.Endpoints;

namespace ScenarioGrid.Cli.Tests.Commands.Inputs;

/// <summary>Campaigns whose price files are larger than a campaign file may be.</summary>
[Trait("Run", "Nightly")]
public sealed class PriceTableTests : IDisposable
{
    private const int MinutesPerYear = 525_600;

    private readonly TempFolder _folder = new();

    private string Campaign => _folder["campaign.yaml"];

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_year_of_minute_bars_gives_the_same_results_locally_and_on_a_cluster()
    {
        WriteCampaign(MinutesPerYear);
        await using var grid = await EmbeddedGrid.StartAsync(BuiltInComponents.Catalog, workers: 1);
        await using var cluster = await FakeCluster.StartForAsync(grid.Service);
        string[] remote = ["--cluster", cluster.Address, "--runs", _folder["remote"]];

        (await ConsoleRun.RunAsync("run", Campaign, "--id", "year", "--runs", _folder["local"])).Expect(ExitCode.Ok);
        File.Delete(_folder["eth.csv"]);
        File.Delete(_folder["btc.csv"]);
        (await ConsoleRun.RunAsync(["submit", _folder["local/year/campaign.yaml"], "--id", "year", .. remote]))
            .Expect(ExitCode.Ok);

        var local = RunManifest.Read(_folder["local/year/manifest.json"]);
        Assert.NotNull(local.ResultHash);
        Assert.Equal(local.ResultHash, RunManifest.Read(_folder["remote/year/manifest.json"]).ResultHash);
        (await ConsoleRun.RunAsync("verify", "year", "--runs", _folder["remote"])).Expect(ExitCode.Ok);
        await AssertPagesAsync(
            new ClusterRuns(grid.Service, BuiltInComponents.Catalog, cluster.Address, TimeProvider.System), "year");

        var table = new FileInfo(Directory.GetFiles(_folder["remote/year/tables"])[0]);
        Assert.True(table.Length > 4 * TableChunk.MaxBytes);
        foreach (var campaign in await grid.Service.ListAsync(Caller.Local))
        {
            await new CampaignClient(grid.Service, Caller.Local).DiscardAsync(campaign.Campaign, "test");
        }

        await AssertNotStoredAsync(grid.Service, table.Name);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_run_needs_its_tables_but_not_the_original_files()
    {
        WriteCampaign(500);
        string[] run = ["small", "--runs", _folder["runs"]];
        (await ConsoleRun.RunAsync(["run", Campaign, "--id", .. run])).Expect(ExitCode.Ok);
        File.Delete(_folder["eth.csv"]);
        File.Delete(_folder["btc.csv"]);

        (await ConsoleRun.RunAsync(["verify", .. run])).Expect(ExitCode.Ok);
        (await ConsoleRun.RunAsync(["trace", .. run, "--cell", "0"])).Expect(ExitCode.Ok);
        (await ConsoleRun.RunAsync(["report", .. run])).Expect(ExitCode.Ok);
        (await ConsoleRun.RunAsync(["resume", .. run, "--paths", "32"])).Expect(ExitCode.Ok);
        await AssertPagesAsync(UiCommand.OpenFolder(_folder["runs"], BuiltInComponents.Catalog), "small");

        var table = Directory.GetFiles(_folder["runs/small/tables"])[0];
        await File.AppendAllTextAsync(table, "x");
        var damaged = await ConsoleRun.RunAsync(["verify", .. run]);
        Assert.NotEqual(ExitCode.Ok, damaged.Exit);
        Assert.Contains($"{table} is damaged", damaged.Error, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_search_on_a_cluster_uploads_its_tables_and_its_removal_leaves_none_behind()
    {
        WriteCampaign(500);
        await using var grid = await EmbeddedGrid.StartAsync(BuiltInComponents.Catalog, workers: 1);
        await using var cluster = await FakeCluster.StartForAsync(grid.Service);
        string[] run = ["found", "--runs", _folder["runs"]];

        (await ConsoleRun.RunAsync(["balance", Campaign, "--cluster", cluster.Address, "--id", .. run])).Expect(
            ExitCode.Ok);

        (await ConsoleRun.RunAsync(["verify", .. run])).Expect(ExitCode.Ok);
        Assert.Contains("read from eth.csv", await File.ReadAllTextAsync(_folder["runs/found/campaign.yaml"]),
            StringComparison.Ordinal);
        await grid.Service.RemoveAsync("found", Caller.Local);
        await AssertNotStoredAsync(grid.Service, Path.GetFileName(Directory.GetFiles(_folder["runs/found/tables"])[0]));
    }

    [SkippableFact]
    public async Task A_run_folder_with_a_symbolic_link_is_rejected()
    {
        Skip.If(OperatingSystem.IsWindows(), "needs Unix symbolic links");
        WriteCampaign(500);
        string[] run = ["small", "--runs", _folder["runs"]];
        (await ConsoleRun.RunAsync(["run", Campaign, "--id", .. run])).Expect(ExitCode.Ok);
        File.Delete(_folder["runs/small/report.html"]);
        File.CreateSymbolicLink(_folder["runs/small/report.html"], _folder["eth.csv"]);

        var ended = await ConsoleRun.RunAsync(["show", .. run]);

        Assert.NotEqual(ExitCode.Ok, ended.Exit);
        Assert.Contains("report.html is a symbolic link", ended.Error, StringComparison.Ordinal);
    }

    private static async Task AssertNotStoredAsync(ICampaignService front, string hash) => Assert.Equal(
        GridErrorCode.TableMissing,
        (await Assert.ThrowsAsync<GridException>(() => front.ReadTableAsync(hash, 0, null, Caller.Local))).Code);

    /// <summary>Opens the pages that run paths again, and checks and starts the campaign as the editor does.</summary>
    private static async Task AssertPagesAsync(IRunSource source, string id)
    {
        await using var site = await PageSite.StartAsync(source);
        await site.Client.GetStringAsync($"/runs/{id}/report");
        await site.Client.GetStringAsync($"/runs/{id}/replay");

        using var folder = await (await source.OpenAsync(id, Caller.Local, default)).OpenAsync();
        Assert.Contains(Table.ReferencePrefix, folder.Campaign.Text, StringComparison.Ordinal);
        using var check = await site.Client.PostAsync("/what-if/check", new StringContent(folder.Campaign.Text));
        Assert.Contains("\"problems\":[]", await check.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.True((await source.StartAsync(folder.Campaign.Text, Caller.Local)).IsNew);
    }

    private void WriteCampaign(int bars)
    {
        WriteCloses("eth.csv", bars, seed: 1);
        WriteCloses("btc.csv", bars + 1, seed: 2);
        File.WriteAllText(Campaign, """
            version: 1
            campaign: minutes
            paths: 16
            scenario:
              horizon: 1h
              tick: 1m
              instances:
                eth: {kind: bootstrap-market, series: eth.csv}
                btc: {kind: bootstrap-market, series: btc.csv}
                ethereum: {kind: proof-of-stake-chain, market: eth}
                pool: {kind: constant-product-venue, chain: ethereum, market: eth}
                twap: {kind: twap-oracle, venue: pool}
            sweep: {twap.window: [5m, 30m]}
            measures: {both: eth.price + btc.price}
            objectives: {spread: minimise both.sd, lag: minimise twap.lag.mean}
            uncertainties: {}
            """);
    }

    private void WriteCloses(string name, int bars, int seed)
    {
        var random = new Random(seed);
        File.WriteAllLines(_folder[name], Enumerable.Range(0, bars)
            .Select(minute => $"{1_704_067_200_000 + 60_000L * minute},{100_000 + random.Next(500)}"));
    }
}
