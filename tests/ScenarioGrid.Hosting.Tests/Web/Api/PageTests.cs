using System.Net;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Web.Http;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Hosting.Tests.Web.Api;

/// <summary>Tests the login and the role checks of a silo's pages.</summary>
public sealed class PageTests : IAsyncLifetime
{
    private const int SessionPathLength = 35;

    private TestApiServer _server = null!;

    public async Task InitializeAsync() => _server = await TestApiServer.StartAsync();

    public async Task DisposeAsync() => await _server.DisposeAsync();

    [Fact]
    public async Task An_anonymous_visitor_is_redirected_to_the_login()
    {
        using var anonymous = Browser();

        var rejected = await anonymous.GetAsync("/");
        Assert.Equal((HttpStatusCode.Redirect, "/login"), (rejected.StatusCode, rejected.Headers.Location!.ToString()));
        Assert.Contains("type=\"password\"", await anonymous.GetStringAsync("/login"), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.OK, (await anonymous.GetAsync("/page.css")).StatusCode);
        Assert.Equal(HttpStatusCode.Unauthorized, (await anonymous.GetAsync("/api/v1/campaigns")).StatusCode);
        Assert.Contains("unknown or has expired", await LogIn(anonymous, "sg_wrong"), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.Redirect, (await anonymous.GetAsync("/")).StatusCode);
    }

    [Fact]
    public async Task The_login_redirects_to_the_requested_page()
    {
        const string Link = "/runs/mine/replay?cell=3&path=worst";
        using var reader = Browser();
        var login = (await reader.GetAsync(Link)).Headers.Location!.OriginalString;

        var response = await Post(reader, login, ("token", _server.Tokens[Role.Viewer]));

        Assert.Equal(Link, response.Headers.Location!.OriginalString[SessionPathLength..]);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("https://evil.example")]
    [InlineData("//evil.example")]
    [InlineData("/%5Cevil.example")]
    [InlineData("/%09/evil.example")]
    [InlineData("/%C3%A4")]
    public async Task The_login_never_redirects_to_another_site(string next)
    {
        using var reader = Browser();

        var response = await Post(reader, $"/login?next={next}", ("token", _server.Tokens[Role.Viewer]));

        Assert.Matches(@"^/s/\w{32}/$", response.Headers.Location!.OriginalString);
    }

    [Fact]
    public async Task A_viewer_can_read_but_not_change_campaigns()
    {
        using var viewer = Browser();
        await LogIn(viewer, _server.Tokens[Role.Viewer]);

        Assert.Contains("href=\"runs/mine\"", await viewer.GetStringAsync("/"), StringComparison.Ordinal);
        Assert.DoesNotContain(">Run all", await viewer.GetStringAsync("/what-if"), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.Forbidden, (await Post(viewer, "/runs/mine/cancel")).StatusCode);
        Assert.Contains("has read-only access", await Text(await Post(viewer, "/what-if", ("text", "a: b"))),
            StringComparison.Ordinal);
        Assert.Matches("(?s)^event: page.*event: problem.*read-only", await Text(await Post(viewer, "/what-if/live")));
        Assert.Empty(_server.Service.Changes);
        Assert.Empty(_server.Service.Submissions);
    }

