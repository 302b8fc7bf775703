using System.Numerics;
using ScenarioGrid.Import.Chains;

namespace ScenarioGrid.Import.Lenders;

/// <summary>An e-mode category of Aave v3, whose terms replace those of its assets.</summary>
/// <param name="Id">The category's number.</param>
/// <param name="Threshold">The liquidation threshold.</param>
/// <param name="Bonus">The liquidation bonus.</param>
/// <param name="CollateralBitmap">The category's collateral, or null before version 3.2.</param>
/// <param name="PriceSource">The asset whose price replaces that of all members, or zero for none.</param>
internal sealed record AaveCategory(
    int Id, double Threshold, double Bonus, BigInteger? CollateralBitmap, Address PriceSource)
{
    private const int MaxBasisPoints = 10_000;

    /// <summary>Reads the categories that the accounts use.</summary>
    public static async Task<Dictionary<int, AaveCategory>> ReadAsync(
        ChainReader chain, Address pool, IEnumerable<AaveAccount> accounts)
    {
        var ids = accounts.Select(account => account.Category).Where(id => id > 0).Distinct().Order().ToArray();
        var results = await chain.CallForEachAsync(ids, id =>
            [new(pool, "getEModeCategoryData(uint8)", id), new(pool, "getEModeCategoryCollateralBitmap(uint8)", id)]);
        return ids.Zip(results, (id, result) => Decode(id, result[0], result[1])).ToDictionary(category => category.Id);
    }

    /// <summary>Returns true if the category's terms apply to collateral in a reserve.</summary>
    /// <remarks>Before version 3.2, an asset counts as collateral only if it also has a threshold of its own.</remarks>
    public bool Covers(AaveReserve reserve) => CollateralBitmap is { } bitmap
        ? !(bitmap >> reserve.Id).IsEven
        : reserve.LegacyCategory == Id && reserve.Threshold > 0;

    private static AaveCategory Decode(int id, CallResult data, CallResult bitmap)
    {
        // The struct has the fields ltv, liquidationThreshold, liquidationBonus, priceSource and label.
        var start = data.GetTarget(0);
        var threshold = data.GetInteger(start + 1, 0, MaxBasisPoints) / AaveReserve.BasisPoints;
        var bonus = AaveReserve.ToBonus(data.GetInteger(start + 2, 0, 2 * MaxBasisPoints));
        return bitmap.Succeeded
            ? new AaveCategory(id, threshold, bonus, bitmap.GetUnsigned(0, AaveReserve.MaxCount), PriceSource: default)
            : new AaveCategory(id, threshold, bonus, CollateralBitmap: null, data.GetAddress(start + 3));
    }
}
