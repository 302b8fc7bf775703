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
    private const int MaxNamesShown = 10;

    public static Command Create()
    {
        var names = new Argument<string[]>("run")
        {
            Description = "Complete run ids, or paths of run folders",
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
            return parsed.GetValue(cluster) is null or ClusterAddress.None
                ? RemoveLocal(parsed.GetValue(runs)!, ids, isConfirmed)
                : await RemoveRemoteAsync(ClusterOption.GetRequired(parsed.GetValue(cluster)), ids, isConfirmed, stop);
        });
        return command;
    }

    private static int RemoveLocal(string root, string[] names, bool isConfirmed)
    {
        // All names are checked first, so that a wrong one is reported before anything is deleted.
        var paths = names.Select(name => FindRun(root, name))
            .DistinctBy(path => Path.TrimEndingDirectorySeparator(Path.GetFullPath(path))).ToList();
        foreach (var path in paths)
        {
            if (!isConfirmed && !Confirmation.Ask($"remove {path}?"))
            {
                return ExitCode.Interrupted;
            }

            // The folder may have changed while the question was open.
            RequireRemovable(path);
            Directory.Delete(path, recursive: true);
            Terminal.WriteLine($"removed {path}");
        }

        return ExitCode.Ok;
    }

    /// <summary>Returns the folder that an argument names exactly, if it contains a run and nothing else.</summary>
    private static string FindRun(string root, string name)
    {
        var isPath = CommonOptions.IsPath(name);
        var ids = RunFolder.ListIds(root);
        if (isPath ? !Directory.Exists(name) : !ids.Contains(name))
        {
            throw new CommandException(
                ExitCode.NotFound, $"there is no run '{name}' in {root}{CommonOptions.SuggestId(name, ids)}");
        }

        var path = isPath ? name : Path.Combine(root, name);

        // A run with a damaged manifest is recognised by its id. Like any run, it must have no foreign file.
        var isDamagedRun = !isPath && File.Exists(Path.Combine(path, RunLayout.Manifest));
        CommonOptions.Require(isDamagedRun || RunLayout.HasManifest(path),
            $"{path} is not a run folder: it has no {RunLayout.Manifest} of a run; nothing was deleted");
        RequireRemovable(path);
        return path;
    }

    /// <summary>Rejects a run that is being written, or that contains work of its user.</summary>
    private static void RequireRemovable(string path)
    {
        CommonOptions.Require(!RunFolder.IsLocked(path), $"{path} is being written by another process right now");
        var contents = RunContents.Open(path);
        var edited = contents.ListEditedFiles().Select(file => $"{file} (edited)");
        string[] names = [.. contents.ListForeignEntries(), .. edited];
        var others = names.Length > MaxNamesShown ? " and more" : "";
        CommonOptions.Require(names.Length == 0,
            $"{path} was not deleted, because it contains your work: {string.Join(", ", names.Take(MaxNamesShown))}"
            + $"{others}; move or delete {(names.Length == 1 ? "it" : "them")} first");
    }

    private static async Task<int> RemoveRemoteAsync(
        ClusterAddress address, string[] names, bool isConfirmed, CancellationToken stop)
    {
        await using var link = await ClusterConnection.OpenAsync(address, new Terminal(noColor: true), stop);
        var ids = new List<string>();
        foreach (var name in names)
        {
            ids.Add((await link.FindExactAsync(name)).Campaign);
        }

        foreach (var id in ids.Distinct())
        {
            if (!isConfirmed && !Confirmation.Ask($"remove {id} and its results from {link.Address}?"))
            {
                return ExitCode.Interrupted;
            }

            await link.Service.RemoveAsync(id, link.Caller);
            Terminal.WriteLine($"removed {id} from {link.Address}");
        }

        return ExitCode.Ok;
    }
}
