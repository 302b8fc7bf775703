using System.CommandLine;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Cli.Commands.Cluster;

/// <summary>The <c>watch</c> command: shows the progress of a campaign on a cluster until it ends.</summary>
internal static class WatchCommand
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(500);

    public static Command Create()
    {
        var builder = new CampaignCommandBuilder();
        return builder.Create("watch", "Show the progress of a campaign until it ends.\n\n"
            + "After Ctrl-C the campaign keeps running. "
            + "The exit code is that of 'run': 99 fail, 98 undecided or not tested, 1 incomplete or "
            + "disputed.\n\n"
            + "Example: scenariogrid watch coupled-crisis-01", async (link, parsed, terminal, stop) =>
        {
            var id = (await link.FindAsync(parsed.GetValue(builder.Campaign)!)).Campaign;
            try
            {
                var status = await WatchAsync(link, id, terminal, stop);
                terminal.HideProgress();
                Terminal.WriteLine(ClusterProgress.Summarise(status));
                return ExitCode.FromStatus(status.Status);
            }
            catch (OperationCanceledException) when (stop.IsCancellationRequested)
            {
                terminal.WriteMessage($"{id} is still running; follow it with: scenariogrid watch {id} | stop it with: "
                    + $"scenariogrid cancel {id}");
                return ExitCode.Interrupted;
            }
        });
    }

    private static async Task<CampaignStatus> WatchAsync(
        ClusterConnection link, string id, Terminal terminal, CancellationToken stop)
    {
        var progress = new ClusterProgress(terminal);
        var silos = new SiloCount(link);
        while (true)
        {
            var status = await link.Service.GetStatusAsync(id, ClusterConnection.Caller);
            if (status.HasEnded)
            {
                progress.ReportProblem(status);
                return status;
            }

            progress.Show(status, await silos.GetAsync());
            await Task.Delay(s_pollInterval, stop);
        }
    }
}
