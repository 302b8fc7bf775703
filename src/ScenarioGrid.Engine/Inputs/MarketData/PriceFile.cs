using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>The reader of CSV and Parquet price files in the layouts that exchanges and data vendors export.</summary>
/// <remarks>A layout is detected only if exactly one interpretation fits. Otherwise the error names the option that
/// resolves the ambiguity. Errors never quote the content of a data cell.</remarks>
public static class PriceFile
{
    /// <summary>The maximum size of a file in bytes.</summary>
    public const long MaxBytes = 1024L * 1024 * 1024;

    /// <summary>Reads the bars of a file. Bars may be missing.</summary>
    /// <param name="path">The path of the file, which is read as Parquet if it ends in <c>.parquet</c>.</param>
    /// <param name="options">The period to read and the layout, as far as it cannot be detected.</param>
    /// <param name="name">The file's name in messages, or null for its path.</param>
    /// <exception cref="PriceFileException">The file cannot be read, is invalid or is ambiguous.</exception>
    public static PriceBars Read(string path, PriceFileOptions options, string? name = null)
    {
        name ??= path;
        try
        {
            using var stream = Open(RealPath.Resolve(path), name);
            var rows = CreateRowSource(name, stream, head => PriceColumns.Rank(head, options));
            return new PriceReader(name, rows, options).Read();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new PriceFileException($"{name}: cannot be read: {e.Message}");
        }
    }

    /// <summary>Returns the reader for the format that a file's name indicates.</summary>
    internal static IRowSource CreateRowSource(string name, Stream stream, HeaderRank rankHeader) =>
        name.EndsWith(".parquet", StringComparison.OrdinalIgnoreCase)
            ? new ParquetRows(name, stream)
            : new CsvRows(name, stream) { RankHeader = rankHeader };

    /// <summary>Opens a regular file of at most <see cref="MaxBytes"/> bytes.</summary>
    internal static FileStream Open(string resolvedPath, string name)
    {
        var file = new FileInfo(resolvedPath);
        if (!file.Exists)
        {
            throw new PriceFileException($"{name}: there is no such file");
        }

        // Pipes and devices have length 0. Reading them could block or never end.
        if (file.Length == 0)
        {
            throw new PriceFileException($"{name}: it is empty or not a regular file");
        }

        return file.Length <= MaxBytes
            ? BoundedFile.OpenShared(resolvedPath)
            : throw new PriceFileException($"{name}: it has {file.Length} bytes and the limit is {MaxBytes}; export a "
                + "smaller part");
    }
}
