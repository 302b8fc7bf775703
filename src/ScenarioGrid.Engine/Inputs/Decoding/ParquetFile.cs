using Parquet;
using Parquet.Meta;
using Parquet.Schema;

namespace ScenarioGrid.Engine.Inputs.Decoding;

/// <summary>A Parquet file whose columns are decoded in bounded memory.</summary>
/// <remarks>Parquet.Net allocates whatever a footer or a page claims, so it is never given the file itself. It reads
/// from a buffer that holds first a checked copy of the footer, and then the checked pages of one column at a time.
/// Every method throws an <see cref="InvalidDataException"/> if the file is damaged or needs too much memory.</remarks>
public sealed class ParquetFile : IDisposable
{
    private const int BytesPerRow = 32;
    private const int BytesPerObject = 32;

    private readonly BinaryWriter _buffer = new(new MemoryStream());
    private readonly BinaryReader _input;
    private readonly DecodingBudget _budget;
    private readonly ParquetPages _pages;
    private readonly IReadOnlyList<ParquetRowGroupReader> _groups;

    /// <summary>Reads the footer of a file.</summary>
    /// <param name="content">The content, which must be seekable. It is left open.</param>
    /// <param name="expectedBytes">The size that the plain values may have however well they are compressed, if it is
    /// known from another source than the file.</param>
    public ParquetFile(Stream content, double expectedBytes = 0)
    {
        ArgumentNullException.ThrowIfNull(content);
        _input = new BinaryReader(content, System.Text.Encoding.UTF8, leaveOpen: true);
        _budget = new DecodingBudget(content.Length, expectedBytes);
        _pages = new ParquetPages(_input, _budget);
        try
        {
            // The library reads a footer in memory without waiting.
            ParquetFooter.Copy(_input, _buffer, _budget);
            var reader = ParquetReader.CreateAsync(_buffer.BaseStream).GetAwaiter().GetResult();
            _groups = reader.RowGroups;
            Fields = reader.Schema.GetDataFields();

            // The library takes the bit width of runs of Booleans from this length, which writers leave out.
            reader.Metadata!.Schema.FindAll(element => element.Type == Parquet.Meta.Type.BOOLEAN)
                .ForEach(element => element.TypeLength = 1);
        }
        catch (Exception e) when (IsDamage(e))
        {
            throw new InvalidDataException("the footer is invalid", e);
        }

        var isComplete = _groups.All(group => group.RowCount >= 0 && group.RowGroup.Columns.Count >= Fields.Count);
        DecodingBudget.Require(isComplete, "a row group");
    }

    /// <summary>The columns.</summary>
    public IReadOnlyList<DataField> Fields { get; }

    /// <summary>The number of rows that each row group claims to have.</summary>
    public IEnumerable<long> RowCounts => _groups.Select(group => group.RowCount);

    /// <summary>Reads a column of a row group. A null has the default value.</summary>
    public async Task<T[]> ReadAsync<T>(int column, int group = 0)
        where T : struct => (await ReadWithNullsAsync<T>(column, group)).Values;

    /// <summary>Reads a column of numbers. A null is NaN.</summary>
    public async Task<double[]> ReadNumbersAsync(int column, int group = 0) =>
        (await ReadWithNullsAsync(column, group, double.NaN)).Values;

    /// <summary>Reads a column of texts. A null is empty.</summary>
    public async Task<string[]> ReadTextsAsync(int column, int group = 0) =>
        Array.ConvertAll(await ReadSequencesAsync<char>(column, group), text => text.ToString());

    /// <summary>Reads a column of characters or bytes. A null is empty.</summary>
    /// <remarks>Rows share the entries of a dictionary, but the budget covers a copy of each row as text.</remarks>
    public async Task<ReadOnlyMemory<T>[]> ReadSequencesAsync<T>(int column, int group = 0)
    {
        var values = await ReadAsync<ReadOnlyMemory<T>>(column, group);
        var charactersPerItem = typeof(T) == typeof(byte) ? 2 : 1;
        _budget.Reserve(values.Count(value => !value.IsEmpty), BytesPerObject);
        _budget.Reserve(values.Sum(value => (long)value.Length), charactersPerItem * sizeof(char));
        return values;
    }

    public void Dispose()
    {
        _pages.Dispose();
        _input.Dispose();
        _buffer.Dispose();
    }

    /// <summary>Reads a column of a row group, with a function that tells whether a row is null.</summary>
    internal async Task<(T[] Values, Func<int, bool> IsNull)> ReadWithNullsAsync<T>(
        int column, int group, T ifNull = default)
        where T : struct
    {
        try
        {
            var field = Fields[column];
            var values = new T[_budget.Reserve(_groups[group].RowCount, BytesPerRow)];
            var levels = new int[values.Length];
            await DecodeAsync(_groups[group], field, values, levels);

            // The library puts the values that are not null first.
            var definedLevel = field.MaxDefinitionLevel;
            var next = levels.AsSpan().Count(definedLevel);
            for (var row = values.Length - 1; row >= next; row--)
            {
                values[row] = levels[row] == definedLevel ? values[--next] : ifNull;
            }

            return (values, row => levels[row] != definedLevel);
        }
        catch (Exception e) when (IsDamage(e))
        {
            throw new InvalidDataException($"column {column + 1} is invalid", e);
        }
    }

    /// <summary>Returns whether an exception is one of the many with which the decoders answer bad input.</summary>
    private static bool IsDamage(Exception e) => e is not (InvalidDataException or OutOfMemoryException);

    private async Task DecodeAsync<T>(ParquetRowGroupReader group, DataField field, T[] values, int[] levels)
        where T : struct
    {
        var chunk = group.GetMetadata(field);
        if (chunk?.MetaData is not { } stored || field.MaxRepetitionLevel > 0 || stored.NumValues != values.Length)
        {
            throw new InvalidDataException("a column does not have one value per row");
        }

        // The library takes an offset of 0 for an absent one.
        const int Offset = 1;
        _buffer.BaseStream.SetLength(Offset);
        _buffer.BaseStream.Position = Offset;
        _pages.Copy(stored, field.MaxDefinitionLevel > 0, _buffer);
        chunk.MetaData = new ColumnMetaData
        {
            Type = stored.Type,
            PathInSchema = stored.PathInSchema,
            NumValues = stored.NumValues,
            Codec = CompressionCodec.UNCOMPRESSED,
            DataPageOffset = Offset,
        };
        try
        {
            await group.ReadRawAsync(field, values.AsMemory(), levels.AsMemory(), null);
        }
        finally
        {
            chunk.MetaData = stored;
        }
    }
}
