using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Configuration;
using Orleans.Runtime;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Redis;
using StackExchange.Redis;

namespace ScenarioGrid.Client;

/// <summary>A cluster by its own protocol, inside the trust zone: Redis lists the silos, and any answers.</summary>
public sealed class OrleansCampaignService : ICampaignService, IAsyncDisposable
{
    private static readonly TimeSpan GatewayRefresh = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan CallTime = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(1);

    private readonly IHost _host;
    private readonly ICampaignServiceGrain _front;

    private OrleansCampaignService(IHost host)
    {
        _host = host;
        _front = host.Services.GetRequiredService<IGrainFactory>().GetGrain<ICampaignServiceGrain>(0);
    }

    /// <summary>Connects.</summary>
    /// <param name="address">Where Redis is, and which cluster.</param>
    /// <param name="passwordFile">File with the password of Redis, or null.</param>
    /// <param name="patience">How long to try.</param>
    /// <param name="stop">Stops.</param>
    /// <exception cref="LostConnectionException">Redis or every silo was silent all the time.</exception>
    public static async Task<OrleansCampaignService> ConnectAsync(
        RedisAddress address, string? passwordFile, TimeSpan patience, CancellationToken stop)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(patience);
        var options = Options(address, passwordFile);
        var host = Build(address, options, async ended =>
        {
            await Task.Delay(RetryPause, ended).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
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
            stop.ThrowIfCancellationRequested();
            throw new LostConnectionException(await TroubleAsync(address, options));
        }
    }

    public Task<SubmitResponse> SubmitAsync(CampaignSubmission submission, Caller caller) =>
        AskAsync(() => _front.SubmitAsync(submission, caller));

    public Task<int> WriteTableAsync(TableChunk chunk, Caller caller) =>
        AskAsync(() => _front.WriteTableAsync(chunk, caller));

    public Task<TableChunk> ReadTableAsync(string hash, int offset, string? campaign, Caller caller) =>
        AskAsync(() => _front.ReadTableAsync(hash, offset, campaign, caller));

    public Task<CampaignStatus[]> ListAsync(Caller caller) => AskAsync(() => _front.ListAsync(caller));

    public Task<CampaignStatus> GetStatusAsync(string campaign, Caller caller) =>
        AskAsync(() => _front.GetStatusAsync(campaign, caller));

    public Task<CampaignSubmission> GetSubmissionAsync(string campaign, Caller caller) =>
        AskAsync(() => _front.GetSubmissionAsync(campaign, caller));

    public Task<ShardPage> GetResultsAsync(string campaign, int shard, long from, Caller caller) =>
        AskAsync(() => _front.GetResultsAsync(campaign, shard, from, caller));

    public Task<LogPage> GetLogAsync(string campaign, long from, Caller caller) =>
        AskAsync(() => _front.GetLogAsync(campaign, from, caller));

    public Task<CampaignStatus> CancelAsync(string campaign, string reason, Caller caller) =>
        AskAsync(() => _front.CancelAsync(campaign, reason, caller));

    public Task<CampaignStatus> RetryAsync(string campaign, Caller caller) =>
        AskAsync(() => _front.RetryAsync(campaign, caller));

    public Task RemoveAsync(string campaign, Caller caller) => AskAsync(async () =>
    {
        await _front.RemoveAsync(campaign, caller);
        return true;
    });

    public Task<ClusterStatus> GetClusterStatusAsync(Caller caller) =>
        AskAsync(() => _front.GetClusterStatusAsync(caller));

    public Task DrainAsync(string silo, Caller caller) => AskAsync(async () =>
    {
        await _front.DrainAsync(silo, caller);
        return true;
    });

    public Task<CheckJob> SubmitCheckAsync(CheckRequest request, Caller caller) =>
        AskAsync(() => _front.SubmitCheckAsync(request, caller));

    public Task<CheckJob> PollCheckAsync(string check, Caller caller) =>
        AskAsync(() => _front.PollCheckAsync(check, caller));

    public Task<CheckJob[]> ListChecksAsync(Caller caller) => AskAsync(() => _front.ListChecksAsync(caller));

    public Task<CheckJob> CancelCheckAsync(string check, string reason, Caller caller) =>
        AskAsync(() => _front.CancelCheckAsync(check, reason, caller));

    public async ValueTask DisposeAsync()
    {
        // Leaving is a courtesy: a cluster that does not answer must not hold up the console's end.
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

    /// <summary>What is wrong, and what to do: the client of Orleans says only what it met last.</summary>
    private static async Task<string> TroubleAsync(RedisAddress address, ConfigurationOptions options) =>
        await RedisStartupWait.ProblemAsync(options) is { } problem
            ? FormattableString.Invariant($"Redis at {address.Host}:{address.Port} {problem}; check the address, and ")
                + "that it runs and can be reached from here"
            : $"Redis answers, but no silo of cluster '{address.ClusterId}' does; start silos, or name another: "
                + "redis://host:port/clusterId";

    private static ConfigurationOptions Options(RedisAddress address, string? passwordFile)
    {
        var options = RedisOptions.Parse(FormattableString.Invariant($"{address.Host}:{address.Port}"), passwordFile);
        options.Ssl = address.IsTls;
        options.User = Environment.GetEnvironmentVariable(RedisOptions.UserVariable);
        return options;
    }

    private static IHost Build(
        RedisAddress address, ConfigurationOptions options, Func<CancellationToken, Task<bool>> retry)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings { DisableDefaults = true });
        builder.UseOrleansClient(client => client
            .UseRedisClustering(o => o.ConfigurationOptions = options)
            .Configure<ClusterOptions>(o =>
            {
                o.ClusterId = address.ClusterId;
                o.ServiceId = Environment.GetEnvironmentVariable(RedisOptions.ServiceIdVariable) is { Length: > 0 } set
                    ? set
                    : RedisOptions.DefaultServiceId;
            })
            .Configure<GatewayOptions>(o => o.GatewayListRefreshPeriod = GatewayRefresh)
            .Configure<ClientMessagingOptions>(o => o.ResponseTimeout = CallTime)
            .UseConnectionRetryFilter((_, ended) => retry(ended)));
        return builder.Build();
    }

    private static async Task<T> AskAsync<T>(Func<Task<T>> ask)
    {
        try
        {
            return await ask();
        }
        catch (GridException e) when (e.Code == GridErrorCode.StoreDown)
        {
            throw new LostConnectionException(e.Message);
        }
        catch (Exception e) when (e is OrleansException or TimeoutException or IOException
            or System.Net.Sockets.SocketException)
        {
            throw new LostConnectionException(
                e is TimeoutException ? "no answer in time" : "no silo takes the connection");
        }
    }
}
