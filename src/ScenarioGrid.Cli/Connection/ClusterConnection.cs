using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Remote;

namespace ScenarioGrid.Cli.Connection;

/// <summary>The use of a <see cref="GridClient"/> by commands.</summary>
internal static class ClusterConnection
{
    /// <summary>Connects to a cluster.</summary>
    /// <param name="address">The address of the cluster.</param>
    /// <param name="terminal">Receives warnings.</param>
    /// <param name="stop">Cancels the connection and all later calls.</param>
    /// <param name="retryTimeout">The time for which calls are retried, or null for the default.</param>
    /// <exception cref="ClusterConnectionException">The cluster does not respond.</exception>
    public static Task<GridClient> OpenAsync(
        ClusterAddress address, Terminal terminal, CancellationToken stop, TimeSpan? retryTimeout = null)
    {
        var options = new GridClientOptions
        {
            Warn = terminal.WriteMessage, RetryTimeout = retryTimeout ?? GridClientOptions.DefaultRetryTimeout,
        };
        return GridClient.ConnectAsync(address, options, stop);
    }

    /// <summary>Returns the status of a campaign, given its id or a unique prefix of the id.</summary>
    /// <exception cref="CommandException">No campaign matches, or several do.</exception>
    public static Task<CampaignStatus> FindAsync(this GridClient link, string id) =>
        FindAsync(link, id, candidate => candidate.StartsWith(id, StringComparison.Ordinal));

    /// <summary>Returns the status of the campaign with exactly this id, for a command that destroys work.</summary>
    /// <exception cref="CommandException">There is no such campaign.</exception>
    public static Task<CampaignStatus> FindExactAsync(this GridClient link, string id) =>
        FindAsync(link, id, candidate => candidate == id);

    /// <summary>Finds a campaign. One whose removal was interrupted has no status, but is still listed.</summary>
    private static async Task<CampaignStatus> FindAsync(GridClient link, string id, Func<string, bool> matches)
    {
        CommonOptions.CheckCampaign(id);
        try
        {
            return await link.Service.GetStatusAsync(id, link.Caller);
        }
        catch (GridException e) when (e.Code is GridErrorCode.UnknownCampaign or GridErrorCode.StoreLost)
        {
            var all = await link.Service.ListAsync(link.Caller);
            var found = all.Where(c => matches(c.Campaign)).ToList();
            return found.Count switch
            {
                1 => found[0],
                0 when e.Code == GridErrorCode.StoreLost => throw new GridException(e.Code, e.Message),
                0 => throw new CommandException(ExitCode.NotFound,
                    $"there is no campaign '{id}' at {link.Address}"
                    + CommonOptions.SuggestId(id, [.. all.Select(c => c.Campaign)])),
                _ => throw new CommandException(
                    ExitCode.NotFound,
                    $"'{id}' is ambiguous; use {string.Join(" or ", found.Select(c => c.Campaign))}"),
            };
        }
    }
}
