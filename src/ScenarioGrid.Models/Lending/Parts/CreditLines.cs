using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>New loans to attackers and to locked-in depositors, within each reserve's cash and cap.</summary>
/// <remarks>Amounts are in dollars at the book's prices, unless they are called dollars or values.</remarks>
internal sealed class CreditLines(MultiAssetLoans loans)
{
    private readonly FactorBook _book = loans.Book;
    private readonly AssetReserves _reserves = loans.AssetReserves;
    private readonly PriceFactors _factors = loans.PriceFactors;

    /// <summary>The tier of each offer to attackers, or -1 if it has none.</summary>
    private readonly int[] _tiers = FindTiers(loans.Book);

    /// <summary>What each reserve can lend after the better offers, for the vector that is being advanced.</summary>
    private readonly Vec[] _lendable = new Vec[loans.Book.Terms.Length];

    /// <summary>The amount that is available under each offer to attackers, for the same vector.</summary>
    private readonly Vec[] _available = new Vec[loans.Book.AttackLine?.Offers.Length ?? 0];

    /// <summary>Publishes the tiers, and returns the LTV of attackers' next loan and what they can borrow.</summary>
    public (Vec LoanToValue, Vec Dollars) PublishAttackTerms(CreditLine line, LoanTiers tiers, int i)
    {
        FindAvailable(line, i);
        var dollars = Vec.Zero;
        var next = Vec.Zero;
        var last = Vec.Zero;
        for (var index = 0; index < line.Offers.Length; index++)
        {
            var offer = line.Offers[index];
            var factor = _book.GetFactor(offer.Asset);
            var value = _available[index] * _factors.MarketRatio[factor, i];
            dollars += value;
            next = Vec.Select(next > 0, next, Vec.Where(_available[index] > RowPosition.MinDebt, offer.LoanToValue));
            last = Vec.Select(_factors.IsAccepted(factor, i), offer.LoanToValue, last);
            if (_tiers[index] is >= 0 and var tier)
            {
                var isFirst = index == 0 || _tiers[index - 1] != tier;
                tiers.TierLimits[tier, i] = isFirst ? offer.LoanToValue : tiers.TierLimits[tier, i];
                tiers.TierLoans[tier, i] = isFirst ? value : tiers.TierLoans[tier, i] + value;
            }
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

        FindAvailable(line, i);
        for (var index = 0; index < line.Offers.Length; index++)
        {
            var offer = line.Offers[index];
            var price = _factors.MarketRatio[_book.GetFactor(offer.Asset), i];
            var wanted = (loans.AttackDebt[i] - loans.AttackBorrowed[i]) / price;
            var allowed = Vec.Min(unusedValue / GetCover(offer, i), Vec.Where(IsOpen(line, i), _available[index]));
            var lent = Vec.Max(Vec.Min(wanted, allowed), 0);
            unusedValue -= lent * GetCover(offer, i);
            _reserves.Reallocate(offer.Asset, lent, i);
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

    /// <summary>Divides the reserves and the room under all caps among the offers to attackers, best first.</summary>
    private void FindAvailable(CreditLine line, int i)
    {
        // An asset with several offers counts several times in the total, but its own reserve still bounds its loans.
        var totalCash = loans.LoanPool.Cash[i];
        foreach (var offer in line.Offers)
        {
            var inReserve = _reserves.GetLendableToAttackers(_reserves.All[offer.Asset], i);
            _lendable[offer.Asset] = Vec.Where(_factors.IsAccepted(_book.GetFactor(offer.Asset), i), inReserve);
            totalCash += _reserves.AssetReallocatable[offer.Asset, i];
        }

        var room = loans.GetRoom(totalCash, i);
        for (var index = 0; index < line.Offers.Length; index++)
        {
            ref var lendable = ref _lendable[line.Offers[index].Asset];
            _available[index] = Vec.Min(Vec.Min(lendable, room), GetModeRoom(line, index, i));
            lendable -= _available[index];
            room -= _available[index];
        }
    }

    /// <summary>Returns the room that earlier loans and better offers leave under an offer's debt cap.</summary>
    private Vec GetModeRoom(CreditLine line, int offer, int i)
    {
        if (line.Offers[offer].CappedMode is not { } mode)
        {
            return double.PositiveInfinity;
        }

        Vec room = BookReserves.GetDebtRoom(mode);
        for (var other = 0; other < line.Offers.Length; other++)
        {
            if (ReferenceEquals(line.Offers[other].CappedMode, mode))
            {
                room -= loans.RowHoldings.GetBorrowed(line.Row, other + 1, i) + (other < offer ? _available[other] : 0);
            }
        }

        return Vec.Max(room, 0);
    }

    private static int[] FindTiers(FactorBook book)
    {
        bool CanLose(LoanOffer offer) => book.GetFactor(offer.Asset) != book.GetFactor(book.AttackAsset);
        var offers = book.AttackLine?.Offers ?? [];
        var levels = offers.Where(CanLose).Select(offer => offer.LoanToValue).Distinct().ToList();
        return Array.ConvertAll(
            offers, offer => CanLose(offer) ? Math.Min(levels.IndexOf(offer.LoanToValue), LoanTiers.Count - 1) : -1);
    }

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
