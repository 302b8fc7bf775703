using System.Runtime.CompilerServices;
using System.Text;
using ScenarioGrid.Engine.MarketData;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Reduction;

/// <summary>The encoding of a <see cref="ReducedBook"/> as a <see cref="Table"/>. Numbers are stored exactly.</summary>
/// <remarks>
/// <code>
/// table    = "SGB1" or "SGB2", largest share, top ten share, two errors, count, assets, count, accounts
/// asset    = name, factor, price, threshold, bonus, ltv?, supply cap?, borrow cap?, and in SGB2 cash?, protocol fee?
/// account  = id, number of merged accounts, their effective number, count, holdings
/// holding  = asset index, supplied, borrowed, threshold?, bonus?
/// </code>
/// <para>Integers have 32 bits and other numbers are doubles, both little-endian. A text is its length in bytes,
/// followed by UTF-8. An optional number starts with a byte that is 1 if the number follows, and otherwise 0.</para>
/// </remarks>
public static class BookTable
{
    private const int Signature = 0x31424753;

    /// <summary>The signature of a book in which an asset has cash or a protocol fee.</summary>
    private const int ExtendedSignature = 0x32424753;

    private const int MaxAssets = 1000;
    private const int MaxTextBytes = 1024;
    private const int MinAccountBytes = 20;
    private const int MaxMergedAccounts = 100_000_000;

    /// <summary>One holding for each combination of its own or the asset's threshold and bonus.</summary>
    /// <remarks>An own threshold of 0 is a third case, because such a deposit is not collateral.</remarks>
    private const int MaxHoldingsPerAsset = 6;

    /// <summary>A bound on amounts and prices, under which their products and sums are finite.</summary>
    private const double MaxAmount = 1e60;

    private static readonly UTF8Encoding StrictUtf8 = new(false, throwOnInvalidBytes: true);
    private static readonly ConditionalWeakTable<Table, ReducedBook> Decoded = [];

    /// <summary>Encodes a book.</summary>
    /// <exception cref="TableException">The result is larger than <see cref="Table.MaxBytes"/>.</exception>
    public static Table Encode(ReducedBook reduced)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        var isExtended = reduced.Book.Assets.Any(asset => asset.Cash is not null || asset.ProtocolFee is not null);
        writer.Write(isExtended ? ExtendedSignature : Signature);
        writer.Write(reduced.LargestShare);
        writer.Write(reduced.TopTenShare);
        writer.Write(reduced.Error.LiquidatableDebt);
        writer.Write(reduced.Error.DebtAboveCollateral);
        writer.Write(reduced.Book.Assets.Count);
        foreach (var asset in reduced.Book.Assets)
        {
            WriteAsset(writer, asset, isExtended);
        }

        writer.Write(reduced.Book.Accounts.Count);
        foreach (var account in reduced.Book.Accounts)
        {
            WriteAccount(writer, account);
        }

