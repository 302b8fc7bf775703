using System.Numerics;
using ScenarioGrid.Import.Chains;

namespace ScenarioGrid.Import.Lenders;

/// <summary>The balances of an Aave account in one reserve, in base units.</summary>
/// <param name="Reserve">The reserve.</param>
/// <param name="ScaledCollateral">The scaled deposit, or 0 if the account does not use it as collateral.</param>
/// <param name="ScaledDebt">The scaled debt at the variable rate.</param>
/// <param name="StableDebt">The debt at a stable rate, including interest.</param>
internal sealed record AaveBalance(
    AaveReserve Reserve, BigInteger ScaledCollateral, BigInteger ScaledDebt, BigInteger StableDebt);

/// <summary>A borrower of an Aave v3 pool.</summary>
/// <param name="Address">The account.</param>
/// <param name="Balances">The balances, in the order of the reserves.</param>
/// <param name="Category">The e-mode category, or 0.</param>
/// <param name="Totals">The pool's own valuation, from <c>getUserAccountData</c>.</param>
internal sealed record AaveAccount(Address Address, AaveBalance[] Balances, int Category, CallResult Totals)
{
    /// <summary>Reads those of the candidates that have debt.</summary>
    public static async Task<AaveAccount[]> ReadAsync(
        ChainReader chain, Address pool, AaveReserve[] reserves, Address[] candidates)
    {
        var bitmaps = await chain.CallAsync(
            candidates.Select(user => new ContractCall(pool, "getUserConfiguration(address)", user)), "accounts");
        var users = candidates.Zip(bitmaps, (user, bitmap) => new UserConfiguration(user, bitmap.GetUnsigned()))
            .Where(user => reserves.Any(user.IsBorrowing)).ToArray();
        var results = await chain.CallForEachAsync(users, user => GetCalls(user, pool, reserves), "balances");
        return [.. users.Zip(results, (user, result) => Decode(user, reserves, new Queue<CallResult>(result)))];
    }

    private static IEnumerable<ContractCall> GetCalls(UserConfiguration user, Address pool, AaveReserve[] reserves)
    {
        foreach (var reserve in reserves)
        {
            if (user.IsPledging(reserve))
            {
                yield return new(reserve.SupplyToken, "scaledBalanceOf(address)", user.Address);
            }

            if (user.IsBorrowing(reserve))
            {
                yield return new(reserve.DebtToken, "scaledBalanceOf(address)", user.Address);
            }

            if (user.MayOweAtStableRate(reserve))
            {
                yield return new(reserve.StableDebtToken, "balanceOf(address)", user.Address);
            }
        }

        yield return new(pool, "getUserEMode(address)", user.Address);
        yield return new(pool, "getUserAccountData(address)", user.Address);
    }

    /// <summary>Takes the results in the order of <see cref="GetCalls"/>.</summary>
    private static AaveAccount Decode(UserConfiguration user, AaveReserve[] reserves, Queue<CallResult> results)
    {
        BigInteger TakeIf(bool wasCalled) => wasCalled ? results.Dequeue().GetUnsigned(0, 128) : 0;
        var balances = new List<AaveBalance>();
        foreach (var reserve in reserves)
        {
            var collateral = TakeIf(user.IsPledging(reserve));
            var debt = TakeIf(user.IsBorrowing(reserve));
            var stableDebt = TakeIf(user.MayOweAtStableRate(reserve));
            if (collateral + debt + stableDebt > 0)
            {
                balances.Add(new AaveBalance(reserve, collateral, debt, stableDebt));
            }
        }

        var category = (int)results.Dequeue().GetInteger(0, 0, byte.MaxValue);
        return new AaveAccount(user.Address, [.. balances], category, results.Dequeue());
    }

    /// <summary>An account's bitmap, which has two bits for each reserve.</summary>
    private sealed record UserConfiguration(Address Address, BigInteger Bitmap)
    {
        public bool IsBorrowing(AaveReserve reserve) => !(Bitmap >> (2 * reserve.Id)).IsEven;

        public bool IsPledging(AaveReserve reserve) => !(Bitmap >> (2 * reserve.Id + 1)).IsEven;

        public bool MayOweAtStableRate(AaveReserve reserve) => reserve.StableDebt > 0 && IsBorrowing(reserve);
    }
}
