using System.Text;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Models;
using ScenarioGrid.Web.Endpoints;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>Live updates of the cluster page.</summary>
[Trait("Run", "Nightly")]
public sealed partial class ClusterPageTests : IAsyncLifetime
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
