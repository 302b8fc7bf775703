using Parquet;
using Parquet.Schema;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Decoding;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Runs;

/// <summary>
/// The Parquet layout of cell results: one row per cell, with its settings and every statistic with its confidence
/// interval.
/// </summary>
public sealed class ResultTable
{
    /// <summary>The largest number of columns that is stored as one Parquet table.</summary>
    /// <remarks>The Parquet library takes time quadratic in the number of columns. A system of 336 instances has about
    /// 100,000 columns, and reading one file with all of them takes minutes.</remarks>
    public const int MaxColumns = 10_000;

    /// <summary>The size of a row group of an export. Its results take about 80 MB.</summary>
    private const int ValuesPerRowGroup = 8 << 20;

    private const string ErrorColumn = "error";

    /// <summary>
    /// The column that holds, in Base64, a result's stress cases and its residuals, which are the data for paired
    /// comparisons with other cells (<see cref="CellResult.Residuals"/>).
    /// </summary>
    private const string PackedColumn = "packed";

    /// <summary>
    /// The column that holds the whole <see cref="CellResult"/> in binary form, if the table is too wide.
    /// </summary>
    private const string ResultColumn = "result";

    /// <summary>The suffixes of an estimate's columns: its value, confidence bounds and standard error.</summary>
    private static readonly string[] EstimateSuffixes = ["", "_ciLo", "_ciHi", "_se"];

    private readonly RunColumns _columns;
    private readonly CellGrid _grid;
    private readonly DataField[] _fields;

    /// <summary>The measures that can be undefined on some paths. Each has a column for its path count.</summary>
    private readonly int[] _partialMeasures;

    public ResultTable(RunColumns columns)
    {
        _columns = columns;
        _grid = columns.Grid;
        _partialMeasures =
            [.. Enumerable.Range(0, columns.Measures.Count).Where(m => columns.Measures[m].CanBeUndefined)];
        var estimates = columns.Measures.SelectMany(m => columns.Statistics
            .SelectMany(s => EstimateSuffixes.Select(suffix => GetColumnName(m.Name, s) + suffix)));
        var pathCounts = _partialMeasures.Select(m => GetColumnName(columns.Measures[m].Name, "paths"));
        _fields =
        [
            new DataField<long>("cell"),
            .. _grid.Axes.Select(a => new DataField<double>(GetColumnName(a.Name, null))),
            new DataField<int>("paths"),
            new DataField<string>(ErrorColumn),
            .. estimates.Select(NumberColumn.Create),
            .. pathCounts.Select(name => new DataField<int>(name)),
            new DataField<string>(PackedColumn),
        ];
    }

    /// <summary>The names of the columns for users, which excludes the packed binary column.</summary>
    public IReadOnlyList<string> Columns => [.. _fields[..^1].Select(f => f.Name)];

    /// <summary>Whether the table has more than <see cref="MaxColumns"/> columns.</summary>
    public bool IsWide => _fields.Length > MaxColumns;

    /// <summary>The number of leading columns: the cell, its settings, the paths and the error.</summary>
    private int KeyColumns => 3 + _grid.Axes.Count;

    /// <summary>Returns the values of the columns after the error column. They are null if the cell failed.</summary>
    public IEnumerable<object?> GetValues(CellResult result)
    {
        ArgumentNullException.ThrowIfNull(result);
        return result.Error is not null
            ? Enumerable.Repeat<object?>(null, _fields.Length - 1 - KeyColumns)
            : result.Estimates.SelectMany(e => new object?[] { e.Value, e.Low, e.High, e.StandardError })
                .Concat(_partialMeasures.Select(m => (object?)result.At(m, 0, _columns.Statistics.Count).Paths));
    }

