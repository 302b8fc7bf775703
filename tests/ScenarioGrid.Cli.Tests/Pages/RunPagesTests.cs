using System.Net;
using ScenarioGrid.Analysis.Tracing;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Tracing;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The pages of a folder of runs, in a browser and over plain HTTP.</summary>
[Collection(SmallRun.Collection)]
public sealed partial class RunPagesTests(SmallRun small) : IAsyncLifetime
{
    private PageSite _site = null!;

    public async Task InitializeAsync() => _site = await PageSite.StartAsync();

    public async Task DisposeAsync() => await _site.DisposeAsync();

    [Fact]
    public async Task Without_a_cluster_the_cluster_page_explains_how_to_start_one()
    {
        Assert.Contains(
            "scenariogrid cluster up", await _site.Client.GetStringAsync("/cluster"), StringComparison.Ordinal);
        Assert.DoesNotContain("href=\"cluster\"", await _site.Client.GetStringAsync("/"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_list_is_filtered_by_the_query_string()
    {
        Copy("first");
        Copy("second");

        var client = _site.Client;
        Assert.Contains("2 of 2 runs", await client.GetStringAsync("/"), StringComparison.Ordinal);
        Assert.Contains("1 of 2 runs", await client.GetStringAsync("/?text=SECO"), StringComparison.Ordinal);
        Assert.Contains("0 of 2 runs", await client.GetStringAsync("/?state=running"), StringComparison.Ordinal);
        Assert.Contains("id=\"summary\"", await client.GetStringAsync("/runs/first/report"), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.NotFound, (await client.GetAsync("/runs/third")).StatusCode);
        Assert.Equal(HttpStatusCode.NotFound, (await client.GetAsync("/what-if?source=run/third")).StatusCode);
    }

    [Fact]
    public async Task A_run_of_another_process_shows_its_checks_and_is_followed_after_it_stops()
    {
        using var source = await RunFolder.OpenAsync(small.Run, BuiltInComponents.Catalog);
        RunFolder Create(string id) =>
            RunFolder.Create(_site.Root, id, source.Campaign, source.Manifest.BlockPaths, DateTime.UtcNow);
        using var checking = Create("checking");
        checking.Add([.. source.Read()]);
        Create("killed").Dispose();

        var page = await _site.Client.GetStringAsync("/runs/checking");

        Assert.DoesNotContain("Cancel run", page, StringComparison.Ordinal);
        Assert.Matches("<progress max=\"12\"", page);
        var killed = await _site.Client.GetStringAsync("/runs/killed");
        Assert.Contains("events?after", killed, StringComparison.Ordinal);
        Assert.Contains("scenariogrid resume killed", killed, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/nothing/here", true)]
    [InlineData("/api/v1/nothing", false)]
    public async Task An_unknown_path_is_a_page_for_a_browser(string path, bool isPage)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path) { Headers = { { "Accept", "text/html" } } };

        using var response = await _site.Client.SendAsync(request);

        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
        Assert.Equal(isPage, response.Content.Headers.ContentType?.MediaType == "text/html");
    }

    [Fact]
    public async Task A_malformed_form_is_rejected()
    {
        using var form = new StringContent("text=%00", null, "application/x-www-form-urlencoded");

        Assert.Equal(HttpStatusCode.BadRequest, (await _site.Client.PostAsync("/what-if", form)).StatusCode);
    }

    [Fact]
    public async Task The_worst_path_of_a_subset_is_labelled_as_such()
    {
        using var run = await RunFolder.OpenAsync(small.Run, BuiltInComponents.Catalog);

        var plan = new ScenarioPlan(run.Campaign);
        var choice = PathChoice.Select(
            run.Campaign, 0, "worst", rank => RankedPath.Find(plan, 0, rank, known: null, maxPaths: 5))!;

        Assert.InRange(choice.Path, 0, 4);
        Assert.Contains($"a subset of the {run.Campaign.Paths} paths", choice.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_request_for_another_host_name_is_rejected()
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/") { Headers = { Host = "evil.example" } };

        Assert.False((await _site.Client.SendAsync(request)).IsSuccessStatusCode);
    }

    [Fact]
    public async Task A_port_in_use_is_reported()
    {
        var port = _site.Client.BaseAddress!.Port.ToString(System.Globalization.CultureInfo.InvariantCulture);
        var ended = (await ConsoleRun.RunAsync("ui", "--port", port)).Expect(ExitCode.Usage);

        Assert.StartsWith($"port {port} is in use", ended.Error, StringComparison.Ordinal);
    }

    private void Copy(string id)
    {
        foreach (var file in Directory.EnumerateFiles(small.Run, "*", SearchOption.AllDirectories))
        {
            var copy = Path.Combine(_site.Root, id, Path.GetRelativePath(small.Run, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
    }
}
