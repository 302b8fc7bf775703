using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The <c>resume</c> command: computes the missing cells of a run.</summary>
internal static class ResumeCommand
{
    public static Command Create()
    {
        var run = CommonOptions.Run();
        var runs = CommonOptions.Runs();
        var workers = CommonOptions.Workers();
        var output = CommonOptions.Output();
        var noColor = CommonOptions.NoColor();
        var paths = new Option<int?>("--paths")
        {
            Description = "Create a new run with this many paths, reusing the paths already computed",
            HelpName = "n",
        };
        var command = new Command("resume",
            "Continue an interrupted run, or add paths to a run.\n\n"
            + "Only missing and damaged configurations and evidence are computed.\n\n"
            + "Example: scenariogrid resume oracle-window-01 --paths 4096")
        {
            run, paths, runs, workers, output, noColor,
        };
        command.SetAction(async (parsed, stop) =>
        {
            var workerCount = CommonOptions.CheckWorkers(parsed.GetValue(workers));
            using var folder = await CommonOptions.OpenAsync(
                parsed.GetValue(runs)!, parsed.GetValue(run)!, parsed.GetCatalog(), repair: true);
            var terminal = new Terminal(parsed.GetValue(noColor));
            if (parsed.GetValue(paths) is { } pathCount)
            {
                // A run that is given by its path is extended in the folder that contains it.
                var root = parsed.GetResult(runs) is { Implicit: false }
                    ? parsed.GetValue(runs)!
                    : Path.GetFullPath(Path.Combine(folder.FullPath, ".."));
                using var extended = await CreateExtendedRunAsync(folder, pathCount, workerCount, root, terminal);
                return await RunCommand.ExecuteAsync(
                    extended, workerCount, parsed.GetValue(output)!, terminal, stop, earlier: folder);
            }

            CommonOptions.CheckMemory(new ScenarioPlan(folder.Campaign, folder.Manifest.BlockPaths), workerCount);
            if (folder.Manifest.Cluster is { } cluster && folder.Count < folder.Grid.Count)
            {
                terminal.WriteMessage(
                    $"{folder.Id} was fetched from {cluster}; the missing configurations are computed on this machine; "
                    + $"to fetch them instead: scenariogrid show {folder.Id} --cluster {ShellCommand.Quote(cluster)}");
            }

            folder.Resume(DateTime.UtcNow);
            return await RunCommand.ExecuteAsync(folder, workerCount, parsed.GetValue(output)!, terminal, stop);
        });
        return command;
    }

    /// <summary>Creates a new run of the same campaign with more paths.</summary>
    private static async Task<RunFolder> CreateExtendedRunAsync(
        RunFolder folder, int paths, int workers, string runs, Terminal terminal)
    {
        if (paths <= folder.Campaign.Paths)
        {
            throw new CommandException(ExitCode.Usage, FormattableString.Invariant(
                $"--paths {paths}: {folder.Id} has {folder.Campaign.PathsText} already; specify more"));
        }

        if (!Directory.Exists(Path.Combine(folder.FullPath, PathTable.BaseCaseTable)))
        {
            terminal.WriteMessage($"{folder.Id} did not store its paths; those that are not cached will be recomputed");
        }

        var campaign = await CampaignArguments.ReadAsync(
            Path.Combine(folder.FullPath, "campaign.yaml"), folder.Campaign.Catalog,
            FormattableString.Invariant($"paths={paths}"));
        CommonOptions.CheckMemory(new ScenarioPlan(campaign, folder.Manifest.BlockPaths), workers);
        return RunFolder.Create(runs, null, campaign, folder.Manifest.BlockPaths, DateTime.UtcNow);
    }
}
