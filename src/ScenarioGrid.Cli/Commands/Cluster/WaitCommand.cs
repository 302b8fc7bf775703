using System.CommandLine;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Cli.Commands.Cluster;

/// <summary>The <c>wait</c> command: blocks until campaigns on a cluster have ended.</summary>
internal static class WaitCommand
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(500);

    public static Command Create()
    {
        var ids = new Argument<string[]>("id")
        {
            Description = "Campaign ids, or unique prefixes of them",
            HelpName = "id",
            Arity = ArgumentArity.OneOrMore,
        };
        var timeout = TimeoutOption.Create(defaultValue: null);
        var cluster = ClusterOption.Create();
        var command = new Command("wait", "Wait until campaigns have ended.\n\nPrints one line per campaign. "
            + "The exit code is 1 if one is incomplete or disputed, otherwise 99 if one fails, "
            + "otherwise 98 if one is undecided or not tested.\n\n"
            + "Example: scenariogrid wait coupled-crisis-01 --timeout 10m" + ClusterOption.Help)
        {
            ids, timeout, cluster,
        };
        command.SetAction(async (parsed, stop) =>
        {
            using var deadline = CancellationTokenSource.CreateLinkedTokenSource(stop);
            if (parsed.GetValue(timeout) is { } text)
            {
                deadline.CancelAfter(TimeoutOption.Parse(text));
            }

            var terminal = new Terminal(noColor: true);
            try
            {
                await using var link = await ClusterConnection.OpenAsync(
                    ClusterOption.GetRequired(parsed.GetValue(cluster)), terminal, deadline.Token);
                return await WaitForAllAsync(link, parsed.GetValue(ids)!, terminal, deadline.Token);
            }
            catch (OperationCanceledException) when (deadline.IsCancellationRequested && !stop.IsCancellationRequested)
            {
                terminal.WriteMessage($"timed out after {parsed.GetValue(timeout)}; the campaigns keep running");
                return ExitCode.TimedOut;
            }
        });
        return command;
    }

    private static async Task<int> WaitForAllAsync(
        ClusterConnection link, string[] names, Terminal terminal, CancellationToken stop)
    {
        var pending = new List<string>();
        foreach (var name in names)
        {
            pending.Add((await link.FindAsync(name)).Campaign);
        }

        var progress = new ClusterProgress(terminal);
        var statuses = new List<RunStatus>();
        while (true)
        {
            foreach (var id in pending.ToList())
            {
                var status = await link.Service.GetStatusAsync(id, ClusterConnection.Caller);
                progress.ReportProblem(status);
                if (status.HasEnded)
                {
                    pending.Remove(id);
                    terminal.HideProgress();
                    Terminal.WriteLine(ClusterProgress.Summarise(status));
                    statuses.Add(status.Status);
                }
            }

            if (pending.Count == 0)
            {
                return ExitCode.FromStatuses(statuses);
            }

            var text = $"waiting for {string.Join(", ", pending)}";
            terminal.ShowProgress(new ProgressUpdate(ProgressPhase.Wait, text, statuses.Count, names.Length));
            await Task.Delay(s_pollInterval, stop);
        }
    }
}
