using System.Numerics;
using System.Text.RegularExpressions;
using ScenarioGrid.Import.Chains;

namespace ScenarioGrid.Import.Lenders;

/// <summary>An e-mode category of Aave v3, whose terms replace those of its assets.</summary>
/// <remarks>
/// <para>
/// Before version 3.2, each reserve names its only category. Later categories list their assets in bitmaps. From
/// version 3.6, a category also ignores a reserve's own LTV of 0 and its switch for borrowing.
/// </para>
/// <para>Source: GenericLogic.sol and ValidationLogic.sol (validateBorrow, getUserReserveLtv).</para>
/// </remarks>
internal sealed partial class AaveCategory
{
    private const int MaxBasisPoints = 10_000;
    private const int MaxNameLength = 28;

    private readonly BigInteger? _collateral;
    private readonly BigInteger? _borrowable;
    private readonly BigInteger? _ltvZero;

    private AaveCategory(int id, CallResult data, CallResult[] bitmaps)
    {
        if (bitmaps[0].Succeeded)
        {
            _collateral = bitmaps[0].GetUnsigned(0, AaveReserve.MaxCount);

            // Without a list, all bits are set, so that open credit is not understated.
            _borrowable = bitmaps[1].Succeeded ? bitmaps[1].GetUnsigned(0, AaveReserve.MaxCount) : BigInteger.MinusOne;
            _ltvZero = bitmaps[2].Succeeded ? bitmaps[2].GetUnsigned(0, AaveReserve.MaxCount) : null;
        }

        // The struct has the fields ltv, liquidationThreshold, liquidationBonus, priceSource and label.
        var start = data.GetTarget(0);
        var threshold = GetThreshold(data);
        Id = id;
        LoanToValue = data.GetInteger(start, 0, threshold) / AaveReserve.BasisPoints;
        Threshold = threshold / AaveReserve.BasisPoints;
        Bonus = AaveReserve.ToBonus(data.GetInteger(start + 2, 0, 2 * MaxBasisPoints));
        PriceSource = _collateral is null ? data.GetAddress(start + 3) : default;

        var label = data.GetText(data.GetTarget(start + 4, start));
        var name = Separators().Replace($"e{id} {label.ToLowerInvariant()}", "-");
        Name = name[..Math.Min(name.Length, MaxNameLength)].TrimEnd('-');
    }

    public int Id { get; }

    /// <summary>The name in a book, such as "e1-eth-correlated". The number makes it unique.</summary>
    public string Name { get; }

    public double LoanToValue { get; }

    public double Threshold { get; }

    public double Bonus { get; }

    /// <summary>The asset whose price replaces that of all members, or zero for none.</summary>
    public Address PriceSource { get; }

    /// <summary>Reads all categories. The pool has no list of them, and their numbers may have gaps.</summary>
    public static async Task<AaveCategory[]> ReadAsync(ChainReader chain, Address pool)
    {
        var ids = Enumerable.Range(1, byte.MaxValue).ToArray();
        var data = await chain.CallAsync(ids.Select(id => new ContractCall(pool, "getEModeCategoryData(uint8)", id)));
        CallResult.RequireAllOrNone(data, "categories");
        var defined = Array.FindAll(ids, id => data[id - 1].Succeeded && GetThreshold(data[id - 1]) > 0);
        var bitmaps = await chain.CallForEachAsync(defined, id =>
        [
            new(pool, "getEModeCategoryCollateralBitmap(uint8)", id),
            new(pool, "getEModeCategoryBorrowableBitmap(uint8)", id),
            new(pool, "getEModeCategoryLtvzeroBitmap(uint8)", id),
        ]);
        foreach (var function in bitmaps.SelectMany(results => results.Index()).GroupBy(call => call.Index))
        {
            CallResult.RequireAllOrNone(function.Select(call => call.Item), "categories");
        }

        return [.. defined.Zip(bitmaps, (id, results) => new AaveCategory(id, data[id - 1], results))];
    }

    /// <summary>Returns true if the category's threshold and bonus apply to collateral in a reserve.</summary>
    /// <remarks>Before version 3.2, an asset counts as collateral only if it also has a threshold of its own.</remarks>
    public bool Covers(AaveReserve reserve) =>
        Contains(_collateral, reserve) ?? (reserve.LegacyCategory == Id && reserve.Threshold > 0);

    /// <summary>Returns true if a reserve that the category covers backs no new loans in it.</summary>
    public bool HasZeroLtv(AaveReserve reserve) => Contains(_ltvZero, reserve) ?? reserve.LoanToValue == 0;

    /// <summary>Returns true if accounts in the category may borrow from a reserve.</summary>
    public bool Lends(AaveReserve reserve) => (_ltvZero is not null || reserve.IsBorrowable)
        && (Contains(_borrowable, reserve) ?? reserve.LegacyCategory == Id);

    private static bool? Contains(BigInteger? bitmap, AaveReserve reserve) => !(bitmap >> reserve.Id)?.IsEven;

    private static long GetThreshold(CallResult data) => data.GetInteger(data.GetTarget(0) + 1, 0, MaxBasisPoints);

    [GeneratedRegex("[^a-z0-9]+")]
    private static partial Regex Separators();
}
