using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Records;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The <c>report</c> command: copies a stored report of a run, or writes one that it lacks.</summary>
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
        var command = new Command("report", "Copy the report of a run, or write a missing one.\n\n"
            + "Example: scenariogrid report oracle-window-01 --format md --out -" + ClusterOption.RunHelp);
        run.AddTo(command);
        CommonOptions.AddTo(command, format, to, map);
        command.SetAction(async (parsed, stop) =>
        {
            var terminal = new Terminal(noColor: true);
            var record = await run.ReadAsync(parsed, terminal, stop);
            var writer = ReportFormats.Find(parsed.GetValue(format)!);
            var ownFile = Path.Combine(record.Folder, writer.FileName);
            var copy = parsed.GetValue(to) is { } file
                && (file == "" || Path.GetFullPath(file) != Path.GetFullPath(ownFile))
                ? OutputFile.Reserve(file, OutputKind.FromFormat(parsed.GetValue(format)!), to.Name)
                : null;
            record = parsed.GetValue(map) ? await AddMapAsync(record, terminal, stop) : record;
            var view = await Cancellable.RunAsync(() => new RunViews(record).GetAsync(writer, stop), stop);
            if (copy is null)
            {
                KeepInFolder(record, view, ownFile);
            }
            else
            {
                copy.WriteAndPrintPath(view.File.Write);
            }

            OutcomePrinter.NameVersion(record, terminal);
            ShowCommand.WarnIfUnfinished(record, terminal);
            return ExitCode.Ok;
        });
        return command;
    }

    /// <summary>Prints the path of the run's own file, after writing it if the run has no intact one.</summary>
    private static void KeepInFolder(FolderRecord record, RunView view, string path)
    {
        // Without a list of files, a plain summary would later be taken for the run's report.
        var isFree = !record.Manifest.IsFinished || (record.Manifest.Files is not null && !File.Exists(path));
        CommonOptions.Require(view.Origin != ViewOrigin.Plain || isFree,
            $"only a plain summary could replace {path}; write it to another file with --out");
        if (view.Origin == ViewOrigin.Derived && record.Manifest is { IsFinished: true, Files: not null })
        {
            record.Amend(view.File);
        }
        else if (view.Origin != ViewOrigin.Stored)
        {
            record.SaveUnlisted(view.File);
        }

        Terminal.WriteLine(path);
    }

    /// <summary>Adds the stress map unless the run has one, and returns the record with it.</summary>
    private static async Task<FolderRecord> AddMapAsync(FolderRecord record, Terminal terminal, CancellationToken stop)
    {
        using var folder = await record.OpenAsync();
        var outcome = await Cancellable.RunAsync(
            () => terminal.ShowWhile("analysing the run", () => StoredRun.Analyse(folder)), stop);
        if (outcome.Map is not null)
        {
            return record;
        }

        terminal.ShowProgress(new ProgressUpdate(ProgressPhase.Analyse, "simulating the stress map"));
        var options = new ParallelOptions
        {
            MaxDegreeOfParallelism = Environment.ProcessorCount, CancellationToken = stop,
        };
        var hasMap = await RunPipeline.AddMapAsync(folder, outcome, options, terminal.WriteMessage);
        terminal.HideProgress();
        if (!hasMap)
        {
            terminal.WriteMessage($"{folder.Id} has no stress map; a map needs a complete and tested run, "
                + "with a simulated limit that a stress affects within the horizon");
        }

        return FolderRecord.Open(record.Folder, record.Catalog, record.Warn);
    }
}
