using System.CommandLine;
using System.Text.RegularExpressions;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Query;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The <c>query</c> command: runs SQL on the tables of a run.</summary>
internal static partial class QueryCommand
{
    private const long MemoryBytes = 1L << 30;

    /// <summary>The time that DuckDB has to react to an interrupt before the command ends without it.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    public static Command Create()
    {
        var run = new RunInput();
        var sql = new Argument<string>("sql")
        {
            Description = "A SELECT over the tables cells (one row per cell), paths (one row per path in the base "
                + "case), stress_cases (the same in stress cases), series (quantiles over time) and feedback (losses "
                + "caused by liquidation feedback)",
            HelpName = "sql",
        };
        var output = CommonOptions.Output();
        var timeout = TimeoutOption.Create("1m");
        var noColor = CommonOptions.NoColor();
        var command = new Command("query",
            "Query the results of a run with SQL.\n\nThe dialect is DuckDB. Only the run's tables can be read.\n\n"
            + "Example: scenariogrid query oracle-window-01 \"select cell, twap_window, twap_lag_p95 from cells\""
            + ClusterOption.RunHelp);
        run.AddTo(command);
        command.Arguments.Add(sql);
        CommonOptions.AddTo(command, output, timeout, noColor);
        command.SetAction(async (parsed, stop) =>
        {
            var terminal = new Terminal(parsed.GetValue(noColor));
            var statement = parsed.GetValue(sql)!;
            using var deadline = CancellationTokenSource.CreateLinkedTokenSource(stop);
            deadline.CancelAfter(TimeoutOption.Parse(parsed.GetValue(timeout)!));
            var stopOrTimeout = deadline.Token;
            var scratch = Directory.CreateTempSubdirectory("scenariogrid-").FullName;
            try
            {
                return await Interruption.RunAsync(async () =>
                {
                    using var folder = await run.OpenAsync(parsed, terminal, stopOrTimeout);
                    var final = new FinalResults(folder);
                    var tables = GetOptionalTables(folder, statement, terminal);
                    tables["cells"] = await GetCellFilesAsync(folder, final, scratch, statement, stopOrTimeout);
                    using var query = new RunQuery(tables, MemoryBytes, GetLabels(folder));
                    Query(query, statement, parsed.GetValue(output)!, terminal, stopOrTimeout);
                    WarnIfPathsAreMissing(final, statement, terminal);
                    ShowCommand.WarnIfUnreliable(folder, terminal);
                    return ExitCode.Ok;
                }, Grace, stopOrTimeout);
            }
            catch (OperationCanceledException) when (!stop.IsCancellationRequested)
            {
                throw new CommandException(ExitCode.TimedOut, $"QUERY: timed out after {parsed.GetValue(timeout)}; "
                    + "simplify the query, or increase --timeout");
            }
            catch (QueryException e)
            {
                throw new CommandException(ExitCode.Usage, "QUERY: " + e.Message);
            }
            finally
            {
                DeleteScratch(scratch);
            }
        });
        return command;
    }

    private static void DeleteScratch(string folder)
    {
        try
        {
            Directory.Delete(folder, recursive: true);
        }
        catch (IOException)
        {
            // Windows cannot delete the files that an abandoned query still has open.
            Terminal.WriteError($"warning: the temporary folder {folder} is in use; delete it later");
        }
    }

    /// <summary>
    /// Returns the labels of the swept parameters whose values are choices rather than numbers, so that queries use the
    /// same names as exports.
    /// </summary>
    private static IEnumerable<(string, IEnumerable<(double, string)>)> GetLabels(RunFolder folder) =>
        folder.Grid.Axes.Where(a => a.Unit is null).Select(a => (ResultTable.GetColumnName(a.Name, null),
            (a.ListedLevels ?? []).Concat(a.ExtraLabels.Keys).Select(v => (v, ReportData.Label(a, v)))));

    private static void Query(RunQuery query, string sql, string output, Terminal terminal, CancellationToken stop)
    {
        stop.ThrowIfCancellationRequested();
        RowWriter? rows = null;
        query.Run(
            sql,
            columns => rows = new RowWriter(Console.Out, output, MakeUnique(columns), terminal),
            row => rows!.Add(Array.ConvertAll(row, SpellInfinity)),
            stop);
        rows?.Dispose();
    }

    /// <summary>Replaces an infinite number by text, which keeps it distinct from a missing value.</summary>
    private static object? SpellInfinity(object? value) => value switch
    {
        double.PositiveInfinity or float.PositiveInfinity => "Infinity",
        double.NegativeInfinity or float.NegativeInfinity => "-Infinity",
        _ => value,
    };

