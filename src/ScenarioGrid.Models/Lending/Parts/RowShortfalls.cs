namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The debt of a book's rows in excess of the market value of their collateral.</summary>
/// <remarks>
/// A healthy row owes at most the highest liquidation threshold times its collateral, at oracle prices. It can
/// therefore be insolvent only if the oracles' errors use up that margin. While they do not, only the rows that keepers
/// examine are valued. Rows that owe less than one dollar are then left out.
/// </remarks>
internal sealed class RowShortfalls(
    FactorBook book, BookRows rows, PriceFactors factors, RowHoldings holdings, AssetReserves reserves, LossRates rates)
    : Part
{
    private readonly Vec[] _marketRatios = new Vec[book.AllFactors.Count];

    private readonly double _maxThreshold = book.Rows.SelectMany(row => row.Assets).Where(leg => leg.Supplied > 0)
        .Select(leg => leg.Limit / leg.Supplied).DefaultIfEmpty().Max();

    private readonly int[] _creditLines = [.. book.Rows.Index().Where(r => r.Item.IsCreditLine).Select(r => r.Index)];

    /// <summary>Shortfall of the liquidatable rows so far, in the vector of paths that is being advanced.</summary>
    private Vec _ofLiquidatableRows;

    /// <summary>Debt of the rows without collateral in each asset, per unit of its debt index.</summary>
    public Lane<Usd> UnsecuredDebt { get; } = Lane.State<Usd>(0, book.Terms.Length);

    /// <summary>True if any row has debt without collateral.</summary>
    public FlagLane HasUnsecuredDebt { get; } = FlagLane.State(false);

    /// <summary>True once a credit line has borrowed.</summary>
    public FlagLane HasUsedCreditLines { get; } = FlagLane.State(false);

    /// <summary>Starts a scan of the rows.</summary>
    public void BeginScan()
    {
        _ofLiquidatableRows = 0;
        rates.BeginScan();
    }

    /// <summary>Records a row after borrowers and keepers have acted on it.</summary>
    public void Add(in RowPosition position, int i)
    {
        if (position.Row.IsCreditLine || (position.Limit < position.Debt).None)
        {
            return;
        }

        var (collateral, debt) = factors.GetMarketValues(position.Legs, i);
        var shortfall = Vec.Max(position.DebtShare * debt - position.CollateralShare * collateral, 0);
        _ofLiquidatableRows += Vec.Where(position.IsLiquidatable, shortfall);
        rates.AddScanned(position.Row, Vec.Where(position.IsLiquidatable, shortfall));

        // A row without collateral is never due again, so its debt is recorded once.
        var isUnsecured = position.IsDue & !(position.Value > 0);
        if (isUnsecured.Any)
        {
            var share = Vec.Where(isUnsecured, position.DebtShare);
            rates.AddUnsecured(position.Row, share * debt, i);
            HasUnsecuredDebt[i] |= isUnsecured & (position.Debt > 0);
            for (var held = 0; held < position.Row.Assets.Length; held++)
            {
                var asset = position.Row.Assets[held].Asset;
                var owed = share * holdings.GetBorrowed(position.Index, held, i);
                UnsecuredDebt[asset, i] += Vec.Where(owed > 0, owed / reserves.DebtIndex[asset, i]);
            }
        }
    }

    /// <summary>Returns the shortfall in dollars after a complete scan, and updates the peak loss rates.</summary>
    /// <param name="inventoryLoss">The open loss on seized collateral in dollars, which the result omits.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public Vec EndScan(Vec inventoryLoss, int i)
    {
        Vec lowestError = 1;
        Vec highestError = 1;
        for (var factor = 0; factor < _marketRatios.Length; factor++)
        {
            var ratio = factors.MarketRatio[factor, i];
            var error = ratio / factors.OracleRatio[factor, i];
            _marketRatios[factor] = ratio;
            lowestError = Vec.Min(lowestError, error);
            highestError = Vec.Max(highestError, error);
        }

        var scanned = _ofLiquidatableRows;
        foreach (var (asset, factor, _) in HasUnsecuredDebt[i].Any ? reserves.Lent : [])
        {
            scanned += UnsecuredDebt[asset, i] * reserves.DebtIndex[asset, i] * _marketRatios[factor];
        }

        foreach (var row in HasUsedCreditLines[i].Any ? _creditLines : [])
        {
            var shortfall = rows.GetShortfall(row, _marketRatios, i);
            rates.AddScanned(book.Rows[row], shortfall);
            scanned += shortfall;
        }

        var areHealthyRowsSolvent = lowestError >= _maxThreshold * highestError;
        var valued = Vec.Zero;
        for (var row = 0; row < book.Rows.Length && !areHealthyRowsSolvent.All; row++)
        {
            var shortfall = rows.GetShortfall(row, _marketRatios, i);
            rates.AddValued(book.Rows[row], shortfall);
            valued += shortfall;
        }

        var total = Vec.Select(areHealthyRowsSolvent, scanned, valued);
        rates.RecordPeaks(total + inventoryLoss > 0, areHealthyRowsSolvent, inventoryLoss, i);
        return total;
    }

    /// <summary>Returns the shortfall in dollars by valuing every row, and adds it to any amounts by asset.</summary>
    public Vec SumAllRows(int i, Span<Vec> byAsset = default)
    {
        for (var factor = 0; factor < _marketRatios.Length; factor++)
        {
            _marketRatios[factor] = factors.MarketRatio[factor, i];
        }

        var shortfall = Vec.Zero;
        for (var row = 0; row < book.Rows.Length; row++)
        {
            shortfall += rows.GetShortfall(row, _marketRatios, i, byAsset);
        }

        return shortfall;
    }
}
