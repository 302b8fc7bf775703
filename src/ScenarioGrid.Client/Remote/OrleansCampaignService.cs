using System.Security.Cryptography.X509Certificates;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Configuration;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Client.Redis;
using StackExchange.Redis;

namespace ScenarioGrid.Client.Remote;

/// <summary>
/// An Orleans client for a cluster, for use on the trusted network. It finds the silos through Redis.
/// </summary>
public sealed class OrleansCampaignService : ICampaignService, IAsyncDisposable
{
    private static readonly TimeSpan GatewayRefresh = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    private readonly IHost _host;
    private readonly ICampaignServiceGrain _grain;

    private OrleansCampaignService(IHost host)
    {
        _host = host;
        _grain = Grains.GetGrain<ICampaignServiceGrain>(0);
    }

    /// <summary>The service for registered instances, which shares the connection.</summary>
    public IRegistryService Registry => Grains.GetGrain<IRegistryServiceGrain>(0);

    /// <summary>The service for monitors, which shares the connection.</summary>
    public IMonitorService Monitors => Grains.GetGrain<IMonitorServiceGrain>(0);

    private IGrainFactory Grains => _host.Services.GetRequiredService<IGrainFactory>();

    /// <summary>Connects to a cluster.</summary>
    /// <param name="address">The Redis server and the cluster id.</param>
    /// <param name="passwordFile">The file with the Redis password, or null.</param>
    /// <param name="certificate">The certificate that the silos require, or null.</param>
    /// <param name="timeout">The time for which connecting is retried.</param>
    /// <param name="cancellationToken">Cancels the attempt.</param>
    /// <exception cref="LostConnectionException">Redis or all silos were unreachable until the timeout.</exception>
    public static async Task<OrleansCampaignService> ConnectAsync(
        RedisAddress address, string? passwordFile, X509Certificate2? certificate, TimeSpan timeout,
        CancellationToken cancellationToken)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(timeout);
        var options = CreateRedisOptions(address, passwordFile);
        var host = BuildHost(address, options, certificate, async token =>
        {
            await Task.Delay(RetryDelay, token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return !limit.IsCancellationRequested;
        });
        try
        {
            await host.StartAsync(limit.Token).WaitAsync(limit.Token);
            return new OrleansCampaignService(host);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            host.Dispose();
            cancellationToken.ThrowIfCancellationRequested();
            throw new LostConnectionException(await DiagnoseAsync(address, options));
        }
    }

    public Task<SubmitResponse> SubmitAsync(
        CampaignSubmission submission, Caller caller, CancellationToken stop = default) =>
        _grain.SubmitAsync(submission, caller, stop);

    public Task<int> WriteTableAsync(TableChunk chunk, Caller caller) => _grain.WriteTableAsync(chunk, caller);

    public Task<TableChunk> ReadTableAsync(string hash, int offset, string? campaign, Caller caller) =>
        _grain.ReadTableAsync(hash, offset, campaign, caller);

    public Task<CampaignStatus[]> ListAsync(Caller caller) => _grain.ListAsync(caller);

    public Task<CampaignStatus> GetStatusAsync(string campaign, Caller caller) =>
        _grain.GetStatusAsync(campaign, caller);

    public Task<CampaignSubmission> GetSubmissionAsync(string campaign, Caller caller) =>
        _grain.GetSubmissionAsync(campaign, caller);

    public Task<ShardPage> GetResultsAsync(string campaign, int shard, long from, Caller caller) =>
        _grain.GetResultsAsync(campaign, shard, from, caller);

    public Task<byte[]> GetDecisionAsync(string campaign, Caller caller) =>
        JoinPartsAsync(offset => _grain.GetDecisionPartAsync(campaign, offset, caller));

    public Task<byte[]> GetRecordAsync(string campaign, Caller caller) =>
        JoinPartsAsync(offset => _grain.GetRecordPartAsync(campaign, offset, caller));

    public Task<byte[]> GetMapAsync(string campaign, Caller caller) => _grain.GetMapAsync(campaign, caller);

    public Task<LogPage> GetLogAsync(string campaign, long from, Caller caller) =>
        _grain.GetLogAsync(campaign, from, caller);

    public Task<CampaignStatus> CancelAsync(string campaign, string reason, Caller caller) =>
        _grain.CancelAsync(campaign, reason, caller);

