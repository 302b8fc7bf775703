using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Net.Http.Headers;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Silo.Store;
using ScenarioGrid.Silo.Tests.Web.Api;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Silo.Tests.Web.Security;

/// <summary>The login cookie is a signed, short-lived session and not the token.</summary>
public sealed class LoginSessionTests
{
    private readonly ManualTime _time = new();

    [Fact]
    public async Task The_cookie_opens_pages_but_not_the_API()
    {
        await using var front = await TestFront.Start();
        var cookie = await LogInAsync(front);
        using var client = front.Client(null);
        client.DefaultRequestHeaders.Authorization = new("Bearer", cookie.Value.Value);

        Assert.DoesNotContain(front.Tokens[Role.Viewer][3..], cookie.ToString(), StringComparison.Ordinal);
        Assert.True(cookie.HttpOnly);
        Assert.Equal(HttpStatusCode.OK, await GetAsync(front, "/", cookie));
        Assert.Equal(HttpStatusCode.Unauthorized, await GetAsync(front, "/api/v1/campaigns", cookie));
        Assert.Equal(HttpStatusCode.Unauthorized, (await client.GetAsync("/api/v1/campaigns")).StatusCode);
    }

    [Fact]
    public async Task A_session_expires()
    {
        await using var front = await TestFront.Start(time: _time);
        var cookie = await LogInAsync(front);

        _time.Advance(LoginSessions.Lifetime - TimeSpan.FromSeconds(1));
        Assert.Equal(HttpStatusCode.OK, await GetAsync(front, "/", cookie));
        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(HttpStatusCode.Redirect, await GetAsync(front, "/", cookie));
    }

    [Fact]
    public async Task Revoking_a_token_ends_its_sessions()
    {
        await using var front = await TestFront.Start(time: _time);
        var cookie = await LogInAsync(front);

        front.EditTokens(_ => "");
        _time.Advance(TimeSpan.FromSeconds(1));

        Assert.Equal(HttpStatusCode.Redirect, await GetAsync(front, "/", cookie));
    }

    [Fact]
    public async Task A_cookie_cannot_be_extended_or_moved_to_another_token()
    {
        await using var front = await TestFront.Start();
        var cookie = await LogInAsync(front);
        var parts = cookie.Value.Value!.Split('.');
        var operatorId = front.Services.GetRequiredService<Access>().Tokens!.Find(front.Tokens[Role.Operator])!.Id;

        string[] forgeries =
        [
            $"{operatorId}.{parts[1]}.{parts[2]}", $"{parts[0]}.9{parts[1]}.{parts[2]}", $"{parts[0]}.{parts[1]}.",
            front.Tokens[Role.Viewer],
        ];
        foreach (var forgery in forgeries)
        {
            Assert.Equal(HttpStatusCode.Redirect, await GetAsync(front, "/", new(cookie.Name, forgery)));
        }
    }

    [Fact]
    public async Task Only_silos_on_the_same_store_accept_a_session()
    {
        await using var front = await TestFront.Start();
        var session = (await LogInAsync(front)).Value.Value!;
        var access = front.Services.GetRequiredService<Access>();
        var sameStore = front.Services.GetRequiredService<ILoginKeyStore>();
        var otherStore = new LoginKeyStore(new MemoryStore(TimeProvider.System));

        Assert.NotNull(await new LoginSessions(access, sameStore, TimeProvider.System).ValidateAsync(session));
        Assert.Null(await new LoginSessions(access, otherStore, TimeProvider.System).ValidateAsync(session));
    }

    [Theory]
    [InlineData("127.0.0.0/8", true)]
    [InlineData("10.0.0.0/8", false)]
    [InlineData(null, false)]
    public async Task Forwarded_headers_count_only_from_a_trusted_proxy(string? trustedProxy, bool isTrusted)
    {
        await using var front = await TestFront.Start(trustedProxy: trustedProxy);
        using var proxy = CreateClient(front);
        proxy.DefaultRequestHeaders.Add("X-Forwarded-Proto", "https");
        proxy.DefaultRequestHeaders.Add("X-Forwarded-For", "198.51.100.1, 203.0.113.9");

        await proxy.GetAsync("/api/v1/campaigns");
        var cookie = await LogInAsync(front, proxy);

        Assert.Equal(isTrusted, cookie.Secure);
        Assert.Contains(isTrusted ? "from=203.0.113.9" : "from=127.0.0.1", front.Log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_login_from_an_HTTPS_page_gets_a_secure_cookie_without_a_trusted_proxy()
    {
        await using var front = await TestFront.Start();
        using var browser = CreateClient(front);
        browser.DefaultRequestHeaders.Host = "grid.example";
        browser.DefaultRequestHeaders.Add("Origin", "https://grid.example");

        Assert.True((await LogInAsync(front, browser)).Secure);
    }

    private static HttpClient CreateClient(TestFront front) =>
        new(new HttpClientHandler { AllowAutoRedirect = false, UseCookies = false }) { BaseAddress = front.Address };

    private static async Task<SetCookieHeaderValue> LogInAsync(TestFront front)
    {
        using var client = CreateClient(front);
        return await LogInAsync(front, client);
    }

    private static async Task<SetCookieHeaderValue> LogInAsync(TestFront front, HttpClient client)
    {
        using var form = new FormUrlEncodedContent([new("token", front.Tokens[Role.Viewer])]);
        using var answer = await client.PostAsync("/login", form);
        return SetCookieHeaderValue.Parse(Assert.Single(answer.Headers.GetValues("Set-Cookie")));
    }

    private static async Task<HttpStatusCode> GetAsync(TestFront front, string path, SetCookieHeaderValue cookie)
    {
        using var client = CreateClient(front);
        client.DefaultRequestHeaders.Add("Cookie", $"{cookie.Name}={cookie.Value}");
        using var answer = await client.GetAsync(path);
        return answer.StatusCode;
    }
}
