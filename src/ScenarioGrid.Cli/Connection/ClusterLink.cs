using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Cli.Connection;

/// <summary>A connection to a cluster.</summary>
public sealed class ClusterLink : IAsyncDisposable
{
    /// <summary>How long a silent cluster is asked again.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    /// <summary>How long a cleanup call waits for a silent cluster or a rate limit.</summary>
    private static readonly TimeSpan CleanupPatience = TimeSpan.FromSeconds(5);

    private readonly ICampaignService _inner;

    private ClusterLink(ICampaignService front, ICampaignService inner, string address)
    {
        Front = front;
        _inner = inner;
        Address = address;
    }

    /// <summary>The way to the campaigns.</summary>
    public ICampaignService Front { get; }

    /// <summary>The address, without secrets.</summary>
    public string Address { get; }

    /// <summary>Who asks, where no token says it: inside the trust zone the user of this machine.</summary>
    public static Caller Caller { get; } = new(NameOf(Environment.UserName), Role.Operator);

    /// <summary>A client that submits and follows work as <see cref="Caller"/>.</summary>
    public CampaignClient Client => new(Front, Caller);

    /// <summary>A client for cancelling and removing work. It still works after Ctrl-C and gives up quickly.</summary>
    public CampaignClient CleanupClient => new(
        new RetryingCampaignService(
            _inner, Address, CleanupPatience, TimeProvider.System, _ => { }, CancellationToken.None)
        {
            MaxRateLimitWait = CleanupPatience,
        },
        Caller);

    /// <summary>Connects to a cluster.</summary>
    /// <param name="address">Where it is.</param>
    /// <param name="terminal">Hears of trouble.</param>
    /// <param name="stop">Stops.</param>
    /// <param name="patience">How long a silent cluster is asked again; <see cref="Patience"/> when null.</param>
    /// <exception cref="ClusterConnectionException">It does not answer.</exception>
    public static async Task<ClusterLink> OpenAsync(
        ClusterAddress address, Terminal terminal, CancellationToken stop, TimeSpan? patience = null)
    {
        var time = patience ?? Patience;
        ICampaignService front = address switch
        {
            HttpAddress http => new HttpCampaignService(http.Fronts, Token(http, terminal)),
            RedisAddress redis => await ConnectAsync(redis, time, stop),
            _ => throw new InvalidOperationException($"no way to {address}"),
        };
        return new ClusterLink(
            new RetryingCampaignService(
                front, address.Text, time, TimeProvider.System, terminal.Note, stop), front, address.Text);
    }

    /// <summary>Returns the cluster as a source of results, whose campaigns are read with a catalog.</summary>
    public RemoteCluster ToRemoteCluster(ComponentCatalog catalog) => new(Front, Caller, Address, catalog);

    /// <summary>The campaign that an id or the beginning of one names.</summary>
    /// <exception cref="CommandException">There is none, or several.</exception>
    public async Task<CampaignStatus> FindAsync(string id)
    {
        CommonOptions.CheckCampaign(id);
        try
        {
            return await Front.GetStatusAsync(id, Caller);
        }
        catch (GridException e) when (e.Code is GridErrorCode.UnknownCampaign or GridErrorCode.StoreLost)
        {
            var all = await Front.ListAsync(Caller);
            var found = all.Where(c => c.Campaign.StartsWith(id, StringComparison.Ordinal)).ToList();
            return found.Count switch
            {
                1 => found[0],
                0 when e.Code == GridErrorCode.StoreLost => throw new GridException(e.Code, e.Message),
                0 => throw new CommandException(ExitCode.NotFound,
                    $"there is no campaign '{id}' at {Address}{Suggestion.Text(id, all.Select(c => c.Campaign))}"),
                _ => throw new CommandException(
                    ExitCode.NotFound, $"'{id}' may be {string.Join(" or ", found.Select(c => c.Campaign))}"),
            };
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (_inner is IAsyncDisposable slow)
        {
            await slow.DisposeAsync();
        }
        else
        {
            (_inner as IDisposable)?.Dispose();
        }
    }

    private static async Task<OrleansCampaignService> ConnectAsync(
        RedisAddress redis, TimeSpan patience, CancellationToken stop)
    {
        try
        {
            return await OrleansCampaignService.ConnectAsync(redis, Secrets.RedisPasswordFile(), patience, stop);
        }
        catch (LostConnectionException e)
        {
            throw new ClusterConnectionException(ConnectionFailure.Unreachable,
                FormattableString.Invariant(
                    $"no answer from {redis.Text} for {patience.TotalSeconds:0} s: {e.Message}"));
        }
    }

    private static string? Token(HttpAddress http, Terminal terminal)
    {
        var token = Secrets.Token();
        if (token is not null && http.Fronts.FirstOrDefault(f => f.Scheme == "http" && !f.IsLoopback) is { } open)
        {
            terminal.Note($"the token goes to {open.Authority} unencrypted; use https outside of a protected network");
        }

        return token;
    }

    private static string NameOf(string user)
    {
        var name = string.Concat(user.Select(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '_' or '-' ? c : '_'));
        return name.Length == 0 ? "user" : name[..Math.Min(64, name.Length)];
    }
}
