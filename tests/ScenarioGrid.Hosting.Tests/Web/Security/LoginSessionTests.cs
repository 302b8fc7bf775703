using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Net.Http.Headers;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Hosting.Redis;
using ScenarioGrid.Hosting.Tests.Web.Api;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Hosting.Tests.Web.Security;

/// <summary>The login cookie is a signed, short-lived session and not the token.</summary>
public sealed class LoginSessionTests
{
    private readonly ManualTime _time = new();

    [Fact]
    public async Task The_cookie_opens_pages_but_not_the_API()
    {
        await using var server = await TestApiServer.StartAsync();
        var cookie = await LogInAsync(server);
        using var client = server.CreateClient(null);
        client.DefaultRequestHeaders.Authorization = new("Bearer", cookie.Value.Value);

        Assert.DoesNotContain(server.Tokens[Role.Viewer][3..], cookie.ToString(), StringComparison.Ordinal);
        Assert.True(cookie.HttpOnly);
        Assert.Equal(HttpStatusCode.OK, await GetAsync(server, "/", cookie));
        Assert.Equal(HttpStatusCode.Unauthorized, await GetAsync(server, "/api/v1/campaigns", cookie));
        Assert.Equal(HttpStatusCode.Unauthorized, (await client.GetAsync("/api/v1/campaigns")).StatusCode);
    }

    [Fact]
    public async Task A_session_expires()
    {
        await using var server = await TestApiServer.StartAsync(time: _time);
        var cookie = await LogInAsync(server);

        _time.Advance(LoginSessions.Lifetime - TimeSpan.FromSeconds(1));
        Assert.Equal(HttpStatusCode.OK, await GetAsync(server, "/", cookie));
        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(HttpStatusCode.Redirect, await GetAsync(server, "/", cookie));
    }

    [Fact]
    public async Task Revoking_a_token_ends_its_sessions()
    {
        await using var server = await TestApiServer.StartAsync(time: _time);
        var cookie = await LogInAsync(server);

        server.EditTokens(_ => "");
        _time.Advance(TimeSpan.FromSeconds(1));

        Assert.Equal(HttpStatusCode.Redirect, await GetAsync(server, "/", cookie));
    }

    [Fact]
    public async Task A_cookie_cannot_be_extended_or_moved_to_another_token()
    {
        await using var server = await TestApiServer.StartAsync();
        var cookie = await LogInAsync(server);
        var parts = cookie.Value.Value!.Split('.');
        var operatorId = server.Services.GetRequiredService<AcceptedTokens>().Find(server.Tokens[Role.Operator])!.Id;
        string Replace(int index, string text) => string.Join('.', [.. parts[..index], text, .. parts[(index + 1)..]]);

        string[] forgeries =
        [
            Replace(0, operatorId), Replace(1, $"9{parts[1]}"), Replace(2, "another-browser"), Replace(3, "1"),
            Replace(4, ""), server.Tokens[Role.Viewer],
        ];
        foreach (var forgery in forgeries)
        {
            Assert.Equal(HttpStatusCode.Redirect, await GetAsync(server, "/", new(cookie.Name, forgery)));
        }
    }

    [Fact]
    public async Task Only_silos_on_the_same_store_accept_a_session()
    {
        await using var server = await TestApiServer.StartAsync();
        var session = (await LogInAsync(server)).Value.Value!;
        var access = server.Services.GetRequiredService<AcceptedTokens>();
        var sameStore = server.Services.GetRequiredService<ILoginStore>();
        var otherStore = new LoginStore(new MemoryStore(TimeProvider.System));

        Assert.NotNull(await new LoginSessions(access, sameStore, TimeProvider.System).ValidateAsync(session));
        Assert.Null(await new LoginSessions(access, otherStore, TimeProvider.System).ValidateAsync(session));
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("127.0.0.0/8", true)]
    [InlineData("10.0.0.0/8", false)]
    [InlineData(null, false)]
    public async Task Forwarded_headers_count_only_from_a_trusted_proxy(string? trustedProxy, bool isTrusted)
    {
        await using var server = await TestApiServer.StartAsync(trustedProxy: trustedProxy);
        using var proxy = CreateClient(server);
        proxy.DefaultRequestHeaders.Add("X-Forwarded-Proto", "https");
        proxy.DefaultRequestHeaders.Add("X-Forwarded-For", "198.51.100.1, 203.0.113.9");

        await proxy.GetAsync("/api/v1/campaigns");
        var cookie = await LogInAsync(server, proxy);

        Assert.Equal(isTrusted, cookie.Secure);
        Assert.Contains(isTrusted ? "from=203.0.113.9" : "from=127.0.0.1", server.Log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_login_from_an_HTTPS_page_gets_a_secure_cookie_without_a_trusted_proxy()
    {
        await using var server = await TestApiServer.StartAsync();
        using var browser = CreateClient(server);
        browser.DefaultRequestHeaders.Host = "grid.example";
        browser.DefaultRequestHeaders.Add("Origin", "https://grid.example");

        Assert.True((await LogInAsync(server, browser)).Secure);
    }

    private static HttpClient CreateClient(TestApiServer server) =>
        new(new HttpClientHandler { AllowAutoRedirect = false, UseCookies = false }) { BaseAddress = server.Address };

    private static async Task<SetCookieHeaderValue> LogInAsync(TestApiServer server)
    {
        using var client = CreateClient(server);
        return await LogInAsync(server, client);
    }

    private static async Task<SetCookieHeaderValue> LogInAsync(TestApiServer server, HttpClient client)
    {
        using var form = new FormUrlEncodedContent([new("token", server.Tokens[Role.Viewer])]);
        using var response = await client.PostAsync("/login", form);
        return Assert.Single(
            SetCookieHeaderValue.ParseList([.. response.Headers.GetValues("Set-Cookie")]),
            cookie => cookie.Name == LoginSessions.CookieName);
    }

    private static async Task<HttpStatusCode> GetAsync(TestApiServer server, string path, SetCookieHeaderValue cookie)
    {
        using var client = CreateClient(server);
        client.DefaultRequestHeaders.Add("Cookie", $"{cookie.Name}={cookie.Value}");
        using var response = await client.GetAsync(path);
        return response.StatusCode;
    }
}
