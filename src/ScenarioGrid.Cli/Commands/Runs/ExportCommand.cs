using System.CommandLine;
using System.Text;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>
/// The <c>export</c> command: writes all statistics of all cells, with confidence intervals, as one table.
/// </summary>
internal static class ExportCommand
{
    private static readonly string[] Formats = ["csv", "json", "jsonl", "parquet"];

    public static Command Create()
    {
        var run = new RunInput();
        var format = new Option<string?>("--format")
        {
            Description = "File format (default: the extension of --out, or csv)",
        };
        format.AcceptOnlyFromAmong(Formats);
        var to = new Option<string?>("--out")
        {
            Description = "File to write (default: standard output)",
            HelpName = "file",
        };
        var isLong = new Option<bool>("--long")
        {
            Description = "Write one row per configuration, case and figure of the limits and objectives",
        };
        var command = new Command("export", "Export all results as CSV, JSON or Parquet.\n\n"
            + "Writes one row per configuration, with its settings and statistics in base units. The figures use "
            + "the attackers' tactics in the file, so a configuration can meet every limit here and still fail.\n\n"
            + "Example: scenariogrid export oracle-window-01 --out cells.parquet"
            + ClusterOption.RunHelp);
        run.AddTo(command);
        CommonOptions.AddTo(command, format, to, isLong);
        command.SetAction(async (parsed, stop) =>
        {
            var file = parsed.GetValue(to) ?? "-";
            var chosen = parsed.GetValue(format) ?? FindFormat(file) ?? "csv";
            CommonOptions.Require(!parsed.GetValue(isLong) || chosen != "parquet", "--long writes csv, json or jsonl");
            var terminal = new Terminal(noColor: true);
            var record = await run.ReadAsync(parsed, terminal, stop);
            var output = OutputFile.Reserve(file, OutputKind.FromFormat(chosen), to.Name);
            var final = await RecordedResults.OpenAsync(record);
            var results = final.ReadAsync(stop).ToBlockingEnumerable(stop);
            Action<RecordedResults, IEnumerable<CellResult>, string, TextWriter> write =
                parsed.GetValue(isLong) ? WriteCases : WriteRows;
            if (chosen == "parquet")
            {
                CommonOptions.Require(file != "-" || Console.IsOutputRedirected,
                    "Parquet is a binary format; specify a file with --out");
                WriteParquet(new ResultTable(final.Columns), results, output);
            }
            else if (output.IsStandardOutput)
            {
                write(final, results, chosen, Console.Out);
            }
            else
            {
                output.WriteAndPrintPath(stream =>
                {
                    using var text = new StreamWriter(stream, new UTF8Encoding(false), leaveOpen: true);
                    text.NewLine = "\n";
                    write(final, results, chosen, text);
                });
            }

            ShowCommand.WarnIfUnreliable(record, terminal);
            return ExitCode.Ok;
        });
        return command;
    }

    private static string? FindFormat(string file) =>
        Array.Find(Formats, format => file.EndsWith($".{format}", StringComparison.OrdinalIgnoreCase));

    private static void WriteParquet(ResultTable table, IEnumerable<CellResult> results, OutputFile output)
    {
        if (!output.IsStandardOutput)
        {
            output.WriteAndPrintPath(stream => table.WriteAsync(stream, results).GetAwaiter().GetResult());
            return;
        }

        using var stdout = Console.OpenStandardOutput();
        table.WriteAsync(stdout, results).GetAwaiter().GetResult();
    }

    private static void WriteCases(
        RecordedResults final, IEnumerable<CellResult> results, string format, TextWriter to)
    {
        var cases = new CaseRows(final.Columns);
        using var rows = new RowWriter(to, format, cases.Columns, new Terminal(noColor: true));
        foreach (var result in results)
        {
            var combinedCase = final.FindCombinedCaseAsync(result).GetAwaiter().GetResult();
            cases.GetRows(result, combinedCase).ForEach(row => rows.Add(row));
        }
    }

    private static void WriteRows(
        RecordedResults final, IEnumerable<CellResult> results, string format, TextWriter to)
    {
        var cells = new CellRows(final.Columns);
        var columns = format == "csv" ? cells.GetHeadings() : cells.Table.Columns;
        using var rows = new RowWriter(to, format, columns, new Terminal(noColor: true));
        foreach (var result in results)
        {
            rows.Add(cells.GetValues(result));
        }
    }
}
