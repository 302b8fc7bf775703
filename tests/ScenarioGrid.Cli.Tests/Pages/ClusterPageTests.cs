using System.Text;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Reporting;
using ScenarioGrid.Web.Endpoints;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>Live updates of the cluster page.</summary>
public sealed class ClusterPageTests : IAsyncLifetime
{
    private readonly FakeCampaignService _service = new();
    private PageSite _site = null!;

    public async Task InitializeAsync()
    {
        await _service.SubmitAsync(
            new CampaignSubmission(Encoding.UTF8.GetString(ExampleCampaigns.Read(ExampleCampaigns.DefaultName)), 64),
            Caller.Local);
        _site = await PageSite.StartAsync(
            new ClusterRuns(_service, BuiltInComponents.Catalog, "http://grid.example", TimeProvider.System));
    }

    public async Task DisposeAsync() => await _site.DisposeAsync();

    [SkippableTheory]
    [InlineData(1280, "light")]
    [InlineData(420, "dark")]
    public async Task The_page_updates_and_keeps_the_focus(int width, string scheme)
    {
        Skip.If(Browser.Program is null, "no chromium is installed");
        await using var browser = await Browser.StartAsync();
        await using var page = await _site.OpenAsync(browser, "cluster", width, scheme);
        await PageSite.WaitForAsync(page, "document.querySelector('.tile b').textContent === '1 of 2'");
        await page.EvaluateAsync("document.querySelector('#queue a').focus()");
        await _service.DrainAsync("b", Caller.Local);

        await PageSite.WaitForAsync(page, "document.querySelector('.tile b').textContent === '1 of 1'");
        Assert.Equal("small-01", (string)(await page.EvaluateAsync("document.activeElement.textContent"))!);
        await _site.AssertHealthyAsync(page, $"cluster-{width}-{scheme}");

        // When the server stops responding, the page keeps its content and shows a warning.
        await _site.StopAsync();
        await PageSite.WaitForAsync(page,
            "!document.getElementById('offline').hidden && document.querySelector('.tile')");
    }

    [Fact]
    public async Task Concurrent_requests_share_one_status_query()
    {
        var release = new TaskCompletionSource();
        _service.BeforeCall = name => name == nameof(ICampaignService.GetClusterStatusAsync)
            ? release.Task : Task.CompletedTask;
        var client = _site.Client;
        var pages = Enumerable.Range(0, 8).Select(_ => client.GetStringAsync("/cluster")).ToArray();
        release.SetResult();
        await Task.WhenAll(pages);

        Assert.InRange(_service.Calls.Count(c => c == nameof(ICampaignService.GetClusterStatusAsync)), 1, 2);
    }
}
