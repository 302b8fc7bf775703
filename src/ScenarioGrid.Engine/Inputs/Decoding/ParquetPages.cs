using System.Buffers.Binary;
using System.IO.Compression;
using K4os.Compression.LZ4;
using Parquet.Meta;
using Snappier;

namespace ScenarioGrid.Engine.Inputs.Decoding;

/// <summary>The decompression of the pages of a Parquet file, each into exactly the size that it declares.</summary>
/// <remarks>Source of the ids of fields: parquet.thrift in the Apache Parquet format.</remarks>
internal sealed class ParquetPages(BinaryReader input, DecodingBudget budget) : IDisposable
{
    private const string Subject = "a page";

    /// <summary>The memory for a byte of a page, which is decompressed, copied twice and decoded.</summary>
    private const int BytesPerPageByte = 5;

    private const int BytesPerDictionaryEntry = 48;

    // PageHeader.
    private const int Kind = 1;
    private const int PlainSize = 2;
    private const int StoredSize = 3;
    private const int DataV1 = 5;
    private const int Dictionary = 7;
    private const int DataV2 = 8;

    // DataPageHeader, DictionaryPageHeader and DataPageHeaderV2.
    private const int ValueCount = 1;
    private const int EncodingV1 = 2;
    private const int NullCount = 2;
    private const int EncodingV2 = 4;
    private const int LevelBytes = 5;
    private const int IsCompressed = 7;

    private static readonly ThriftShape ShapeV2 = ThriftShape.Struct
        .With(ThriftShape.Integer, ValueCount, NullCount, EncodingV2, LevelBytes).With(ThriftShape.Flag, IsCompressed);

    private static readonly ThriftShape Shape = ThriftShape.Struct
        .With(ThriftShape.Integer, Kind, PlainSize, StoredSize)
        .With(ThriftShape.Struct.With(ThriftShape.Integer, ValueCount, EncodingV1), DataV1, Dictionary)
        .With(ShapeV2, DataV2);

    private readonly ThriftReader _headers = new(input, budget);
    private ZstdSharp.Decompressor? _zstd;

    /// <summary>Checks the pages of a column, and writes them without compression.</summary>
    /// <param name="column">The column in one row group.</param>
    /// <param name="hasLevels">Whether its pages begin with definition levels, which mark the nulls.</param>
    /// <param name="to">The destination.</param>
    public void Copy(ColumnMetaData column, bool hasLevels, BinaryWriter to)
    {
        long[] offsets = [column.DataPageOffset, column.DictionaryPageOffset ?? 0];
        input.BaseStream.Position = offsets.Where(offset => offset > 0).DefaultIfEmpty().Min();
        for (var remaining = column.NumValues; remaining > 0;)
        {
            var header = _headers.Read(Shape);
            var details = header.Get((PageType)header.Get(Kind).Number switch
            {
                PageType.DATA_PAGE => DataV1,
                PageType.DATA_PAGE_V2 => DataV2,
                PageType.DICTIONARY_PAGE => Dictionary,
                _ => throw new InvalidDataException("a page has an unknown type"),
            });
            var count = details.Get(ValueCount).Number;
            var page = ReadPage(header, details, column.Codec);
            if (details.Id == Dictionary)
            {
                budget.Reserve(count, BytesPerDictionaryEntry);
            }
            else
            {
                var nulls = details.Id == DataV2 ? details.Get(NullCount).Number : 0;
                DecodingBudget.Require(nulls >= 0 && nulls <= count && count <= remaining, Subject);
                remaining -= count;
                header = header.With(CheckValues(details, ref page, hasLevels, column));
            }

            header.With(PlainSize, page.Length).With(StoredSize, page.Length).Write(to);
            to.Write(page);
        }
    }

    public void Dispose() => _zstd?.Dispose();

