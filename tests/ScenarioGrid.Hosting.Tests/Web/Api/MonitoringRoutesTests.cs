using System.Net;
using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Hosting.Local;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Models;
using ScenarioGrid.Web.Http;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Hosting.Tests.Web.Api;

/// <summary>Tests the HTTP clients and routes of instances and monitors against the real services.</summary>
public sealed class MonitoringRoutesTests(MonitoringRoutesTests.Services services)
    : IClassFixture<MonitoringRoutesTests.Services>
{
    private const string Contract = "0x00000000000000000000000000000000000000aa";
    private const string Url = "http://127.0.0.1:9/secret";

    /// <summary>The clients ignore this caller. The token of alice identifies the user.</summary>
    private static readonly Caller Ignored = new("bob", Role.Operator);

    private static readonly Caller Bob = new("bob", Role.Submitter);

    [Fact]
    public async Task Snapshots_can_be_pushed_read_and_compared_over_HTTP()
    {
        await using var server = await StartAsync();
        using var http = Connect(server, Role.Submitter);
        var registry = new HttpRegistryService(http);
        var first = CreateSnapshot("40M") with { DataTime = DateTimeOffset.UtcNow.AddHours(-2) };
        await registry.PushSnapshotAsync("read", first, Ignored);
        var second = await registry.PushSnapshotAsync("read", CreateSnapshot("10M"), Ignored);

        var status = await registry.GetInstanceAsync("read", Ignored);
        Assert.Equal(("alice", second.Snapshot), (status.Owner, status.Latest));
        var between = new SnapshotSelector(At: first.DataTime.AddHours(1).ToOffset(TimeSpan.FromHours(9)));
        Assert.Equal(1, (await registry.GetSnapshotAsync("read", between, Ignored)).Summary.Version);
        Assert.Equal(1, Assert.Single(await registry.ListSnapshotsAsync("read", 2, Ignored)).Version);
        Assert.NotEmpty((await registry.GetAnswersAsync("read", 1, Ignored)).Depth!.Sales);
        var diff = await registry.DiffSnapshotsAsync("read", null, null, Ignored);
        Assert.Equal("liquidity", Assert.Single(diff.Parameters).Name);
        await AssertFailsAsync(GridErrorCode.UnknownSnapshot, () => registry.GetAnswersAsync("read", 3, Ignored));
    }

    [Fact]
    public async Task The_exposure_over_HTTP_covers_only_the_instances_of_the_token()
    {
        await using var server = await StartAsync();
        using var http = Connect(server, Role.Submitter);
        var registry = new HttpRegistryService(http);
        var pool = CreateSnapshot("40M") with { Chain = "base", Asset = "rsETH" };
        await registry.PushSnapshotAsync("exposed", pool, Ignored);
        await services.Silo.Registry.PushSnapshotAsync("exposed", pool, Bob);

        var (instance, stake) = Assert.Single((await registry.GetExposureAsync("rsETH", Ignored)).Exposed);

        Assert.Equal(("alice:exposed", "base"), (instance.Id, instance.Chain));
        Assert.Equal(20e6, stake.Loss!.Value, tolerance: 1000);
        await AssertFailsAsync(GridErrorCode.UnknownInstance, () => registry.GetExposureAsync("bob:rsETH", Ignored));
    }

    [Fact]
    public async Task A_submitted_campaign_is_pinned_to_the_latest_snapshot()
    {
        await using var server = await StartAsync();
        using var campaigns = new HttpCampaignService([server.Address], server.Tokens[Role.Submitter]);
        var registry = new HttpRegistryService(campaigns.Transport);
        var pushed = await registry.PushSnapshotAsync("pinned", CreateSnapshot("37M"), Ignored);

        var response = await campaigns.SubmitAsync(new CampaignSubmission(CreateCampaign("pinned"), 64), Ignored);

        var text = (await campaigns.GetSubmissionAsync(response.Campaign, Ignored)).Text;
        Assert.Contains("37M USD", text, StringComparison.Ordinal);
        Assert.Contains(pushed.Snapshot.Hash, text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_editor_checks_a_campaign_that_refers_to_a_registered_instance()
    {
        await using var server = await StartAsync();
        await services.Silo.Registry.PushSnapshotAsync("edited", CreateSnapshot("40M"), new("alice", Role.Submitter));
        using var client = server.CreateClient(Role.Submitter);

        using var response = await client.PostAsync("/what-if/check", new StringContent(CreateCampaign("edited")));

        Assert.Contains("\"problems\":[]", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task Only_an_operator_can_reach_the_instances_and_monitors_of_another_owner()
    {
        await using var server = await StartAsync();
        await services.Silo.Registry.PushSnapshotAsync("private", CreateSnapshot("40M"), Bob);
        await services.Silo.Monitors.AddAsync(new MonitorDefinition("private", CreateCampaign("private")), Bob);
        using var http = Connect(server, Role.Submitter);
        var registry = new HttpRegistryService(http);
        var monitors = new HttpMonitorService(http);

        Assert.DoesNotContain(await registry.ListInstancesAsync(Ignored), instance => instance.Owner == "bob");
        Assert.DoesNotContain(await monitors.ListAsync(Ignored), monitor => monitor.Owner == "bob");
        foreach (var name in new[] { "private", "bob:private" })
        {
            const GridErrorCode Unknown = GridErrorCode.UnknownInstance;
            await AssertFailsAsync(Unknown, () => registry.GetSnapshotAsync(name, SnapshotSelector.Latest, Ignored));
            await AssertFailsAsync(Unknown, () => registry.GetAnswersAsync(name, null, Ignored));
            await AssertFailsAsync(Unknown, () => registry.RefreshInstanceAsync(name, Ignored));
            await AssertFailsAsync(Unknown, () => registry.RemoveInstanceAsync(name, Ignored));
            await Assert.ThrowsAsync<GridException>(
                () => monitors.AddAsync(new MonitorDefinition("spy", CreateCampaign(name)), Ignored));
        }

        await Assert.ThrowsAsync<GridException>(
            () => registry.PushSnapshotAsync("bob:private", CreateSnapshot("1M"), Ignored));
        foreach (var name in new[] { "private", "private@bob" })
        {
            const GridErrorCode Unknown = GridErrorCode.UnknownMonitor;
            await AssertFailsAsync(Unknown, () => monitors.GetHistoryAsync(name, null, 10, Ignored));
            await AssertFailsAsync(Unknown, () => monitors.PauseAsync(name, Ignored));
            await AssertFailsAsync(Unknown, () => monitors.RemoveAsync(name, Ignored));
        }

        using var privileged = Connect(server, Role.Operator);
        Assert.Equal(1, (await new HttpRegistryService(privileged).GetInstanceAsync("bob:private", Bob)).Versions);
        var status = await new HttpMonitorService(privileged).GetStatusAsync("private@bob", Bob);
        Assert.Equal(MonitorState.Pending, status.State);
    }

    [Fact]
    public async Task No_request_can_supply_a_URL()
    {
        await using var server = await StartAsync();
        using var http = Connect(server, Role.Operator);
        var registry = new HttpRegistryService(http);
        await registry.PushSnapshotAsync("no-url", CreateSnapshot("40M"), Ignored);
        var valid = new RefreshSchedule("node", "uniswap-v2", Contract, 3600);
        RefreshSchedule[] schedules =
        [
            valid with { Endpoint = Url }, valid with { Address = Url }, valid with { Import = Url },
            valid with { Options = new() { ["rpc-url"] = Url } },
        ];
        foreach (var schedule in schedules)
        {
            await AssertFailsAsync(GridErrorCode.Invalid, () => registry.SetRefreshAsync("no-url", schedule, Bob));
        }

        var monitor = new MonitorDefinition("no-url", CreateCampaign("no-url")) { Webhooks = [Url] };
        await AssertFailsAsync(GridErrorCode.Invalid, () => new HttpMonitorService(http).AddAsync(monitor, Ignored));
        Assert.Null((await registry.GetInstanceAsync("no-url", Ignored)).Refresh);
        Assert.DoesNotContain(Url, server.Log, StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("""{"endpoint":"node","import":"safe","address":"A","intervalSeconds":3600,"url":"http://x"}""")]
    [InlineData("""{"endpoint":"node","endpoint":"node","import":"safe","address":"A","intervalSeconds":3600}""")]
    [InlineData("""{"endpoint":null,"import":"safe","address":"A","intervalSeconds":3600}""")]
    [InlineData("""{"endpoint":"node","import":"safe","address":"A"}""")]
    [InlineData("""{"endpoint":"node","import":"safe","address":"A","intervalSeconds":3600,"options":{"a":null}}""")]
    [InlineData("null")]
    public async Task A_body_with_an_unknown_repeated_or_missing_property_never_reaches_the_service(string body)
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Submitter);
        using var response = await client.PutAsync("/api/v1/instances/pool/schedule", new StringContent(body));
        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
    }

    [Fact]
    public async Task Requests_that_start_work_are_limited_in_size_and_rate()
    {
        await using var server = await TestApiServer.StartAsync(
            new HttpLimits { SubmitsPerMinute = 2, MaxBodyBytes = 100 });
        using var client = server.CreateClient(Role.Submitter);

        using var large = await client.PostAsync("/api/v1/instances/a/snapshots", new StringContent(new(' ', 101)));
        using var allowed = await client.PostAsync("/api/v1/instances/a/refresh", null);
        using var limited = await client.PutAsync("/api/v1/monitors/a", null);

        Assert.Equal([413, 202, 429], new[] { large, allowed, limited }.Select(response => (int)response.StatusCode));
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task Each_change_is_logged_in_one_line_and_a_rejected_change_is_not()
    {
        await using var server = await StartAsync();
        using var http = Connect(server, Role.Submitter);
        var registry = new HttpRegistryService(http);
        var monitors = new HttpMonitorService(http);
        var definition = new MonitorDefinition("logged", CreateCampaign("logged"))
        {
            Interval = TimeSpan.FromHours(6),
            MaxDataAge = TimeSpan.FromMinutes(90),
            Webhooks = ["team"],
        };

        await registry.PushSnapshotAsync("logged", CreateSnapshot("40M"), Ignored);
        var added = await monitors.AddAsync(definition, Ignored);
        await AssertFailsAsync(GridErrorCode.Conflict, () => registry.RemoveInstanceAsync("logged", Ignored));
        await monitors.PauseAsync("logged", Ignored);
        await monitors.ResumeAsync("logged", Ignored);
        await AssertFailsAsync(GridErrorCode.Conflict, () => monitors.ConfirmAsync("logged", evaluation: 0, Ignored));
        await monitors.RemoveAsync("logged", Ignored);
        await registry.RemoveInstanceAsync("logged", Ignored);
        await registry.SetRefreshAsync("safe", new RefreshSchedule("node", "safe", Contract, 3600), Ignored);
        await registry.RefreshInstanceAsync("safe", Ignored);
        await registry.SetRefreshAsync("safe", null, Ignored);

        Assert.Equal((definition.Interval, definition.MaxDataAge), (added.Interval, added.MaxDataAge));
        string[] expected =
        [
            "push instance=logged version=1 snapshot=HASH", "add monitor=logged spec=HASH webhooks=team",
            "pause monitor=logged", "resume monitor=logged", "remove monitor=logged", "remove instance=logged",
            $"schedule instance=safe endpoint=node import=safe contract={Contract}", "refresh instance=safe",
            "unschedule instance=safe",
        ];
        var events = Regex.Matches(server.Log, " audit: (.*) by=alice token=[0-9a-f]{12} from=127");
        Assert.Equal(expected, events.Select(match => Regex.Replace(match.Groups[1].Value, "[0-9a-f]{64}", "HASH")));
    }

    [Fact]
    public void The_loss_of_a_silo_during_a_request_is_reported_as_an_error_that_clients_retry() =>
        Assert.Equal(GridErrorCode.StoreDown, GridFault.From(new SiloUnavailableException()).Code);

    private static SnapshotContent CreateSnapshot(string liquidity) =>
        new($"{{kind: constant-product-venue, liquidity: {liquidity} USD, fee: 30 bps}}", DateTimeOffset.UtcNow);

    private static string CreateCampaign(string instance) => $$"""
        version: 1
        campaign: watched
        seed: 7
        paths: 64
        scenario:
          horizon: 1h
          tick: 1m
          instances:
            eth: {kind: merton-jump-market, spot: 194 USD, volatility: 93 %/yr}
            ethereum: {kind: proof-of-stake-chain, market: eth}
            pool: {from: "{{instance}}", chain: ethereum, market: eth}
        objectives:
          volume: maximise pool.volume.mean
        limits:
          - pool.volume.mean > 1 USD
        """;

    private static HttpTransport Connect(TestApiServer server, Role role) => new([server.Address], server.Tokens[role]);

    private static async Task AssertFailsAsync(GridErrorCode code, Func<Task> call) =>
        Assert.Equal(code, (await Assert.ThrowsAsync<GridException>(call)).Code);

    private Task<TestApiServer> StartAsync() => TestApiServer.StartAsync(addServices: container => container
        .AddSingleton(services.Silo.Campaigns)
        .AddSingleton(services.Silo.Registry)
        .AddSingleton(services.Silo.Monitors));

    /// <summary>A silo on a temporary folder. It stores monitors, but does not evaluate them.</summary>
    public sealed class Services : IAsyncLifetime
    {
        private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scenariogrid-test-");

        internal FolderSilo Silo { get; private set; } = null!;

        public async Task InitializeAsync()
        {
            var options = new MonitoringOptions
            {
                IsStorageOnly = true,
                Endpoints = new Dictionary<string, RpcEndpoint> { ["node"] = RpcEndpoint.Parse(Url, "node") },
                Webhooks = new Dictionary<string, WebhookTarget> { ["team"] = new(new Uri(Url), new byte[32]) },
            };
            var state = StateFolder.TryLock(_folder.FullName)!;
            Silo = await FolderSilo.StartAsync(state, BuiltInComponents.Catalog, options);
        }

        public async Task DisposeAsync()
        {
            await Silo.DisposeAsync();
            _folder.Delete(recursive: true);
        }
    }
}
