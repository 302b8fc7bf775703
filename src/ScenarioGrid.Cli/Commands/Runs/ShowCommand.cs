using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Search;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Diagnostics;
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
            Task PrintSearchAsync(RemoteCluster cluster, CampaignStatus search) =>
                ShowSearchAsync(cluster, search, format, terminal);

            var record = await run.ReadAsync(parsed, parsed.GetValue(run.Run)!, PrintSearchAsync, terminal, stop);
            if (record is null)
            {
                return ExitCode.Ok;
            }

            await (parsed.GetValue(details)
                ? OutcomePrinter.PrintScreenAsync(record, hasDetails: true, terminal, stop)
                : OutcomePrinter.PrintAsync(record, format, terminal, stop));
            WarnIfUnfinished(record, terminal);
            return ExitCode.Ok;
        });
        return command;
    }

    /// <summary>Notes that a run is disputed or incomplete, for commands whose output has no status.</summary>
    public static void WarnIfUnreliable(FolderRecord run, Terminal terminal)
    {
        WarnIfUnfinished(run, terminal);
        if (run.Manifest is { IsFinished: true, Status: RunStatus.Incomplete })
        {
            terminal.WriteMessage($"{run.Id} is incomplete; see the reason with: scenariogrid show {run.Id}");
        }
    }

    /// <summary>
    /// Warns about missing or disputed cells, so that partial results are not mistaken for final ones.
    /// </summary>
    public static void WarnIfUnfinished(FolderRecord run, Terminal terminal)
    {
        if (run.Manifest.DisputedCells > 0)
        {
            terminal.WriteMessage($"{run.Id}: {ClusterProgress.DescribeDispute(run.Id, run.Manifest.DisputedCells)}");
        }

        if (!run.Manifest.IsFinished)
        {
            terminal.WriteMessage(DescribeProgress(run, run.Count));
        }
    }

    private static async Task ShowSearchAsync(
        RemoteCluster cluster, CampaignStatus search, string format, Terminal terminal)
    {
        if (!search.HasEnded)
        {
            terminal.WriteMessage(RunInput.DescribeSearch(search));
            return;
        }

        CommonOptions.Require(
            format is "table" or "json", $"{search.Campaign} is a reverse stress test; use --output table or json");
        var report = await ClusterSearch.ReadReportAsync(cluster, search);
        ReverseStressPrinter.Print(report, search.Engine, format, terminal);
    }

    private static string DescribeProgress(FolderRecord run, long done)
    {
        var id = run.Id;
        var count = FormattableString.Invariant($"{done} of {run.Manifest.Cells} configurations");
        var file = $"{RunLayout.GetShortPath(run.Folder)}/{RunLayout.Campaign}";
        return run.Manifest switch
        {
            { Cluster: { } cluster, State: not "cancelled" } when done == run.Manifest.Cells =>
                $"{id} has every configuration, and the cluster is checking them; follow it with: "
                + ShellCommand.Format(["watch", id, "--cluster", cluster]),
            _ when done == run.Manifest.Cells && run.IsOfThisVersion && !RunFolder.IsLocked(run.Folder) =>
                $"{id} has every configuration but no report; write it with: {RunHints.FormatResumeCommand(run)}",
            _ when RunFolder.IsLocked(run.Folder) => $"{id} is running: {count} so far",
            { State: "cancelled" } => $"{id} was cancelled with {count}",
            { Cluster: { } cluster } =>
                $"{id} is not finished: {count} fetched; fetch more with: "
                + ShellCommand.Format(["show", id, "--cluster", cluster]),
            _ when !RunCompatibility.HasSameCode(run.Manifest.Engine, run.Catalog) =>
                $"{id} is not finished: {count}; run it again with: {ShellCommand.Format(["run", file])}",
            _ => $"{id} is not finished: {count}; continue with: {RunHints.FormatResumeCommand(run)}",
        };
    }
}
