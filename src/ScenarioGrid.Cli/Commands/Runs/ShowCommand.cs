using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The <c>show</c> command: prints the results of a run, which may be unfinished.</summary>
public static class ShowCommand
{
    public static Command Create()
    {
        var run = new RunChoice();
        var output = CommonOptions.Output();
        var noColor = CommonOptions.NoColor();
        var command = new Command("show", "Show the verdict, frontier and recommendation of a run.\n\n"
            + "Example: scenariogrid show oracle-window-01" + ClusterOption.RunHelp);
        run.AddTo(command);
        CommonOptions.AddTo(command, output, noColor);
        command.SetAction(async (parsed, stop) =>
        {
            var terminal = new Terminal(parsed.GetValue(noColor));
            using var folder = await run.OpenAsync(parsed, terminal, stop);
            await RunCompletion.ShowAsync(folder, null, parsed.GetValue(output)!, terminal, stop);
            NoteUnfinished(folder, terminal);
            return ExitCode.Ok;
        });
        return command;
    }

    /// <summary>Notes that a run is disputed or incomplete, for commands whose output has no status.</summary>
    public static void NoteUnreliable(RunFolder folder, Terminal terminal)
    {
        NoteUnfinished(folder, terminal);
        var hasAllCells = folder.Count == folder.Grid.Count;
        if (hasAllCells && folder.Manifest is { State: "completed", Status: RunStatus.Incomplete })
        {
            terminal.Note($"{folder.Id} is incomplete; see the reason with: scenariogrid show {folder.Id}");
        }
    }

    /// <summary>
    /// Warns about missing or disputed cells, so that partial results are not mistaken for final ones.
    /// </summary>
    public static void NoteUnfinished(RunFolder folder, Terminal terminal)
    {
        if (folder.Manifest.Doubtful > 0)
        {
            terminal.Note($"{folder.Id}: {ClusterProgress.Doubt(folder.Id, folder.Manifest.Doubtful)}");
        }

        if (folder.Count < folder.Grid.Count)
        {
            terminal.Note(DescribeMissingCells(folder));
        }
        else if (folder.Manifest.State != "completed")
        {
            terminal.Note($"{folder.Id} has every cell but no report; write it with: scenariogrid resume {folder.Id}");
        }
    }

    private static string DescribeMissingCells(RunFolder folder)
    {
        var id = folder.Id;
        var count = FormattableString.Invariant($"{folder.Count} of {folder.Grid.Count} cells");
        if (!folder.IsHolding && RunFolder.IsHeld(folder.FullPath))
        {
            return $"{id} is running: {count} so far";
        }

        return folder.Manifest switch
        {
            { State: "cancelled" } => $"{id} was cancelled with {count}",
            { Cluster: { } cluster } =>
                $"{id} is not finished: {count} fetched; fetch more with: scenariogrid show {id} --cluster {cluster}",
            _ => $"{id} is not finished: {count}; continue with: scenariogrid resume {id}",
        };
    }
}