    private static int CountLevelBytes(ThriftValue details, byte[] page) => details.Id == DataV2
        ? (int)details.Get(LevelBytes).Number
        : sizeof(int) + BinaryPrimitives.ReadInt32LittleEndian(page);

    private int Reserve(long bytes) => budget.Reserve(bytes, BytesPerPageByte);

    private byte[] ReadPage(ThriftValue header, ThriftValue details, CompressionCodec codec)
    {
        var storedSize = header.Get(StoredSize).Number;
        DecodingBudget.Require(storedSize <= input.BaseStream.Length - input.BaseStream.Position, Subject);
        if (codec == CompressionCodec.UNCOMPRESSED || details.Find(IsCompressed)?.Type == ThriftType.False)
        {
            return input.ReadBytes(Reserve(storedSize));
        }

        // The levels of a page of version 2 are not compressed.
        var page = new byte[Reserve(header.Get(PlainSize).Number)];
        var levelBytes = details.Id == DataV2 ? CountLevelBytes(details, page) : 0;
        input.ReadExactly(page.AsSpan(0, levelBytes));
        var stored = input.ReadBytes(budget.Reserve(storedSize - levelBytes, 1));
        var values = page.AsSpan(levelBytes);
        DecodingBudget.Require(values.IsEmpty || Decompress(codec, stored, values) == values.Length, Subject);
        return page;
    }

    /// <summary>Decompresses into a buffer, and returns the number of bytes written or -1.</summary>
    private int Decompress(CompressionCodec codec, byte[] stored, Span<byte> to)
    {
        switch (codec)
        {
            case CompressionCodec.SNAPPY:
                // Snappy allocates the length that its own header states.
                return Snappy.GetUncompressedLength(stored) == to.Length ? Snappy.Decompress(stored, to) : -1;
            case CompressionCodec.GZIP:
                using (var gzip = new GZipStream(new MemoryStream(stored), CompressionMode.Decompress))
                {
                    return gzip.ReadAtLeast(to, to.Length, throwOnEndOfStream: false);
                }

            case CompressionCodec.BROTLI:
                return BrotliDecoder.TryDecompress(stored, to, out var written) ? written : -1;
            case CompressionCodec.ZSTD:
                _zstd ??= new ZstdSharp.Decompressor();
                return _zstd.Unwrap(stored, to);
            case CompressionCodec.LZ4 or CompressionCodec.LZ4_RAW:
                return LZ4Codec.Decode(stored, to);
            default:
                throw new InvalidDataException($"the compression {codec} is not supported");
        }
    }

    /// <summary>Prepares the values for the library, and returns the details of the resulting page.</summary>
    private ThriftValue CheckValues(ThriftValue details, ref byte[] page, bool hasLevels, ColumnMetaData column)
    {
        var field = details.Get(details.Id == DataV2 ? EncodingV2 : EncodingV1);
        var encoding = (Encoding)field.Number;
        var start = hasLevels ? CountLevelBytes(details, page) : 0;
        if (encoding == Encoding.RLE && column.Type == Parquet.Meta.Type.BOOLEAN && start < page.Length)
        {
            // The library would read the length that precedes the runs as a run.
            page = [.. page.AsSpan(0, start), .. page.AsSpan(start + sizeof(int))];
        }

        if (encoding is < Encoding.DELTA_BINARY_PACKED or > Encoding.DELTA_BYTE_ARRAY || start == page.Length)
        {
            return details;
        }

        using var values = new BinaryReader(new MemoryStream(page, start, page.Length - start));
        if (encoding != Encoding.DELTA_BYTE_ARRAY)
        {
            DeltaEncoding.ReadLayout(values);
            return details;
        }

        var plain = DeltaEncoding.ExpandPrefixes(values, column.Type == Parquet.Meta.Type.BYTE_ARRAY, Reserve);
        page = [.. page.AsSpan(0, start), .. plain];
        return details.With(field.Id, (long)Encoding.PLAIN);
    }
}