    [Fact]
    public async Task A_submitter_can_start_and_cancel_campaigns()
    {
        using var submitter = Browser();
        await LogIn(submitter, _server.Tokens[Role.Submitter]);

        var started = await Post(submitter, "/what-if", ("text", "campaign: x\r\n"));
        Assert.Equal("/runs/new", started.Headers.Location!.ToString());
        Assert.Equal("campaign: x\n", Assert.Single(_server.Service.Submissions).Submission.Text);
        Assert.Equal("/runs/mine", (await Post(submitter, "/runs/mine/cancel")).Headers.Location!.ToString());
        Assert.Single(_server.Service.Changes);
        Assert.Contains("submit campaign=new spec=", _server.Log, StringComparison.Ordinal);
        Assert.Contains("cancel campaign=mine by=alice", _server.Log, StringComparison.Ordinal);
        Assert.DoesNotContain(_server.Tokens[Role.Submitter], _server.Log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_an_operator_sees_the_cluster()
    {
        using var viewer = Browser();
        await LogIn(viewer, _server.Tokens[Role.Viewer]);
        var rejected = await viewer.GetAsync("/cluster");

        Assert.Equal(HttpStatusCode.Forbidden, rejected.StatusCode);
        Assert.Contains("requires the operator role", await Text(rejected), StringComparison.Ordinal);
        Assert.DoesNotContain("href=\"cluster\"", await viewer.GetStringAsync("/"), StringComparison.Ordinal);

        using var @operator = Browser();
        await LogIn(@operator, _server.Tokens[Role.Operator]);
        var page = await @operator.GetStringAsync("/cluster");

        Assert.Contains("href=\"cluster\"", await @operator.GetStringAsync("/"), StringComparison.Ordinal);
        Assert.Contains("<b>1 of 1</b><span>silos working</span>", page, StringComparison.Ordinal);
        Assert.Contains("<b>31</b><span>tasks ready</span>", page, StringComparison.Ordinal);
        Assert.Contains("href=\"runs/hers\"", page, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.OK, (await @operator.GetAsync(OpenApi.Path)).StatusCode);
        Assert.Contains($"href=\".{OpenApi.Path}\"", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_page_of_another_site_cannot_use_the_cookie()
    {
        using var submitter = Browser();
        await LogIn(submitter, _server.Tokens[Role.Submitter]);
        using var foreign = new HttpRequestMessage(HttpMethod.Post, "/runs/mine/cancel");
        foreign.Headers.Add("Origin", "https://evil.example");

        Assert.Equal(HttpStatusCode.Forbidden, (await submitter.SendAsync(foreign)).StatusCode);
        Assert.Empty(_server.Service.Changes);
    }

    [Theory]
    [InlineData("localhost", @"; path=/s/\w{32}/;")]
    [InlineData("127.0.0.1", @"; path=/s/\w{32}/;")]
    [InlineData("10.0.0.7", "; path=/;")]
    public async Task On_loopback_the_cookie_is_hidden_from_other_ports(string host, string path)
    {
        using var reader = Browser();
        reader.DefaultRequestHeaders.Host = host;

        var response = await Post(reader, "/login", ("token", _server.Tokens[Role.Viewer]));

        Assert.Matches(path, response.Headers.GetValues("Set-Cookie").Single(IsSessionCookie));
    }

    [Fact]
    public async Task A_login_secret_works_once_and_has_the_role_of_its_token()
    {
        using var api = new HttpCampaignService([_server.Address], _server.Tokens[Role.Viewer]);
        var link = $"/cluster?secret={await api.CreateLoginSecretAsync()}";
        using var first = new HttpClient { BaseAddress = _server.Address };
        using var second = new HttpClient { BaseAddress = _server.Address };

        Assert.Equal(HttpStatusCode.Forbidden, (await first.GetAsync(link)).StatusCode);
        Assert.Equal("/login", (await second.GetAsync(link)).RequestMessage!.RequestUri!.AbsolutePath);
    }

    private static bool IsSessionCookie(string header) =>
        header.StartsWith(LoginSessions.CookieName, StringComparison.Ordinal);

    /// <summary>Creates a client that does not follow redirects.</summary>
    private HttpClient Browser() => new(new HttpClientHandler { AllowAutoRedirect = false, UseCookies = false })
    {
        BaseAddress = _server.Address,
    };

    /// <summary>Logs in. The client then sends the cookie with every path.</summary>
    private static async Task<string> LogIn(HttpClient client, string token)
    {
        var response = await Post(client, "/login", ("token", token));
        if (response.Headers.TryGetValues("Set-Cookie", out var cookies))
        {
            client.DefaultRequestHeaders.Add("Cookie", cookies.Single(IsSessionCookie).Split(';')[0]);
        }

        return await Text(response);
    }

    private static Task<HttpResponseMessage> Post(
        HttpClient client, string path, params (string Name, string Value)[] fields) =>
        client.PostAsync(path, new FormUrlEncodedContent(fields.ToDictionary(f => f.Name, f => f.Value)));

    private static Task<string> Text(HttpResponseMessage response) => response.Content.ReadAsStringAsync();
}
