using System.CommandLine;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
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
        var map = new Option<bool>("--map")
        {
            Description = "Simulate the stress map if the run has none, and keep it for later reports",
        };
        var command = new Command("report", "Regenerate the report of a run.\n\n"
            + "Example: scenariogrid report oracle-window-01 --format md --out -" + ClusterOption.RunHelp);
        run.AddTo(command);
        CommonOptions.AddTo(command, format, to, map);
        command.SetAction(async (parsed, stop) =>
        {
            var terminal = new Terminal(noColor: true);
            using var folder = await run.OpenAsync(parsed, terminal, stop);
            RunInput.WarnOfOtherEngine(folder, terminal);
            var writer = ReportFormats.Find(parsed.GetValue(format)!);
            var ownFile = Path.GetFullPath(Path.Combine(folder.FullPath, writer.FileName));
            var output = parsed.GetValue(to) is { } file && (file == "" || Path.GetFullPath(file) != ownFile)
                ? OutputFile.Reserve(
                    file, OutputKind.FromFormat(parsed.GetValue(format)!), to.Name, folder.Manifest.ListInputs())
                : OutputFile.InOwnFolder(Path.Combine(folder.FullPath, writer.FileName));
            var outcome = await Cancellable.RunAsync(
                () => terminal.ShowWhile("analysing the run", () => StoredRun.Analyse(folder)), stop);
            if (parsed.GetValue(map) && outcome.Map is null)
            {
                outcome = await AddMapAsync(folder, outcome, terminal, stop);
            }

            output.WriteAndPrintPath(stream => writer.Write(new ReportData(outcome), stream));
            ShowCommand.WarnIfUnfinished(folder, terminal);
            return ExitCode.Ok;
        });
        return command;
    }

    private static async Task<RunOutcome> AddMapAsync(
        RunFolder folder, RunOutcome outcome, Terminal terminal, CancellationToken stop)
    {
        CommonOptions.Require(EngineVersion.Matches(folder.Manifest.Engine, folder.Campaign.Catalog),
            $"{folder.Id} was computed by another engine version, so a map would not match it; run the campaign again");
        terminal.ShowProgress(new ProgressUpdate(ProgressPhase.Analyse, "simulating the stress map"));
        var options = new ParallelOptions
        {
            MaxDegreeOfParallelism = Environment.ProcessorCount, CancellationToken = stop,
        };
        var mapped = await RunPipeline.AddMapAsync(folder, outcome, options);
        terminal.HideProgress();
        if (mapped.Map is null)
        {
            terminal.WriteMessage($"{folder.Id} has no stress map; a map needs a complete and tested run, "
                + "with a simulated limit that a stress affects within the horizon");
        }

        return mapped;
    }
}
