using System.Net;
using System.Reflection;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Persistence;
using Orleans.Serialization;
using Orleans.Serialization.Configuration;
using Orleans.Serialization.TypeSystem;
using Orleans.Storage;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Redis;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Gateway;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Hosting.Retention;
using ScenarioGrid.Hosting.Settings;
using ScenarioGrid.Hosting.Tests.Redis;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;
using ScenarioGrid.Web.Hosting;
using ScenarioGrid.Web.Security;
using StackExchange.Redis;

namespace ScenarioGrid.Hosting.Tests;

/// <summary>Tests a cluster of two silos that are built as in production and share one Redis server.</summary>
[Trait("Length", "Long")]
public sealed class SiloHostTests : IClassFixture<SiloHostTests.TwoSilos>
{
    internal const string Text = """
        version: 1
        campaign: small
        seed: 7
        paths: 64
        scenario:
          horizon: 4h
          tick: 1m
          instances:
            eth: {kind: merton-jump-market, spot: 194 USD, volatility: 93 %/yr}
            ethereum: {kind: proof-of-stake-chain, market: eth}
            pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 40M USD, fee: 30 bps}
            twap: {kind: twap-oracle, venue: pool, window: 30m}
        sweep:
          twap.window: [1m, 5m, 30m]
          pool.fee: {from: 5 bps, to: 60 bps, steps: 4}
        objectives:
          scalability: minimise twap.lag.p95
          efficiency: maximise pool.volume.mean
        """;

    private readonly TwoSilos _silos;

    public SiloHostTests(TwoSilos silos) => _silos = silos;

    [Fact]
    public async Task A_campaign_submitted_to_one_silo_is_readable_at_the_other_and_matches_the_embedded_grid()
    {
        using var first = _silos.CreateClient(_silos.First);
        using var second = _silos.CreateClient(_silos.Second);
        using var accepted = await first.PostAsync("/api/v1/campaigns?id=small", new StringContent(Text));
        Assert.Equal(HttpStatusCode.Accepted, accepted.StatusCode);

        // The stream ends with the campaign.
        var events = await second.GetStringAsync("/api/v1/campaigns/small/events");
        Assert.Contains("\"state\":\"completed\"", events, StringComparison.Ordinal);
        var status = JsonSerializer.Deserialize<CampaignDocument>(
            await second.GetStringAsync("/api/v1/campaigns/small"), ApiDocuments.Options)!;
        Assert.Equal((12, 12, 0), (status.Cells, status.Done, status.Failed));
        Assert.Equal(await ComputeEmbeddedHashAsync(), status.ResultHash);
        Assert.Equal(ComputeLayout(), status.Layout);
        Assert.Equal(Text, await second.GetStringAsync("/api/v1/campaigns/small/campaign.yaml"));
        var page = ShardPageFormat.Read(await second.GetByteArrayAsync("/api/v1/campaigns/small/results?shard=0"));
        Assert.True(page.IsComplete);
        var metrics = await first.GetStringAsync("/metrics");
        Assert.Contains("scenariogrid_assignments_total", metrics, StringComparison.Ordinal);
        var cluster = JsonSerializer.Deserialize<ClusterDocument>(
            await first.GetStringAsync("/api/v1/cluster"), ApiDocuments.Options)!;
        Assert.Equal(2, cluster.Silos.Count);
    }

    [Fact]
    public async Task An_Orleans_client_can_call_only_the_service_grains()
    {
        var builder = Host.CreateApplicationBuilder();
        builder.UseOrleansClient(client => client
            .UseRedisClustering(o => o.ConfigurationOptions = RedisOptions.Parse(_silos.Redis.Address))
            .Configure<ClusterOptions>(o =>
            {
                o.ClusterId = "scenariogrid";
                o.ServiceId = "scenariogrid";
            }));
        using var host = builder.Build();
        await host.StartAsync();
        var grains = host.Services.GetRequiredService<IGrainFactory>();
        var service = grains.GetGrain<ICampaignServiceGrain>(0);
        await service.SubmitAsync(new CampaignSubmission(Text, 64, Id: "inside"), Caller.Local);
        var status = await service.GetStatusAsync("inside", Caller.Local);
        Assert.Equal(12, status.Cells);
        Assert.Equal(ComputeLayout(), status.Layout);
        Assert.NotNull(await service.ListAsync(Caller.Local));

        RequestContext.Set("role", "operator");
        await AssertForbiddenAsync(() => grains.GetGrain<IScenarioGrain>("c/w/0").Advance(CancellationToken.None));
        await AssertForbiddenAsync(() => grains.GetGrain<IPartitionGrain>("c/w/0/0").GetMeasures());
        await AssertForbiddenAsync(() => grains.GetGrain<IRetentionGrain>(0).Sweep());
        await AssertForbiddenAsync(() => grains.GetGrain<IManagementGrain>(0).GetHosts());
        await AssertForbiddenAsync(
            () => grains.GetGrain<IManagementGrain>(0).ForceActivationCollection(TimeSpan.FromMinutes(1)));
        await host.StopAsync();
    }

