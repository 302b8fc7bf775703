using System.Globalization;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Decoding;

namespace ScenarioGrid.Engine.Inputs.MarketData;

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
    private delegate Task<Func<int, string>> Decoder(ParquetFile content, int column, int group);

    public string RowName => "row";

    public bool PrefersDecimalPoint => true;

    public IEnumerable<SourceRow> ReadRows()
    {
        using var content = Decode(() => new ParquetFile(stream));
        var fields = content.Fields;
        yield return new SourceRow(0, fields.Count, column => fields[column].Name);

        var number = 0;
        foreach (var (group, rowCount) in content.RowCounts.Index())
        {
            if (rowCount > MaxRows - number)
            {
                throw new PriceFileException($"{file}: it has more than {MaxRows} rows; export a smaller part");
            }

            var columns = Enumerable.Range(0, fields.Count)
                .Select(column => new Lazy<Func<int, string>>(() => ReadColumn(content, column, group)))
                .ToArray();
            foreach (var row in Enumerable.Range(0, (int)rowCount))
            {
                WorkBudget.Check();
                number++;
                yield return new SourceRow(number, fields.Count, column => columns[column].Value(row));
            }
        }
    }

    private T Decode<T>(Func<T> step)
    {
        try
        {
            return step();
        }
        catch (InvalidDataException e)
        {
            throw new PriceFileException($"{file}: cannot be read as Parquet: {e.Message}; export it again, or as CSV");
        }
    }

    private Func<int, string> ReadColumn(ParquetFile content, int column, int group)
    {
        var type = content.Fields[column].ClrType;
        return Decoders.TryGetValue(type, out var decode)
            ? Decode(() => Task.Run(() => decode(content, column, group)).GetAwaiter().GetResult())
            : throw new PriceFileException($"{file}: a column has the type {type.Name}; use numbers, dates or text");
    }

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
            where T : struct =>
            decoders[typeof(T)] = (content, column, group) => ReadValuesAsync<T>(content, column, group, format);
    }

    private static async Task<Func<int, string>> ReadTextAsync(ParquetFile content, int column, int group)
    {
        var values = await ReadCellsAsync<char>(content, column, group);
        return row => values[row].ToString();
    }

    /// <summary>Reads binary values, such as addresses, as hexadecimal text.</summary>
    private static async Task<Func<int, string>> ReadBytesAsync(ParquetFile content, int column, int group)
    {
        var values = await ReadCellsAsync<byte>(content, column, group);
        return row => values[row].IsEmpty ? "" : "0x" + Convert.ToHexStringLower(values[row].Span);
    }

    private static async Task<ReadOnlyMemory<T>[]> ReadCellsAsync<T>(ParquetFile content, int column, int group)
    {
        var values = await content.ReadSequencesAsync<T>(column, group);
        return Array.TrueForAll(values, value => value.Length <= CsvRows.MaxRowLength)
            ? values
            : throw new InvalidDataException($"a cell has more than {CsvRows.MaxRowLength} characters");
    }

    private static async Task<Func<int, string>> ReadValuesAsync<T>(
        ParquetFile content, int column, int group, string format)
        where T : struct
    {
        var (values, isNull) = await content.ReadWithNullsAsync<T>(column, group);
        return row => isNull(row) ? "" : Format(values[row], format);
    }

    private static string Format<T>(T value, string format)
        where T : struct =>
        value switch
        {
            // The shortest text of an exact time, such as 1.7E+15, would be taken for a rounded one.
            double and >= 1e15 and var large => large.ToString("E16", CultureInfo.InvariantCulture),
            IFormattable number => number.ToString(format, CultureInfo.InvariantCulture),
            _ => $"{value}",
        };
}
