using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Cli.Connection;

/// <summary>A connection to a cluster.</summary>
internal sealed class ClusterConnection : IAsyncDisposable
{
    /// <summary>The time for which calls to an unresponsive cluster are retried.</summary>
    public static readonly TimeSpan DefaultRetryTimeout = TimeSpan.FromSeconds(30);

    /// <summary>The time that a cleanup call waits for an unresponsive cluster or a rate limit.</summary>
    private static readonly TimeSpan CleanupTimeout = TimeSpan.FromSeconds(5);

    private readonly ICampaignService _inner;

    private ClusterConnection(ICampaignService service, ICampaignService inner, string address, RetryPolicy retries)
    {
        var (registry, monitors) = GetMonitoringServices(inner);
        Registry = new RetryingRegistryService(registry, retries);
        Monitors = new RetryingMonitorService(monitors, retries);
        Service = service;
        _inner = inner;
        Address = address;
    }

    /// <summary>The campaign service, with retries.</summary>
    public ICampaignService Service { get; }

    /// <summary>The service for registered instances, with retries.</summary>
    public IRegistryService Registry { get; }

    /// <summary>The service for monitors, with retries.</summary>
    public IMonitorService Monitors { get; }

    /// <summary>The address, without secrets.</summary>
    public string Address { get; }

    /// <summary>The identity used when no token provides one: the local user, as an operator.</summary>
    public static Caller Caller { get; } = new(ToCallerName(Environment.UserName), Role.Operator);

    /// <summary>A client that submits and follows work as <see cref="Caller"/>.</summary>
    public CampaignClient Client => new(Service, Caller);

    /// <summary>A client for cancelling and removing work. It still works after Ctrl-C and gives up quickly.</summary>
    public CampaignClient CleanupClient => new(
        new RetryingCampaignService(
            _inner, Address, CleanupTimeout, TimeProvider.System, _ => { }, CancellationToken.None)
        {
            MaxRateLimitWait = CleanupTimeout,
        },
        Caller);

    /// <summary>Connects to a cluster.</summary>
    /// <param name="address">The address of the cluster.</param>
    /// <param name="terminal">Receives warnings.</param>
    /// <param name="stop">Cancels the connection and all later calls.</param>
    /// <param name="retryTimeout">
    /// The time for which calls are retried, or null for <see cref="DefaultRetryTimeout"/>.
    /// </param>
    /// <exception cref="ClusterConnectionException">The cluster does not respond.</exception>
    public static async Task<ClusterConnection> OpenAsync(
        ClusterAddress address, Terminal terminal, CancellationToken stop, TimeSpan? retryTimeout = null)
    {
        var timeout = retryTimeout ?? DefaultRetryTimeout;
        ICampaignService service = address switch
        {
            HttpAddress http => new HttpCampaignService(http.Urls, Token(http, terminal)),
            RedisAddress redis => await ConnectAsync(redis, timeout, stop),
            _ => throw new InvalidOperationException($"unsupported cluster address {address}"),
        };
        var retrying = new RetryingCampaignService(
            service, address.Text, timeout, TimeProvider.System, terminal.WriteMessage, stop);
        var retries = new RetryPolicy(address.Text, timeout, TimeProvider.System, terminal.WriteMessage, stop);
        return new ClusterConnection(retrying, service, address.Text, retries);
    }

    /// <summary>Returns the cluster as a source of results, whose campaigns are read with a catalog.</summary>
    public RemoteCluster ToRemoteCluster(ComponentCatalog catalog) => new(Service, Caller, Address, catalog);

    /// <summary>Returns the status of a campaign, given its id or a unique prefix of the id.</summary>
    /// <exception cref="CommandException">No campaign matches, or several do.</exception>
    public async Task<CampaignStatus> FindAsync(string id)
    {
        CommonOptions.CheckCampaign(id);
        try
        {
            return await Service.GetStatusAsync(id, Caller);
        }
        catch (GridException e) when (e.Code is GridErrorCode.UnknownCampaign or GridErrorCode.StoreLost)
        {
            var all = await Service.ListAsync(Caller);
            var found = all.Where(c => c.Campaign.StartsWith(id, StringComparison.Ordinal)).ToList();
            return found.Count switch
            {
                1 => found[0],
                0 when e.Code == GridErrorCode.StoreLost => throw new GridException(e.Code, e.Message),
                0 => throw new CommandException(ExitCode.NotFound,
                    $"there is no campaign '{id}' at {Address}{Suggestion.Text(id, all.Select(c => c.Campaign))}"),
                _ => throw new CommandException(
                    ExitCode.NotFound,
                    $"'{id}' is ambiguous; use {string.Join(" or ", found.Select(c => c.Campaign))}"),
            };
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (_inner is IAsyncDisposable disposable)
        {
            await disposable.DisposeAsync();
        }
        else
        {
            (_inner as IDisposable)?.Dispose();
        }
    }

    /// <summary>Returns the other services of the cluster, which share the connection of its campaign service.
    /// </summary>
    private static (IRegistryService Registry, IMonitorService Monitors) GetMonitoringServices(
        ICampaignService connection) => connection switch
    {
        HttpCampaignService http => (new HttpRegistryService(http.Transport), new HttpMonitorService(http.Transport)),
        OrleansCampaignService orleans => (orleans.GetRegistry(), orleans.GetMonitors()),
        _ => throw new InvalidOperationException($"unsupported connection {connection}"),
    };

    private static async Task<OrleansCampaignService> ConnectAsync(
        RedisAddress redis, TimeSpan retryTimeout, CancellationToken stop)
    {
        try
        {
            return await OrleansCampaignService.ConnectAsync(redis, Secrets.GetRedisPasswordFile(), retryTimeout, stop);
        }
        catch (LostConnectionException e)
        {
            throw new ClusterConnectionException(ConnectionFailure.Unreachable,
                FormattableString.Invariant(
                    $"no response from {redis.Text} for {retryTimeout.TotalSeconds:0} s: {e.Message}"));
        }
    }

    private static string? Token(HttpAddress http, Terminal terminal)
    {
        var token = Secrets.ReadToken();
        var unencrypted = http.Urls.FirstOrDefault(url => url.Scheme == "http" && !url.IsLoopback);
        if (token is not null && unencrypted is not null)
        {
            terminal.WriteMessage(
                $"warning: the token is sent to {unencrypted.Authority} unencrypted; use https on public networks");
        }

        return token;
    }

    private static string ToCallerName(string user)
    {
        var name = string.Concat(user.Select(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '_' or '-' ? c : '_'));
        return name.Length == 0 ? "user" : name[..Math.Min(64, name.Length)];
    }
}
