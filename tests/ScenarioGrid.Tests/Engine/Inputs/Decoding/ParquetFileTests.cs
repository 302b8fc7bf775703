using Parquet;
using Parquet.Meta;
using Parquet.Schema;
using ScenarioGrid.Engine.Inputs.Decoding;

namespace ScenarioGrid.Tests.Engine.Inputs.Decoding;

public sealed class ParquetFileTests
{
    private const int Billion = 1_000_000_000;

    private static readonly string?[] Texts = [null, "WETH", "USDC", null, "WETH", null];

    [Theory]
    [InlineData(CompressionMethod.None)]
    [InlineData(CompressionMethod.Snappy)]
    [InlineData(CompressionMethod.Gzip)]
    [InlineData(CompressionMethod.Brotli)]
    [InlineData(CompressionMethod.Zstd)]
    [InlineData(CompressionMethod.Lz4Raw)]
    public async Task A_file_is_read_and_no_large_number_in_it_causes_a_large_allocation(CompressionMethod method)
    {
        var field = new DataField<string>("a");
        var options = new ParquetOptions { CompressionMethod = method };
        using var stream = new MemoryStream();
        await using (var writer = await ParquetWriter.CreateAsync(new ParquetSchema(field), stream, options))
        {
            using var group = writer.CreateRowGroup();
            await group.WriteAsync(field, Texts);
        }

        var bytes = stream.ToArray();
        Assert.Equal(Texts.Select(text => text ?? ""), Read(bytes));

        var footerLength = BitConverter.ToInt32(bytes, bytes.Length - 8);
        var large = Varint(2 * Billion);
        for (var at = 0; at < bytes.Length - 8; at++)
        {
            var growth = at >= bytes.Length - 8 - footerLength ? large.Length - 1 : 0;
            ReadInBoundedMemory([.. bytes[..at], .. large, .. bytes[(at + 1)..^8], .. Tail(footerLength + growth)]);
        }
    }

    [Fact]
    public void A_long_entry_of_a_dictionary_is_not_copied_into_thousands_of_rows()
    {
        byte[] entry = [.. BitConverter.GetBytes(50_000), .. new byte[50_000]];
        var dictionary = Page(1, Encoding.PLAIN, entry, PageType.DICTIONARY_PAGE);
        byte[] Repeat(int rows) => CreateFile(rows, [.. dictionary, .. Page(rows, Encoding.RLE_DICTIONARY, [0])]);

        Assert.Equal(3, Read(Repeat(3)).Length);
        Assert.NotNull(ReadInBoundedMemory(Repeat(5000)));
        Assert.NotNull(ReadInBoundedMemory(Repeat(Billion)));
    }

    [Fact]
    public void Prefixes_are_not_expanded_beyond_the_budget()
    {
        static byte[] Grow(int rows)
        {
            byte[] values = [.. Deltas(rows, 0, 1), .. Deltas(rows, 1, 0), .. Enumerable.Repeat((byte)'a', rows)];
            return CreateFile(rows, Page(rows, Encoding.DELTA_BYTE_ARRAY, values));
        }

        Assert.Equal(["a", "aa", "aaa"], Read(Grow(3)));
        Assert.NotNull(ReadInBoundedMemory(Grow(60_000)));
    }

    [Fact]
    public void The_sizes_that_a_dictionary_or_a_delta_block_claims_are_not_allocated()
    {
        var dictionary = Page(Billion, Encoding.PLAIN, [0], PageType.DICTIONARY_PAGE);
        var block = Page(2, Encoding.DELTA_LENGTH_BYTE_ARRAY, Deltas(2, 0, 0, blockSize: Billion));

        Assert.NotNull(ReadInBoundedMemory(CreateFile(2, [.. dictionary, .. Page(2, Encoding.RLE_DICTIONARY, [0])])));
        Assert.NotNull(ReadInBoundedMemory(CreateFile(2, block)));
    }

    [Fact]
    public async Task Runs_of_Booleans_keep_their_values()
    {
        var page = Page(3, Encoding.RLE, [.. BitConverter.GetBytes(4), 2 << 1, 1, 1 << 1, 0]);
        using var file = new ParquetFile(new MemoryStream(CreateFile(3, page, isBoolean: true)));

        Assert.Equal([true, true, false], (await file.ReadAsync<bool>(0)).ToList());
    }

