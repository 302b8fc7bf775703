namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The claims of a lender with several assets on the depth of its venues and on block space.</summary>
/// <remarks>
/// The lender claims depth to sell the collateral, and to buy the debts, of the rows that are liquidatable at this
/// tick's prices or whose owners have reason to sell. The claims precede the step, so the rows are valued here.
/// </remarks>
/// <param name="loans">The loans.</param>
/// <param name="borrowersSell">True if borrowers size their sales from the venues' depth.</param>
internal sealed class FactorClaims(MultiAssetLoans loans, bool borrowersSell)
{
    private readonly Vec[] _ratios = new Vec[loans.Book.AllFactors.Count];
    private readonly Vec[] _moves = new Vec[loans.Book.AllFactors.Count];
    private readonly Vec[] _sales = new Vec[loans.Book.AllFactors.Count];
    private readonly Vec[] _purchases = new Vec[loans.Book.AllFactors.Count];
    private readonly List<(int Row, Mask IsDue)> _dueRows = new(loans.Book.Rows.Length);

    private PriceFactors Factors => loans.PriceFactors;

    /// <summary>Claims depth at the venue of each factor.</summary>
    /// <param name="tick">The tick.</param>
    /// <param name="sellsInventory">The paths on which the protocol offers the collateral that it holds.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public void Claim(in Tick tick, Mask sellsInventory, int i)
    {
        ReadPrices(tick, i);
        Array.Clear(_sales);
        Array.Clear(_purchases);
        loans.ReviewSchedule.Preview(_moves, _dueRows, i);
        var accounts = Vec.Zero;
        foreach (var (row, isDue) in _dueRows)
        {
            accounts += AddRow(Load(row, isDue, i), i);
        }

        for (var factor = 0; factor < _sales.Length && sellsInventory.Any; factor++)
        {
            var held = Vec.Where(sellsInventory & Factors.IsAccepted(factor, i), Factors.Balances[factor].Held[i]);
            var debtFactor = loans.Book.GetFactor(loans.Book.MainDebtAsset);
            _sales[factor] += held;
            _purchases[debtFactor] += held * _ratios[factor] / _ratios[debtFactor];
        }

        var isUp = loans.IsUp(i);
        loans.KeeperBidding.BlockSpace.Claim(tick, Vec.Where(isUp, accounts), i);
        for (var factor = 0; factor < Factors.Markets.Count; factor++)
        {
            var market = Factors.Markets[factor];
            var dollars = _purchases[factor] * market.GetMarketRatio(i);
            market.ClaimSales(Vec.Where(isUp, _sales[factor] * market.TokensPerUnit[i]), i);
            market.PurchaseClaim.Amount[i] = Vec.Where(isUp & market.Purchases.IsUp[i], dollars);
        }
    }

    /// <inheritdoc cref="IDepthClaimant.ConfirmClaims"/>
    public void Confirm(int i)
    {
        for (var factor = 0; factor < Factors.Markets.Count; factor++)
        {
            var market = Factors.Markets[factor];
            market.ConfirmSales(i);
            market.PurchaseClaim.Amount[i] = market.Purchases.Order[i];
        }
    }

    private void ReadPrices(in Tick tick, int i)
    {
        // The last factor is the dollar.
        _ratios[^1] = 1;
        _moves[^1] = 1;
        for (var factor = 0; factor < Factors.Markets.Count; factor++)
        {
            var market = Factors.Markets[factor];
            market.PriceCheck.Update(tick, i);
            _ratios[factor] = market.GetOracleRatio(i);
            _moves[factor] = _ratios[factor] / Factors.OracleRatio[factor, i];
        }
    }

    private RowPosition Load(int row, Mask isDue, int i)
    {
        var position = new RowPosition { IsDue = isDue };
        loans.BookRows.Load(ref position, row, i);
        foreach (ref readonly var leg in position.Legs.AsSpan())
        {
            var change = _ratios[leg.Factor] - Factors.OracleRatio[leg.Factor, i];
            position.UnitValue += change * leg.Collateral;
            position.UnitLimit += change * leg.Limit;
            position.UnitDebt += change * leg.Debt;
        }

        return position;
    }

    /// <summary>Adds the trades of a row, and returns the number of its accounts that await keepers.</summary>
    private Vec AddRow(in RowPosition position, int i)
    {
        var ownersSell = borrowersSell ? loans.RowBorrowers.WantsToAct(position, i) : false;
        var trades = (position.IsLiquidatable | ownersSell) & Factors.AreAccepted(position.Legs, i);
        foreach (ref readonly var leg in position.Legs.AsSpan())
        {
            var collateral = position.CollateralShare * leg.Collateral;
            var debt = position.DebtShare * leg.Debt;

            // Assets of one factor are swapped without a venue. Keepers may choose other assets if the row has any.
            var swapped = position.Legs.Length == 1 ? Vec.Min(collateral, debt) : 0;
            _sales[leg.Factor] += Vec.Where(trades, collateral - swapped);
            _purchases[leg.Factor] += Vec.Where(trades, debt - swapped);
        }

        return Vec.Where(trades & position.IsLiquidatable, loans.BookRows.RowAccounts[position.Index, i]);
    }
}
