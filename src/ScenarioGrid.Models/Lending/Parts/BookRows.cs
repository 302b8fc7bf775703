namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The rows of a book with several assets on each path.</summary>
/// <remarks>
/// <para>
/// Row r has the amounts C_rf of collateral, W_rf of collateral times threshold and D_rf of debt in each
/// factor f. On a path it has the shares c and d of them. x_f is the factor's oracle ratio. D_rf includes interest:
/// </para>
/// <code>
/// health factor   HF = c * sum(W_rf * x_f) / (d * sum(D_rf * x_f))
/// </code>
/// </remarks>
/// <param name="book">The book.</param>
/// <param name="factors">The prices and balances of its factors.</param>
/// <param name="caps">The usage of its assets' caps.</param>
/// <param name="holdings">The composition of the rows.</param>
/// <param name="reserves">The reserves of its assets.</param>
internal sealed class BookRows(
    FactorBook book, PriceFactors factors, AssetCaps caps, RowHoldings holdings, AssetReserves reserves) : Part
{
    private readonly BookRow[] _rows = book.Rows;

    /// <summary>Multiple of each row's initial collateral that is pledged.</summary>
    public Lane<Number> CollateralShare { get; } = Lane.State<Number>(1, book.Rows.Length);

    /// <summary>Multiple of each row's initial debt that is owed, before interest.</summary>
    public Lane<Number> DebtShare { get; } = Lane.State<Number>(1, book.Rows.Length);

    /// <summary>Number of accounts in each row.</summary>
    public Lane<Count> RowAccounts { get; } = Lane.State<Count>(1, book.Rows.Length);

    public void Start(int i)
    {
        foreach (var leg in book.Sum.Legs)
        {
            factors.Balances[leg.Factor].Pledged[i] = leg.Collateral;
            factors.Balances[leg.Factor].Owed[i] = leg.Debt;
        }

        holdings.Start(i);
    }

    /// <summary>Starts a row with a share of its accounts.</summary>
    public void StartRow(int row, Vec share, int i)
    {
        CollateralShare[row, i] = share;
        DebtShare[row, i] = share;
        RowAccounts[row, i] = Vec.Max(_rows[row].Accounts * share, 1);
    }

    /// <summary>Values a row at the oracle prices.</summary>
    public void Load(ref RowPosition position, int row, int i)
    {
        position.Index = row;
        position.Row = _rows[row];
        position.Legs = holdings.GetLegs(row, i);
        position.CollateralShare = CollateralShare[row, i];
        position.DebtShare = DebtShare[row, i];
        var unit = factors.GetOracleValues(position.Legs, i);
        position.UnitValue = unit.Value;
        position.UnitLimit = unit.Limit;
        position.UnitDebt = unit.Debt;
    }

    /// <summary>
    /// Lets the owners of a row add multiples of its collateral and debt. Negative multiples remove them.
    /// </summary>
    public void Change(ref RowPosition position, Vec collateral, Vec debt, int i)
    {
        RecordPayments(position, holdings.All, collateral, -debt, i);
        ChangeShares(ref position, collateral, debt, i);
    }

    /// <summary>Removes a share of one of a row's collaterals, and returns its amount.</summary>
    /// <remarks>The row must be divisible or have no other collateral.</remarks>
    public Vec Release(int row, int asset, Vec share, int i)
    {
        var amount = share * CollateralShare[row, i] * holdings.GetSupplied(row, asset, i);
        if (holdings.IsDivisible(row))
        {
            holdings.RemoveCollateral(row, asset, share, i);
        }
        else
        {
            CollateralShare[row, i] *= 1 - share;
        }

        return amount;
    }

    /// <summary>Removes the collateral that a liquidation seizes and the debt that it closes.</summary>
    /// <param name="position">The row.</param>
    /// <param name="closed">The amounts, as multiples of the selected assets.</param>
    /// <param name="selection">The assets. A row that is not divisible loses all of them alike.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public void Close(ref RowPosition position, in Exchange closed, HoldingSelection selection, int i)
    {
        if (!holdings.IsDivisible(position.Index))
        {
            ChangeShares(ref position, -closed.Collateral, -closed.Debt, i);
            return;
        }

        var seizedShare = Vec.Where(closed.Collateral > 0, Vec.Min(closed.Collateral / position.CollateralShare, 1));
        var closedShare = Vec.Where(closed.Debt > 0, Vec.Min(closed.Debt / position.DebtShare, 1));
        var debt = closedShare * position.DebtShare;
        RecordBalances(position, selection, new Exchange(closed.Legs, -closed.Collateral, -debt), i);
        holdings.Remove(position.Index, selection, seizedShare, closedShare, i);
        Load(ref position, position.Index, i);
    }

    /// <summary>Records the multiples of a row's selected collateral and debt that are paid to the reserves.</summary>
    public void RecordPayments(in RowPosition position, HoldingSelection selection, Vec pledged, Vec repaid, int i)
    {
        var assets = position.Row.Assets;
        for (var asset = 0; asset < assets.Length; asset++)
        {
            var supplied = Vec.Where(selection.Collaterals[asset], holdings.GetSupplied(position.Index, asset, i));
            var borrowed = Vec.Where(selection.Debts[asset], holdings.GetBorrowed(position.Index, asset, i));
            reserves.RecordPayments(assets[asset].Asset, pledged * supplied, repaid * borrowed, i);
        }
    }

    /// <summary>Returns the multiple of a row's collateral that the reserves can pay out.</summary>
    public Vec GetMaxWithdrawal(in RowPosition position, int i) => GetMaxWithdrawal(position, holdings.All, i);

    /// <summary>Returns the multiple of a row's selected collateral that the reserves can pay out.</summary>
    public Vec GetMaxWithdrawal(in RowPosition position, HoldingSelection selection, int i)
    {
        Vec multiple = double.PositiveInfinity;
        var assets = position.Row.Assets;
        for (var asset = 0; asset < assets.Length; asset++)
        {
            if (assets[asset].Supplied > 0 && reserves.All[assets[asset].Asset].HoldsCollateral)
            {
                var supplied = Vec.Where(selection.Collaterals[asset], holdings.GetSupplied(position.Index, asset, i));
                var payable = Vec.Min(multiple, reserves.AssetCash[assets[asset].Asset, i] / supplied);
                multiple = Vec.Select(supplied > 0, payable, multiple);
            }
        }

        return multiple;
    }

    /// <summary>Limits the multiple of a row's debt that is added to what each reserve can lend.</summary>
    public Vec LimitLoan(in RowPosition position, Vec multiple, int i)
    {
        var assets = position.Row.Assets;
        for (var asset = 0; asset < assets.Length; asset++)
        {
            var borrowed = holdings.GetBorrowed(position.Index, asset, i);
            var lendable = reserves.GetLendable(reserves.All[assets[asset].Asset], i);
            multiple = Vec.Select(borrowed > 0, Vec.Min(multiple, lendable / borrowed), multiple);
        }

        return multiple;
    }

    /// <summary>Adds a multiple of a row's selected debts to amounts that are kept by asset.</summary>
    public void AddDebtsTo(Span<Vec> amounts, int row, HoldingSelection selection, Vec multiple, int i)
    {
        var assets = _rows[row].Assets;
        for (var asset = 0; asset < assets.Length; asset++)
        {
            var debt = multiple * holdings.GetBorrowed(row, asset, i);
            amounts[assets[asset].Asset] += Vec.Where(selection.Debts[asset], debt);
        }
    }

    /// <summary>Returns the debt of a row in excess of its collateral, in dollars.</summary>
    /// <param name="row">Index of the row.</param>
    /// <param name="collateralRatios">Price of each factor for collateral, relative to the book's.</param>
    /// <param name="i">Index of the vector of paths.</param>
    /// <param name="byAsset">Amounts to which the same share of each debt is added, unless it is empty.</param>
    public Vec GetShortfall(int row, ReadOnlySpan<Vec> collateralRatios, int i, Span<Vec> byAsset = default)
    {
        var collateral = Vec.Zero;
        var debt = Vec.Zero;
        foreach (ref readonly var leg in holdings.GetLegs(row, i).AsSpan())
        {
            collateral += collateralRatios[leg.Factor] * leg.Collateral;
            debt += factors.MarketRatio[leg.Factor, i] * leg.Debt;
        }

        var shortfall = Vec.Max(DebtShare[row, i] * debt - CollateralShare[row, i] * collateral, 0);
        if (!byAsset.IsEmpty && (shortfall > 0).Any)
        {
            AddDebtsTo(byAsset, row, holdings.All, Vec.Where(shortfall > 0, shortfall / debt), i);
        }

        return shortfall;
    }

    private void ChangeShares(ref RowPosition position, Vec collateral, Vec debt, int i)
    {
        // Removing the whole debt leaves exactly zero, which excludes the row from all later ticks.
        debt = Vec.Select(position.DebtShare + debt > 0, debt, -position.DebtShare);
        position.CollateralShare = Vec.Max(position.CollateralShare + collateral, 0);
        position.DebtShare += debt;
        DebtShare[position.Index, i] = position.DebtShare;
        CollateralShare[position.Index, i] = position.CollateralShare;
        RecordBalances(position, holdings.All, new Exchange(position.Legs, collateral, debt), i);
    }

    /// <summary>Adds collateral and debt to the totals of the factors and of the assets.</summary>
    private void RecordBalances(in RowPosition position, HoldingSelection selection, in Exchange added, int i)
    {
        foreach (ref readonly var leg in added.Legs.AsSpan())
        {
            factors.Balances[leg.Factor].Pledged[i] += added.Collateral * leg.Collateral;
            factors.Balances[leg.Factor].Owed[i] += added.Debt * leg.Debt;
        }

        var assets = position.Row.Assets;
        for (var asset = 0; asset < assets.Length; asset++)
        {
            var supplied = Vec.Where(selection.Collaterals[asset], holdings.GetSupplied(position.Index, asset, i));
            var borrowed = Vec.Where(selection.Debts[asset], holdings.GetBorrowed(position.Index, asset, i));
            caps.RecordChange(assets[asset].Asset, added.Collateral * supplied, i);
            reserves.AddDebt(assets[asset].Asset, added.Debt * borrowed, position.Row.IsCreditLine, i);
        }
    }
}
