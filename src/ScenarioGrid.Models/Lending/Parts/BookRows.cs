namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The rows of a book with several assets on each path.</summary>
/// <remarks>
/// <para>
/// Row r has the amounts C_rf of collateral, W_rf of collateral times threshold and D_rf of debt in each
/// factor f. On a path it has the shares c and d of them. x_f is the factor's oracle ratio, and I the debt index:
/// </para>
/// <code>
/// health factor   HF = c * sum(W_rf * x_f) / (d * I * sum(D_rf * x_f))
/// </code>
/// </remarks>
/// <param name="book">The book.</param>
/// <param name="factors">The prices and balances of its factors.</param>
/// <param name="caps">The usage of its assets' caps.</param>
/// <param name="holdings">The composition of the rows.</param>
/// <param name="cash">The cash of its assets' reserves.</param>
internal sealed class BookRows(
    FactorBook book, PriceFactors factors, AssetCaps caps, RowHoldings holdings, AssetCash cash) : Part
{
    private readonly BookRow[] _rows = book.Rows;

    /// <summary>Multiple of each row's initial collateral that is pledged.</summary>
    public Lane<Number> CollateralShare { get; } = Lane.State<Number>(1, book.Rows.Length);

    /// <summary>Multiple of each row's initial debt that is owed, per unit of the debt index.</summary>
    public Lane<Number> ScaledDebtShare { get; } = Lane.State<Number>(1, book.Rows.Length);

    /// <summary>Number of accounts in each row.</summary>
    public Lane<Count> RowAccounts { get; } = Lane.State<Count>(1, book.Rows.Length);

    /// <summary>Factor by which debts have grown since the start.</summary>
    public Lane<Number> DebtIndex { get; } = Lane.State<Number>(1);

    public void Start(int i)
    {
        foreach (var leg in book.Sum.Legs)
        {
            factors.Balances[leg.Factor].Pledged[i] = leg.Collateral;
            factors.Balances[leg.Factor].ScaledDebt[i] = leg.Debt;
        }
    }

    /// <summary>Starts a row with a share of its accounts.</summary>
    public void StartRow(int row, Vec share, int i)
    {
        CollateralShare[row, i] = share;
        ScaledDebtShare[row, i] = share;
        RowAccounts[row, i] = Vec.Max(_rows[row].Accounts * share, 1);
    }

    /// <summary>Values a row at the oracle prices.</summary>
    public void Load(ref RowPosition position, int row, int i)
    {
        position.Index = row;
        position.Row = _rows[row];
        position.Legs = holdings.GetLegs(row, i);
        position.CollateralShare = CollateralShare[row, i];
        position.DebtShare = ScaledDebtShare[row, i] * DebtIndex[i];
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
        var scaledDebt = closedShare * ScaledDebtShare[position.Index, i];
        RecordBalances(position, selection, new Exchange(closed.Legs, -closed.Collateral, -scaledDebt), i);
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
            cash.RecordPayments(assets[asset].Asset, pledged * supplied, repaid * borrowed, i);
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
            if (assets[asset].Supplied > 0 && cash.IsLimited(assets[asset].Asset))
            {
                var supplied = Vec.Where(selection.Collaterals[asset], holdings.GetSupplied(position.Index, asset, i));
                var payable = Vec.Min(multiple, cash.GetCash(assets[asset].Asset, i) / supplied);
                multiple = Vec.Select(supplied > 0, payable, multiple);
            }
        }

        return multiple;
    }

    /// <summary>Returns the debt of a row in excess of its collateral, in dollars.</summary>
    /// <param name="row">Index of the row.</param>
    /// <param name="collateralRatios">Price of each factor for collateral, relative to the book's.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public Vec GetShortfall(int row, ReadOnlySpan<Vec> collateralRatios, int i)
    {
        var collateral = Vec.Zero;
        var debt = Vec.Zero;
        foreach (ref readonly var leg in holdings.GetLegs(row, i).AsSpan())
        {
            collateral += collateralRatios[leg.Factor] * leg.Collateral;
            debt += factors.MarketRatio[leg.Factor, i] * leg.Debt;
        }

        return Vec.Max(ScaledDebtShare[row, i] * DebtIndex[i] * debt - CollateralShare[row, i] * collateral, 0);
    }

    private void ChangeShares(ref RowPosition position, Vec collateral, Vec debt, int i)
    {
        ref var scaledDebt = ref ScaledDebtShare[position.Index, i];

        // Removing the whole debt leaves exactly zero, which excludes the row from all later ticks.
        var scaledChange = Vec.Select(position.DebtShare + debt > 0, debt / DebtIndex[i], -scaledDebt);
        scaledDebt += scaledChange;
        position.CollateralShare = Vec.Max(position.CollateralShare + collateral, 0);
        position.DebtShare = scaledDebt * DebtIndex[i];
        CollateralShare[position.Index, i] = position.CollateralShare;
        RecordBalances(position, holdings.All, new Exchange(position.Legs, collateral, scaledChange), i);
    }

    /// <summary>Adds collateral and scaled debt to the totals of the factors and of the assets.</summary>
    private void RecordBalances(in RowPosition position, HoldingSelection selection, in Exchange added, int i)
    {
        foreach (ref readonly var leg in added.Legs.AsSpan())
        {
            factors.Balances[leg.Factor].Pledged[i] += added.Collateral * leg.Collateral;
            factors.Balances[leg.Factor].ScaledDebt[i] += added.Debt * leg.Debt;
        }

        var assets = position.Row.Assets;
        for (var asset = 0; asset < assets.Length; asset++)
        {
            var supplied = Vec.Where(selection.Collaterals[asset], holdings.GetSupplied(position.Index, asset, i));
            var borrowed = Vec.Where(selection.Debts[asset], holdings.GetBorrowed(position.Index, asset, i));
            caps.RecordChange(assets[asset].Asset, added.Collateral * supplied, added.Debt * borrowed, i);
        }
    }
}
