using System.CommandLine;
using System.Diagnostics;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Sweeps;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The <c>run</c> command: runs a campaign in this process and saves the results as they arrive.</summary>
internal static class RunCommand
{
    public static Command Create()
    {
        var input = new CampaignArguments();
        var runs = CommonOptions.Runs();
        var id = new Option<string?>("--id")
        {
            Description = "Name of the run folder (default: campaign name and a number)",
            HelpName = "name",
        };
        var block = CommonOptions.Block();
        var workers = CommonOptions.Workers();
        var output = CommonOptions.Output();
        var noColor = CommonOptions.NoColor();
        var command = new Command("run", "Run a campaign on this machine.\n\n"
            + "Example: scenariogrid run campaign.yaml --paths 1024");
        input.AddTo(command);
        CommonOptions.AddTo(command, runs, id, block, workers, output, noColor);
        command.SetAction(async (parsed, stop) =>
        {
            var blockPaths = CommonOptions.CheckBlock(parsed.GetValue(block));
            var workerCount = CommonOptions.CheckWorkers(parsed.GetValue(workers));
            CommonOptions.CheckName(parsed.GetValue(id));
            var campaign = await input.ReadAsync(parsed, stop);
            CommonOptions.CheckMemory(new ScenarioPlan(campaign, blockPaths), workerCount);
            using var folder = RunFolder.Create(
                parsed.GetValue(runs)!, parsed.GetValue(id), campaign, blockPaths, DateTime.UtcNow);
            var startUpSeconds = Environment.CpuUsage.TotalTime.TotalSeconds;
            folder.Work.Add([new PhaseWork(WorkMeter.StartUp, PathTicks: 0, startUpSeconds)]);
            var terminal = new Terminal(parsed.GetValue(noColor));
            return await ExecuteAsync(folder, workerCount, parsed.GetValue(output)!, terminal, stop);
        });
        return command;
    }

    /// <summary>Computes the missing cells of a run and prints the results.</summary>
    /// <param name="folder">The run.</param>
    /// <param name="workers">Compute threads.</param>
    /// <param name="output">The output format.</param>
    /// <param name="terminal">The output.</param>
    /// <param name="stop">Interrupts the run.</param>
    /// <param name="earlier">A run of the same campaign whose paths are reused, or null.</param>
    public static async Task<int> ExecuteAsync(
        RunFolder folder, int workers, string output, Terminal terminal, CancellationToken stop,
        RunFolder? earlier = null)
    {
        var clock = Stopwatch.StartNew();
        var initialCells = folder.Count;
        var progress = new LocalProgress(terminal, folder);
        folder.Work.PhaseBegan += progress.ShowPhase;
        folder.Work.Advanced += progress.Refresh;
        var sweep = new LocalSweep(folder, workers, progress.Show, earlier);
        var resumeNote = DescribeEarlierWork(initialCells, sweep);
        terminal.WriteMessage(FormattableString.Invariant(
            $"{folder.Id}: {Prose.Count(folder.Grid.Count, "configuration")} x {folder.Campaign.PathsText} paths x ")
            + FormattableString.Invariant($"{folder.Campaign.Ticks} ticks, {workers} workers{resumeNote}"));
        if (initialCells == 0)
        {
            RunHints.SuggestSearch(folder.Campaign, terminal);
        }

        try
        {
            var pipeline = new RunPipeline(folder, sweep, new TerminalScreen(terminal, output)) { Workers = workers };
            var status = await pipeline.RunAsync(stop);
            var duration = Terminal.FormatDuration(clock.Elapsed.TotalSeconds);
            var hash = ClusterProgress.FormatHash(folder.Manifest.ResultHash);
            var summary = $"{Prose.Count(folder.Count - initialCells, "configuration")} in {duration}{hash}";
            RunHints.PrintNextSteps(folder, summary, terminal);
            return ExitCode.FromStatus(status);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            terminal.WriteMessage(FormattableString.Invariant(
                $"interrupted with {folder.Count} of {folder.Grid.Count} configurations; ")
                + $"continue with: {RunHints.FormatResumeCommand(folder)}");
            return ExitCode.Interrupted;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            terminal.WriteMessage($"{RunHints.DescribeWriteError(e)}, then: {RunHints.FormatResumeCommand(folder)}");
            return ExitCode.CannotWrite;
        }
        catch (Exception)
        {
            terminal.WriteMessage(
                $"aborted; the results so far are saved; continue with: {RunHints.FormatResumeCommand(folder)}");
            throw;
        }
    }

    private static string DescribeEarlierWork(long doneCells, LocalSweep sweep)
    {
        if (doneCells > 0)
        {
            return FormattableString.Invariant($", {doneCells} already done");
        }

        var stored = sweep.StoredCells.Length;
        return stored > 0 ? FormattableString.Invariant($", {stored} simulated before, at least in part") : "";
    }
}
