using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Reserves;

/// <summary>The most that a lender's terms allow to be owed against one collateral, at the book's prices.</summary>
/// <remarks>
/// <code>
/// capacity    = max(supply cap, deposits) * price * highest LTV
/// room        = room under the caps of the other assets, and of the modes, in which the collateral can borrow
/// failureLoss = max(debtBacked, min(capacity, debtBacked + room))
/// </code>
/// <para>Cash can rise later, so it stands in only for reserves without a cap, and only if the capacity has none.
/// Without totals, it is the cash that the accounts show.</para>
/// </remarks>
internal static class FailureExposure
{
    /// <summary>Returns the amount in dollars. It is infinite if no cap bounds what vaults can move in.</summary>
    public static double Compute(BookReserves reserves, Reserve collateral, double debtBacked)
    {
        var modes = reserves.GetOpenModes(collateral.Index).ToList();
        if (modes.Count == 0)
        {
            return debtBacked;
        }

        var maxDeposits = collateral.Supplied + collateral.SupplyRoom;
        var capacity = maxDeposits * collateral.Asset.Price * modes.Max(mode => mode.LoanToValue);
        var withinCaps = Math.Min(capacity, debtBacked + SumRoom(reserves, collateral, modes, GetRoomUnderCaps));
        return withinCaps < Quantity.None
            ? Math.Max(debtBacked, withinCaps)
            : debtBacked + SumRoom(reserves, collateral, modes, GetRoomUnderCapsOrCash);
    }

    /// <summary>Returns the tokens that can be lent before the loans reach the borrow cap or the supply cap.</summary>
    private static double GetRoomUnderCaps(Reserve debt) =>
        Math.Clamp(debt.Supplied + debt.SupplyRoom - debt.Borrowed, 0, debt.BorrowRoom);

    /// <remarks>A reserve with a cap keeps its room, so that another without one cannot lower the figure.</remarks>
    private static double GetRoomUnderCapsOrCash(Reserve debt)
    {
        if (GetRoomUnderCaps(debt) is < Quantity.None and var room)
        {
            return room;
        }

        var cash = debt.Cash < Quantity.None ? debt.Cash : debt.Supplied - debt.Borrowed;
        return cash + (debt.Asset.Reallocatable ?? 0);
    }

    /// <summary>Returns the dollars that all modes can lend together.</summary>
    /// <remarks>It is an upper bound if several modes with debt caps lend the same asset.</remarks>
    private static double SumRoom(
        BookReserves reserves, Reserve collateral, List<BookMode> modes, Func<Reserve, double> getTokens)
    {
        double Sum(IEnumerable<int> debts) => debts.Where(debt => debt != collateral.Index && reserves.IsLent(debt))
            .Select(debt => reserves.All[debt]).Sum(debt => getTokens(debt) * debt.Asset.Price);

        var byIsCapped = modes.ToLookup(mode => mode.DebtCap is not null);
        var uncappedDebts = byIsCapped[false].SelectMany(mode => mode.Borrowable).ToHashSet();
        var inCappedModes = byIsCapped[true]
            .Sum(mode => Math.Min(BookReserves.GetDebtRoom(mode), Sum(mode.Borrowable.Except(uncappedDebts))));
        var inAllAssets = Sum(modes.SelectMany(mode => mode.Borrowable).Distinct());
        return Math.Min(Sum(uncappedDebts) + inCappedModes, inAllAssets);
    }
}