    public Task<CampaignStatus> RetryAsync(string campaign, Caller caller) => _grain.RetryAsync(campaign, caller);

    public Task RemoveAsync(string campaign, Caller caller) => _grain.RemoveAsync(campaign, caller);

    public Task<ClusterStatus> GetClusterStatusAsync(Caller caller) => _grain.GetClusterStatusAsync(caller);

    public Task DrainAsync(string silo, Caller caller) => _grain.DrainAsync(silo, caller);

    public async ValueTask DisposeAsync()
    {
        // A clean disconnect is optional. An unreachable cluster must not delay the exit of the process.
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(2));
        try
        {
            await _host.StopAsync(limit.Token).WaitAsync(limit.Token);
        }
        catch (Exception e) when (e is OperationCanceledException or OrleansException)
        {
        }

        _host.Dispose();
    }

    /// <summary>Describes why connecting failed. The Orleans client reports only its most recent error.</summary>
    private static async Task<string> DiagnoseAsync(RedisAddress address, ConfigurationOptions options) =>
        await RedisProbe.FindProblemAsync(options) is { } problem
            ? FormattableString.Invariant($"Redis at {address.Host}:{address.Port} {problem}; check the address, and ")
                + "that Redis is running and reachable from this machine"
            : $"Redis responds, but no silo of cluster '{address.ClusterId}' does; start a silo, name another "
                + "cluster with redis://host:port/clusterId, or set "
                + $"{ClusterCertificate.FileVariable} to the certificate of the silos";

    private static ConfigurationOptions CreateRedisOptions(RedisAddress address, string? passwordFile)
    {
        var options = RedisOptions.Parse(FormattableString.Invariant($"{address.Host}:{address.Port}"), passwordFile);
        options.Ssl = address.IsTls;
        options.User = Environment.GetEnvironmentVariable(RedisOptions.UserVariable);
        return options;
    }

    private static IHost BuildHost(
        RedisAddress address, ConfigurationOptions options, X509Certificate2? certificate,
        Func<CancellationToken, Task<bool>> retry)
    {
        var serviceId = Environment.GetEnvironmentVariable(RedisOptions.ServiceIdVariable);
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings { DisableDefaults = true });
        builder.UseOrleansClient(client =>
        {
            client.UseRedisClustering(o => o.ConfigurationOptions = options)
                .AddOutgoingGrainCallFilter(call => call.TargetId.IsSystemTarget() ? call.Invoke() : CallAsync(call))
                .UseConnectionRetryFilter((_, token) => retry(token));
            if (certificate is not null)
            {
                client.UseTls(certificate, tls => ClusterCertificate.RequireSameCertificate(tls, certificate));
            }
        });
        builder.Services.Configure<ClusterOptions>(o =>
        {
            o.ClusterId = address.ClusterId;
            o.ServiceId = string.IsNullOrEmpty(serviceId) ? RedisOptions.DefaultServiceId : serviceId;
        });
        builder.Services.Configure<GatewayOptions>(o => o.GatewayListRefreshPeriod = GatewayRefresh);
        builder.Services.Configure<ClientMessagingOptions>(o => o.ResponseTimeout = CallTimeout);
        return builder.Build();
    }

    /// <summary>Calls a service grain. Transient errors become a <see cref="LostConnectionException"/>.</summary>
    private static async Task CallAsync(IOutgoingGrainCallContext call)
    {
        try
        {
            await call.Invoke();
        }
        catch (GridException e) when (e.Code is GridErrorCode.StoreDown or GridErrorCode.Timeout)
        {
            throw new LostConnectionException(e.Message);
        }
        catch (GridException e) when (e.Code == GridErrorCode.RateLimited)
        {
            throw new LostConnectionException(e.Message, isBusy: true);
        }
        catch (Exception e) when (e is OrleansException or TimeoutException or IOException
            or System.Net.Sockets.SocketException)
        {
            throw new LostConnectionException(
                e is TimeoutException ? "the request timed out" : "no silo accepts the connection");
        }
    }

    private static async Task<byte[]> JoinPartsAsync(Func<int, Task<byte[]>> readPart)
    {
        var bytes = new List<byte>();
        while (await readPart(bytes.Count) is [_, ..] part)
        {
            bytes.AddRange(part);
        }

        return [.. bytes];
    }
}
