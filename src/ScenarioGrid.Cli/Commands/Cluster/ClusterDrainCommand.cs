using System.CommandLine;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Cli.Commands.Cluster;

/// <summary>The <c>cluster drain</c> command: shuts one silo down gracefully.</summary>
internal static class ClusterDrainCommand
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    public static Command Create()
    {
        var silo = new Argument<string>("silo")
        {
            Description = "Silo or host as shown by 'cluster status', or the address or machine of only one silo",
            HelpName = "silo",
        };
        var cluster = ClusterOption.Create();
        var command = new Command("drain", "Shut one silo down gracefully.\n\nIt finishes its current work, and its "
            + "campaigns continue on other silos.\n\nExample: scenariogrid cluster drain 10.0.0.7"
            + ClusterOption.Help)
        {
            silo, cluster,
        };
        command.SetAction(async (parsed, stop) =>
        {
            await using var link = await ClusterConnection.OpenAsync(
                ClusterOption.GetRequired(parsed.GetValue(cluster)), new Terminal(noColor: true), stop);
            var status = await link.Service.GetClusterStatusAsync(link.Caller);
            var found = Find(status.Silos, parsed.GetValue(silo)!);
            await link.Service.DrainAsync(found.Silo, link.Caller);
            var workingSilos = await WaitUntilLeftAsync(link, found.Silo, stop);
            Terminal.WriteLine(FormattableString.Invariant($"{found.Silo} has left; working silos: {workingSilos}"));
            return ExitCode.Ok;
        });
        return command;
    }

    private static SiloSummary Find(SiloSummary[] silos, string name)
    {
        var found = silos.Where(s => IsNamed(s.Silo, name) || IsNamed(s.Host, name)).ToList();
        return found.Count switch
        {
            1 => found[0],
            0 => throw new CommandException(ExitCode.NotFound,
                $"there is no silo '{name}'{Suggestion.Text(name, silos.Select(s => s.Silo))}"),
            _ => throw new CommandException(
                ExitCode.NotFound, $"'{name}' is ambiguous; use {string.Join(" or ", found.Select(s => s.Silo))}"),
        };
    }

    /// <summary>Compares whole parts of ADDRESS:PORT@START or MACHINE/PID, so 10.0.0.1 is not 10.0.0.17.</summary>
    private static bool IsNamed(string full, string name) =>
        full.StartsWith(name, StringComparison.Ordinal) && full[name.Length..] is "" or [':' or '@' or '/', ..];

    /// <summary>Waits until the silo has left the cluster, and returns the number of silos still working.</summary>
    /// <remarks>There is no timeout, because the silo finishes its tasks however long they take.</remarks>
    private static async Task<int> WaitUntilLeftAsync(GridClient link, string silo, CancellationToken stop)
    {
        while (true)
        {
            var silos = (await link.Service.GetClusterStatusAsync(link.Caller)).Silos;
            if (silos.All(s => s.Silo != silo))
            {
                return silos.Count(s => s.State == SiloSummary.Working);
            }

            await Task.Delay(PollInterval, stop);
        }
    }
}
