using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The <c>report</c> command: regenerates the report of a run.</summary>
internal static class ReportCommand
{
    public static Command Create()
    {
        var run = new RunInput();
        var formats = ReportFormats.All.Keys.ToArray();
        var format = new Option<string>("--format")
        {
            Description = "Report format",
            DefaultValueFactory = _ => "html",
        };
        format.AcceptOnlyFromAmong(formats);
        var to = new Option<string?>("--out")
        {
            Description = "File to write, or - for standard output (default: in the run folder)",
            HelpName = "file",
        };
        var command = new Command("report", "Regenerate the report of a run.\n\n"
            + "Example: scenariogrid report oracle-window-01 --format md --out -" + ClusterOption.RunHelp);
        run.AddTo(command);
        CommonOptions.AddTo(command, format, to);
        command.SetAction(async (parsed, stop) =>
        {
            var terminal = new Terminal(noColor: true);
            using var folder = await run.OpenAsync(parsed, terminal, stop);
            CommonOptions.Require(!folder.IsLarge, FormattableString.Invariant(
                $"{folder.Id} has {folder.Grid.Count} cells, but reports are limited to {RunFolder.MaxCellsInMemory}; ")
                + $"read the results with: scenariogrid export {folder.Id} --out cells.csv");
            var writer = ReportFormats.Find(parsed.GetValue(format)!);
            var outcome = await Cancellable.RunAsync(
                () => terminal.ShowWhile("analysing the run", () => StoredRun.Analyse(folder)), stop);
            var file = parsed.GetValue(to) ?? Path.Combine(folder.FullPath, writer.FileName);
            OutputFile.Write(file, stream => writer.Write(new ReportData(outcome), stream));
            ShowCommand.WarnIfUnfinished(folder, terminal);
            return ExitCode.Ok;
        });
        return command;
    }
}