    [Fact]
    public async Task An_Orleans_client_reaches_the_registry_and_the_monitors_and_receives_their_errors()
    {
        var address = (RedisAddress)ClusterAddress.Parse($"redis://{_silos.Redis.Address}");
        await using var connection = await OrleansCampaignService.ConnectAsync(
            address, null, null, TimeSpan.FromMinutes(1), CancellationToken.None);
        Assert.Empty(await connection.Registry.ListInstancesAsync(Caller.Local));
        var error = await Assert.ThrowsAsync<GridException>(
            () => connection.Monitors.GetStatusAsync("none", Caller.Local));
        Assert.Equal(GridErrorCode.UnknownMonitor, error.Code);
    }

    [Theory]
    [InlineData("IClusterManifestSystemTarget", true)]
    [InlineData("ISiloControl", false)]
    [InlineData("IMembershipService", false)]
    [InlineData("IDeploymentLoadPublisher", false)]
    [InlineData("IRemoteGrainDirectory", false)]
    public void The_only_system_target_that_a_client_can_call_is_the_cluster_manifest(string contract, bool mayCall)
    {
        var type = new[] { "Orleans.Core", "Orleans.Runtime" }
            .SelectMany(a => Assembly.Load(a).GetTypes()).First(t => t.Name == contract);
        var target = SystemTargetGrainId.Create(GrainType.Create("sys.svc.some"), SiloAddress.Zero).GrainId;
        Assert.Equal(mayCall, ClientFilter.MayCall(GrainId.Create("sys.client", "outside"), target, type));
        Assert.True(ClientFilter.MayCall(null, target, type));
    }

    [Theory]
    [InlineData("IGrainCallCancellationExtension", true)]
    [InlineData("IGrainManagementExtension", false)]
    public void A_client_can_cancel_its_calls_but_not_manage_a_grain(string contract, bool mayCall)
    {
        var type = new[] { "Orleans.Core", "Orleans.Core.Abstractions" }
            .SelectMany(a => Assembly.Load(a).GetTypes()).First(t => t.Name == contract);
        var target = GrainId.Create("campaign-service", "0");
        Assert.Equal(mayCall, ClientFilter.MayCall(GrainId.Create("sys.client", "outside"), target, type));
    }

    [Fact]
    public void An_unregistered_type_is_rejected_by_the_serialiser()
    {
        var services = _silos.First.Services;
        Assert.False(services.GetRequiredService<IOptions<TypeManifestOptions>>().Value.AllowAllTypes);
        var types = services.GetRequiredService<TypeConverter>();
        Assert.Throws<InvalidOperationException>(
            () => types.Parse("System.Diagnostics.Process, System.Diagnostics.Process"));
        Assert.Throws<CodecNotFoundException>(
            () => services.GetRequiredService<Serializer>().SerializeToArray<object>(new Unknown()));
    }

    [Fact]
    public async Task Grain_storage_accepts_only_registered_types()
    {
        var state = new GrainState<RetentionState>(new() { DeletedCount = 7 });
        var storage = _silos.First.Services.GetRequiredService<IGrainStorage>();
        await storage.WriteStateAsync("kept", GrainId.Create("some", "grain"), state);
        await storage.ReadStateAsync("kept", GrainId.Create("some", "grain"), state);
        Assert.Equal(7, state.State!.DeletedCount);
        await Assert.ThrowsAnyAsync<Exception>(() => storage.WriteStateAsync(
            "kept", GrainId.Create("some", "stranger"), new GrainState<Unknown>(new())));

        // Simulate an attacker who stores a type name with a serialiser that allows all types.
        await using var permissive = new ServiceCollection()
            .AddSerializer(s => s.Configure(o => o.AllowAllTypes = true)).BuildServiceProvider();
        var named = new BinaryData(
            permissive.GetRequiredService<Serializer>().SerializeToArray<object>(typeof(System.Diagnostics.Process)));
        var serializer = _silos.First.Services
            .GetRequiredService<IOptionsMonitor<RedisStorageOptions>>().Get("Default").GrainStorageSerializer;
        Assert.Throws<InvalidOperationException>(() => serializer.Deserialize<object>(named));
        Assert.ThrowsAny<Exception>(() => serializer.Deserialize<object>(
            new BinaryData("{\"$type\":\"System.Diagnostics.Process, System.Diagnostics.Process\"}")));
    }

