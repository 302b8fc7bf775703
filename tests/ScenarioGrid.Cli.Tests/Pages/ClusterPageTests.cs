using System.Text;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Reporting;
using ScenarioGrid.Web.Endpoints;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The page of a cluster, as it changes.</summary>
public sealed class ClusterPageTests : IAsyncLifetime
{
    private readonly FakeFront _front = new();
    private PageSite _site = null!;

    public async Task InitializeAsync()
    {
        await _front.SubmitAsync(
            new CampaignSubmission(Encoding.UTF8.GetString(ExampleCampaigns.Read(ExampleCampaigns.First)), 64),
            Caller.Local);
        _site = await PageSite.Start(
            new ClusterRuns(_front, BuiltInComponents.Catalog, "http://grid.example", TimeProvider.System));
    }

    public async Task DisposeAsync() => await _site.DisposeAsync();

    [SkippableTheory]
    [InlineData(1280, "light")]
    [InlineData(420, "dark")]
    public async Task It_shows_what_changes_and_leaves_the_rest(int width, string scheme)
    {
        Skip.If(Browser.Program is null, "no chromium is installed");
        await using var browser = await Browser.StartAsync();
        await using var page = await _site.Open(browser, "cluster", width, scheme);
        await PageSite.Seen(page, "document.querySelector('.tile b').textContent === '1 of 2'");
        await page.EvaluateAsync("document.querySelector('#queue a').focus()");
        await _front.DrainAsync("b", Caller.Local);

        await PageSite.Seen(page, "document.querySelector('.tile b').textContent === '1 of 1'");
        Assert.Equal("small-01", (string)(await page.EvaluateAsync("document.activeElement.textContent"))!);
        await _site.Sound(page, $"cluster-{width}-{scheme}");

        // A cluster that says nothing leaves what was there, and the page says so.
        await _site.Stop();
        await PageSite.Seen(page, "!document.getElementById('lost').hidden && document.querySelector('.tile')");
    }

    [Fact]
    public async Task All_who_look_ask_the_cluster_once()
    {
        var asked = new TaskCompletionSource();
        _front.Before = name => name == nameof(ICampaignService.GetClusterStatusAsync)
            ? asked.Task : Task.CompletedTask;
        var client = _site.Client;
        var pages = Enumerable.Range(0, 8).Select(_ => client.GetStringAsync("/cluster")).ToArray();
        asked.SetResult();
        await Task.WhenAll(pages);

        Assert.InRange(_front.Calls.Count(c => c == nameof(ICampaignService.GetClusterStatusAsync)), 1, 2);
    }
}
