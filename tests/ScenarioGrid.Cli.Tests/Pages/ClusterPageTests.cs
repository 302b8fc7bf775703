using System.Text;
using Microsoft.Playwright;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Models;
using ScenarioGrid.Web.Endpoints;
using static Microsoft.Playwright.Assertions;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>Live updates of the cluster page.</summary>
public sealed class ClusterPageTests : IAsyncLifetime
{
    private readonly FakeCampaignService _service = new();
    private PageSite _site = null!;

    public async Task InitializeAsync()
    {
        await _service.SubmitAsync(
            new CampaignSubmission(Encoding.UTF8.GetString(ExampleCampaigns.Read("oracle-window")), 64),
            Caller.Local);
        _site = await PageSite.StartAsync(
            new ClusterRuns(_service, BuiltInComponents.Catalog, "http://grid.example", TimeProvider.System));
    }

    public async Task DisposeAsync() => await _site.DisposeAsync();

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData(1280, ColorScheme.Light)]
    [InlineData(420, ColorScheme.Dark)]
    public async Task The_page_updates_and_keeps_the_focus(int width, ColorScheme scheme)
    {
        var page = await _site.OpenAsync("cluster", width, scheme);
        var siloCount = page.Locator(".tile b").First;
        var campaignLink = page.GetByRole(AriaRole.Link, new() { Name = "small-01" });
        await Expect(siloCount).ToHaveTextAsync("1 of 2");
        await campaignLink.FocusAsync();

        await _service.DrainAsync("b", Caller.Local);

        await Expect(siloCount).ToHaveTextAsync("1 of 1");
        await Expect(campaignLink).ToBeFocusedAsync();
        await _site.AssertHealthyAsync(page, $"cluster-{width}-{scheme}");

        // When the server stops responding, the page keeps its content and shows a warning.
        await _site.StopAsync();
        await Expect(page.Locator("#offline")).ToBeVisibleAsync();
        await Expect(siloCount).ToBeVisibleAsync();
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