    [Fact]
    public void Membership_timeouts_are_short_and_message_sizes_are_limited()
    {
        var membership = _silos.First.Services.GetRequiredService<IOptions<ClusterMembershipOptions>>().Value;
        Assert.Equal(TimeSpan.FromSeconds(Environment.ProcessorCount <= 2 ? 2 : 1), membership.ProbeTimeout);
        Assert.Equal((2, 2), (membership.NumMissedProbesLimit, membership.NumVotesForDeathDeclaration));
        Assert.Equal(TimeSpan.FromSeconds(4), membership.MaxProbeTimeout);
        Assert.Equal(TimeSpan.FromSeconds(5), membership.IAmAliveTablePublishTimeout);
        Assert.Equal(TimeSpan.FromSeconds(5), membership.TableRefreshTimeout);
        Assert.Equal(TimeSpan.FromSeconds(40), membership.MaxJoinAttemptTime);
        Assert.Equal(TimeSpan.FromDays(1), membership.DefunctSiloExpiration);
        var messages = _silos.First.Services.GetRequiredService<IOptions<SiloMessagingOptions>>().Value;
        Assert.Equal((8 << 20, TimeSpan.FromSeconds(10)), (messages.MaxMessageBodySize, messages.ResponseTimeout));
    }

    private static async Task AssertForbiddenAsync(Func<Task> call) =>
        Assert.Equal(GridErrorCode.Forbidden, (await Assert.ThrowsAsync<GridException>(call)).Code);

    private static string ComputeLayout() =>
        ResultLayout.ComputeHash(CampaignLoader.Parse(Text, BuiltInComponents.Catalog));

    private static async Task<string?> ComputeEmbeddedHashAsync()
    {
        await using var grid = await EmbeddedGrid.StartAsync(BuiltInComponents.Catalog, 2);
        var client = new CampaignClient(grid.Service, Caller.Local);
        var campaign = (await client.SubmitAsync(new(Text, 32))).Campaign;
        var results = new List<CellResult>();
        using var sink = new StreamingSink([], results.AddRange);
        var status = await client.FollowAsync(campaign, sink, null, CancellationToken.None);
        return status.ResultHash;
    }

    private sealed class Unknown;

    public sealed class TwoSilos : IAsyncLifetime
    {
        private readonly string _tokensFile = Path.GetTempFileName();

        public TwoSilos() => Token = TokenFile.CreateForLocalUser(_tokensFile);

        public RedisServer Redis { get; } = new();

        /// <summary>The token of the local user.</summary>
        public string Token { get; }

        public IHost First { get; private set; } = null!;

        public IHost Second { get; private set; } = null!;

        public async Task InitializeAsync()
        {
            await Redis.InitializeAsync();
            First = await StartSiloAsync();
            Second = await StartSiloAsync();
        }

        public async Task DisposeAsync()
        {
            foreach (var silo in new[] { Second, First })
            {
                await silo.StopAsync();
                silo.Dispose();
            }

            await Redis.DisposeAsync();
            File.Delete(_tokensFile);
        }

        /// <summary>Creates a client for the HTTP server of a silo, with the token.</summary>
        public HttpClient CreateClient(IHost silo) => new()
        {
            BaseAddress = new(HttpApi.GetUrl(silo)!),
            DefaultRequestHeaders = { Authorization = new("Bearer", Token) },
        };

        private async Task<IHost> StartSiloAsync()
        {
            string[] flags =
            [
                "--redis", Redis.Address, "--silo-port", "0", "--gateway-port", "0", "--http", "http://127.0.0.1:0",
                "--workers", "1", "--tokens-file", _tokensFile, "--requests-per-second", "100000",
                "--submits-per-minute", "100000",
            ];
            var settings = SiloSettings.From(SettingSource.Read(flags, _ => null, "none"));
            var options = RedisOptions.Parse(Redis.Address);
            var silo = SiloHost.Build(
                settings, BuiltInComponents.Catalog, options, await ConnectionMultiplexer.ConnectAsync(options));
            await silo.StartAsync();
            return silo;
        }
    }
}
