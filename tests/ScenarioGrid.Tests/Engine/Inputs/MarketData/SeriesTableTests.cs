using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Kernel.MarketData;

namespace ScenarioGrid.Tests.Engine.Inputs.MarketData;

public class SeriesTableTests
{
    private static readonly Gen<PriceSeries> Series = Gen.Select(
        Gen.Int[1, 86_400], Gen.Select(Gen.Double[-1, 1], Gen.Double[0, 1], Gen.Double[0, 1]).Array[1, 60], Gen.Bool)
        .Select((seconds, bars, hasRange) => new PriceSeries(seconds, [.. bars.Select(b => b.Item1)],
            hasRange ? [.. bars.Select(b => Math.Max(0, b.Item1) + b.Item2)] : null,
            hasRange ? [.. bars.Select(b => Math.Min(0, b.Item1) - b.Item3)] : null));

    [Fact]
    public void A_series_survives_encoding_to_a_millionth() => Series.Sample(series =>
    {
        var table = new SeriesTable(series, 1_700_000_000).Encode();
        var decoded = SeriesTable.Decode(table);
        var read = decoded.Series;
        Assert.Equal(1_700_000_000, decoded.Start);
        Assert.Equal((series.BarSeconds, series.Count, series.HasRange), (read.BarSeconds, read.Count, read.HasRange));
        for (var bar = 0; bar < series.Count; bar++)
        {
            Assert.Equal(series[bar].Return, read[bar].Return, 0.6e-6);
            Assert.Equal(series[bar].High, read[bar].High, 1.1e-6);
            Assert.Equal(series[bar].Low, read[bar].Low, 1.1e-6);
        }

        Assert.Equal(table.Hash, decoded.Encode().Hash);
    });

    [Fact]
    public void Rounding_errors_do_not_accumulate()
    {
        // Each return is 0.3 units, so rounding them one by one would lose all of them.
        var slowRise = new PriceSeries(3600, [.. Enumerable.Repeat(1.5e-7, 100_000)], null, null);
        var read = SeriesTable.Decode(new SeriesTable(slowRise, null).Encode()).Series;
        Assert.Equal(0.015, Enumerable.Range(0, read.Count).Sum(bar => read[bar].Return), 0.5e-6);
    }

    [Fact]
    public void The_encoding_is_fixed()
    {
        var series = new PriceSeries(60, [1e-6, -1e-4], [2e-6, 0], [0, -1e-4]);
        // Signature and flags, bar length, start time, number of bars, first bar, second bar.
        Assert.Equal("5347533101" + "0000000000004E40" + "0000000000000000" + "02000000" + "040200" + "8F030000",
            Convert.ToHexString(new SeriesTable(series, null).Encode().Bytes.Span));
    }

    [Fact]
    public void A_corrupted_table_decodes_or_fails_with_a_table_error() =>
        Gen.Select(Series, Gen.Int[0, 1000], Gen.Byte, Gen.Int[0, 5]).Sample((series, position, value, cut) =>
        {
            var bytes = new SeriesTable(series, null).Encode().Bytes.ToArray()[..^cut];
            bytes[position % bytes.Length] = value;
            Assert.True(Record.Exception(() => SeriesTable.Decode(new Table(bytes))) is null or TableException);
        });

    [Fact]
    public void Tables_are_bounded_alone_and_together()
    {
        var bytes = new byte[Table.MaxBytes + 1];
        Assert.Throws<TableException>(() => new Table(bytes));
        var tables = Enumerable.Range(0, 3).Select(i => new Table(bytes.AsMemory(0, Table.MaxBytes - i))).ToArray();
        Assert.Equal(2, new TableSet([tables[0], tables[0], tables[1]]).All.Count);
        Assert.Throws<TableException>(() => new TableSet(tables));
    }
}
