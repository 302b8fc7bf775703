using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Search;

/// <summary>The client of a campaign that is a search.</summary>
internal static class ClusterSearch
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Prints the rounds of a search until it has ended, or has become an ordinary campaign.</summary>
    /// <param name="link">The connection.</param>
    /// <param name="id">The id of the campaign.</param>
    /// <param name="terminal">Receives the progress.</param>
    /// <param name="stop">Stops following. The search keeps running.</param>
    public static async Task<CampaignStatus> FollowAsync(
        GridClient link, string id, Terminal terminal, CancellationToken stop)
    {
        var progress = new ClusterProgress(terminal);
        var silos = new SiloList(link);
        try
        {
            for (var position = 0L; ; await Task.Delay(PollInterval, stop))
            {
                var status = await link.Client.GetStatusAsync(id);
                position = await PrintLogAsync(link, id, position, terminal);
                if (status.HasEnded || !status.IsSearch)
                {
                    terminal.HideProgress();
                    return status;
                }

                progress.Show(status, await silos.GetAsync(status));
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            terminal.WriteMessage($"{id} is still running; stop it with: scenariogrid cancel {id}");
            throw;
        }
    }

    /// <summary>Checks that a search is neither cancelled nor disputed.</summary>
    /// <exception cref="CommandException">It is, so it has no result.</exception>
    public static void CheckOutcome(CampaignStatus status)
    {
        if (status is { IsSearch: true, State: CampaignState.Cancelled })
        {
            throw new CommandException(ExitCode.Failed, $"{status.Campaign} was cancelled: {status.Reason}");
        }

        if (status is { IsSearch: true, HasEnded: true, DisputedCells: > 0 })
        {
            throw new CommandException(
                ExitCode.Failed, ClusterProgress.DescribeDispute(status.Campaign, status.DisputedCells));
        }
    }

    /// <summary>Downloads the result of a reverse stress test that has ended.</summary>
    /// <exception cref="CommandException">The test has no result.</exception>
    /// <exception cref="GridException">RESULTS_DAMAGED.</exception>
    public static async Task<ReverseStressReport> ReadReportAsync(RemoteCluster cluster, CampaignStatus status)
    {
        CheckOutcome(status);
        var bytes = await cluster.Service.GetDecisionAsync(status.Campaign, cluster.Caller);
        return RunFolder.ComputeInputHash(bytes) == status.ResultHash
            ? ReverseStressReport.Read(bytes, status.Campaign, status.Engine)
            : throw new GridException(GridErrorCode.ResultsDamaged, $"the result of {status.Campaign} is damaged; "
                + $"compute it again with: scenariogrid retry {status.Campaign}");
    }

    /// <summary>Prints the search's lines from a position of the log, and returns the next position.</summary>
    private static async Task<long> PrintLogAsync(GridClient link, string id, long position, Terminal terminal)
    {
        var page = await link.Service.GetLogAsync(id, position, link.Caller);
        foreach (var line in page.Lines.Where(line => line.Text.StartsWith(SearchLog.Prefix, StringComparison.Ordinal)))
        {
            terminal.WriteMessage(line.Text[SearchLog.Prefix.Length..]);
        }

        return page.Next;
    }
}