    /// <summary>Writes one row per result, with all columns. Two row groups are in memory at a time.</summary>
    /// <remarks>One group is written while the next is read.</remarks>
    /// <param name="to">The destination, which need not be seekable.</param>
    /// <param name="results">The results.</param>
    public async Task WriteAsync(Stream to, IEnumerable<CellResult> results)
    {
        var schema = new ParquetSchema(_fields);
        await using var writer = await ParquetWriter.CreateAsync(schema, to, ChecksummedParquet.Compressed);
        var writing = Task.CompletedTask;
        try
        {
            foreach (var rows in results.Chunk(Math.Max(1, ValuesPerRowGroup / _fields.Length)))
            {
                await writing;
                writing = Task.Run(async () =>
                {
                    using var group = writer.CreateRowGroup();
                    await WriteColumnsAsync(group, rows);
                });
            }
        }
        finally
        {
            await writing;
        }
    }

    /// <summary>Writes the file of one shard (a part), which <see cref="ReadAsync"/> reads back.</summary>
    /// <remarks>A wide table has one binary column in place of its value columns.</remarks>
    public Task WritePartAsync(Stream to, IReadOnlyList<CellResult> results)
    {
        if (!IsWide)
        {
            return ChecksummedParquet.WriteAsync(
                to, _fields, group => WriteColumnsAsync(group, results), ChecksummedParquet.Compressed);
        }

        var resultField = new DataField<byte[]>(ResultColumn);
        return ChecksummedParquet.WriteAsync(to, [.. _fields[..KeyColumns], resultField], async group =>
        {
            await WriteKeyColumnsAsync(group, results);
            await group.WriteAsync(resultField, results.Select(result => result.ToBytes()).ToList());
        }, ChecksummedParquet.Compressed);
    }

    /// <summary>Reads back the results of a part, bit for bit.</summary>
    /// <param name="content">The file.</param>
    /// <param name="maxRows">The largest number of results that it may have.</param>
    /// <exception cref="InvalidDataException">
    /// The file is damaged, or its columns do not match the campaign.
    /// </exception>
    public async Task<IReadOnlyList<CellResult>> ReadAsync(byte[] content, long maxRows)
    {
        try
        {
            using var file = ChecksummedParquet.Open(content, (double)maxRows * _columns.ResultBytes);
            if (file.RowCounts.Single() > maxRows)
            {
                throw new InvalidDataException("it has too many rows");
            }

            var fields = file.Fields;
            if (fields[^1].Name == ResultColumn)
            {
                var results = await file.ReadSequencesAsync<byte>(fields.Count - 1);
                return [.. results.Select(bytes => CellResult.Read(bytes.Span))];
            }

            // Values are read by position, so other columns would assign them to the wrong measures.
            if (!fields.Select(field => field.Name).SequenceEqual(_fields.Select(field => field.Name)))
            {
                throw new InvalidDataException("its columns do not match the measures of the campaign");
            }

            var columns = new List<Array>();
            for (var column = 0; column < fields.Count; column++)
            {
                columns.Add(await ReadColumnAsync(file, column));
            }

            return [.. Enumerable.Range(0, columns[0].Length).Select(row => ReadRow(columns, row))];
        }
        catch (Exception e) when (e is not (OutOfMemoryException or OperationCanceledException))
        {
            throw new InvalidDataException(e.Message.Split('\n')[0], e);
        }
    }

    /// <summary>Returns the column name for a measure and statistic, such as <c>vaults_badDebt_es99</c>.</summary>
    public static string GetColumnName(string name, string? statistic) =>
        SafeName.ToColumnName(statistic is null ? name : $"{name}_{statistic}");

