using System.Net;
using System.Text.Json.Nodes;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Models;
using ScenarioGrid.Web.Endpoints;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>Other users of the machine cannot use the pages of <c>scenariogrid ui</c>.</summary>
public sealed partial class PageAccessTests : IAsyncLifetime
{
    private readonly FakeCampaignService _service = new();
    private PageSite _site = null!;

    public async Task InitializeAsync() =>
        _site = await PageSite.StartAsync(
            new ClusterRuns(_service, BuiltInComponents.Catalog, "http://grid.example", TimeProvider.System));

    public async Task DisposeAsync() => await _site.DisposeAsync();

    [Theory]
    [InlineData("GET", "/")]
    [InlineData("GET", "/?secret=")]
    [InlineData("GET", "/cluster?secret=guess")]
    [InlineData("GET", "/events?after=0")]
    [InlineData("POST", "/what-if")]
    [InlineData("POST", "/runs/small-01/cancel")]
    public async Task A_request_without_the_secret_never_reaches_the_cluster(string method, string path)
    {
        using var stranger = new HttpClient { BaseAddress = _site.Client.BaseAddress };
        using var request = new HttpRequestMessage(new HttpMethod(method), path);

        Assert.Equal(HttpStatusCode.Forbidden, (await stranger.SendAsync(request)).StatusCode);
        Assert.Empty(_service.Calls);
    }

    [Theory]
    [InlineData("/events?after=x", "'after'")]
    [InlineData("/events?after=", "'after'")]
    [InlineData("/monitors/m?before=", "'before'")]
    public async Task An_invalid_parameter_is_named_in_a_response_with_the_security_headers(string path, string name)
    {
        var response = await _site.Client.GetAsync(path);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.True(response.Headers.Contains("Content-Security-Policy"));
        var problem = JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
        Assert.Contains(name, (string?)problem["detail"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_URL_admits_only_the_first_browser_that_opens_it()
    {
        var url = _site.GetLoginUrl("cluster?text=oracle");
        using var first = new HttpClient();
        using var second = new HttpClient();

        var admitted = await first.GetAsync(url);

        Assert.Equal(HttpStatusCode.OK, admitted.StatusCode);
        var page = admitted.RequestMessage!.RequestUri!;
        Assert.Matches(@"^/s/\w{32}/cluster\?text=oracle$", page.PathAndQuery);
        Assert.Equal(HttpStatusCode.Forbidden, (await second.GetAsync(url)).StatusCode);
        Assert.Equal(HttpStatusCode.Forbidden, (await second.GetAsync(page)).StatusCode);
        Assert.Equal(HttpStatusCode.OK, (await first.GetAsync(page)).StatusCode);
        Assert.Equal(HttpStatusCode.OK, (await second.GetAsync(_site.GetLoginUrl(""))).StatusCode);
    }

    [Fact]
    public async Task A_server_on_another_port_does_not_receive_the_session()
    {
        var jar = new CookieContainer();
        using var browser = new HttpClient(new HttpClientHandler { CookieContainer = jar });

        var page = (await browser.GetAsync(_site.GetLoginUrl(""))).RequestMessage!.RequestUri!;

        Assert.Single(jar.GetCookies(page));
        Assert.All(
            ["/", "/s/", "/what-if", $"/s/{new string('0', 32)}/"],
            (string path) => Assert.Empty(jar.GetCookies(new Uri($"http://127.0.0.1:1{path}"))));
    }
}
