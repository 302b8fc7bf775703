using System.Globalization;
using DuckDB.NET.Data;

namespace ScenarioGrid.Query;

/// <summary>Runs one SQL SELECT statement that can read only a run's result tables (its Parquet files).</summary>
/// <remarks>
/// The database is in memory. Access to other folders, extensions, ATTACH and settings is locked before the query is
/// parsed, and only SELECT statements are accepted. A query therefore cannot write, or read other files.
/// </remarks>
public sealed class RunQuery : IDisposable
{
    private readonly DuckDBConnection _connection;

    /// <summary>Opens the tables.</summary>
    /// <param name="tables">The Parquet files of each table, by table name.</param>
    /// <param name="memoryBytes">The memory limit of a query.</param>
    /// <param name="names">
    /// The columns of the table <c>cells</c> that store a choice as a number, with the label that queries see in place
    /// of each number.
    /// </param>
    public RunQuery(
        IReadOnlyDictionary<string, IReadOnlyList<string>> tables, long memoryBytes,
        IEnumerable<(string Column, IEnumerable<(double Number, string Name)> Names)>? names = null)
    {
        ArgumentNullException.ThrowIfNull(tables);
        DuckDbLibrary.EnsureLoaded();
        _connection = new DuckDBConnection("DataSource=:memory:");
        _connection.Open();
        var named = string.Join(", ", (names ?? []).Select(c => $"case \"{c.Column}\" " + string.Concat(c.Names
            .Select(n => FormattableString.Invariant($"when {n.Number:R} then {QuoteLiteral(n.Name)} ")))
            + $"else \"{c.Column}\"::varchar end as \"{c.Column}\""));
        foreach (var (name, files) in tables)
        {
            Execute($"create view {name} as select *{(name == "cells" && named != "" ? $" replace ({named})" : "")} "
                + $"from read_parquet([{string.Join(", ", files.Select(QuoteLiteral))}])");
        }

        var folders = tables.Values.SelectMany(f => f).Select(f => Path.GetDirectoryName(Path.GetFullPath(f))!)
            .Distinct();
        Execute($"set allowed_directories=[{string.Join(", ", folders.Select(f => QuoteLiteral(f + "/")))}]");
        Execute(string.Create(CultureInfo.InvariantCulture, $"set memory_limit='{memoryBytes / 1_048_576}MiB'"));
        Execute("set temp_directory=''");
        Execute("set enable_external_access=false");
        Execute("set lock_configuration=true");
    }

    /// <summary>Returns whether a statement uses columns that it does not name: by <c>*</c>, <c>COLUMNS(...)</c>,
    /// <c>DESCRIBE</c>, <c>PIVOT</c> or a position such as <c>#2</c>. It parses the statement without running it.
    /// </summary>
    public static bool UsesUnnamedColumns(string sql)
    {
        DuckDbLibrary.EnsureLoaded();
        using var connection = new DuckDBConnection("DataSource=:memory:");
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = $"select json_serialize_sql({QuoteLiteral(sql)})::varchar";
        var syntaxTree = (string)command.ExecuteScalar()!;
        string[] nodes = ["\"type\":\"STAR\"", "\"type\":\"POSITIONAL_REFERENCE\"", "\"type\":\"PIVOT\""];
        return nodes.Any(node => syntaxTree.Contains(node, StringComparison.Ordinal));
    }

    /// <summary>Runs a query.</summary>
    /// <param name="sql">One SELECT statement.</param>
    /// <param name="onColumns">Receives the column names once.</param>
    /// <param name="onRow">Receives each row.</param>
    /// <param name="stop">Cancels the query.</param>
    /// <exception cref="QueryException">
    /// The statement is invalid, is not a SELECT, or needs a locked feature.
    /// </exception>
    public void Run(
        string sql, Action<IReadOnlyList<string>> onColumns, Action<object?[]> onRow, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(onColumns);
        ArgumentNullException.ThrowIfNull(onRow);
        try
        {
            CheckSelect(sql);
            using var command = _connection.CreateCommand();
            command.CommandText = sql;
            using var interrupts = new InterruptTimer(command, stop);
            using var reader = command.ExecuteReader();
            onColumns([.. Enumerable.Range(0, reader.FieldCount).Select(reader.GetName)]);
            while (reader.Read())
            {
                stop.ThrowIfCancellationRequested();
                onRow([.. Enumerable.Range(0, reader.FieldCount)
                    .Select(i => reader.IsDBNull(i) ? null : reader.GetValue(i))]);
            }
        }
        catch (DuckDBException e)
        {
            stop.ThrowIfCancellationRequested();
            throw new QueryException(e.Message.ReplaceLineEndings(" ").Trim());
        }
    }

    public void Dispose() => _connection.Dispose();

    /// <summary>Checks that the text is one SELECT. DuckDB can serialise only SELECT statements to JSON.</summary>
    private void CheckSelect(string sql)
    {
        using var command = _connection.CreateCommand();
        command.CommandText = "select json_extract_string(j, '$.error'), json_extract_string(j, '$.error_message'), "
            + "json_array_length(j, '$.statements') from (select json_serialize_sql(" + QuoteLiteral(sql) + ") as j)";
        using var reader = command.ExecuteReader();
        reader.Read();
        if (reader.GetString(0) == "true")
        {
            throw new QueryException(reader.GetString(1).ReplaceLineEndings(" ").Trim());
        }

        if (reader.GetInt64(2) != 1)
        {
            throw new QueryException("write exactly one SELECT statement");
        }
    }

    private void Execute(string sql)
    {
        using var command = _connection.CreateCommand();
        command.CommandText = sql;
        command.ExecuteNonQuery();
    }

    /// <summary>
    /// Interrupts a command repeatedly after a cancellation, because DuckDB ignores an interrupt that arrives before
    /// the statement has started.
    /// </summary>
    private sealed class InterruptTimer : IDisposable
    {
        private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

        private readonly Lock _gate = new();
        private readonly Timer _timer;
        private bool _isDisposed;

        public InterruptTimer(DuckDBCommand command, CancellationToken stop) => _timer = new Timer(_ =>
        {
            lock (_gate)
            {
                if (!_isDisposed && stop.IsCancellationRequested)
                {
                    command.Cancel();
                }
            }
        }, null, Pause, Pause);

        public void Dispose()
        {
            lock (_gate)
            {
                _isDisposed = true;
            }

            _timer.Dispose();
        }
    }

    private static string QuoteLiteral(string text) => "'" + text.Replace("'", "''", StringComparison.Ordinal) + "'";
}
