using System.Net;
using System.Net.Http.Json;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Grains.Tests;
using ScenarioGrid.Grains.Tests.Gateway;
using ScenarioGrid.Hosting.Tests.Web.Api;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Web.Endpoints;
using ScenarioGrid.Web.Hosting;

namespace ScenarioGrid.Hosting.Tests.Web.Security;

/// <summary>Tests of the routes that load a campaign or estimate its time, with one that takes too long.</summary>
public sealed class SlowRouteTests : IAsyncLifetime
{
    private static readonly ComponentCatalog Catalog = new(BuiltInComponents.Assembly, typeof(SlowComponent).Assembly);

    private readonly DirectoryInfo _runs = Directory.CreateTempSubdirectory();
    private readonly ManualTime _time = new();
    private TestApiServer _server = null!;
    private HttpClient _client = null!;

    /// <summary>The routes, each with true if the campaign is slow to simulate instead of slow to load.</summary>
    public static TheoryData<string, bool> Routes => new()
    {
        { "/what-if/check", false },
        { "/what-if/time", false },
        { "/what-if/time", true },
        { "/what-if/live", false },
        { "/what-if", false },
        { "/api/v1/what-if", false },
    };

    public async Task InitializeAsync()
    {
        // The source is that of 'ui', because a cluster estimates no time.
        _server = await TestApiServer.StartAsync(addServices: services => services
            .AddSingleton(new RequestQueue { Time = _time })
            .AddSingleton<IRunSource>(_ => new FolderRuns(_runs.FullName, Catalog, (_, _) => Task.CompletedTask)));
        _client = _server.CreateClient(Role.Submitter);
    }

    public async Task DisposeAsync()
    {
        _client.Dispose();
        await _server.DisposeAsync();
        _runs.Delete(recursive: true);
    }

    [Theory]
    [MemberData(nameof(Routes))]
    public async Task A_closed_connection_ends_the_work_of_a_route(string path, bool isSlowToStep)
    {
        using var load = new SlowLoad { IsSlowToStep = isSlowToStep };
        using var connection = new CancellationTokenSource();
        var request = PostAsync(path, load.Text, connection.Token);
        await load.Started;

        await connection.CancelAsync();

        await load.Stopped;
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => request);
        Assert.Empty(_runs.GetFileSystemInfos());
    }

    [Theory]
    [MemberData(nameof(Routes))]
    public async Task The_timeout_ends_the_work_of_a_route(string path, bool isSlowToStep)
    {
        using var load = new SlowLoad { IsSlowToStep = isSlowToStep };
        var request = PostAsync(path, load.Text);
        await load.Started;

        _time.Advance(BindingTimeout.Value);

        await load.Stopped;
        using var response = await request;
        Assert.Equal(HttpStatusCode.GatewayTimeout, response.StatusCode);
    }

    [Fact]
    public async Task An_estimate_of_the_time_delays_no_check_of_the_same_user()
    {
        using var load = new SlowLoad { IsSlowToStep = true };
        using var connection = new CancellationTokenSource();
        var estimate = PostAsync("/what-if/time", load.Text, connection.Token);
        await load.Started;

        using var check = await PostAsync("/what-if/check", load.Text);

        Assert.Contains("\"problems\":[]", await check.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.False(estimate.IsCompleted);
        await connection.CancelAsync();
        await load.Stopped;
    }

    private async Task<HttpResponseMessage> PostAsync(string path, string text, CancellationToken stop = default)
    {
        using HttpContent content = path switch
        {
            "/what-if" or "/what-if/live" => new FormUrlEncodedContent([new("text", text)]),
            "/api/v1/what-if" => JsonContent.Create(new { campaign = text, cases = new[] { new { } } }),
            _ => new StringContent(text, Encoding.UTF8),
        };
        return await _client.PostAsync(path, content, stop);
    }
}
