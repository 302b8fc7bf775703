using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Hosting.Logging;
using ScenarioGrid.Hosting.Settings;
using ScenarioGrid.Hosting.Tests.Logging;
using ScenarioGrid.Models;
using ScenarioGrid.Web.Hosting;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Hosting.Tests.Web.Api;

/// <summary>The production HTTP server on a free loopback port, backed by a fake campaign service.</summary>
public sealed class TestApiServer : IAsyncDisposable
{
    private readonly WebApplication _app;
    private readonly string _tokens;
    private readonly CapturedLog _log;

    private TestApiServer(WebApplication app, string tokens, CapturedLog log)
    {
        _app = app;
        _tokens = tokens;
        _log = log;
        Address = new(HttpApi.GetUrl(app)!);
    }

    public Uri Address { get; }

    public IServiceProvider Services => _app.Services;

    public FakeCampaignService Service => (FakeCampaignService)Services.GetRequiredService<ICampaignService>();

    public FakeHealth Health => (FakeHealth)Services.GetRequiredService<ISiloHealth>();

    /// <summary>One token for each role. All of them belong to alice.</summary>
    public Dictionary<Role, string> Tokens { get; } = [];

    /// <summary>Everything that has been logged so far.</summary>
    public string Log => _log.Text;

    /// <inheritdoc cref="CapturedLog.Audited"/>
    public Task Audited => _log.Audited;

    /// <summary>Starts a server.</summary>
    /// <param name="limits">The limits. The default is high enough never to be reached.</param>
    /// <param name="time">The clock. The default is the system clock.</param>
    /// <param name="hasTokens">False to accept no token.</param>
    /// <param name="logEverything">True to log every category at every level.</param>
    /// <param name="trustedProxy">The network whose forwarded headers are trusted, or null.</param>
    /// <param name="logFormat">The format of the log.</param>
    /// <param name="addServices">Registers services that replace the fake ones, or null.</param>
    public static async Task<TestApiServer> StartAsync(
        HttpLimits? limits = null, TimeProvider? time = null, bool hasTokens = true, bool logEverything = false,
        string? trustedProxy = null, LogFormat logFormat = LogFormat.Text,
        Action<IServiceCollection>? addServices = null)
    {
        var tokens = Path.GetTempFileName();
        var tokensByRole = new Dictionary<Role, string>();
        foreach (var role in Enum.GetValues<Role>())
        {
            var (token, line) = TokenFile.CreateToken(
                FakeCampaignService.Owner, role, DateTimeOffset.UtcNow.AddDays(1));
            tokensByRole[role] = token;
            await File.AppendAllTextAsync(tokens, line + "\n");
        }

        var builder = WebApplication.CreateEmptyBuilder(new());
        var log = CapturedLog.AddTo(builder.Logging.AddSiloConsole(logFormat, TimeProvider.System));
        if (logEverything)
        {
            builder.Services.Configure<LoggerFilterOptions>(o =>
            {
                o.Rules.Clear();
                o.MinLevel = LogLevel.Trace;
            });
        }

        builder.Services.AddSingleton(time ?? TimeProvider.System);
        builder.Services.AddSingleton<ICampaignService>(new FakeCampaignService());
        builder.Services.AddSingleton(EmptyService.Create<IRegistryService>());
        builder.Services.AddSingleton(EmptyService.Create<IMonitorService>());
        builder.Services.AddSingleton<ISiloHealth>(new FakeHealth());
        builder.Services.AddSingleton(BuiltInComponents.Catalog);
        builder.Services.AddSingleton(SiloSettings.From(SettingSource.Read([], _ => null, "none")));
        builder.Services.AddSingleton<SiloFence>();
        builder.Services.AddSingleton<IJobStore>(new MemoryStore(TimeProvider.System));
        builder.AddSiloHttp(new HttpSettings(IPAddress.Loopback, 0, hasTokens ? tokens : null)
        {
            Hosts = ["grid.example"],
            TrustedProxies = trustedProxy is null ? [] : [IPNetwork.Parse(trustedProxy)],
            Limits = limits
                ?? new() { RequestsPerSecond = 10_000, SubmitsPerMinute = 10_000, FailuresPerMinute = 10_000 },
        });
        addServices?.Invoke(builder.Services);
        var app = builder.Build().UseSiloHttp();
        await app.StartAsync();
        var server = new TestApiServer(app, tokens, log);
        foreach (var (role, token) in tokensByRole)
        {
            server.Tokens[role] = token;
        }

        return server;
    }

    /// <summary>Creates a client with the token of a role, or without a token if the role is null.</summary>
    public HttpClient CreateClient(Role? role)
    {
        var client = new HttpClient { BaseAddress = Address, Timeout = TimeSpan.FromSeconds(60) };
        if (role is { } known)
        {
            client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", Tokens[known]);
        }

        return client;
    }

    /// <summary>Maps a route without an authorisation policy, as a careless change might.</summary>
    public void MapUnguarded(string path) => _app.MapGet(path, () => "open");

    /// <summary>Rewrites the tokens file.</summary>
    public void EditTokens(Func<string, string> edit) => File.WriteAllText(_tokens, edit(File.ReadAllText(_tokens)));

    /// <summary>Returns the error code in a problem document.</summary>
    public static async Task<string?> ReadErrorCodeAsync(HttpResponseMessage response) =>
        JsonDocument.Parse(await response.Content.ReadAsStringAsync()).RootElement.GetProperty("code").GetString();

    /// <summary>Stops the server gracefully.</summary>
    public Task StopAsync() => _app.StopAsync();

    public async ValueTask DisposeAsync()
    {
        await _app.DisposeAsync();
        File.Delete(_tokens);
    }
}
