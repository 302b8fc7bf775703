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

    private static readonly Dictionary<Type, Decoder> Decoders = CreateDecoders();

    /// <summary>Decodes a column and returns a function from a row's index to its text.</summary>
    private delegate Task<Func<int, string>> Decoder(ParquetRowGroupReader group, DataField field);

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
                    throw new PriceFileException($"{file}: it has more than {MaxRows} rows; export a smaller part");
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
        Decoders.TryGetValue(field.ClrType, out var decode)
            ? decode(group, field)
            : throw new PriceFileException(
                $"{file}: a column has the type {field.ClrType.Name}; use numbers, dates or text");

    private static Dictionary<Type, Decoder> CreateDecoders()
    {
        var decoders = new Dictionary<Type, Decoder>
        {
            [typeof(string)] = ReadTextAsync,
            [typeof(ReadOnlyMemory<char>)] = ReadTextAsync,
            [typeof(byte[])] = ReadBytesAsync,
            [typeof(ReadOnlyMemory<byte>)] = ReadBytesAsync,
        };
        Add<double>("R");
        Add<float>("R");
        Add<decimal>("G");
        Add<long>("D");
        Add<int>("D");
        Add<short>("D");
        Add<sbyte>("D");
        Add<ulong>("D");
        Add<uint>("D");
        Add<ushort>("D");
        Add<byte>("D");
        Add<bool>("");
        Add<DateTime>("O");
        Add<DateOnly>("O");
        return decoders;

        void Add<T>(string format)
            where T : struct => decoders[typeof(T)] = (group, field) => ReadValuesAsync<T>(group, field, format);
    }

    private static async Task<Func<int, string>> ReadTextAsync(ParquetRowGroupReader group, DataField field)
    {
        var values = new string?[group.RowCount];
        await group.ReadAsync(field, values.AsMemory());
        return row => values[row] ?? "";
    }

    /// <summary>Reads binary values, such as addresses, as hexadecimal text.</summary>
    private static async Task<Func<int, string>> ReadBytesAsync(ParquetRowGroupReader group, DataField field)
    {
        var values = new byte[]?[group.RowCount];
        await group.ReadAsync(field, values.AsMemory());
        return row => values[row] is { } bytes ? "0x" + Convert.ToHexStringLower(bytes) : "";
    }

    private static async Task<Func<int, string>> ReadValuesAsync<T>(
        ParquetRowGroupReader group, DataField field, string format)
        where T : struct
    {
        if (field.IsNullable)
        {
            var optional = new T?[group.RowCount];
            await group.ReadAsync<T>(field, optional.AsMemory());
            return row => optional[row] is { } value ? Format(value, format) : "";
        }

        var values = new T[group.RowCount];
        await group.ReadAsync<T>(field, values.AsMemory());
        return row => Format(values[row], format);
    }

    private static string Format<T>(T value, string format)
        where T : struct =>
        value is IFormattable number ? number.ToString(format, CultureInfo.InvariantCulture) : $"{value}";
}
