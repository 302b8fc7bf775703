using Parquet.Schema;
using ScenarioGrid.Analysis.Attribution;

namespace ScenarioGrid.Storage;

/// <summary>
/// The stored effects of the liquidation feedback loop in a run. They let a report be rewritten without simulating.
/// </summary>
public static class FeedbackTable
{
    /// <summary>The name of the table and of its folder.</summary>
    public const string Name = "feedback";

    /// <summary>The number of columns before the amounts: the cell and the instance.</summary>
    private const int KeyColumns = 2;

    /// <summary>
    /// An effect has three columns: with price impact, without it, and the lower confidence bound of the difference.
    /// </summary>
    private const int ColumnsPerEffect = 3;

    private static readonly DataField[] Fields =
    [
        new DataField<long>("cell"), new DataField<string>("instance"),
        .. new[] { "liquidated", "badDebt" }.SelectMany(m => new[] { m, m + "WithoutImpact", m + "Added_ciLo" })
            .Select(c => new DataField<double>(c)),
    ];

    /// <summary>Writes one row for each cell and instance.</summary>
    public static void Write(RunFolder folder, IReadOnlyList<FeedbackAttribution> loops)
    {
        ArgumentNullException.ThrowIfNull(folder);
        Directory.CreateDirectory(Path.GetDirectoryName(GetPath(folder))!);
        AtomicFile.Write(GetPath(folder), to => ChecksummedParquet.WriteAsync(to, Fields, async group =>
        {
            await group.WriteAsync<long>(Fields[0], loops.Select(l => l.Cell).ToArray());
            await group.WriteAsync(Fields[1], [.. loops.Select(l => l.Instance)]);
            for (var i = KeyColumns; i < Fields.Length; i++)
            {
                await group.WriteAsync<double>(Fields[i], loops.Select(l => GetValues(l)[i - KeyColumns]).ToArray());
            }
        }).GetAwaiter().GetResult());
    }

    /// <summary>
    /// Reads the loop's effects in some cells. Returns null if one is missing or the file is damaged.
    /// </summary>
    public static IReadOnlyList<FeedbackAttribution>? Read(RunFolder folder, IReadOnlyList<long> cells)
    {
        ArgumentNullException.ThrowIfNull(folder);
        if (folder.IsInMemory)
        {
            return null;
        }

        try
        {
            var loops = ReadAsync(GetPath(folder)).GetAwaiter().GetResult().Where(l => cells.Contains(l.Cell)).ToList();
            return cells.All(c => loops.Exists(l => l.Cell == c)) ? loops : null;
        }
        catch (Exception e) when (e is IOException or InvalidDataException)
        {
            return null;
        }
    }

    private static string GetPath(RunFolder folder) => Path.Combine(folder.FullPath, Name, "part-0.parquet");

    private static async Task<IReadOnlyList<FeedbackAttribution>> ReadAsync(string path)
    {
        using var file = ChecksummedParquet.Open(path);
        var cells = await file.ReadAsync<long>(0);
        var names = await file.ReadTextsAsync(1);
        var numbers = new double[Fields.Length - KeyColumns][];
        for (var i = 0; i < numbers.Length; i++)
        {
            numbers[i] = await file.ReadAsync<double>(i + KeyColumns);
        }

        LoopEffect ReadEffect(int row, int column) =>
            new(numbers[column][row], numbers[column + 1][row], numbers[column + 2][row]);

        return [.. cells.Select((cell, row) =>
            new FeedbackAttribution(cell, names[row], ReadEffect(row, 0), ReadEffect(row, ColumnsPerEffect)))];
    }

    private static double[] GetValues(FeedbackAttribution loop) =>
    [
        loop.Liquidated.WithImpact, loop.Liquidated.WithoutImpact, loop.Liquidated.AddedLowerBound,
        loop.BadDebt.WithImpact, loop.BadDebt.WithoutImpact, loop.BadDebt.AddedLowerBound,
    ];
}
