using System.Globalization;
using Parquet;
using Parquet.Schema;

namespace ScenarioGrid.Engine.MarketData;

/// <summary>The rows of a Parquet file as text, preceded by the column names. Only requested columns are decoded.
/// </summary>
/// <param name="file">The file's name for messages.</param>
/// <param name="stream">The content, which must be seekable.</param>
internal sealed class ParquetRows(string file, Stream stream) : IRowSource
{
    /// <summary>The maximum number of rows. A small compressed file can claim any number.</summary>
    private const long MaxRows = 20_000_000;

    public string RowName => "row";

    public bool PrefersDecimalPoint => true;

    public IEnumerable<SourceRow> ReadRows()
    {
        stream.Position = 0;
        var reader = Decode(() => ParquetReader.CreateAsync(stream, leaveStreamOpen: true));
        try
        {
            var fields = Decode(() => Task.FromResult(reader.Schema.GetDataFields()));
            yield return new SourceRow(0, fields.Length, column => fields[column].Name);

            var number = 0;
            for (var index = 0; index < reader.RowGroupCount; index++)
            {
                using var group = Decode(() => Task.FromResult(reader.OpenRowGroupReader(index)));
                if (group.RowCount > MaxRows - number)
                {
                    throw new PriceFileException($"{file}: it has more than {MaxRows} rows; export a shorter period");
                }

                var columns = Array.ConvertAll(fields,
                    field => new Lazy<Func<int, string>>(() => Decode(() => ReadColumnAsync(group, field))));
                foreach (var row in Enumerable.Range(0, (int)Math.Max(0, group.RowCount)))
                {
                    number++;
                    yield return new SourceRow(number, fields.Length, column => columns[column].Value(row));
                }
            }
        }
        finally
        {
            reader.DisposeAsync().AsTask().GetAwaiter().GetResult();
        }
    }

    /// <summary>Runs a step of the decoder, which has no synchronous interface and fails in many ways on bad input.
    /// </summary>
    private T Decode<T>(Func<Task<T>> step)
    {
        try
        {
            return Task.Run(step).GetAwaiter().GetResult();
        }
        catch (Exception e) when (e is not PriceFileException)
        {
            throw new PriceFileException($"{file}: cannot be read as Parquet ({e.GetType().Name})");
        }
    }

    private Task<Func<int, string>> ReadColumnAsync(ParquetRowGroupReader group, DataField field) =>
        field.ClrType switch
        {
            var type when type == typeof(double) => ReadValuesAsync<double>(group, field, "R"),
            var type when type == typeof(float) => ReadValuesAsync<float>(group, field, "R"),
            var type when type == typeof(decimal) => ReadValuesAsync<decimal>(group, field, "G"),
            var type when type == typeof(long) => ReadValuesAsync<long>(group, field, "D"),
            var type when type == typeof(int) => ReadValuesAsync<int>(group, field, "D"),
            var type when type == typeof(DateTime) => ReadValuesAsync<DateTime>(group, field, "O"),
            var type when type == typeof(DateOnly) => ReadValuesAsync<DateOnly>(group, field, "O"),
            var type when type == typeof(string) || type == typeof(ReadOnlyMemory<char>) => ReadTextAsync(group, field),
            var type => throw new PriceFileException(
                $"{file}: a column has the type {type.Name}; use numbers, dates or text for times and prices"),
        };

    private static async Task<Func<int, string>> ReadTextAsync(ParquetRowGroupReader group, DataField field)
    {
        var values = new string?[group.RowCount];
        await group.ReadAsync(field, values.AsMemory());
        return row => values[row] ?? "";
    }

    private static async Task<Func<int, string>> ReadValuesAsync<T>(
        ParquetRowGroupReader group, DataField field, string format)
        where T : struct, IFormattable
    {
        if (field.IsNullable)
        {
            var optional = new T?[group.RowCount];
            await group.ReadAsync<T>(field, optional.AsMemory());
            return row => optional[row]?.ToString(format, CultureInfo.InvariantCulture) ?? "";
        }

        var values = new T[group.RowCount];
        await group.ReadAsync<T>(field, values.AsMemory());
        return row => values[row].ToString(format, CultureInfo.InvariantCulture);
    }
}
