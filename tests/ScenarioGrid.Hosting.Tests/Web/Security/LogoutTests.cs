using System.Net;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Hosting.Redis;
using ScenarioGrid.Hosting.Tests.Web.Api;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Hosting.Tests.Web.Security;

/// <summary>Logging out ends every session of that browser on every silo, and no session of another browser.</summary>
public sealed class LogoutTests : IAsyncLifetime, IDisposable
{
    private readonly ManualTime _time = new();
    private readonly FailingStore _store = new();
    private readonly CookieContainer _cookies = new();
    private readonly HttpClient _browser;
    private TestApiServer _silo = null!;

    public LogoutTests() => _browser = new HttpClient(new HttpClientHandler { CookieContainer = _cookies });

    public async Task InitializeAsync() => _silo = await TestApiServer.StartAsync(
        time: _time, addServices: services => services.AddSingleton<ILoginStore>(_store));

    public async Task DisposeAsync() => await _silo.DisposeAsync();

    public void Dispose() => _browser.Dispose();

    [Fact]
    public async Task The_session_of_an_earlier_link_ends_but_not_that_of_another_browser()
    {
        using var otherBrowser = new HttpClient();
        var earlier = await OpenLinkAsync(_browser);
        var later = await OpenLinkAsync(_browser);
        var other = await OpenLinkAsync(otherBrowser);
        Assert.True(await IsServedAsync(_browser, earlier));

        await LogOutAsync(later);

        Assert.False(await IsServedAsync(_browser, later));
        Assert.False(await IsServedAsync(_browser, earlier));
        Assert.True(await IsServedAsync(otherBrowser, other));
    }

    [Fact]
    public async Task A_login_as_a_viewer_does_not_revive_the_tab_of_the_operator()
    {
        var first = await LogInAsync(Role.Operator);
        var second = await LogInAsync(Role.Operator);

        await LogOutAsync(first);
        var viewer = await LogInAsync(Role.Viewer);

        Assert.True(await IsServedAsync(_browser, viewer));
        Assert.False(await IsServedAsync(_browser, second));
        Assert.Equal(HttpStatusCode.Forbidden, (await _browser.GetAsync(new Uri(viewer, "cluster"))).StatusCode);
    }

    [Fact]
    public async Task A_copied_cookie_is_refused_by_every_silo_and_after_a_restart()
    {
        await using var second = await StartAnotherSiloAsync();
        var session = await LogInAsync(Role.Operator);
        using var copy = CopyCookies(session);
        Assert.True(await IsServedAsync(copy, second.Address));

        await LogOutAsync(session);

        await using var restarted = await StartAnotherSiloAsync();
        Assert.False(await IsServedAsync(copy, _silo.Address));
        Assert.False(await IsServedAsync(copy, second.Address));
        Assert.False(await IsServedAsync(copy, restarted.Address));
    }

    [Fact]
    public async Task A_tab_whose_session_has_expired_logs_out_the_newer_sessions()
    {
        var expired = await LogInAsync(Role.Viewer);
        _time.Advance(LoginSessions.Lifetime);
        var newer = await LogInAsync(Role.Operator);

        await LogOutAsync(expired);

        Assert.False(await IsServedAsync(_browser, newer));
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task The_live_updates_of_another_tab_end()
    {
        var session = await LogInAsync(Role.Operator);
        using var events = await _browser.GetAsync(
            new Uri(session, "events?after=-1"), HttpCompletionOption.ResponseHeadersRead);

        await LogOutAsync(session);

        Assert.Contains("changed", await events.Content.ReadAsStringAsync().WaitAsync(TimeSpan.FromMinutes(1)));
    }

    [Fact]
    public async Task A_logout_that_cannot_be_stored_says_so_and_can_be_repeated()
    {
        var session = await LogInAsync(Role.Operator);
        using var copy = CopyCookies(session);

        _store.IsDown = true;
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await LogOutAsync(session));
        Assert.True(await IsServedAsync(copy, session));
        _store.IsDown = false;
        Assert.Equal(HttpStatusCode.OK, await LogOutAsync(session));
        _store.IsDown = true;

        Assert.False(await IsServedAsync(copy, session));
    }

    [Fact]
    public void The_logouts_of_a_token_are_bounded_without_losing_any_and_expire()
    {
        var now = _time.GetUtcNow();
        var token = new TokenEntry("alice", Role.Viewer, new byte[32], now);
        var browsers = Enumerable.Range(0, LoginState.MaxLogoutsPerAuthor + 9).Select(n => $"browser-{n}").ToList();
        var state = new LoginState([], 0, []);

        foreach (var browser in browsers)
        {
            state = new LoginState([], state.Version + 1, state.AddLogout(browser, token.Id, now));
        }

        Assert.Equal(LoginState.MaxLogoutsPerAuthor + 1, state.Logouts.Count);
        Assert.All(browsers, browser => Assert.True(state.HasEnded(new LoginSession(token, browser, 0))));
        Assert.False(state.HasEnded(new LoginSession(token, browsers[0], state.Version)));
        Assert.Single(state.AddLogout("next", token.Id, now.AddDays(1)));
    }

    private static async Task<bool> IsServedAsync(HttpClient browser, Uri page)
    {
        using var response = await browser.GetAsync(page);
        response.EnsureSuccessStatusCode();
        return !response.RequestMessage!.RequestUri!.AbsolutePath.EndsWith("/login", StringComparison.Ordinal);
    }

    private HttpClient CopyCookies(Uri session) => new(new HttpClientHandler { UseCookies = false })
    {
        DefaultRequestHeaders = { { "Cookie", _cookies.GetCookieHeader(session) } },
    };

    private Task<TestApiServer> StartAnotherSiloAsync() => TestApiServer.StartAsync(
        time: _time,
        addServices: services => services.AddSingleton<ILoginStore>(_store)
            .AddSingleton(_silo.Services.GetRequiredService<AcceptedTokens>()));

    private async Task<Uri> OpenLinkAsync(HttpClient browser)
    {
        using var api = new HttpCampaignService([_silo.Address], _silo.Tokens[Role.Operator]);
        using var page = await browser.GetAsync($"{_silo.Address}?secret={await api.CreateLoginSecretAsync()}");
        return page.RequestMessage!.RequestUri!;
    }

    private async Task<Uri> LogInAsync(Role role)
    {
        using var form = new FormUrlEncodedContent([new("token", _silo.Tokens[role])]);
        using var page = await _browser.PostAsync(new Uri(_silo.Address, "login"), form);
        return page.RequestMessage!.RequestUri!;
    }

    private async Task<HttpStatusCode> LogOutAsync(Uri session)
    {
        using var page = await _browser.PostAsync(new Uri(session, "logout"), content: null);
        return page.StatusCode;
    }

    private sealed class FailingStore : ILoginStore
    {
        private readonly LoginStore _inner = new(new MemoryStore(TimeProvider.System));

        public bool IsDown { get; set; }

        public Task<LoginState> ReadAsync() => IsDown ? throw new StoreException("down") : _inner.ReadAsync();

        public Task<bool> TryWriteAsync(long expectedVersion, IReadOnlyList<Logout> logouts) =>
            _inner.TryWriteAsync(expectedVersion, logouts);
    }
}
