using System.Runtime.CompilerServices;
using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Inputs.Reduction;

/// <summary>The encoding of a <see cref="ReducedBook"/> as a <see cref="Table"/>. Numbers are stored exactly.</summary>
/// <remarks>
/// <code>
/// table    = "SGB4", largest share, top ten share, two errors, assets, modes, rows, row limit, unmerged accounts
/// asset    = name, factor, price, threshold, bonus, and the optional numbers of WriteAsset
/// mode     = name, collateral, borrowable, ltv, threshold, bonus, debt?, debt cap?
/// account  = id, number of merged accounts, their effective number, mode index or -1, holdings
/// holding  = asset index, supplied, borrowed, threshold?, bonus?
/// </code>
/// <para>Integers have 32 bits and other numbers are doubles, both little-endian. A text is its length in bytes,
/// followed by UTF-8. An optional number starts with a byte that is 1 if the number follows, and otherwise 0.
/// A list starts with its length.</para>
/// </remarks>
public static class BookTable
{
    private const int Signature = 0x34424753;

    private const int MaxAssets = 1000;
    private const int MaxModes = 500;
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

    /// <summary>Encodes a book. Its unmerged accounts are left out if they do not fit into a table.</summary>
    /// <exception cref="TableException">The result is larger than <see cref="Table.MaxBytes"/>.</exception>
    public static Table Encode(ReducedBook reduced)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        var book = reduced.Book;
        writer.Write(Signature);
        writer.Write(reduced.LargestShare);
        writer.Write(reduced.TopTenShare);
        writer.Write(reduced.Error.LiquidatableDebt);
        writer.Write(reduced.Error.DebtAboveCollateral);
        WriteList(writer, book.Assets, asset => WriteAsset(writer, asset));
        WriteList(writer, book.Modes, mode => WriteMode(writer, mode));
        List<string?> modes = [.. book.Modes.Select(mode => mode.Name)];
        WriteList(writer, book.Accounts, account => WriteAccount(writer, account, modes));

        var unmerged = book.Unmerged as UnmergedAccounts;
        writer.Write(unmerged?.Rows ?? ReducedBook.MaxRows);
        var lengthOfRows = bytes.Length;
        WriteList(writer, unmerged?.Accounts ?? [], account => WriteAccount(writer, account, modes));
        if (bytes.Length > Table.MaxBytes)
        {
            bytes.SetLength(lengthOfRows);
            writer.Write(0);
        }

