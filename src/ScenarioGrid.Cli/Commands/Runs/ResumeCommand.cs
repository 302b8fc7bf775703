using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>scenariogrid resume: computes only what is missing of a run.</summary>
public static class ResumeCommand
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
            Description = "take so many paths, into a run of its own; those that are there are not run again",
            HelpName = "n",
        };
        var command = new Command("resume",
            "Go on with a run that was interrupted or killed; only missing and damaged cells are computed.\n\n"
            + "Example: scenariogrid resume oracle-window-01 --paths 4096")
        {
            run, paths, runs, workers, output, noColor,
        };
        command.SetAction(async (parsed, stop) =>
        {
            var count = CommonOptions.CheckWorkers(parsed.GetValue(workers));
            using var folder = await CommonOptions.OpenAsync(
                parsed.GetValue(runs)!, parsed.GetValue(run)!, parsed.GetCatalog(), isMended: true);
            var engine = EngineVersion.Compute(folder.Campaign.Catalog);
            if (!EngineVersion.Matches(folder.Manifest.Engine, folder.Campaign.Catalog))
            {
                throw new CommandException(ExitCode.Usage,
                    $"{folder.Id} was begun by version {folder.Manifest.Engine}, this is {engine}: "
                    + "mixing would break reproducibility; start a new run");
            }

            var terminal = new Terminal(parsed.GetValue(noColor));
            if (parsed.GetValue(paths) is { } most)
            {
                using var more = await MoreAsync(folder, most, count, parsed.GetValue(runs)!, terminal);
                return await RunCommand.ExecuteAsync(more, count, parsed.GetValue(output)!, terminal, stop, folder);
            }

            CommonOptions.CheckMemory(new ScenarioPlan(folder.Campaign, folder.Manifest.BlockPaths), count);
            if (folder.Manifest.Cluster is { } cluster && folder.Count < folder.Grid.Count)
            {
                terminal.Note($"{folder.Id} was fetched from {cluster}: what is missing is computed on this machine; "
                    + $"to fetch it instead: scenariogrid show {folder.Id} --cluster {cluster}");
            }

            folder.Resume(DateTime.UtcNow);
            return await RunCommand.ExecuteAsync(folder, count, parsed.GetValue(output)!, terminal, stop);
        });
        return command;
    }

    /// <summary>A new run of the same campaign with more paths.</summary>
    private static async Task<RunFolder> MoreAsync(
        RunFolder folder, int paths, int workers, string runs, Terminal terminal)
    {
        if (paths <= folder.Campaign.Paths)
        {
            throw new CommandException(ExitCode.Usage, FormattableString.Invariant(
                $"--paths {paths}: {folder.Id} has {folder.Campaign.PathsText} already; ask for more"));
        }

        if (!Directory.Exists(Path.Combine(folder.FullPath, PathTable.Expected)))
        {
            terminal.Note($"{folder.Id} did not keep its paths (too many, led to a rare event, or of an "
                + "earlier version): all are run");
        }

        var campaign = await CampaignInput.ReadAsync(
            Path.Combine(folder.FullPath, "campaign.yaml"), folder.Campaign.Catalog,
            FormattableString.Invariant($"paths={paths}"));
        CommonOptions.CheckMemory(new ScenarioPlan(campaign, folder.Manifest.BlockPaths), workers);
        return RunFolder.Create(runs, null, campaign, folder.Manifest.BlockPaths, DateTime.UtcNow);
    }
}
