using System.Net;
using System.Text;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Commands;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Models;
using ScenarioGrid.Web.Endpoints;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The input files of the editor, and the limits on what a page can read and store.</summary>
public sealed class EditorFilesTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public EditorFilesTests() => BookCampaign.Write(_folder);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task The_data_folder_is_read_again_after_a_change_and_an_upload_takes_precedence()
    {
        await using var site = await PageSite.StartAsync(dataFolder: _folder.Path);
        Assert.Contains("200M USD", await CheckAsync(site, BookCampaign.Text), StringComparison.Ordinal);

        await File.AppendAllTextAsync(_folder["positions.csv"], "new,WETH,9000,0\nnew,USDC,0,5000000\n");
        Assert.Contains("205M USD", await CheckAsync(site, BookCampaign.Text), StringComparison.Ordinal);

        await UploadAsync(site, "positions.csv", BookCampaign.Positions);
        Assert.Contains("200M USD", await CheckAsync(site, BookCampaign.Text), StringComparison.Ordinal);

        (await site.Client.DeleteAsync("/what-if/files/positions.csv")).EnsureSuccessStatusCode();
        Assert.Contains("205M USD", await CheckAsync(site, BookCampaign.Text), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_price_file_that_is_larger_than_other_requests_can_be_uploaded()
    {
        await using var site = await PageSite.StartAsync();
        var bars = Enumerable.Range(0, 100_000).Select(bar => $"{1_704_067_200 + 600L * bar},{2000 + bar % 7}\n");

        await UploadAsync(site, "eth (1).csv", string.Concat(bars));

        var result = await CheckAsync(site, """
            version: 1
            campaign: prices
            paths: 8
            scenario: {horizon: 1h, tick: 10m, instances: {eth: {kind: bootstrap-market, series: eth (1).csv}}}
            """);
        Assert.Contains("eth.series: price series from eth (1).csv", result, StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task A_campaign_cannot_read_outside_the_allowed_folders()
    {
        Skip.If(OperatingSystem.IsWindows(), "needs Unix symbolic links");
        var data = Directory.CreateDirectory(_folder["data"]).FullName;
        File.Copy(_folder["assets.csv"], _folder["data/assets.csv"]);
        File.CreateSymbolicLink(_folder["data/link.csv"], _folder["positions.csv"]);
        await using var site = await PageSite.StartAsync(dataFolder: data);

        foreach (var name in new[] { _folder["positions.csv"], "../positions.csv", "link.csv", "missing.csv" })
        {
            var text = BookCampaign.Text.Replace("positions.csv", name, StringComparison.Ordinal);
            Assert.Contains("is not among the input files", await CheckAsync(site, text), StringComparison.Ordinal);
        }
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("../examples.csv")]
    [InlineData("..\\examples.csv")]
    [InlineData(".hidden")]
    [InlineData("c:stream")]
    [InlineData("line\nbreak")]
    public async Task An_unsafe_file_name_is_rejected(string name)
    {
        await using var site = await PageSite.StartAsync();

        var error = await Assert.ThrowsAsync<HttpRequestException>(() => UploadAsync(site, name, "x"));

        Assert.Equal(HttpStatusCode.BadRequest, error.StatusCode);
    }

    [Fact]
    public async Task The_size_and_number_of_uploads_are_limited()
    {
        using var files = new EditorFiles(BuiltInComponents.Catalog, dataFolder: null);
        async Task AssertRejectedAsync(long length) => Assert.Equal(GridErrorCode.TooLarge,
            (await Assert.ThrowsAsync<GridException>(() => files.SaveAsync("new", length, Stream.Null, default))).Code);

        await AssertRejectedAsync(EditorFiles.MaxFileBytes + 1);
        for (var index = 0; index < EditorFiles.MaxFiles; index++)
        {
            await files.SaveAsync($"{index}.csv", 0, Stream.Null, default);
        }

        await AssertRejectedAsync(0);
        await files.SaveAsync("0.csv", 0, Stream.Null, default);
        Assert.Equal(EditorFiles.MaxFiles, files.List().Count);
    }

    [Fact]
    public async Task A_campaign_for_a_cluster_is_sent_with_the_table_of_its_files()
    {
        await using var grid = await EmbeddedGrid.StartAsync(BuiltInComponents.Catalog, workers: 1);
        var runs = new ClusterRuns(grid.Service, BuiltInComponents.Catalog, "http://cluster", TimeProvider.System);
        await using var site = await PageSite.StartAsync(runs, _folder.Path);

        using var form = new FormUrlEncodedContent([new("text", BookCampaign.Text)]);
        (await site.Client.PostAsync("/what-if", form)).EnsureSuccessStatusCode();

        var status = Assert.Single(await grid.Service.ListAsync(Caller.Local));
        using var run = await (await runs.OpenAsync(status.Campaign, Caller.Local, default)).OpenAsync();
        Assert.Equal(["positions.csv", "assets.csv"], Assert.Single(run.Manifest.Tables!).Files);

        using var ofRun = new FormUrlEncodedContent([new("source", $"run/{status.Campaign}")]);
        using var live = await site.Client.PostAsync("/what-if/live", ofRun);
        Assert.Contains("event: estimates", await live.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task An_example_with_input_files_is_valid_in_the_editor_and_after_init()
    {
        const string Example = "multi-asset-lending";
        await using var site = await PageSite.StartAsync();

        var result = await CheckAsync(site, Encoding.UTF8.GetString(ExampleCampaigns.Read(Example)));
        (await ConsoleRun.RunAsync("init", Example, "--dir", _folder["new"])).Expect(ExitCode.Ok);

        Assert.Contains("book of positions from data/synthetic-positions.csv", result, StringComparison.Ordinal);
        (await ConsoleRun.RunAsync("validate", _folder["new/campaign.yaml"])).Expect(ExitCode.Ok);
    }

    [Fact]
    public async Task A_campaign_is_written_for_the_uploaded_book_and_errors_hide_the_private_folder()
    {
        await using var site = await PageSite.StartAsync();
        await UploadAsync(site, "positions.csv", BookCampaign.Positions);
        using var missing = await site.Client.PostAsync("/what-if/starter", null);
        await UploadAsync(site, "assets.csv", "asset\nWETH");
        using var invalid = await site.Client.PostAsync("/what-if/starter", null);
        await UploadAsync(site, "assets.csv", await File.ReadAllTextAsync(_folder["assets.csv"]));
        using var written = await site.Client.PostAsync("/what-if/starter", null);

        Assert.Contains("'asset'", await missing.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.StartsWith("assets.csv:1:", await invalid.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        var result = await CheckAsync(site, await written.Content.ReadAsStringAsync());
        Assert.Contains("200M USD", result, StringComparison.Ordinal);
    }

    private static async Task UploadAsync(PageSite site, string name, string text)
    {
        using var content = new StringContent(text);
        (await site.Client.PutAsync($"/what-if/files/{Uri.EscapeDataString(name)}", content)).EnsureSuccessStatusCode();
    }

    private static async Task<string> CheckAsync(PageSite site, string text)
    {
        using var content = new StringContent(text);
        using var response = await site.Client.PostAsync("/what-if/check", content);
        return await response.Content.ReadAsStringAsync();
    }
}
