using System.Net;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Hosting.Tests.Web.Api;
using ScenarioGrid.Web.Pages;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Hosting.Tests.Web.Security;

/// <summary>Tests authorisation for every combination of route, HTTP method and role.</summary>
public sealed class RoleTableTests
{
    private static readonly string[] Methods = ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS", "TRACE"];

    /// <summary>
    /// The permitted requests, each with its minimum role and its status. All other requests are denied.
    /// The requests have no body, so a route that needs JSON responds with 400 once the caller is authorised.
    /// </summary>
    private static readonly (string Path, string Method, Role? MinRole, int Status)[] Table =
    [
        ("/api/v1/campaigns", "GET", Role.Viewer, 200),
        ("/api/v1/campaigns", "POST", Role.Submitter, 202),
        ("/api/v1/campaigns/mine", "GET", Role.Viewer, 200),
        ("/api/v1/campaigns/mine", "DELETE", Role.Submitter, 204),
        ("/api/v1/campaigns/mine/campaign.yaml", "GET", Role.Viewer, 200),
        ("/api/v1/campaigns/mine/submission", "GET", Role.Viewer, 200),
        ("/api/v1/campaigns/mine/results", "GET", Role.Viewer, 200),
        ("/api/v1/campaigns/mine/decision", "GET", Role.Viewer, 200),
        ("/api/v1/campaigns/mine/map", "GET", Role.Viewer, 200),
        ("/api/v1/campaigns/mine/record", "GET", Role.Viewer, 200),
        ("/api/v1/campaigns/mine/log", "GET", Role.Viewer, 200),
        ("/api/v1/campaigns/mine/events", "GET", Role.Viewer, 200),
        ("/api/v1/campaigns/mine/cancel", "POST", Role.Submitter, 200),
        ("/api/v1/campaigns/mine/retry", "POST", Role.Submitter, 200),
        ("/api/v1/tables/mine", "GET", Role.Viewer, 200),
        ("/api/v1/tables/mine", "PUT", Role.Submitter, 200),
        ("/api/v1/cluster", "GET", Role.Operator, 200),
        ("/api/v1/cluster/silos/mine/drain", "POST", Role.Operator, 202),
        ("/api/v1/instances", "GET", Role.Viewer, 200),
        ("/api/v1/instances/mine", "GET", Role.Viewer, 200),
        ("/api/v1/instances/mine", "DELETE", Role.Submitter, 204),
        ("/api/v1/instances/mine/snapshots", "GET", Role.Viewer, 200),
        ("/api/v1/instances/mine/snapshots", "POST", Role.Submitter, 400),
        ("/api/v1/instances/mine/snapshot", "GET", Role.Viewer, 200),
        ("/api/v1/instances/mine/answers", "GET", Role.Viewer, 200),
        ("/api/v1/instances/mine/split", "GET", Role.Viewer, 200),
        ("/api/v1/instances/mine/diff", "GET", Role.Viewer, 200),
        ("/api/v1/instances/mine/tables/mine", "GET", Role.Viewer, 200),
        ("/api/v1/instances/mine/tables/mine", "PUT", Role.Submitter, 200),
        ("/api/v1/instances/mine/schedule", "PUT", Role.Submitter, 400),
        ("/api/v1/instances/mine/schedule", "DELETE", Role.Submitter, 200),
        ("/api/v1/instances/mine/refresh", "POST", Role.Submitter, 202),
        ("/api/v1/exposure/mine", "GET", Role.Viewer, 200),
        ("/api/v1/monitors", "GET", Role.Viewer, 200),
        ("/api/v1/monitors/mine", "GET", Role.Viewer, 200),
        ("/api/v1/monitors/mine", "PUT", Role.Submitter, 200),
        ("/api/v1/monitors/mine", "DELETE", Role.Submitter, 204),
        ("/api/v1/monitors/mine/history", "GET", Role.Viewer, 200),
        ("/api/v1/monitors/mine/pause", "POST", Role.Submitter, 200),
        ("/api/v1/monitors/mine/resume", "POST", Role.Submitter, 200),
        ("/api/v1/monitors/mine/confirm", "POST", Role.Submitter, 400),
        ("/api/v1/what-if", "POST", Role.Submitter, 400),
        ("/api/v1/login-secrets", "POST", Role.Viewer, 200),
        ("/api/v1/openapi.json", "GET", Role.Viewer, 200),
        ("/metrics", "GET", Role.Viewer, 200),
        ("/health/live", "GET", null, 200),
        ("/health/ready", "GET", null, 200),
    ];

    /// <summary>Null stands for a caller without a token.</summary>
    public static TheoryData<Role?> Roles => [null, Role.Viewer, Role.Submitter, Role.Operator];

