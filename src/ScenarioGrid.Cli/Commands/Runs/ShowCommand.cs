using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The <c>show</c> command: prints the results of a run, which may be unfinished.</summary>
internal static class ShowCommand
{
    public static Command Create()
    {
        var run = new RunInput();
        var output = CommonOptions.Output();
        var noColor = CommonOptions.NoColor();
        var details = new Option<bool>("--details")
        {
            Description = "Also print the configurations, the stress cases, all findings and the evidence",
        };
        var command = new Command("show", "Show the verdict and recommendation of a run.\n\n"
            + "Example: scenariogrid show oracle-window-01" + ClusterOption.RunHelp);
        run.AddTo(command);
        CommonOptions.AddTo(command, details, output, noColor);
        command.SetAction(async (parsed, stop) =>
        {
            var terminal = new Terminal(parsed.GetValue(noColor));
            var format = parsed.GetValue(output)!;
            CommonOptions.Require(
                !parsed.GetValue(details) || format == "table", $"--details cannot be used with --output {format}");
            using var folder = await run.OpenAsync(parsed, terminal, stop);
            RunInput.WarnOfOtherEngine(folder, terminal);
            if (parsed.GetValue(details))
            {
                var outcome = await Cancellable.RunAsync(() => StoredRun.Analyse(folder), stop);
                OutcomePrinter.PrintDetails(outcome, RunHints.GetShortPath(folder), terminal);
            }
            else
            {
                await new TerminalScreen(terminal, format).ShowStoredAsync(folder, stop);
            }

            WarnIfUnfinished(folder, terminal);
            return ExitCode.Ok;
        });
        return command;
    }

    /// <summary>Notes that a run is disputed or incomplete, for commands whose output has no status.</summary>
    public static void WarnIfUnreliable(RunFolder folder, Terminal terminal)
    {
        WarnIfUnfinished(folder, terminal);
        var hasAllCells = folder.Count == folder.Grid.Count;
        if (hasAllCells && folder.Manifest is { State: "completed", Status: RunStatus.Incomplete })
        {
            terminal.WriteMessage($"{folder.Id} is incomplete; see the reason with: scenariogrid show {folder.Id}");
        }
    }

    /// <summary>
    /// Warns about missing or disputed cells, so that partial results are not mistaken for final ones.
    /// </summary>
    public static void WarnIfUnfinished(RunFolder folder, Terminal terminal)
    {
        if (folder.Manifest.DisputedCells > 0)
        {
            var dispute = ClusterProgress.DescribeDispute(folder.Id, folder.Manifest.DisputedCells);
            terminal.WriteMessage($"{folder.Id}: {dispute}");
        }

        if (folder.Count < folder.Grid.Count)
        {
            terminal.WriteMessage(DescribeMissingCells(folder));
        }
        else if (folder.Manifest.State != "completed")
        {
            var command = RunHints.FormatResumeCommand(folder);
            terminal.WriteMessage($"{folder.Id} has every configuration but no report; write it with: {command}");
        }
    }

    private static string DescribeMissingCells(RunFolder folder)
    {
        var id = folder.Id;
        var count = FormattableString.Invariant($"{folder.Count} of {folder.Grid.Count} configurations");
        if (!folder.HasLock && RunFolder.IsLocked(folder.FullPath))
        {
            return $"{id} is running: {count} so far";
        }

        return folder.Manifest switch
        {
            { State: "cancelled" } => $"{id} was cancelled with {count}",
            { Cluster: { } cluster } =>
                $"{id} is not finished: {count} fetched; fetch more with: scenariogrid show {id} --cluster {cluster}",
            _ => $"{id} is not finished: {count}; continue with: {RunHints.FormatResumeCommand(folder)}",
        };
    }
}
