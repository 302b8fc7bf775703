using System.Buffers.Binary;
using ScenarioGrid.Engine.MarketData;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Perpetuals;

/// <summary>The encoding of a <see cref="LoadedPerpetualBook"/> as a <see cref="Table"/> of doubles.</summary>
/// <remarks>
/// <code>
/// table = signature, mark price, other positions, shared margin share, two errors, rows
/// row   = size, entry price, collateral, number of merged positions
/// </code>
/// <para>All numbers are little-endian. The table contains no account names.</para>
/// </remarks>
internal static class PerpetualTable
{
    /// <summary>The bytes of "SGP1" as an integer.</summary>
    private const double Signature = 0x31504753;

    private const int HeaderLength = 6;
    private const int RowLength = 4;
    private const int MaxCount = 100_000_000;

    /// <summary>Bounds on sizes, prices and collateral, under which their products and ratios are finite.</summary>
    private const double MinAmount = 1e-40;

    private const double MaxAmount = 1e50;

    /// <summary>Encodes a book.</summary>
    public static Table Encode(LoadedPerpetualBook loaded)
    {
        double[] numbers =
        [
            Signature, loaded.Book.MarkPrice, loaded.OtherPositions, loaded.SharedMarginShare,
            loaded.LiquidatableError, loaded.DeficitError,
            .. loaded.Book.Positions.SelectMany(row => new[] { row.Size, row.EntryPrice, row.Collateral, row.Count }),
        ];
        var bytes = new byte[numbers.Length * sizeof(double)];
        for (var index = 0; index < numbers.Length; index++)
        {
            BinaryPrimitives.WriteDoubleLittleEndian(bytes.AsSpan(index * sizeof(double)), numbers[index]);
        }

        return new Table(bytes);
    }

    /// <summary>Decodes a table.</summary>
    /// <exception cref="TableException">The table does not contain a valid book.</exception>
    public static LoadedPerpetualBook Decode(Table table)
    {
        var (rows, rest) = Math.DivRem(table.Bytes.Length - HeaderLength * sizeof(double), RowLength * sizeof(double));
        Require(rest == 0 && rows is >= 1 and <= PerpetualReduction.MaxRows);
        var offset = 0;
        Read(Signature, Signature);
        var markPrice = Read(MinAmount, MaxAmount);
        var otherPositions = (int)Read(0, MaxCount);
        var sharedMarginShare = Read(0, 1);
        var liquidatableError = Read(0, MaxAmount);
        var deficitError = Read(0, MaxAmount);
        var positions = new PerpetualPosition[rows];
        for (var row = 0; row < rows; row++)
        {
            positions[row] = new PerpetualPosition(
                Read(-MaxAmount, MaxAmount), Read(MinAmount, MaxAmount), Read(-MaxAmount, MaxAmount),
                (int)Read(1, MaxCount));
            Require(Math.Abs(positions[row].Size) >= MinAmount);
        }

        return new LoadedPerpetualBook(new PerpetualBook(markPrice, positions), otherPositions, sharedMarginShare)
        {
            LiquidatableError = liquidatableError,
            DeficitError = deficitError,
        };

        double Read(double min, double max)
        {
            var value = BinaryPrimitives.ReadDoubleLittleEndian(table.Bytes.Span[offset..]);
            offset += sizeof(double);
            Require(value >= min && value <= max);
            return value;
        }

        void Require(bool condition)
        {
            if (!condition)
            {
                throw new TableException(
                    $"table {table.Hash} is not a valid book of perpetual positions; name the file instead");
            }
        }
    }
}