    [Theory]
    [MemberData(nameof(Roles))]
    public async Task Every_method_on_every_route_is_denied_unless_the_table_allows_it(Role? role)
    {
        await using var server = await TestApiServer.StartAsync();
        server.Service.State = CampaignState.Completed;
        using var client = server.CreateClient(role);
        var mismatches = new List<string>();
        foreach (var path in Table.Select(r => r.Path).Distinct()
            .Append("/orleans/").Append("/api/v1/nothing"))
        {
            foreach (var method in Methods)
            {
                using var request = new HttpRequestMessage(new HttpMethod(method), path);
                using var response = await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
                var expected = GetExpectedStatus(path, method, role);
                if ((int)response.StatusCode != expected)
                {
                    mismatches.Add($"{method} {path}: {(int)response.StatusCode}, expected {expected}");
                }
            }
        }

        Assert.Empty(mismatches);
    }

    [Fact]
    public async Task Every_route_is_in_the_table()
    {
        await using var server = await TestApiServer.StartAsync();
        var mapped = Routes(server).Where(e => !IsPage(e))
            .SelectMany(e => (e.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods ?? ["any"])
                .Select(method => $"{method} /{e.RoutePattern.RawText!.Trim('/')}"))
            .Order(StringComparer.Ordinal);
        var listed = Table.Select(r => $"{r.Method} {r.Path.Replace("mine", "{id}", StringComparison.Ordinal)}")
            .Select(r => r.Replace("tables/{id}", "tables/{hash}", StringComparison.Ordinal))
            .Select(r => r.Replace("v1/openapi.json", "{documentName}/openapi.json", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal);
        Assert.Equal(listed, mapped);
    }

    /// <summary>Only scripts, style sheets and the login page are public.</summary>
    [Fact]
    [Trait("Length", "Long")]
    public async Task Every_page_requires_a_login()
    {
        await using var server = await TestApiServer.StartAsync();
        using var anonymous = new HttpClient(new HttpClientHandler { AllowAutoRedirect = false })
        {
            BaseAddress = server.Address,
        };
        var open = new List<string>();
        foreach (var page in Routes(server).Where(IsPage))
        {
            foreach (var method in page.Metadata.GetMetadata<HttpMethodMetadata>()!.HttpMethods)
            {
                var path = Regex.Replace(page.RoutePattern.RawText!, "{[^}]*}", "1");
                using var request = new HttpRequestMessage(new HttpMethod(method), path);
                using var response = await anonymous.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
                if (response.Headers.Location?.ToString().Split('?')[0] != "/login")
                {
                    open.Add($"{method} {path}");
                }
            }
        }

        Assert.Equal(
            PageFiles.All.Keys.Select(f => $"GET /{f}").Concat(["GET /login", "POST /login"]).Order(),
            open.Order());
    }

    [Fact]
    public async Task A_route_without_a_policy_is_denied_to_every_role()
    {
        await using var server = await TestApiServer.StartAsync();
        server.MapUnguarded("/new");
        foreach (var role in Enum.GetValues<Role>())
        {
            using var client = server.CreateClient(role);
            using var response = await client.GetAsync(new Uri("/new", UriKind.Relative));
            Assert.Equal(HttpStatusCode.Forbidden, response.StatusCode);
        }
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("GET", "")]
    [InlineData("DELETE", "")]
    [InlineData("GET", "/campaign.yaml")]
    [InlineData("GET", "/results")]
    [InlineData("GET", "/decision")]
    [InlineData("GET", "/map")]
    [InlineData("GET", "/record")]
    [InlineData("GET", "/log")]
    [InlineData("GET", "/events")]
    [InlineData("POST", "/cancel")]
    [InlineData("POST", "/retry")]
    public async Task The_campaign_of_another_user_looks_like_one_that_does_not_exist(string method, string rest)
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Submitter);
        var responses = new List<string>();
        foreach (var campaign in new[] { FakeCampaignService.Hers, "none" })
        {
            using var request = new HttpRequestMessage(new HttpMethod(method), $"/api/v1/campaigns/{campaign}{rest}");
            using var response = await client.SendAsync(request);
            Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
            responses.Add(
                (await response.Content.ReadAsStringAsync()).Replace(campaign, "?", StringComparison.Ordinal));
        }

        Assert.Equal(responses[0], responses[1]);
        Assert.Empty(server.Service.Changes);
    }

    private static IEnumerable<RouteEndpoint> Routes(TestApiServer server) =>
        server.Services.GetServices<EndpointDataSource>().SelectMany(s => s.Endpoints).OfType<RouteEndpoint>();

    private static bool IsPage(RouteEndpoint route) => route.Metadata.GetMetadata<BrowserPageMetadata>() is not null;

    private static int GetExpectedStatus(string path, string method, Role? role)
    {
        var route = Table.Where(r => r.Path == path).ToList();
        var entry = route.FirstOrDefault(r => r.Method == method);
        if (entry.Path is not null && (entry.MinRole is null || role >= entry.MinRole))
        {
            return entry.Status;
        }

        // An anonymous client cannot find out which routes and methods exist.
        if (role is null)
        {
            return 401;
        }

        if (entry.Path is not null)
        {
            return 403;
        }

        return route.Count > 0 ? 405 : 404;
    }
}
