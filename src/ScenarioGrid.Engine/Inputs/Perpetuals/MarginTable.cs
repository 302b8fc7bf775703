using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Inputs.Perpetuals;

/// <summary>The encoding of a <see cref="LoadedMarginBook"/> as a <see cref="Table"/>.</summary>
/// <remarks>
/// <code>
/// table    = signature, rows, other positions, reconciliation, markets, accounts
/// market   = name, factor, mark price, cap, tiers
/// account  = equity, token collateral (since version 2), positions
/// </code>
/// <para>Each list starts with its length. All numbers are little-endian. The table contains no account names.</para>
/// <para>A book without token collateral is written in version 1, so that its hash stays the same.</para>
/// </remarks>
internal static class MarginTable
{
    /// <summary>The bytes of "SGM1" as an integer.</summary>
    private const int Signature = 0x314D4753;

    /// <summary>The bytes of "SGM2" as an integer.</summary>
    private const int SignatureWithTokens = 0x324D4753;

    private const int MaxCount = 100_000_000;

    /// <summary>Bounds on sizes, prices and equity, under which their products and ratios are finite.</summary>
    private const double MinAmount = 1e-40;

    private const double MaxAmount = 1e50;

    /// <summary>Encodes a book.</summary>
    /// <exception cref="TableException">The table would be too large.</exception>
    public static Table Encode(LoadedMarginBook loaded)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes, Encoding.UTF8);
        var (book, otherPositions, reconciliation) = loaded;
        var hasTokens = book.HasTokenCollateral;
        var signature = hasTokens ? SignatureWithTokens : Signature;
        int[] header = [signature, book.MaxRows, otherPositions, reconciliation.Compared, reconciliation.Agreeing];
        Array.ForEach(header, writer.Write);
        writer.Write(reconciliation.DifferingShare);
        WriteList(writer, book.Markets, market =>
        {
            writer.Write(market.Name);
            writer.Write(market.Factor);
            writer.Write(market.MarkPrice);
            writer.Write(market.OpenInterestCap);
            WriteList(writer, market.Tiers, tier =>
                Array.ForEach([tier.Start, tier.InitialMargin, tier.MaintenanceMargin], writer.Write));
        });
        WriteList(writer, book.Accounts, account =>
        {
            writer.Write(account.Equity);
            if (hasTokens)
            {
                writer.Write(account.TokenCollateral);
            }

            WriteList(writer, account.Positions, position =>
            {
                writer.Write(position.Market);
                writer.Write(position.Size);
                writer.Write(position.EntryPrice);
            });
        });
        return new Table(bytes.ToArray());
    }

    /// <summary>Decodes a table.</summary>
    /// <exception cref="TableException">The table does not contain a valid book.</exception>
    public static LoadedMarginBook Decode(Table table)
    {
        using var reader = new BinaryReader(new MemoryStream(table.Bytes.ToArray()), Encoding.UTF8);
        try
        {
            var signature = reader.ReadInt32();
            Require(signature is Signature or SignatureWithTokens);
            var hasTokens = signature == SignatureWithTokens;
            var rows = ReadInteger(reader, MarginReduction.MinRows, MarginReduction.MaxRows);
            var otherPositions = ReadInteger(reader, 0, MaxCount);
            var compared = ReadInteger(reader, 0, MaxCount);
            var reconciliation = new Reconciliation(compared, ReadInteger(reader, 0, compared), Read(reader, 0, 1));
            var markets = ReadList(reader, minCount: 1, () => ReadMarket(reader));
            var accounts = ReadList(reader, minCount: 1, () => ReadAccount(reader, markets.Length, hasTokens));
            Require(reader.BaseStream.Position == table.Bytes.Length);
            Require(markets.DistinctBy(market => market.Name).Count() == markets.Length);
            Require(Array.TrueForAll(markets, market => market.Tiers.Count > 0) || markets.Length == 1);
            return new(new MarginBook(markets, accounts) { MaxRows = rows }, otherPositions, reconciliation);
        }
        catch (Exception e) when (e is IOException or FormatException)
        {
            throw new TableException(
                $"table {table.Hash} is not a valid book of perpetual positions; name the file instead");
        }
    }

    private static void WriteList<T>(BinaryWriter writer, IReadOnlyList<T> items, Action<T> write)
    {
        writer.Write(items.Count);
        items.ToList().ForEach(write);
    }

    private static MarginMarket ReadMarket(BinaryReader reader)
    {
        double ReadRate() => Read(reader, MarketSetting.MinRate, 1);
        var name = reader.ReadString();
        var factor = reader.ReadString();
        var market = new MarginMarket(name, Read(reader, MinAmount, MaxAmount), factor)
        {
            OpenInterestCap = Read(reader, 0, Quantity.None),
            Tiers = ReadList(reader, 0, () => new MarginTier(Read(reader, 0, MaxAmount), ReadRate(), ReadRate())),
        };
        Require(market.Tiers.Count <= MarketSetting.MaxTiers && market.FindInvalidTier() is null);
        return market;
    }

    private static MarginAccount ReadAccount(BinaryReader reader, int markets, bool hasTokens)
    {
        MarginPosition ReadPosition()
        {
            var market = ReadInteger(reader, 0, markets - 1);
            var size = Read(reader, -MaxAmount, MaxAmount);
            Require(Math.Abs(size) >= MinAmount);
            return new MarginPosition(market, size, Read(reader, MinAmount, MaxAmount));
        }

        var equity = Read(reader, -MaxAmount, MaxAmount);
        var tokens = hasTokens ? Read(reader, 0, MaxAmount) : 0;
        return new MarginAccount("", equity, ReadList(reader, minCount: 1, ReadPosition)) { TokenCollateral = tokens };
    }

    /// <summary>Reads a list. Every item has more than 8 bytes, which bounds the memory that a length claims.</summary>
    private static T[] ReadList<T>(BinaryReader reader, int minCount, Func<T> read)
    {
        var remaining = reader.BaseStream.Length - reader.BaseStream.Position;
        var count = ReadInteger(reader, minCount, (int)(remaining / sizeof(double)));
        return [.. Enumerable.Range(0, count).Select(_ => read())];
    }

    private static int ReadInteger(BinaryReader reader, int min, int max)
    {
        var value = reader.ReadInt32();
        Require(value >= min && value <= max);
        return value;
    }

    private static double Read(BinaryReader reader, double min, double max)
    {
        var value = reader.ReadDouble();
        Require(value >= min && value <= max);
        return value;
    }

    private static void Require(bool condition)
    {
        if (!condition)
        {
            throw new FormatException();
        }
    }
}