        return new Table(bytes.ToArray());
    }

    /// <summary>Decodes a table. Campaigns that share a table object also share the decoded book.</summary>
    /// <exception cref="TableException">The table does not contain a valid book.</exception>
    public static ReducedBook Decode(Table table) => Decoded.GetValue(table, Read);

    private static void WriteList<T>(BinaryWriter writer, IReadOnlyList<T> items, Action<T> writeItem)
    {
        writer.Write(items.Count);
        foreach (var item in items)
        {
            writeItem(item);
        }
    }

    private static void WriteAsset(BinaryWriter writer, BookAsset asset)
    {
        WriteText(writer, asset.Name);
        WriteText(writer, asset.Factor);
        writer.Write(asset.Price);
        writer.Write(asset.Threshold);
        writer.Write(asset.Bonus);
        WriteOptional(writer, asset.LoanToValue);
        WriteOptional(writer, asset.SupplyCap);
        WriteOptional(writer, asset.BorrowCap);
        WriteOptional(writer, asset.Cash);
        WriteOptional(writer, asset.Reallocatable);
        WriteOptional(writer, asset.ProtocolFee);
        WriteOptional(writer, asset.Supplied);
        WriteOptional(writer, asset.Borrowed);
        WriteOptional(writer, asset.IsFrozen ? 1 : null);
        WriteOptional(writer, asset.IsBorrowable is { } isBorrowable ? Convert.ToDouble(isBorrowable) : null);
        WriteOptional(writer, asset.ReserveFactor);
        WriteOptional(writer, asset.DepthAt2Percent);
        WriteOptional(writer, (int?)asset.Oracle?.Type);
        if (asset.Oracle is { } oracle)
        {
            writer.Write(oracle.MinPrice);
        }

        WriteOptional(writer, asset.Rates?.Kink);
        if (asset.Rates is { } rates)
        {
            writer.Write(rates.Base);
            writer.Write(rates.Slope);
            writer.Write(rates.SlopeHigh);
        }
    }

    private static void WriteMode(BinaryWriter writer, BookMode mode)
    {
        WriteText(writer, mode.Name);
        WriteList(writer, mode.Collateral, writer.Write);
        WriteList(writer, mode.Borrowable, writer.Write);
        writer.Write(mode.LoanToValue);
        writer.Write(mode.Threshold);
        writer.Write(mode.Bonus);
        WriteOptional(writer, mode.Debt);
        WriteOptional(writer, mode.DebtCap);
    }

    private static void WriteAccount(BinaryWriter writer, BookAccount account, List<string?> modes)
    {
        WriteText(writer, account.Id);
        writer.Write(account.Count);
        writer.Write(account.EffectiveCount);
        writer.Write(modes.IndexOf(account.Mode));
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

    private static ReducedBook Read(Table table)
    {
        using var bytes = new MemoryStream(table.Bytes.ToArray());
        using var reader = new BinaryReader(bytes);
        try
        {
            Require(reader.ReadInt32() == Signature);
            var largestShare = ReadNumber(reader, max: 1);
            var topTenShare = ReadNumber(reader, max: 1);
            var error = new ReductionError(ReadNumber(reader), ReadNumber(reader));
            var book = ReadBook(reader, table.Bytes.Length / MinAccountBytes);
            Require(bytes.Position == bytes.Length);
            return new ReducedBook(book, largestShare, topTenShare, error);
        }
        catch (Exception e) when (e is EndOfStreamException or FormatException or DecoderFallbackException)
        {
            throw new TableException($"table {table.Hash} is not a valid book of positions; name the files instead");
        }
    }

    private static PositionBook ReadBook(BinaryReader reader, int maxAccounts)
    {
        var assets = ReadList(reader, min: 1, MaxAssets, () => ReadAsset(reader));
        Require(assets.DistinctBy(asset => asset.Name).Count() == assets.Length);
        var modes = ReadList(reader, min: 0, MaxModes, () => ReadMode(reader, assets.Length));
        Require(modes.DistinctBy(mode => mode.Name).Count() == modes.Length);

        BookAccount[] ReadAccounts(int max)
        {
            var accounts = ReadList(reader, min: 0, max, () => ReadAccount(reader, assets.Length, modes));
            Require(accounts.Sum(account => (long)account.Count) <= MaxMergedAccounts);
            return accounts;
        }

        var book = new PositionBook(assets, ReadAccounts(ReducedBook.MaxRows + 1)) { Modes = modes };
        var rows = ReadInteger(reader, ReducedBook.MinRows, ReducedBook.MaxRows);
        var unmerged = ReadAccounts(maxAccounts);
        return unmerged.Length > 0 ? book with { Unmerged = new UnmergedAccounts(unmerged, rows) } : book;
    }

    private static BookMode ReadMode(BinaryReader reader, int assetCount)
    {
        int[] ReadAssets() => ReadList(reader, min: 0, assetCount, () => ReadInteger(reader, min: 0, assetCount - 1));
        double ReadShare() => ReadNumber(reader, max: 1);

        var name = ReadText(reader);
        Require(name.Length > 0 && !name.Any(char.IsControl));
        return new BookMode(name, ReadAssets(), ReadAssets(), ReadShare(), ReadShare(), ReadShare())
        {
            Debt = ReadOptional(reader, MaxAmount),
            DebtCap = ReadOptional(reader, MaxAmount),
        };
    }

    private static RateCurve? ReadRates(BinaryReader reader)
    {
        if (ReadOptional(reader, max: 1) is not { } kink)
        {
            return null;
        }

        Require(kink is > 0 and < 1);
        return new RateCurve(ReadNumber(reader), kink, ReadNumber(reader), ReadNumber(reader));
    }

    private static AssetOracle? ReadOracle(BinaryReader reader)
    {
        if (ReadOptional(reader, max: (int)OracleType.Floor) is not { } type)
        {
            return null;
        }

        Require(double.IsInteger(type));
        return new AssetOracle((OracleType)type, ReadNumber(reader));
    }

    private static BookAsset ReadAsset(BinaryReader reader)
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
            Cash = ReadOptional(reader, MaxAmount),
            Reallocatable = ReadOptional(reader, MaxAmount),
            ProtocolFee = ReadOptional(reader, max: 1),
            Supplied = ReadOptional(reader, MaxAmount),
            Borrowed = ReadOptional(reader, MaxAmount),
            IsFrozen = ReadOptional(reader, max: 1) > 0,
            IsBorrowable = ReadOptional(reader, max: 1) is { } isBorrowable ? isBorrowable > 0 : null,
            ReserveFactor = ReadOptional(reader, max: 1),
            DepthAt2Percent = ReadOptional(reader, MaxAmount),
            Oracle = ReadOracle(reader),
            Rates = ReadRates(reader),
        };
    }

    private static BookAccount ReadAccount(BinaryReader reader, int assetCount, BookMode[] modes)
    {
        var id = ReadText(reader);
        var count = ReadInteger(reader, min: 1, MaxMergedAccounts);
        var effectiveCount = ReadNumber(reader, max: count);
        Require(effectiveCount >= 1);
        var mode = modes.ElementAtOrDefault(ReadInteger(reader, min: -1, modes.Length - 1));
        var holdings = ReadList(reader, min: 0, MaxHoldingsPerAsset * assetCount, () => new Holding(
            ReadInteger(reader, min: 0, assetCount - 1), ReadNumber(reader), ReadNumber(reader),
            ReadOptional(reader, max: 1), ReadOptional(reader, max: 1)));
        Require(holdings.Zip(holdings.Skip(1)).All(pair => pair.First.Asset <= pair.Second.Asset));
        return new BookAccount(id, holdings, count) { EffectiveCount = effectiveCount, Mode = mode?.Name };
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
