using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Kernel.Reserves;

/// <summary>The most that a lender's terms allow to be owed against one collateral, at the book's prices.</summary>
/// <remarks>
/// <code>
/// capacity    = max(supply cap, deposits) * price * highest LTV
/// room        = room under the caps of the other assets, and of the modes, in which the collateral can borrow
/// failureLoss = max(debtBacked, min(capacity, debtBacked + room))
/// </code>
/// <para>
/// Cash can rise later, so it takes the place of the room only for loans to which no cap applies. A cap that is removed
/// still counts, as an infinite one. Cash would otherwise replace it, and looser terms could lower the figure.
/// </para>
/// </remarks>
internal static class FailureExposure
{
    /// <summary>Returns the amount in dollars. It is infinite if neither a cap nor known cash bounds it.</summary>
    public static double Compute(BookReserves reserves, Reserve collateral, double debtBacked)
    {
        var modes = reserves.GetOpenModes(collateral.Index).ToList();
        if (modes.Count == 0)
        {
            return debtBacked;
        }

        var maxDeposits = collateral.Supplied + collateral.SupplyRoom;
        var capacity = maxDeposits * collateral.Asset.Price * modes.Max(mode => mode.LoanToValue);
        return Math.Max(debtBacked, Math.Min(capacity, debtBacked + SumRoom(reserves, collateral, modes)));
    }

    /// <summary>Returns the dollars that all modes can lend together.</summary>
    /// <remarks>It is an upper bound if several modes with debt caps lend the same asset.</remarks>
    private static double SumRoom(BookReserves reserves, Reserve collateral, List<BookMode> modes)
    {
        bool HasCap(Reserve reserve, BookTerm cap) => new BookSetting(cap, reserve.Asset.Name).IsInUse(reserves.Book);
        bool HasDebtCap(BookMode mode) =>
            reserves.Modes.Any(listed => listed.Name == mode.Name)
            && new BookSetting(BookTerm.DebtCap, Asset: null, mode.Name).IsInUse(reserves.Book);

        double GetRoomUnderCapsOrCash(Reserve debt) =>
            HasCap(collateral, BookTerm.SupplyCap) || HasCap(debt, BookTerm.SupplyCap)
                || HasCap(debt, BookTerm.BorrowCap)
                ? GetRoomUnderCaps(debt)
                : debt.ReachableCash;

        double Sum(IEnumerable<int> debts, Func<Reserve, double> getTokens) => debts
            .Where(debt => debt != collateral.Index && reserves.IsLent(debt))
            .Select(debt => reserves.All[debt]).Sum(debt => getTokens(debt) * debt.Asset.Price);

        var byIsCapped = modes.ToLookup(HasDebtCap);
        var freeDebts = byIsCapped[false].SelectMany(mode => mode.Borrowable).ToHashSet();
        var cappedDebts = byIsCapped[true].SelectMany(mode => mode.Borrowable).Except(freeDebts);
        var inCappedModes = byIsCapped[true].Sum(mode =>
            Math.Min(BookReserves.GetDebtRoom(mode), Sum(mode.Borrowable.Except(freeDebts), GetRoomUnderCaps)));
        return Sum(freeDebts, GetRoomUnderCapsOrCash) + Math.Min(inCappedModes, Sum(cappedDebts, GetRoomUnderCaps));
    }

    /// <summary>Returns the tokens that can be lent before the loans reach the borrow cap or the supply cap.</summary>
    private static double GetRoomUnderCaps(Reserve debt) =>
        Math.Clamp(debt.Supplied + debt.SupplyRoom - debt.Borrowed, 0, debt.BorrowRoom);
}