    /// <summary>Notes that the tables of paths lack those that were simulated after the sweep.</summary>
    private static void WarnIfPathsAreMissing(FinalResults final, string sql, Terminal terminal)
    {
        if (final.Revised.Count > 0 && PathTableSource().IsMatch(sql))
        {
            var cells = Prose.List(final.Revised.Select(result => FormattableString.Invariant($"{result.Cell}")));
            terminal.WriteMessage("the tables paths and stress_cases hold only the paths of the sweep; they lack "
                + $"those simulated later for {(final.Revised.Count == 1 ? "cell" : "cells")} {cells}");
        }
    }

    /// <summary>Returns the Parquet files of each table other than <c>cells</c> that the query may use.</summary>
    private static Dictionary<string, IReadOnlyList<string>> GetOptionalTables(
        RunFolder folder, string sql, Terminal terminal)
    {
        var tables = new Dictionary<string, IReadOnlyList<string>>();

        // Opening a table verifies its checksum, so only the tables that the query mentions are opened. A query that
        // mentions none, such as "show tables", gets all of them.
        string[] optionalTables = ["series", FeedbackTable.Name, PathTable.BaseCaseTable, PathTable.StressCaseTable];
        bool IsMentioned(string name) => sql.Contains(name, StringComparison.OrdinalIgnoreCase);
        var mentionsAnyTable = optionalTables.Append("cells").Any(IsMentioned);
        foreach (var name in mentionsAnyTable ? optionalTables.Where(IsMentioned) : optionalTables)
        {
            try
            {
                if (folder.Files(name) is { Count: > 0 } files)
                {
                    tables[name] = files;
                }
            }
            catch (RunFolderException e) when (name is PathTable.BaseCaseTable or PathTable.StressCaseTable)
            {
                // No result depends on the path tables, so the other tables remain usable.
                terminal.WriteMessage($"the table {name} is unavailable: {e.Message.Split(';')[0]}");
            }
        }

        return tables;
    }

    /// <summary>Returns the files of the table <c>cells</c>.</summary>
    /// <remarks>
    /// The run's own Parquet files are the basis if the run is complete or large. For an unfinished large run, they
    /// cover only the complete shards. In all other cases the table is written to the scratch folder. A table with
    /// very many columns is always written there, with only the columns that the query names.
    /// </remarks>
    private static async Task<IReadOnlyList<string>> GetCellFilesAsync(
        RunFolder folder, FinalResults final, string scratch, string sql, CancellationToken stop)
    {
        var table = final.Table;
        var usesRunFiles = !table.IsWide && (folder.Manifest.State == "completed" || folder.IsLarge);
        if (usesRunFiles && folder.Files("cells") is { Count: > 0 } runFiles)
        {
            return await final.ReviseFilesAsync(runFiles, scratch);
        }

        var words = Word().Matches(sql).Select(word => word.Value).ToHashSet(StringComparer.OrdinalIgnoreCase);
        if (table.IsWide && words.Contains("cells") && RunQuery.UsesUnnamedColumns(sql))
        {
            throw new QueryException(FormattableString.Invariant(
                $"the table cells has {table.Columns.Count:N0} columns, too many for *, COLUMNS or DESCRIBE. ")
                + $"Name the columns that you need; 'scenariogrid export {folder.Id} --format json' lists them");
        }

        var files = new List<string>();
        foreach (var results in final.Read().Chunk(RunFolder.CellsPerShard).DefaultIfEmpty(Array.Empty<CellResult>()))
        {
            stop.ThrowIfCancellationRequested();
            var file = Path.Combine(scratch, FormattableString.Invariant($"cells-{files.Count}.parquet"));
            await using var stream = File.Create(file);
            await table.WriteColumnsAsync(stream, results, column => !table.IsWide || words.Contains(column));
            files.Add(file);
        }

        return files;
    }

    [GeneratedRegex(@"\w+")]
    private static partial Regex Word();

    [GeneratedRegex(@"\b(from|join)\s+""?(paths|stress_cases)\b", RegexOptions.IgnoreCase)]
    private static partial Regex PathTableSource();

    /// <summary>Adds suffixes to repeated column names, because JSON keys must be unique.</summary>
    private static List<string> MakeUnique(IReadOnlyList<string> names)
    {
        var distinct = new List<string>();
        foreach (var name in names)
        {
            var unique = name;
            for (var number = 2; distinct.Contains(unique); number++)
            {
                unique = FormattableString.Invariant($"{name}_{number}");
            }

            distinct.Add(unique);
        }

        return distinct;
    }
}
