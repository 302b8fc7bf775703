using System.CommandLine;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Cli.Commands.Cluster;

/// <summary>scenariogrid cluster drain: ends one silo in order, from anywhere.</summary>
public static class ClusterDrainCommand
{
    private static readonly TimeSpan Every = TimeSpan.FromMilliseconds(500);

    /// <summary>A silo ends within half a minute, whatever it computes.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    public static Command Create()
    {
        var silo = new Argument<string>("silo")
        {
            Description = "silo or host as 'cluster status' shows them, or the beginning of one",
            HelpName = "silo",
        };
        var cluster = ClusterOption.Create();
        var command = new Command("drain", "End one silo in order: it finishes what it computes, takes no more, and "
            + "leaves; its campaigns go on elsewhere.\n\nExample: scenariogrid cluster drain 10.0.0.7"
            + ClusterOption.Help)
        {
            silo, cluster,
        };
        command.SetAction(async (parsed, stop) =>
        {
            await using var link = await ClusterLink.OpenAsync(
                ClusterOption.Need(parsed.GetValue(cluster)), new Terminal(noColor: true), stop);
            var status = await link.Front.GetClusterStatusAsync(ClusterLink.Caller);
            var found = Find(status.Silos, parsed.GetValue(silo)!);
            await link.Front.DrainAsync(found.Silo, ClusterLink.Caller);
            var left = await GoneAsync(link, found.Silo, stop);
            Terminal.Line(FormattableString.Invariant($"{found.Silo} has left; {left} silos work"));
            return ExitCode.Ok;
        });
        return command;
    }

    private static SiloSummary Find(SiloSummary[] silos, string name)
    {
        var found = silos.Where(s => s.Silo.StartsWith(name, StringComparison.Ordinal)
            || s.Host.StartsWith(name, StringComparison.Ordinal)).ToList();
        return found.Count switch
        {
            1 => found[0],
            0 => throw new CommandException(ExitCode.NotFound,
                $"there is no silo '{name}'{Suggestion.Text(name, silos.Select(s => s.Silo))}"),
            _ => throw new CommandException(
                ExitCode.NotFound, $"'{name}' may be {string.Join(" or ", found.Select(s => s.Silo))}"),
        };
    }

    /// <summary>Waits until a silo has said goodbye; the number of silos that work then.</summary>
    private static async Task<int> GoneAsync(ClusterLink link, string silo, CancellationToken stop)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(Patience);
        try
        {
            while (true)
            {
                var silos = (await link.Front.GetClusterStatusAsync(ClusterLink.Caller)).Silos;
                if (silos.All(s => s.Silo != silo))
                {
                    return silos.Count(s => s.State == HeartbeatService.Working);
                }

                await Task.Delay(Every, limit.Token);
            }
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw new CommandException(ExitCode.TimedOut, FormattableString.Invariant(
                $"{silo} has not left within {Patience.TotalSeconds:0} s; see it with: scenariogrid cluster status"));
        }
    }
}