    [Fact]
    public void Deep_nesting_does_not_overflow_the_stack()
    {
        const byte ListOfOneList = 0x19;
        const int Depth = 100_000;

        Assert.NotNull(ReadInBoundedMemory([.. "PAR1"u8, .. Enumerable.Repeat(ListOfOneList, Depth), .. Tail(Depth)]));
        Assert.NotNull(ReadInBoundedMemory(CreateFile(0, [], depth: 10_000)));
    }

    /// <summary>Reads a file, whose footer and pages are checked and decompressed on the calling thread.</summary>
    private static string[] Read(byte[] bytes)
    {
        using var file = new ParquetFile(new MemoryStream(bytes));
        var context = SynchronizationContext.Current;
        SynchronizationContext.SetSynchronizationContext(null);
        try
        {
            return file.ReadTextsAsync(0).GetAwaiter().GetResult();
        }
        finally
        {
            SynchronizationContext.SetSynchronizationContext(context);
        }
    }

    /// <summary>Returns the error of a file, or null.</summary>
    private static Exception? ReadInBoundedMemory(byte[] bytes)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        var error = Record.Exception(() => Read(bytes));

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 16 << 20);
        Assert.True(error is null or InvalidDataException, error?.ToString());
        return error;
    }

    /// <summary>Creates a file with one column of required texts or Booleans.</summary>
    private static byte[] CreateFile(int rows, byte[] pages, int depth = 1, bool isBoolean = false)
    {
        var name = new ThriftValue(ThriftType.Binary) { Id = 4, Bytes = [(byte)'a'] };
        var type = Integer(1, (int)(isBoolean ? Parquet.Meta.Type.BOOLEAN : Parquet.Meta.Type.BYTE_ARRAY));
        ThriftValue[] annotation = isBoolean ? [] : [Integer(6, (int)ConvertedType.UTF8)];
        var leaf = Struct(0, [type, Integer(3, 0), name, .. annotation]);
        var schema = List(2, [.. Enumerable.Repeat(Struct(0, name, Integer(5, 1)), depth), leaf]);
        var column = Struct(3, type, List(3, name), LongInteger(5, rows), LongInteger(9, 4));
        var group = Struct(0, List(1, Struct(0, column)), LongInteger(3, rows));
        var footer = Encode(Struct(0, schema, List(4, group)).Write);
        return [.. "PAR1"u8, .. pages, .. footer, .. Tail(footer.Length)];
    }

    private static byte[] Page(int count, Encoding encoding, byte[] values, PageType type = PageType.DATA_PAGE)
    {
        var details = Struct(type == PageType.DATA_PAGE ? 5 : 7, Integer(1, count), Integer(2, (int)encoding));
        var header = Struct(0, Integer(1, (int)type), Integer(2, values.Length), Integer(3, values.Length), details);
        return [.. Encode(header.Write), .. values];
    }

    /// <summary>Encodes an arithmetic sequence as one delta block.</summary>
    private static byte[] Deltas(int count, int first, int step, int blockSize = 1 << 16) =>
        [.. new[] { blockSize, 1, count, 2 * first, 2 * step, 0 }.SelectMany(Varint)];

    private static byte[] Tail(int footerLength) => [.. BitConverter.GetBytes(footerLength), .. "PAR1"u8];

    private static byte[] Varint(int number) => Encode(writer => writer.Write7BitEncodedInt(number));

    private static ThriftValue Integer(int id, int number) => new(ThriftType.Int32, number) { Id = id };

    private static ThriftValue LongInteger(int id, int number) => new(ThriftType.Int64, number) { Id = id };

    private static ThriftValue List(int id, params ThriftValue[] items) =>
        new(ThriftType.List) { Id = id, Children = items };

    private static ThriftValue Struct(int id, params ThriftValue[] fields) =>
        new(ThriftType.Struct) { Id = id, Children = fields };

    private static byte[] Encode(Action<BinaryWriter> write)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        write(writer);
        return bytes.ToArray();
    }
}
