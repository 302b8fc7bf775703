using System.CommandLine;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Cli.Commands.Cluster;

/// <summary>scenariogrid watch: how far a campaign on a cluster is, until it ends.</summary>
public static class WatchCommand
{
    private static readonly TimeSpan Every = TimeSpan.FromMilliseconds(500);

    public static Command Create()
    {
        var verb = new ClusterVerb();
        return verb.Create("watch", "Watch a campaign on a cluster, from where it is to its end. Ctrl-C stops watching "
            + "only. The exit code is that of 'run': 99 fail, 98 undecided or not tested, 1 incomplete or "
            + "disputed.\n\n"
            + "Example: scenariogrid watch coupled-crisis-01", async (link, parsed, terminal, stop) =>
        {
            var id = (await link.FindAsync(parsed.GetValue(verb.Campaign)!)).Campaign;
            try
            {
                var status = await UntilAsync(link, id, terminal, stop);
                terminal.ClearLive();
                Terminal.Line(ClusterProgress.Summary(status));
                return ExitCode.FromStatus(status.Status);
            }
            catch (OperationCanceledException) when (stop.IsCancellationRequested)
            {
                terminal.Note($"{id} goes on; see it with: scenariogrid watch {id} | end it with: "
                    + $"scenariogrid cancel {id}");
                return ExitCode.Interrupted;
            }
        });
    }

    private static async Task<CampaignStatus> UntilAsync(
        ClusterLink link, string id, Terminal terminal, CancellationToken stop)
    {
        var line = new ClusterProgress(terminal);
        var silos = new SiloCount(link);
        while (true)
        {
            var status = await link.Front.GetStatusAsync(id, ClusterLink.Caller);
            if (status.HasEnded)
            {
                line.NoteTrouble(status);
                return status;
            }

            line.Show(status, await silos.NowAsync());
            await Task.Delay(Every, stop);
        }
    }
}
