using System.CommandLine;
using ScenarioGrid.Query;
using ScenarioGrid.Reports;
using ScenarioGrid.Reports.Runs;

namespace ScenarioGrid.Cli.Commands;

/// <summary>scenariogrid query: SQL over the cells, series and loops of a run.</summary>
public static class QueryCommand
{
    private const long MemoryBytes = 1L << 30;

    public static Command Create()
    {
        var run = new RunChoice();
        var sql = new Argument<string>("sql")
        {
            Description = "a SELECT over the views cells (one row per cell), paths (one row per path of a cell), "
                + "worlds (the same in other worlds), series (quantiles over time) and loops (what forced sales add)",
            HelpName = "sql",
        };
        var output = CommonOptions.Output();
        var timeout = TimeLimit.Create("1m");
        var noColor = CommonOptions.NoColor();
        var command = new Command("query",
            "Ask a run with SQL (DuckDB). Nothing but the run's own tables can be read.\n\n"
            + "Example: scenariogrid query oracle-window-01 \"select cell, twap_window, twap_lag_p95 from cells\""
            + ClusterOption.RunHelp);
        run.AddTo(command);
        command.Arguments.Add(sql);
        CommonOptions.AddTo(command, output, timeout, noColor);
        command.SetAction(async (parsed, stop) =>
        {
            var terminal = new Terminal(parsed.GetValue(noColor));
            var most = TimeLimit.Of(parsed.GetValue(timeout)!);
            using var folder = await run.Open(parsed, terminal, stop);
            var scratch = Directory.CreateTempSubdirectory("scenariogrid-").FullName;
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
            try
            {
                var tables = Tables(folder, scratch, parsed.GetValue(sql)!, terminal);
                limit.CancelAfter(most);
                using var query = new RunQuery(tables, MemoryBytes, Names(folder));
                Query(query, parsed.GetValue(sql)!, parsed.GetValue(output)!, terminal, limit.Token);
            }
            catch (OperationCanceledException) when (!stop.IsCancellationRequested)
            {
                throw new CommandException(Exit.TimedOut, $"QUERY: not ended within {parsed.GetValue(timeout)}; "
                    + "ask for less, or allow more time with --timeout");
            }
            catch (QueryException e)
            {
                throw new CommandException(Exit.Usage, "QUERY: " + e.Message);
            }
            finally
            {
                Directory.Delete(scratch, recursive: true);
            }

            ShowCommand.NoteUnfinished(folder, terminal);
            return Exit.Ok;
        });
        return command;
    }

    /// <summary>Choices, switches and slots are asked for by name, as an export has them.</summary>
    private static IEnumerable<(string, IEnumerable<(double, string)>)> Names(RunFolder folder) =>
        folder.Grid.Axes.Where(a => a.Unit is null).Select(a => (CellTable.Column(a.Name, null),
            (a.Listed ?? []).Concat(a.Beside.Keys).Select(v => (v, ReportData.Label(a, v)))));

    private static void Query(RunQuery query, string sql, string output, Terminal terminal, CancellationToken stop)
    {
        RowWriter? rows = null;
        query.Run(sql, head => rows = new RowWriter(Console.Out, output, Distinct(head), terminal), row =>
            rows!.Add(row), stop);
        rows?.Dispose();
    }

    /// <summary>Parts on disk; while some cells are in the journal only, all of them in one file of their own. Of a
    /// large run whole parts are all that is asked.</summary>
    private static Dictionary<string, IReadOnlyList<string>> Tables(
        RunFolder folder, string scratch, string sql, Terminal terminal)
    {
        var tables = new Dictionary<string, IReadOnlyList<string>>();
        var areAllInParts = folder.Manifest.State == "completed" || folder.IsLarge;
        if (areAllInParts && folder.Files("cells") is { Count: > 0 } parts)
        {
            tables["cells"] = parts;
        }
        else
        {
            var file = Path.Combine(scratch, "cells.parquet");
            using var stream = File.Create(file);
            var table = new CellTable(folder.Campaign, folder.Grid);
            table.Write(stream, folder.Results).GetAwaiter().GetResult();
            tables["cells"] = [file];
        }

        // Every byte of a table is checked first, so only those are opened that the query speaks of: all where it
        // speaks of none, as "show tables" does.
        string[] more = ["series", "loops", PathTable.Expected, PathTable.Others];
        bool Speaks(string name) => sql.Contains(name, StringComparison.OrdinalIgnoreCase);
        foreach (var name in more.Append("cells").Any(Speaks) ? more.Where(Speaks) : more)
        {
            try
            {
                if (folder.Files(name) is { Count: > 0 } files)
                {
                    tables[name] = files;
                }
            }
            catch (RunFolderException e) when (name is PathTable.Expected or PathTable.Others)
            {
                // No result is made of these, so the others can still be asked.
                terminal.Note($"the table {name} is left out: {e.Message.Split(';')[0]}");
            }
        }

        return tables;
    }

    /// <summary>Column names, made distinct: JSON keys must be.</summary>
    private static List<string> Distinct(IReadOnlyList<string> names)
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
