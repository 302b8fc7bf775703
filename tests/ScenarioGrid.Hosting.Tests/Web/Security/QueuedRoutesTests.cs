using System.Net;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Hosting.Tests.Client.Security;
using ScenarioGrid.Hosting.Tests.Web.Api;

namespace ScenarioGrid.Hosting.Tests.Web.Security;

public sealed class QueuedRoutesTests
{
    [Theory]
    [InlineData("POST", "/what-if/check")]
    [InlineData("POST", "/what-if/live")]
    [InlineData("POST", "/what-if/download")]
    [InlineData("POST", "/what-if")]
    [InlineData("GET", "/what-if")]
    [InlineData("POST", "/api/v1/what-if")]
    [InlineData("POST", "/api/v1/campaigns")]
    [InlineData("PUT", "/api/v1/monitors/lender")]
    [InlineData("POST", "/api/v1/instances/pool/snapshots")]
    public async Task A_route_that_binds_a_campaign_is_refused_while_the_callers_queue_is_full(
        string method, string path)
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Submitter);
        using var binding = new BlockedWork();
        var queue = server.Services.GetRequiredService<RequestQueue>();
        var flood = Enumerable.Range(0, RequestQueue.MaxRequestsPerOwner)
            .Select(_ => queue.RunRequestAsync(FakeCampaignService.Owner, binding.RunAsync)).ToList();
        using var request = new HttpRequestMessage(new HttpMethod(method), path);

        using var refused = await client.SendAsync(request);
        using var probe = await client.GetAsync("/health/live");

        Assert.Equal((HttpStatusCode.TooManyRequests, HttpStatusCode.OK), (refused.StatusCode, probe.StatusCode));
        binding.Release();
        await Task.WhenAll(flood);
    }
}