        return new Table(bytes.ToArray());
    }

    /// <summary>Decodes a table. Campaigns that share a table object also share the decoded book.</summary>
    /// <exception cref="TableException">The table does not contain a valid book.</exception>
    public static ReducedBook Decode(Table table) => Decoded.GetValue(table, key => Read(key, ReducedBook.MaxRows));

    /// <summary>Decodes a table that may have more rows than can be simulated.</summary>
    /// <exception cref="TableException">The table does not contain a valid book.</exception>
    public static PositionBook DecodeFull(Table table) => Read(table, table.Bytes.Length / MinAccountBytes).Book;

    private static void WriteAsset(BinaryWriter writer, BookAsset asset, bool isExtended)
    {
        WriteText(writer, asset.Name);
        WriteText(writer, asset.Factor);
        writer.Write(asset.Price);
        writer.Write(asset.Threshold);
        writer.Write(asset.Bonus);
        WriteOptional(writer, asset.LoanToValue);
        WriteOptional(writer, asset.SupplyCap);
        WriteOptional(writer, asset.BorrowCap);
        if (isExtended)
        {
            WriteOptional(writer, asset.Cash);
            WriteOptional(writer, asset.ProtocolFee);
        }
    }

    private static void WriteAccount(BinaryWriter writer, BookAccount account)
    {
        WriteText(writer, account.Id);
        writer.Write(account.Count);
        writer.Write(account.EffectiveCount);
        writer.Write(account.Holdings.Count);
        foreach (var holding in account.Holdings)
        {
            writer.Write(holding.Asset);
            writer.Write(holding.Supplied);
            writer.Write(holding.Borrowed);
            WriteOptional(writer, holding.Threshold);
            WriteOptional(writer, holding.Bonus);
        }
    }

    private static void WriteText(BinaryWriter writer, string text)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        writer.Write(bytes.Length);
        writer.Write(bytes);
    }

    private static void WriteOptional(BinaryWriter writer, double? value)
    {
        writer.Write(value.HasValue);
        if (value is { } number)
        {
            writer.Write(number);
        }
    }

    private static ReducedBook Read(Table table, int maxRows)
    {
        using var bytes = new MemoryStream(table.Bytes.ToArray());
        using var reader = new BinaryReader(bytes);
        try
        {
            var signature = reader.ReadInt32();
            Require(signature is Signature or ExtendedSignature);
            var largestShare = ReadNumber(reader, max: 1);
            var topTenShare = ReadNumber(reader, max: 1);
            var error = new ReductionError(ReadNumber(reader), ReadNumber(reader));
            var assets = ReadList(reader, min: 1, MaxAssets, () => ReadAsset(reader, signature == ExtendedSignature));
            Require(assets.DistinctBy(asset => asset.Name).Count() == assets.Length);
            var accounts = ReadList(reader, min: 1, maxRows + 1, () => ReadAccount(reader, assets.Length));
            Require(accounts.Sum(account => (long)account.Count) <= MaxMergedAccounts);
            Require(bytes.Position == bytes.Length);
            return new ReducedBook(new PositionBook(assets, accounts), largestShare, topTenShare, error);
        }
        catch (Exception e) when (e is EndOfStreamException or FormatException or DecoderFallbackException)
        {
            throw new TableException($"table {table.Hash} is not a valid book of positions; name the files instead");
        }
    }

    private static BookAsset ReadAsset(BinaryReader reader, bool isExtended)
    {
        var name = ReadText(reader);
        var factor = ReadText(reader);
        var price = ReadNumber(reader);
        Require(name.Length > 0 && factor.Length > 0 && price > 0 && !(name + factor).Any(char.IsControl));
        return new BookAsset(name, price, ReadNumber(reader, max: 1), ReadNumber(reader, max: 1), factor)
        {
            LoanToValue = ReadOptional(reader, max: 1),
            SupplyCap = ReadOptional(reader, MaxAmount),
            BorrowCap = ReadOptional(reader, MaxAmount),
            Cash = isExtended ? ReadOptional(reader, MaxAmount) : null,
            ProtocolFee = isExtended ? ReadOptional(reader, max: 1) : null,
        };
    }

    private static BookAccount ReadAccount(BinaryReader reader, int assetCount)
    {
        var id = ReadText(reader);
        var count = ReadInteger(reader, min: 1, MaxMergedAccounts);
        var effectiveCount = ReadNumber(reader, max: count);
        Require(effectiveCount >= 1);
        var holdings = ReadList(reader, min: 0, MaxHoldingsPerAsset * assetCount, () => new Holding(
            ReadInteger(reader, min: 0, assetCount - 1), ReadNumber(reader), ReadNumber(reader),
            ReadOptional(reader, max: 1), ReadOptional(reader, max: 1)));
        Require(holdings.Zip(holdings.Skip(1)).All(pair => pair.First.Asset <= pair.Second.Asset));
        return new BookAccount(id, holdings, count) { EffectiveCount = effectiveCount };
    }

    private static T[] ReadList<T>(BinaryReader reader, int min, int max, Func<T> readItem) =>
        [.. Enumerable.Range(0, ReadInteger(reader, min, max)).Select(_ => readItem())];

    private static string ReadText(BinaryReader reader)
    {
        var bytes = new byte[ReadInteger(reader, min: 0, MaxTextBytes)];
        reader.ReadExactly(bytes);
        return StrictUtf8.GetString(bytes);
    }

    private static int ReadInteger(BinaryReader reader, int min, int max)
    {
        var value = reader.ReadInt32();
        Require(value >= min && value <= max);
        return value;
    }

    private static double ReadNumber(BinaryReader reader, double max = MaxAmount)
    {
        var value = reader.ReadDouble();
        Require(value >= 0 && value <= max);
        return value;
    }

    private static double? ReadOptional(BinaryReader reader, double max)
    {
        var marker = reader.ReadByte();
        Require(marker <= 1);
        return marker == 1 ? ReadNumber(reader, max) : null;
    }

    private static void Require(bool condition)
    {
        if (!condition)
        {
            throw new FormatException();
        }
    }
}
