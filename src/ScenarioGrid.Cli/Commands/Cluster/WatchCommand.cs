using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Cli.Commands.Cluster;

/// <summary>The <c>watch</c> command, also named <c>wait</c>: follows campaigns until they have ended.</summary>
internal static class WatchCommand
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    public static Command Create()
    {
        var ids = new Argument<string[]>("id")
        {
            Description = "Campaign ids, or unique prefixes of them",
            HelpName = "id",
            Arity = ArgumentArity.OneOrMore,
        };
        var timeout = TimeoutOption.Create();
        var cluster = ClusterOption.Create();
        var noColor = CommonOptions.NoColor();
        var command = new Command("watch", "Wait for campaigns and show their progress (alias: wait).\n\n"
            + "Prints one line per campaign when it ends. After Ctrl-C or a timeout the campaigns keep running. "
            + "The exit code is 1 if one is incomplete or disputed, otherwise 99 if one fails, "
            + "otherwise 98 if one is open.\n\n"
            + "Example: scenariogrid watch coupled-crisis-01 --timeout 10m" + ClusterOption.Help)
        {
            ids, timeout, cluster, noColor,
        };
        command.Aliases.Add("wait");
        command.SetAction(async (parsed, stop) =>
        {
            using var deadline = CancellationTokenSource.CreateLinkedTokenSource(stop);
            if (parsed.GetValue(timeout) is { } text)
            {
                deadline.CancelAfter(TimeoutOption.Parse(text));
            }

            var terminal = new Terminal(parsed.GetValue(noColor));
            var pending = new List<string>();
            try
            {
                await using var link = await ClusterConnection.OpenAsync(
                    ClusterOption.GetRequired(parsed.GetValue(cluster)), terminal, deadline.Token);
                pending = await FindAllAsync(link, parsed.GetValue(ids)!);
                var interim = new InterimSummary(link.ToRemoteCluster(parsed.GetCatalog()), terminal);
                return ExitCode.FromStatuses(await WatchAsync(link, pending, interim, terminal, deadline.Token));
            }
            catch (OperationCanceledException) when (stop.IsCancellationRequested && pending.Count > 0)
            {
                foreach (var id in pending)
                {
                    terminal.WriteMessage($"{id} is still running; follow it with: scenariogrid watch {id} | "
                        + $"stop it with: scenariogrid cancel {id}");
                }

                return ExitCode.Interrupted;
            }
            catch (OperationCanceledException) when (deadline.IsCancellationRequested && !stop.IsCancellationRequested)
            {
                terminal.WriteMessage($"timed out after {parsed.GetValue(timeout)}; the campaigns keep running");
                return ExitCode.TimedOut;
            }
        });
        return command;
    }

    private static async Task<List<string>> FindAllAsync(GridClient link, string[] names)
    {
        var ids = new List<string>();
        foreach (var name in names)
        {
            ids.Add((await link.FindAsync(name)).Campaign);
        }

        return ids;
    }

    /// <summary>Removes each campaign from <paramref name="pending"/> when it ends, and returns all verdicts.</summary>
    /// <remarks>Progress counts the cells of a single campaign, and otherwise the campaigns.</remarks>
    private static async Task<List<RunStatus>> WatchAsync(
        GridClient link, List<string> pending, InterimSummary interim, Terminal terminal, CancellationToken stop)
    {
        var total = pending.Count;
        var silos = new SiloList(link);
        var progress = new ClusterProgress(terminal);
        var statuses = new List<RunStatus>();
        while (true)
        {
            foreach (var id in pending.ToList())
            {
                var status = await link.Service.GetStatusAsync(id, link.Caller);
                progress.ReportProblem(status);
                if (status.HasEnded)
                {
                    pending.Remove(id);
                    terminal.HideProgress();
                    Terminal.WriteLine(ClusterProgress.Summarise(status));
                    statuses.Add(status.Status);
                }
                else if (total == 1)
                {
                    progress.Show(status, await silos.GetAsync(status));
                    await interim.UpdateAsync(status);
                }
            }

            if (pending.Count == 0)
            {
                return statuses;
            }

            if (total > 1)
            {
                var text = $"waiting for {string.Join(", ", pending)}";
                terminal.ShowProgress(new ProgressUpdate(ProgressPhase.Wait, text, statuses.Count, total));
            }

            await Task.Delay(PollInterval, stop);
        }
    }
}
