using System.Net;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Hosting.Logging;
using ScenarioGrid.Hosting.Tests.Web.Api;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Hosting.Tests.Web.Security;

public class AuditLogTests
{
    private const string Campaigns = "/api/v1/campaigns";

    [Fact]
    public async Task Each_change_and_denial_is_logged_in_one_line()
    {
        await using var server = await TestApiServer.StartAsync();
        using var submitter = server.CreateClient(Role.Submitter);
        using var viewer = server.CreateClient(Role.Viewer);
        using var anonymous = server.CreateClient(null);
        await submitter.PostAsync(Campaigns + "?id=one", new StringContent("text"));
        await submitter.PostAsync(Campaigns + "/mine/cancel?reason=late", null);
        await submitter.PostAsync(Campaigns + "/mine/retry", null);
        await submitter.DeleteAsync(Campaigns + "/mine");
        await viewer.DeleteAsync(Campaigns + "/mine");
        await anonymous.GetAsync(Campaigns);

        var lines = server.Log.Split('\n').Where(l => l.Contains(" audit: ", StringComparison.Ordinal)).ToList();
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes("text")));
        Assert.Equal(6, lines.Count);
        Assert.Matches(
            $"^[-0-9T:.]+Z info audit: submit campaign=one spec={hash} by=alice token=[0-9a-f]{{12}} from=127",
            lines[0]);
        Assert.Contains("cancel campaign=mine by=alice", lines[1], StringComparison.Ordinal);
        Assert.Contains("retry campaign=mine by=alice", lines[2], StringComparison.Ordinal);
        Assert.Contains("remove campaign=mine by=alice", lines[3], StringComparison.Ordinal);
        Assert.Contains("denied DELETE /api/v1/campaigns/mine by=alice", lines[4], StringComparison.Ordinal);
        Assert.EndsWith(
            "denied GET /api/v1/campaigns by=- token=- from=127.0.0.1: no token", lines[5].TrimEnd(),
            StringComparison.Ordinal);
    }

    /// <summary>The cluster completes a change whether or not the client waits for the response.</summary>
    [Theory]
    [Trait("Length", "Long")]
    [InlineData("submitCampaign", "submit campaign=new spec=")]
    [InlineData("cancelCampaign", "cancel campaign=mine by=alice")]
    [InlineData("retryCampaign", "retry campaign=mine by=alice")]
    [InlineData("removeCampaign", "remove campaign=mine by=alice")]
    [InlineData("drainSilo", "drain silo=mine by=alice")]
    public async Task A_change_is_logged_even_if_the_client_disconnects(string route, string line)
    {
        await using var server = await TestApiServer.StartAsync();
        var gate = new TaskCompletionSource();
        server.Service.Gate = gate.Task;
        using var disconnect = new CancellationTokenSource();

        // Outside the test's synchronisation context, opening the gate runs its continuations synchronously.
        await Task.Run(async () =>
        {
            var request = InvokeRouteAsync(server, route, disconnect.Token);

            // A submission is resolved on another thread first, and a disconnect before its end changes nothing.
            await (route == "submitCampaign" ? server.Service.Submitting : Task.CompletedTask);
            await disconnect.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => request);
            Assert.DoesNotContain(" audit: ", server.Log, StringComparison.Ordinal);
            gate.SetResult();
        });

        // A submission continues on a thread of the request queue instead.
        await server.Audited;
        Assert.Contains($" audit: {line}", server.Log, StringComparison.Ordinal);
        Assert.Contains(" by=alice token=0123456789ab from=127.0.0.1", server.Log, StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(LogFormat.Text)]
    [InlineData(LogFormat.Json)]
    public async Task No_token_is_logged_even_at_trace_level(LogFormat format)
    {
        await using var server = await TestApiServer.StartAsync(logEverything: true, logFormat: format);
        foreach (var role in Enum.GetValues<Role>())
        {
            using var client = server.CreateClient(role);
            await client.PostAsync(Campaigns, new StringContent("x"));
            await client.GetAsync(Campaigns + "/none");
            server.Service.Fault = new InvalidOperationException("broken");
            await client.GetAsync(Campaigns);
            server.Service.Fault = null;
        }

        using var guess = server.CreateClient(null);
        guess.DefaultRequestHeaders.Authorization = new("Bearer", "sg_canary-guess");
        await guess.GetAsync(Campaigns);

        // Confirm that requests and errors were logged at all.
        Assert.Contains("Request starting HTTP/1.1 GET", server.Log, StringComparison.Ordinal);
        Assert.Contains("broken", server.Log, StringComparison.Ordinal);
        Assert.DoesNotContain("canary", server.Log, StringComparison.Ordinal);
        Assert.All(server.Tokens.Values, t => Assert.DoesNotContain(t[3..], server.Log, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(LogFormat.Text)]
    [InlineData(LogFormat.Json)]
    public async Task A_request_path_cannot_forge_a_log_line(LogFormat format)
    {
        await using var server = await TestApiServer.StartAsync(logFormat: format);
        using var viewer = server.CreateClient(Role.Viewer);
        await viewer.DeleteAsync(
    Campaigns + "/x%0A%0D%1B2026-01-01T00:00:00.000Z%20info%20audit:%20submit%20campaign=forged");
Assert.DoesNotContain(server.Log.TrimEnd(), char.IsControl);
        Assert.Contains("denied DELETE", server.Log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_revoked_token_is_rejected_one_second_later()
    {
        var time = new ManualTime();
        await using var server = await TestApiServer.StartAsync(time: time);
        using var client = server.CreateClient(Role.Viewer);
        Assert.Equal(200, (int)(await client.GetAsync(Campaigns)).StatusCode);
        server.EditTokens(text => string.Join(
            '\n', text.Split('\n').Where(l => !l.Contains("viewer", StringComparison.Ordinal))));
        time.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(401, (int)(await client.GetAsync(Campaigns)).StatusCode);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("Basic")]
    [InlineData("Token")]
    public async Task A_valid_token_is_not_accepted_in_another_scheme_or_in_the_URL(string scheme)
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(null);
        var token = server.Tokens[Role.Operator];
        Assert.Equal(401, (int)(await client.GetAsync($"{Campaigns}?access_token={token}&token={token}")).StatusCode);
        client.DefaultRequestHeaders.Authorization = new(scheme, token);
        Assert.Equal(401, (int)(await client.GetAsync(Campaigns)).StatusCode);
        Assert.DoesNotContain(token[3..], server.Log, StringComparison.Ordinal);
    }

    /// <summary>Invokes a route by name, with a token that simulates the client disconnecting.</summary>
    private static Task InvokeRouteAsync(TestApiServer server, string route, CancellationToken disconnect)
    {
        var context = new DefaultHttpContext
        {
            RequestServices = server.Services, RequestAborted = disconnect,
            User = Callers.CreatePrincipal(new(FakeCampaignService.Owner, Role.Operator), "0123456789ab", "test"),
        };
        context.Connection.RemoteIpAddress = IPAddress.Loopback;
        context.Request.RouteValues["id"] = FakeCampaignService.Mine;
        return server.Services.GetRequiredService<EndpointDataSource>().Endpoints
            .Single(e => e.Metadata.GetMetadata<IEndpointNameMetadata>()?.EndpointName == route)
            .RequestDelegate!(context);
    }
}
