using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Configuration;
using Orleans.Runtime;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Redis;
using StackExchange.Redis;

namespace ScenarioGrid.Client;

/// <summary>A cluster by its own protocol, inside the trust zone: Redis lists the silos, and any answers.</summary>
public sealed class OrleansCampaignFront : ICampaignFront, IAsyncDisposable
{
    private static readonly TimeSpan GatewayRefresh = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan CallTime = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(1);

    private readonly IHost _host;
    private readonly IFrontGrain _front;

    private OrleansCampaignFront(IHost host)
    {
        _host = host;
        _front = host.Services.GetRequiredService<IGrainFactory>().GetGrain<IFrontGrain>(0);
    }

    /// <summary>Connects.</summary>
    /// <param name="address">Where Redis is, and which cluster.</param>
    /// <param name="passwordFile">File with the password of Redis, or null.</param>
    /// <param name="patience">How long to try.</param>
    /// <param name="stop">Stops.</param>
    /// <exception cref="LostConnectionException">Redis or every silo was silent all the time.</exception>
    public static async Task<OrleansCampaignFront> Connect(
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
            return new OrleansCampaignFront(host);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            host.Dispose();
            stop.ThrowIfCancellationRequested();
            throw new LostConnectionException(await Trouble(address, options));
        }
    }

    public Task<SubmitAnswer> Submit(CampaignSubmission submission, Caller caller) =>
        Ask(() => _front.Submit(submission, caller));

    public Task<int> WriteTable(TableChunk chunk, Caller caller) => Ask(() => _front.WriteTable(chunk, caller));

    public Task<TableChunk> ReadTable(string hash, int offset, string? campaign, Caller caller) =>
        Ask(() => _front.ReadTable(hash, offset, campaign, caller));

    public Task<CampaignStatus[]> List(Caller caller) => Ask(() => _front.List(caller));

    public Task<CampaignStatus> Status(string campaign, Caller caller) => Ask(() => _front.Status(campaign, caller));

    public Task<CampaignSubmission> Submission(string campaign, Caller caller) =>
        Ask(() => _front.Submission(campaign, caller));

    public Task<ShardPage> Results(string campaign, int shard, long from, Caller caller) =>
        Ask(() => _front.Results(campaign, shard, from, caller));

    public Task<LogPage> Log(string campaign, long from, Caller caller) =>
        Ask(() => _front.Log(campaign, from, caller));

    public Task<CampaignStatus> Cancel(string campaign, string reason, Caller caller) =>
        Ask(() => _front.Cancel(campaign, reason, caller));

    public Task<CampaignStatus> Retry(string campaign, Caller caller) => Ask(() => _front.Retry(campaign, caller));

    public Task Remove(string campaign, Caller caller) => Ask(async () =>
    {
        await _front.Remove(campaign, caller);
        return true;
    });

    public Task<ClusterStatus> Cluster(Caller caller) => Ask(() => _front.Cluster(caller));

    public Task Drain(string silo, Caller caller) => Ask(async () =>
    {
        await _front.Drain(silo, caller);
        return true;
    });

    public Task<CheckJob> SubmitCheck(CheckQuestion request, Caller caller) =>
        Ask(() => _front.SubmitCheck(request, caller));

    public Task<CheckJob> PollCheck(string check, Caller caller) => Ask(() => _front.PollCheck(check, caller));

    public Task<CheckJob[]> ListChecks(Caller caller) => Ask(() => _front.ListChecks(caller));

    public Task<CheckJob> CancelCheck(string check, string reason, Caller caller) =>
        Ask(() => _front.CancelCheck(check, reason, caller));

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
    private static async Task<string> Trouble(RedisAddress address, ConfigurationOptions options) =>
        await RedisWait.Problem(options) is { } problem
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

    private static async Task<T> Ask<T>(Func<Task<T>> ask)
    {
        try
        {
            return await ask();
        }
        catch (GridException e) when (e.Code == "STORE_DOWN")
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
