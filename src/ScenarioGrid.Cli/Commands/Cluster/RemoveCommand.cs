using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Cli.Commands.Cluster;

/// <summary>scenariogrid rm: removes run folders, or with --cluster campaigns from a cluster.</summary>
public static class RemoveCommand
{
    public static Command Create()
    {
        var names = new Argument<string[]>("run")
        {
            Description = "run ids, or the beginnings of some, or paths of run folders",
            HelpName = "run",
            Arity = ArgumentArity.OneOrMore,
        };
        names.CompletionSources.Add(_ => RunFolder.ListIds(CommonOptions.DefaultRuns));
        var runs = CommonOptions.Runs();
        var cluster = new Option<string?>("--cluster", "-c")
        {
            Description = "remove the campaign from this cluster instead; only this flag does, no variable",
            HelpName = "address",
        };
        var yes = new Option<bool>("--yes", "-y") { Description = "do not ask" };
        var command = new Command("rm", "Remove run folders of this machine; with --cluster campaigns and their "
            + "results from a cluster. Asks on a terminal.\n\nExample: scenariogrid rm oracle-window-01\n"
            + "         scenariogrid rm oracle-window-01 --cluster local --yes")
        {
            names, runs, cluster, yes,
        };
        command.SetAction(async (parsed, stop) =>
        {
            var named = parsed.GetValue(names)!;
            var isSure = parsed.GetValue(yes);
            if (parsed.GetValue(cluster) is null or ClusterAddress.None)
            {
                // A wrong name is told before anything is removed.
                var paths = named.Select(name => CommonOptions.Need(parsed.GetValue(runs)!, name)).Distinct().ToList();
                return paths.Select(path => Here(path, isSure)).FirstOrDefault(
                    exit => exit != ExitCode.Ok, ExitCode.Ok);
            }

            var ended = ExitCode.Ok;
            for (var i = 0; i < named.Length && ended == ExitCode.Ok; i++)
            {
                ended = await ThereAsync(ClusterOption.Need(parsed.GetValue(cluster)), named[i], isSure, stop);
            }

            return ended;
        });
        return command;
    }

    private static int Here(string path, bool isSure)
    {
        if (RunFolder.IsHeld(path))
        {
            throw new CommandException(ExitCode.Usage, $"{path} is being written by another process right now");
        }

        // A folder that holds something else than a run is somebody's who mistook a path.
        CommonOptions.Check(File.Exists(Path.Combine(path, "manifest.json")),
            $"{path} is no run folder: it has no manifest.json");
        if (!isSure && !Confirms($"remove {path}?"))
        {
            return ExitCode.Interrupted;
        }

        Directory.Delete(path, recursive: true);
        Terminal.Line($"removed {path}");
        return ExitCode.Ok;
    }

    private static async Task<int> ThereAsync(ClusterAddress address, string name, bool isSure, CancellationToken stop)
    {
        await using var link = await ClusterLink.OpenAsync(address, new Terminal(noColor: true), stop);
        var id = (await link.FindAsync(name)).Campaign;
        if (!isSure && !Confirms($"remove {id} and its results from {link.Address}?"))
        {
            return ExitCode.Interrupted;
        }

        await link.Front.RemoveAsync(id, ClusterLink.Caller);
        Terminal.Line($"removed {id} from {link.Address}");
        return ExitCode.Ok;
    }

    /// <summary>Asks on a terminal; where nobody can answer, --yes must have said it.</summary>
    private static bool Confirms(string question)
    {
        CommonOptions.Check(!Console.IsInputRedirected, $"{question} add --yes, as nobody can be asked here");
        Console.Error.Write($"{question} [y/N] ");
        return Console.In.ReadLine()?.Trim() is "y" or "Y" or "yes";
    }
}
