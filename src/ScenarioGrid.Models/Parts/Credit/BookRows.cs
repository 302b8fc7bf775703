namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>The rows of a book with several assets on each path.</summary>
/// <remarks>
/// <para>
/// Row r has the constant amounts C_rf of collateral, W_rf of collateral times threshold and D_rf of debt in each
/// factor f. On a path it has the shares c and d of them. x_f is the factor's oracle ratio, and I the debt index:
/// </para>
/// <code>
/// health factor   HF = c * sum(W_rf * x_f) / (d * I * sum(D_rf * x_f))
/// </code>
/// </remarks>
/// <param name="book">The book.</param>
/// <param name="factors">The prices and balances of its factors.</param>
/// <param name="caps">The usage of its assets' caps.</param>
internal sealed class BookRows(FactorBook book, PriceFactors factors, AssetCaps caps) : Part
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
        var value = Vec.Zero;
        var limit = Vec.Zero;
        var debt = Vec.Zero;
        foreach (ref readonly var leg in _rows[row].Legs.AsSpan())
        {
            var ratio = factors.OracleRatio[leg.Factor, i];
            value += ratio * leg.Collateral;
            limit += ratio * leg.Limit;
            debt += ratio * leg.Debt;
        }

        position.Index = row;
        position.Row = _rows[row];
        position.CollateralShare = CollateralShare[row, i];
        position.DebtShare = ScaledDebtShare[row, i] * DebtIndex[i];
        position.UnitValue = value;
        position.UnitLimit = limit;
        position.UnitDebt = debt;
    }

    /// <summary>Adds multiples of a row's initial collateral and debt to it. Negative multiples remove them.</summary>
    public void Change(ref RowPosition position, Vec collateral, Vec debt, int i)
    {
        ref var scaledDebt = ref ScaledDebtShare[position.Index, i];

        // Removing the whole debt leaves exactly zero, which excludes the row from all later ticks.
        var scaledChange = Vec.Select(position.DebtShare + debt > 0, debt / DebtIndex[i], -scaledDebt);
        scaledDebt += scaledChange;
        position.CollateralShare = Vec.Max(position.CollateralShare + collateral, 0);
        position.DebtShare = scaledDebt * DebtIndex[i];
        CollateralShare[position.Index, i] = position.CollateralShare;
        foreach (ref readonly var leg in position.Row.Legs.AsSpan())
        {
            factors.Balances[leg.Factor].Pledged[i] += collateral * leg.Collateral;
            factors.Balances[leg.Factor].ScaledDebt[i] += scaledChange * leg.Debt;
        }

        caps.RecordChange(position.Row, collateral, scaledChange, i);
    }

    /// <summary>Returns the debt of a row in excess of its collateral, in dollars.</summary>
    /// <param name="row">Index of the row.</param>
    /// <param name="collateralRatios">Price of each factor for collateral, relative to the book's.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public Vec GetShortfall(int row, ReadOnlySpan<Vec> collateralRatios, int i)
    {
        var collateral = Vec.Zero;
        var debt = Vec.Zero;
        foreach (ref readonly var leg in _rows[row].Legs.AsSpan())
        {
            collateral += collateralRatios[leg.Factor] * leg.Collateral;
            debt += factors.MarketRatio[leg.Factor, i] * leg.Debt;
        }

        return Vec.Max(ScaledDebtShare[row, i] * DebtIndex[i] * debt - CollateralShare[row, i] * collateral, 0);
    }
}
