using Parquet;
using Parquet.Schema;
using ScenarioGrid.Analysis.Attribution;

namespace ScenarioGrid.Storage;

/// <summary>What loops add, kept in a run, so that a report is written again without running a cell.</summary>
public static class FeedbackTable
{
    private static readonly DataField[] Fields =
    [
        new DataField<long>("cell"), new DataField<string>("instance"),
        .. new[] { "liquidated", "badDebt" }.SelectMany(m => new[] { m, m + "_cut", m + "_addedLeast" })
            .Select(c => new DataField<double>(c)),
    ];

    /// <summary>Writes one row for each cell and instance.</summary>
    public static void Write(RunFolder folder, IReadOnlyList<FeedbackAttribution> loops)
    {
        ArgumentNullException.ThrowIfNull(folder);
        Directory.CreateDirectory(Path.GetDirectoryName(PathIn(folder))!);
        AtomicFile.Write(PathIn(folder), to => ChecksummedParquet.WriteAsync(to, Fields, async group =>
        {
            await group.WriteAsync<long>(Fields[0], loops.Select(l => l.Cell).ToArray());
            await group.WriteAsync(Fields[1], [.. loops.Select(l => l.Instance)]);
            for (var i = 2; i < Fields.Length; i++)
            {
                await group.WriteAsync<double>(Fields[i], loops.Select(l => Numbers(l)[i - 2]).ToArray());
            }
        }).GetAwaiter().GetResult());
    }

    /// <summary>What was written of some cells; null where one is missing or the file is damaged.</summary>
    public static IReadOnlyList<FeedbackAttribution>? Read(RunFolder folder, IReadOnlyList<long> cells)
    {
        ArgumentNullException.ThrowIfNull(folder);
        if (folder.IsInMemory)
        {
            return null;
        }

        try
        {
            var loops = ReadAsync(PathIn(folder)).GetAwaiter().GetResult().Where(l => cells.Contains(l.Cell)).ToList();
            return cells.All(c => loops.Exists(l => l.Cell == c)) ? loops : null;
        }
        catch (Exception e) when (e is IOException or InvalidDataException)
        {
            return null;
        }
    }

    private static string PathIn(RunFolder folder) => Path.Combine(folder.FullPath, "loops", "part-0.parquet");

    private static async Task<IReadOnlyList<FeedbackAttribution>> ReadAsync(string path)
    {
        using var file = new MemoryStream(ChecksummedParquet.Read(path));
        await using var reader = await ParquetReader.CreateAsync(file);
        using var group = reader.OpenRowGroupReader(0);
        var fields = reader.Schema.GetDataFields();
        var cells = new long[group.RowCount];
        var names = new string?[group.RowCount];
        await group.ReadAsync(fields[0], cells.AsMemory());
        await group.ReadAsync(fields[1], names.AsMemory());
        var numbers = new double[fields.Length - 2][];
        for (var i = 0; i < numbers.Length; i++)
        {
            numbers[i] = new double[group.RowCount];
            await group.ReadAsync(fields[i + 2], numbers[i].AsMemory());
        }

        return [.. cells.Select((cell, row) => new FeedbackAttribution(cell, names[row]!,
            new LoopEffect(numbers[0][row], numbers[1][row], numbers[2][row]),
            new LoopEffect(numbers[3][row], numbers[4][row], numbers[5][row])))];
    }

    private static double[] Numbers(FeedbackAttribution loop) =>
    [
        loop.Liquidated.Whole, loop.Liquidated.Cut, loop.Liquidated.AddedLeast,
        loop.BadDebt.Whole, loop.BadDebt.Cut, loop.BadDebt.AddedLeast,
    ];
}
