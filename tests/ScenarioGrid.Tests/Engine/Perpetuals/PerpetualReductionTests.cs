using ScenarioGrid.Engine.MarketData;
using ScenarioGrid.Engine.Perpetuals;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Tests.Engine.Perpetuals;

public class PerpetualReductionTests
{
    private static readonly LoadedPerpetualBook Full = Generate(positions: 20_000);
    private static readonly LoadedPerpetualBook Reduced = PerpetualReduction.Reduce(Full, rows: 128);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Each_side_keeps_its_size_entry_value_collateral_and_count(bool isLong)
    {
        Func<PerpetualPosition, double>[] totals =
            [row => row.Size, row => row.Size * row.EntryPrice, row => row.Collateral, row => row.Count];

        foreach (var total in totals)
        {
            double Sum(LoadedPerpetualBook book) => book.Book.Positions.Where(row => row.Size > 0 == isLong).Sum(total);
            Assert.Equal(1, Sum(Reduced) / Sum(Full), 1e-9);
        }
    }

    [Fact]
    public void The_largest_positions_keep_half_of_the_rows()
    {
        Assert.Equal(128, Reduced.Book.Positions.Count);
        Assert.Equal(
            Full.Book.Positions.OrderByDescending(row => Math.Abs(row.Size)).Take(64), Reduced.Book.Positions.Take(64));
    }

    [Fact]
    public void The_reported_errors_are_within_the_targets_and_match_a_direct_computation()
    {
        static double Liquidatable(LoadedPerpetualBook loaded, double price) =>
            loaded.Book.Positions.Where(row => row.GetMarginRatio(price) < 0.03).Sum(row => row.GetValue(price));
        var prices = Enumerable.Range(0, 201).Select(step => 1000.0 + 10 * step).ToList();
        var expected = prices.Sum(price => Math.Abs(Liquidatable(Reduced, price) - Liquidatable(Full, price)))
            / prices.Sum(price => Liquidatable(Full, price));

        Assert.Equal(expected, Reduced.LiquidatableError, 1e-6);
        Assert.InRange(Reduced.LiquidatableError, 1e-6, 0.02);
        Assert.InRange(Reduced.DeficitError, 1e-9, 0.015);
    }

    [Fact]
    public void The_table_does_not_depend_on_the_order_of_the_file()
    {
        var reversed = Full with { Book = Full.Book with { Positions = [.. Full.Book.Positions.Reverse()] } };

        var table = PerpetualTable.Encode(PerpetualReduction.Reduce(reversed, rows: 128));

        Assert.Equal(PerpetualTable.Encode(Reduced).Hash, table.Hash);
        Assert.Equal(Reduced.Book.Positions, PerpetualTable.Decode(table).Book.Positions);
    }

    [Fact]
    public void A_truncated_table_or_one_with_an_invalid_number_is_rejected()
    {
        var bytes = PerpetualTable.Encode(PerpetualReduction.Reduce(Generate(positions: 2), rows: 8)).Bytes;

        for (var offset = 0; offset < bytes.Length; offset += sizeof(double))
        {
            var changed = bytes.ToArray();
            BitConverter.GetBytes(double.NaN).CopyTo(changed, offset);
            Assert.Throws<TableException>(() => PerpetualTable.Decode(new Table(changed)));
            Assert.Throws<TableException>(() => PerpetualTable.Decode(new Table(bytes[..(offset + 1)])));
        }
    }

    /// <summary>Generates Pareto-distributed sizes, with leverage from 0.3 to 30 and a mark price of 2000.</summary>
    private static LoadedPerpetualBook Generate(int positions)
    {
        var random = new Random(1);
        var rows = new PerpetualPosition[positions];
        for (var row = 0; row < positions; row++)
        {
            var size = (random.Next(2) == 0 ? 1 : -1) * Math.Pow(1 - random.NextDouble(), -0.9);
            var entryPrice = 1800 + 400 * random.NextDouble();
            var equity = Math.Abs(size) * 2000 / (0.3 * Math.Pow(100, random.NextDouble()));
            rows[row] = new PerpetualPosition(size, entryPrice, equity - size * (2000 - entryPrice));
        }

        return new LoadedPerpetualBook(new PerpetualBook(2000, rows), OtherPositions: 0, SharedMarginShare: 0);
    }
}
