using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Commands.Cluster;

/// <summary>The <c>rm</c> command: deletes local runs, or campaigns on a cluster.</summary>
internal static class RemoveCommand
{
    public static Command Create()
    {
        var names = new Argument<string[]>("run")
        {
            Description = "Run ids, unique prefixes of them, or paths of run folders",
            HelpName = "run",
            Arity = ArgumentArity.OneOrMore,
        };
        names.CompletionSources.Add(_ => RunFolder.ListIds(CommonOptions.DefaultRuns));
        var runs = CommonOptions.Runs();
        var cluster = new Option<string?>("--cluster", "-c")
        {
            Description = "Delete from this cluster instead (SCENARIOGRID_CLUSTER is ignored)",
            HelpName = "address",
        };
        var yes = Confirmation.CreateOption();
        var command = new Command("rm", "Delete local runs, or campaigns on a cluster.\n\n"
            + "Example: scenariogrid rm oracle-window-01\n"
            + "         scenariogrid rm oracle-window-01 --cluster local --yes")
        {
            names, runs, cluster, yes,
        };
        command.SetAction(async (parsed, stop) =>
        {
            var ids = parsed.GetValue(names)!;
            var isConfirmed = parsed.GetValue(yes);
            if (parsed.GetValue(cluster) is null or ClusterAddress.None)
            {
                // Resolve all names first, so that a wrong one is reported before anything is deleted.
                var root = parsed.GetValue(runs)!;
                var paths = ids.Select(name => CommonOptions.GetRunPath(root, name)).Distinct().ToList();
                return paths
                    .Select(path => RemoveLocal(path, isConfirmed))
                    .FirstOrDefault(exit => exit != ExitCode.Ok, ExitCode.Ok);
            }

            var exitCode = ExitCode.Ok;
            for (var i = 0; i < ids.Length && exitCode == ExitCode.Ok; i++)
            {
                exitCode = await RemoveRemoteAsync(
                    ClusterOption.GetRequired(parsed.GetValue(cluster)), ids[i], isConfirmed, stop);
            }

            return exitCode;
        });
        return command;
    }

    private static int RemoveLocal(string path, bool isConfirmed)
    {
        if (RunFolder.IsLocked(path))
        {
            throw new CommandException(ExitCode.Usage, $"{path} is being written by another process right now");
        }

        // A mistyped path must not delete an unrelated folder.
        CommonOptions.Require(File.Exists(Path.Combine(path, "manifest.json")),
            $"{path} is not a run folder: it has no manifest.json");
        if (!isConfirmed && !Confirmation.Ask($"remove {path}?"))
        {
            return ExitCode.Interrupted;
        }

        Directory.Delete(path, recursive: true);
        Terminal.WriteLine($"removed {path}");
        return ExitCode.Ok;
    }

    private static async Task<int> RemoveRemoteAsync(
        ClusterAddress address, string name, bool isConfirmed, CancellationToken stop)
    {
        await using var link = await ClusterConnection.OpenAsync(address, new Terminal(noColor: true), stop);
        var id = (await link.FindAsync(name)).Campaign;
        if (!isConfirmed && !Confirmation.Ask($"remove {id} and its results from {link.Address}?"))
        {
            return ExitCode.Interrupted;
        }

        await link.Service.RemoveAsync(id, link.Caller);
        Terminal.WriteLine($"removed {id} from {link.Address}");
        return ExitCode.Ok;
    }
}
