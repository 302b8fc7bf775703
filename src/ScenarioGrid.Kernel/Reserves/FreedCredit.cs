using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Kernel.Reserves;

/// <summary>The credit that a higher LTV opens on deposits that are already there.</summary>
/// <remarks>
/// <code>
/// freed credit = deposits * price * (new LTV - today's LTV)
/// </code>
/// It needs no room under the supply cap. Today's loans can stand for it only while they are at least as large.
/// </remarks>
public static class FreedCredit
{
    /// <summary>Returns the freed credit in dollars if it exceeds the debt that the asset backs, or else 0.</summary>
    /// <param name="today">The reserves under today's terms.</param>
    /// <param name="asset">The index of the collateral. The result is 0 if it backs no new loans today.</param>
    /// <param name="mode">The name of the mode. One that is not open today is compared with the highest LTV.</param>
    /// <param name="loanToValue">The new LTV of that mode, from 0 to 1.</param>
    public static double GetUnrepresented(BookReserves today, int asset, string mode, double loanToValue)
    {
        ArgumentNullException.ThrowIfNull(today);
        var openModes = today.GetOpenModes(asset).ToList();
        var before = openModes.Find(open => open.Name == mode) ?? openModes.FirstOrDefault();
        if (before is null || loanToValue <= before.LoanToValue)
        {
            return 0;
        }

        var reserve = today.All[asset];
        var freed = reserve.Supplied * reserve.Asset.Price * (loanToValue - before.LoanToValue);
        var backed = Pledge.Find(today.Book, asset).Sum(pledge => pledge.DebtBacked);
        return freed > backed ? freed : 0;
    }
}
