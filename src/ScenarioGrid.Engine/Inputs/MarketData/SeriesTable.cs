using System.Runtime.CompilerServices;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.MarketData;

namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>A price series with its start time, and its encoding as a <see cref="Table"/>.</summary>
/// <remarks>
/// <para>
/// The header is the signature "SGS1", a byte of flags, the bar length (double), the start time (double) and the number
/// of bars (int32). Each bar follows as variable-length integers, in units of 5e-7 of the log price. The first is the
/// log-return in zigzag encoding, as in Protocol Buffers. With highs and lows, two more follow:
/// </para>
/// <code>
/// above = high - max(0, logReturn)
/// below = min(0, logReturn) - low
/// </code>
/// <para>Log prices are rounded and returns are their differences, so rounding errors do not accumulate: no price is
/// off by more than 2.5e-7 of itself. The bytes are not compressed, because the hash must not depend on the version of
/// a compression library. A year of minute bars takes about 3 MB.</para>
/// </remarks>
/// <param name="Series">The bars.</param>
/// <param name="Start">The time of the first bar in Unix seconds, or null if the series is not joined with others.
/// </param>
public sealed record SeriesTable(PriceSeries Series, double? Start)
{
    /// <summary>The maximum number of bars in a series: seven years of minutes.</summary>
    public const int MaxBars = 4_000_000;

    /// <summary>The minimum length of a bar in seconds.</summary>
    public const double MinBarSeconds = 1;

    /// <summary>The maximum length of a bar in seconds.</summary>
    public const double MaxBarSeconds = Tick.SecondsPerYear;

    private const double Unit = 5e-7;
    private const int Signature = 0x31534753;
    private const int HasRangeFlag = 1;
    private const int HasStartFlag = 2;

    /// <summary>More than the log ratio of any two positive doubles, in units.</summary>
    private const long MaxUnits = 1L << 33;

    private static readonly ConditionalWeakTable<Table, SeriesTable> Decoded = [];

    /// <summary>Encodes the series.</summary>
    /// <exception cref="TableException">The result is larger than <see cref="Table.MaxBytes"/>.</exception>
    public Table Encode()
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        writer.Write(Signature);
        writer.Write((byte)((Series.HasRange ? HasRangeFlag : 0) | (Start is null ? 0 : HasStartFlag)));
        writer.Write(Series.BarSeconds);
        writer.Write(Start ?? 0);
        writer.Write(Series.Count);

        var logPrice = 0.0;
        var previousClose = 0L;
        for (var bar = 0; bar < Series.Count; bar++)
        {
            var (logReturn, high, low) = Series[bar];
            var change = ToUnits(logPrice + logReturn) - previousClose;
            writer.Write7BitEncodedInt64((change << 1) ^ (change >> 63));
            if (Series.HasRange)
            {
                var above = ToUnits(logPrice + high) - previousClose - Math.Max(0, change);
                var below = Math.Min(0, change) - (ToUnits(logPrice + low) - previousClose);
                writer.Write7BitEncodedInt64(Math.Max(0, above));
                writer.Write7BitEncodedInt64(Math.Max(0, below));
            }

            logPrice += logReturn;
            previousClose += change;
        }

        return new Table(bytes.ToArray());
    }

    /// <summary>Decodes a table. Campaigns that share a table object also share the decoded bars.</summary>
    /// <exception cref="TableException">The table does not contain a valid price series.</exception>
    public static SeriesTable Decode(Table table) => Decoded.GetValue(table, Read);

    private static SeriesTable Read(Table table)
    {
        using var bytes = new MemoryStream(table.Bytes.ToArray());
        using var reader = new BinaryReader(bytes);
        try
        {
            Require(reader.ReadInt32() == Signature);
            var flags = reader.ReadByte();
            var barSeconds = reader.ReadDouble();
            var start = reader.ReadDouble();
            var count = reader.ReadInt32();
            Require(flags <= (HasRangeFlag | HasStartFlag) && double.IsFinite(start));
            Require(barSeconds is >= MinBarSeconds and <= MaxBarSeconds);
            Require(count is > 0 and <= MaxBars && count <= bytes.Length);

            var series = ReadBars(reader, barSeconds, count, hasRange: (flags & HasRangeFlag) != 0);
            Require(bytes.Position == bytes.Length);
            return new SeriesTable(series, (flags & HasStartFlag) != 0 ? start : null);
        }
        catch (Exception e) when (e is EndOfStreamException or FormatException)
        {
            throw new TableException($"table {table.Hash} is not a price series; name the price file instead");
        }
    }

    private static PriceSeries ReadBars(BinaryReader reader, double barSeconds, int count, bool hasRange)
    {
        var returns = new double[count];
        var highs = hasRange ? new double[count] : null;
        var lows = hasRange ? new double[count] : null;
        for (var bar = 0; bar < count; bar++)
        {
            var zigzag = ReadUnits(reader);
            var change = (zigzag >> 1) ^ -(zigzag & 1);
            returns[bar] = change * Unit;
            if (hasRange)
            {
                highs![bar] = (Math.Max(0, change) + ReadUnits(reader)) * Unit;
                lows![bar] = (Math.Min(0, change) - ReadUnits(reader)) * Unit;
            }
        }

        return new PriceSeries(barSeconds, returns, highs, lows);
    }

    private static long ReadUnits(BinaryReader reader)
    {
        var units = reader.Read7BitEncodedInt64();
        Require(units is >= 0 and <= MaxUnits);
        return units;
    }

    private static long ToUnits(double logPrice) => (long)Math.Round(logPrice / Unit, MidpointRounding.ToEven);

    private static void Require(bool condition)
    {
        if (!condition)
        {
            throw new FormatException();
        }
    }
}
