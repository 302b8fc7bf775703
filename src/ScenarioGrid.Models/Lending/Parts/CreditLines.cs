namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>New loans to attackers and to locked-in depositors, within each reserve's cash and cap.</summary>
/// <remarks>Amounts are in dollars at the book's prices, unless they are called dollars or values.</remarks>
internal sealed class CreditLines(MultiAssetLoans loans)
{
    private readonly FactorBook _book = loans.Book;
    private readonly AssetReserves _reserves = loans.AssetReserves;
    private readonly PriceFactors _factors = loans.PriceFactors;

    /// <summary>Returns the LTV of attackers' next loan, and the dollars that they can borrow in all.</summary>
    public (Vec LoanToValue, Vec Dollars) GetAttackTerms(CreditLine line, int i)
    {
        var room = GetAttackerRoom(line, i);
        var dollars = Vec.Zero;
        var next = Vec.Zero;
        var last = Vec.Zero;
        foreach (var offer in line.Offers)
        {
            var reserve = _reserves.All[offer.Asset];
            var isAccepted = _factors.IsAccepted(reserve.Factor, i);
            var amount = Vec.Where(isAccepted, Vec.Min(_reserves.GetLendable(reserve, i), room));
            room -= amount;
            dollars += amount * _factors.MarketRatio[reserve.Factor, i];
            next = Vec.Select(next > 0, next, Vec.Where(amount > RowPosition.MinDebt, offer.LoanToValue));
            last = Vec.Select(isAccepted, offer.LoanToValue, last);
        }

        var isOpen = _factors.IsAccepted(_book.GetFactor(line.Collateral), i);
        return (Vec.Where(isOpen, Vec.Select(next > 0, next, last)), dollars);
    }

    /// <summary>Accepts attackers' collateral and lends as much as it supports, one reserve after another.</summary>
    public void LendToAttackers(CreditLine line, int i)
    {
        var factor = _book.GetFactor(line.Collateral);
        var pledged = Vec.Max(loans.AttackCollateral[i], 0) / _factors.Markets[factor].TokensPerUnit[i];
        var unusedValue = loans.RowHoldings.GetSupplied(line.Row, 0, i) * _factors.OracleRatio[factor, i];
        for (var index = 0; index < line.Offers.Length; index++)
        {
            unusedValue -= loans.RowHoldings.GetBorrowed(line.Row, index + 1, i) * GetCover(line.Offers[index], i);
        }

        // An attacker can open a new account, so earlier debt does not reduce the loan against new collateral.
        unusedValue = Vec.Max(unusedValue, 0) + pledged * _factors.OracleRatio[factor, i];
        _reserves.RecordPayments(line.Collateral, pledged, repaid: 0, i);
        loans.AssetCaps.RecordChange(line.Collateral, pledged, i);
        Pledge(line, pledged, i);

        var room = Vec.Where(IsOpen(line, i), GetAttackerRoom(line, i));
        for (var index = 0; index < line.Offers.Length; index++)
        {
            var offer = line.Offers[index];
            var price = _factors.MarketRatio[_book.GetFactor(offer.Asset), i];
            var wanted = (loans.AttackDebt[i] - loans.AttackBorrowed[i]) / price;
            var allowed = Vec.Min(unusedValue / GetCover(offer, i), Vec.Min(GetLendable(offer, i), room));
            var lent = Vec.Max(Vec.Min(wanted, allowed), 0);
            room -= lent;
            unusedValue -= lent * GetCover(offer, i);
            loans.AttackBorrowed[i] += Lend(line, index, lent, i);
            if (_reserves.FindMeasures(offer.Asset) is { } measures)
            {
                measures.AttackBorrowed[i] += lent;
            }
        }
    }

    /// <summary>Lends against existing deposits, and takes the same share of what each reserve can lend.</summary>
    /// <returns>The deposits that are now pledged, and the dollars lent.</returns>
    public (Vec Pledged, Vec Dollars) LendToDepositors(CreditLine line, Vec deposits, int i)
    {
        var lendable = Vec.Zero;
        var cover = Vec.Zero;
        foreach (var offer in line.Offers)
        {
            lendable += GetLendable(offer, i);
            cover += GetLendable(offer, i) * GetCover(offer, i);
        }

        var needed = cover / (BorrowerDraws.UsableShare * _factors.OracleRatio[_book.GetFactor(line.Collateral), i]);
        var share = Vec.Min(Vec.Min(deposits / needed, loans.GetRoom(i) / lendable), 1);
        var isFrozen = _reserves.IsFrozen(_reserves.All[line.Collateral], i);
        share = Vec.Where(IsOpen(line, i) & !isFrozen & (needed > 0), share);
        var pledged = Vec.Where(share > 0, Vec.Min(share * needed, deposits));
        _reserves.AssetCollateral[line.Collateral, i] += pledged;
        Pledge(line, pledged, i);

        var dollars = Vec.Zero;
        for (var index = 0; index < line.Offers.Length; index++)
        {
            dollars += Lend(line, index, share * GetLendable(line.Offers[index], i), i);
        }

        return (pledged, dollars);
    }

    private Mask IsOpen(CreditLine line, int i) =>
        loans.IsUp(i) & _factors.IsAccepted(_book.GetFactor(line.Collateral), i);

    /// <summary>Returns the oracle value of the collateral that one unit of a loan requires.</summary>
    private Vec GetCover(LoanOffer offer, int i) =>
        _factors.OracleRatio[_book.GetFactor(offer.Asset), i] / offer.LoanToValue;

    private Vec GetLendable(LoanOffer offer, int i) => Vec.Where(
        _factors.IsAccepted(_book.GetFactor(offer.Asset), i), _reserves.GetLendable(_reserves.All[offer.Asset], i));

    /// <summary>Returns what the lender's own cap and the debt caps of their modes let attackers borrow.</summary>
    private Vec GetAttackerRoom(CreditLine line, int i) => _book.AttackDebtCap < Quantity.None
        ? Vec.Clamp(_book.AttackDebtCap - PathLeg.SumDebt(loans.RowHoldings.GetLegs(line.Row, i)), 0, loans.GetRoom(i))
        : loans.GetRoom(i);

    private void Pledge(CreditLine line, Vec amount, int i)
    {
        loans.RowHoldings.AddCollateral(line.Row, amount, i);
        _factors.Pledge(_book.GetFactor(line.Collateral), amount, i);
        loans.ReviewSchedule.MakeDue(line.Row, amount > 0, i);
    }

    /// <summary>Pays out a loan under one of a line's offers, and returns its market value.</summary>
    private Vec Lend(CreditLine line, int offer, Vec amount, int i)
    {
        var asset = line.Offers[offer].Asset;
        var factor = _book.GetFactor(asset);
        loans.RowHoldings.AddDebt(line.Row, offer + 1, amount, i);
        _reserves.AddDebt(asset, amount, isCreditLine: true, i);
        _reserves.AddCash(asset, -amount, i);
        _factors.Balances[factor].Owed[i] += amount;
        loans.RowShortfalls.HasUsedCreditLines[i] |= amount > 0;
        loans.ReviewSchedule.MakeDue(line.Row, amount > 0, i);
        return amount * _factors.MarketRatio[factor, i];
    }
}