    private CellResult ReadRow(List<Array> columns, int row)
    {
        var pathsColumn = 1 + _grid.Axes.Count;
        var error = (string)columns[pathsColumn + 1].GetValue(row)!;
        var cell = (long)columns[0].GetValue(row)!;
        if (error.Length > 0)
        {
            return new CellResult(cell, [], error);
        }

        var paths = (int)columns[pathsColumn].GetValue(row)!;
        var estimates = new Estimate[_columns.Measures.Count * _columns.Statistics.Count];
        for (var i = 0; i < estimates.Length; i++)
        {
            double ReadField(int field) => ((double[])columns[KeyColumns + i * EstimateSuffixes.Length + field])[row];
            estimates[i] = new Estimate(ReadField(0), ReadField(1), ReadField(2), ReadField(3), paths);
        }

        var firstPathCountColumn = KeyColumns + estimates.Length * EstimateSuffixes.Length;
        var statistics = _columns.Statistics.Count;
        foreach (var (position, measure) in _partialMeasures.Index())
        {
            var definedPaths = (int)columns[firstPathCountColumn + position].GetValue(row)!;
            foreach (ref var estimate in estimates.AsSpan(measure * statistics, statistics))
            {
                estimate = estimate with { Paths = definedPaths };
            }
        }

        // Stress cases and residuals are packed as a serialised result without base case estimates.
        var packed = (string)columns[^1].GetValue(row)!;
        return packed.Length == 0 ? new CellResult(cell, estimates, null)
            : CellResult.Read(Convert.FromBase64String(packed)) with { Estimates = estimates };
    }

    private static string Pack(CellResult result) => result.StressCases.Count + result.Residuals.Count == 0
        ? ""
        : Convert.ToBase64String((result with { Estimates = [] }).ToBytes());

    private async Task WriteColumnsAsync(ParquetRowGroupWriter group, IReadOnlyList<CellResult> results)
    {
        await WriteKeyColumnsAsync(group, results);
        var statistics = _columns.Statistics.Count;
        var estimates = _columns.Measures.Count * statistics;
        for (var estimate = 0; estimate < estimates; estimate++)
        {
            await WriteEstimateAsync(group, estimate, results);
        }

        var column = KeyColumns + estimates * EstimateSuffixes.Length;
        foreach (var measure in _partialMeasures)
        {
            var paths = results.Select(r => r.Error is null ? r.At(measure, 0, statistics).Paths : 0);
            await AddAsync(group, column++, paths.ToArray());
        }

        await group.WriteAsync(_fields[column], [.. results.Select(Pack)]);
    }

    private async Task WriteKeyColumnsAsync(ParquetRowGroupWriter group, IReadOnlyList<CellResult> results)
    {
        var settings = results.Select(r => _grid.Settings(r.Cell)).ToList();
        var column = 0;
        await AddAsync(group, column++, results.Select(r => r.Cell).ToArray());
        for (var axis = 0; axis < _grid.Axes.Count; axis++)
        {
            await AddAsync(group, column++, settings.Select(s => s[axis]).ToArray());
        }

        await AddAsync(group, column++, results.Select(r => r.Paths).ToArray());
        await group.WriteAsync(_fields[column], [.. results.Select(r => r.Error ?? "")]);
    }

    /// <summary>Writes the columns of one estimate, which is gathered once because the results lie far apart.
    /// </summary>
    private async Task WriteEstimateAsync(ParquetRowGroupWriter group, int index, IReadOnlyList<CellResult> results)
    {
        var undefined = new Estimate(double.NaN, double.NaN, double.NaN, double.NaN, Paths: 0);
        var estimates = results.Select(r => r.Error is null ? r.Estimates[index] : undefined).ToArray();
        var column = KeyColumns + index * EstimateSuffixes.Length;
        await NumberColumn.WriteAsync(group, _fields[column], estimates.Select(e => e.Value));
        await NumberColumn.WriteAsync(group, _fields[column + 1], estimates.Select(e => e.Low));
        await NumberColumn.WriteAsync(group, _fields[column + 2], estimates.Select(e => e.High));
        await NumberColumn.WriteAsync(group, _fields[column + 3], estimates.Select(e => e.StandardError));
    }

    private async Task AddAsync<T>(ParquetRowGroupWriter group, int column, T[] values)
        where T : struct => await group.WriteAsync<T>(_fields[column], values.AsMemory());

    private static async Task<Array> ReadColumnAsync(ParquetFile file, int column) =>
        Type.GetTypeCode(file.Fields[column].ClrType) switch
        {
            TypeCode.Int64 => await file.ReadAsync<long>(column),
            TypeCode.Int32 => await file.ReadAsync<int>(column),
            TypeCode.Double => await file.ReadNumbersAsync(column),
            _ => await file.ReadTextsAsync(column),
        };
}
