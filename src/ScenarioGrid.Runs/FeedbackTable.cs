using Parquet.Schema;
using ScenarioGrid.Analysis.Attribution;

namespace ScenarioGrid.Runs;

/// <summary>The effects of the liquidation feedback loop in a run, as a table for queries.</summary>
public static class FeedbackTable
{
    /// <summary>The number of columns before the amounts: the cell and the instance.</summary>
    private const int KeyColumns = 2;

    private static readonly DataField[] Fields =
    [
        new DataField<long>("cell"), new DataField<string>("instance"),
        .. new[] { "liquidated", "badDebt" }.SelectMany(m => new[] { m, m + "WithoutImpact", m + "Added_ciLo" })
            .Select(NumberColumn.Create),
    ];

    /// <summary>Writes one row for each cell and instance.</summary>
    public static Task WriteAsync(Stream to, IReadOnlyList<FeedbackAttribution> loops) =>
        ChecksummedParquet.WriteAsync(to, Fields, async group =>
        {
            await group.WriteAsync<long>(Fields[0], loops.Select(l => l.Cell).ToArray());
            await group.WriteAsync(Fields[1], [.. loops.Select(l => l.Instance)]);
            for (var i = KeyColumns; i < Fields.Length; i++)
            {
                await NumberColumn.WriteAsync(group, Fields[i], loops.Select(l => GetValues(l)[i - KeyColumns]));
            }
        });

    private static double[] GetValues(FeedbackAttribution loop) =>
    [
        loop.Liquidated.WithImpact, loop.Liquidated.WithoutImpact, loop.Liquidated.AddedLowerBound,
        loop.BadDebt.WithImpact, loop.BadDebt.WithoutImpact, loop.BadDebt.AddedLowerBound,
    ];
}
