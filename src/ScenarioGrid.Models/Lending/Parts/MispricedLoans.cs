using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The <see cref="FreeCredit"/> of a lender with several assets.</summary>
/// <remarks>
/// <para>
/// O is an oracle's price and M the market's, both relative to the book's. A loan of the debt d against the collateral
/// c gains this much for each dollar at the book's prices:
/// </para>
/// <code>
/// lowest recent M_d - highest recent M_c * O_d / (LTV * O_c)
/// </code>
/// <para>The best loans come first, within the cash and all caps.</para>
/// </remarks>
internal sealed class MispricedLoans
{
    /// <summary>The share of all collateral from which a factor's stuck loans matter (assumed).</summary>
    private const double MinStuckShare = 0.01;

    /// <summary>The loss per liquidated dollar that a feed's deviation band and a peg's noise still undo (assumed).
    /// </summary>
    private const double MaxPassingLoss = 0.01;

    private readonly MultiAssetLoans _loans;
    private readonly FactorBook _book;
    private readonly PriceFactors _factors;
    private readonly FreeCredit _credit;
    private readonly Offer[] _offers;

    /// <summary>The factors whose loans can be stuck, each with the highest bonus that any of them pays.</summary>
    private readonly (int Factor, double Bonus)[] _pledged;

    /// <summary>The highest LTV of any offer against each factor.</summary>
    private readonly double[] _maxLtv;

    /// <summary>The room under the debt cap of each mode that has one.</summary>
    private readonly double[] _modeCaps;

    private readonly int _dollar;
    private readonly int _attackFactor;

    // The values below belong to the vector that is being advanced.
    private readonly Vec[] _premiums;
    private readonly Vec[] _lows;
    private readonly Vec[] _highs;
    private readonly Vec[] _lendable;
    private readonly Vec[] _supplyRoom;
    private readonly Vec[] _modeRoom;
    private readonly Vec[] _gains;
    private readonly int[] _paying;
    private Vec _totalLendable;
    private Vec _totalSupplyRoom;

    public MispricedLoans(MultiAssetLoans loans, CreditScope scope)
    {
        _loans = loans;
        _book = loans.Book;
        _factors = loans.PriceFactors;
        _credit = loans.FreeCredit;
        _dollar = _book.Factors.Count;
        _attackFactor = _book.AttackAsset < 0 ? -1 : _book.GetFactor(_book.AttackAsset);
        var assets = _book.Reserves.Configured.All.Where(reserve => !scope.AcceptedAssets.Contains(reserve.Asset.Name));
        var offers = assets.Where(reserve => !reserve.Asset.IsFrozen)
            .SelectMany(reserve => _book.ListBestOffers(reserve.Index))
            .Where(loan => _book.GetFactor(loan.Terms.Asset) != _book.GetFactor(loan.Offer.Asset)).ToList();
        var modes = offers.Select(loan => loan.Offer.CappedMode).OfType<BookMode>().DistinctBy(m => m.Name).ToList();
        _offers = [.. offers.Select(loan => new Offer(
            loan.Terms.Asset, loan.Offer.Asset, loan.Offer.LoanToValue,
            1 + modes.FindIndex(mode => mode.Name == loan.Offer.CappedMode?.Name)))];
        _modeCaps = [double.PositiveInfinity, .. modes.Select(BookReserves.GetDebtRoom)];
        var byFactor = _offers.ToLookup(offer => _book.GetFactor(offer.Collateral), offer => offer.LoanToValue);
        _maxLtv = [.. _book.AllFactors.Select((_, factor) => byFactor[factor].DefaultIfEmpty().Max())];

        var judged = assets.Where(reserve => _book.Sum.Assets[reserve.Index].Limit > 0)
            .ToLookup(reserve => _book.GetFactor(reserve.Index), r => _book.Terms[r.Index].LiquidationBonus);
        var legs = _book.Sum.Legs.Where(leg => leg.Factor != _dollar && judged.Contains(leg.Factor)
            && leg.Collateral >= MinStuckShare * _book.Sum.Total.Collateral);
        _pledged = [.. legs.Select(leg => (leg.Factor, Math.Max(leg.BonusRate, judged[leg.Factor].Max())))];

        _premiums = [.. _maxLtv.Select(_ => new Vec(1))];
        _lows = [.. _premiums];
        _highs = [.. _premiums];
        _lendable = new Vec[_book.Terms.Length];
        _supplyRoom = new Vec[_book.Terms.Length];
        _modeRoom = new Vec[_modeCaps.Length];
        _gains = new Vec[_offers.Length];
        _paying = new int[_offers.Length];
    }

    /// <summary>Returns the paths on which the oracle is so far above the market that no liquidation pays.</summary>
    /// <param name="premium">The oracle's price divided by the market price.</param>
    /// <param name="bonus">The liquidation bonus.</param>
    public static Mask IsUnprofitable(Vec premium, double bonus) => premium * (1 - MaxPassingLoss) > 1 + bonus;

    public void Start(int i)
    {
        for (var factor = 0; factor < _dollar; factor++)
        {
            _credit.Start(factor, _factors.MarketRatio[factor, i], i);
        }
    }

    /// <summary>Counts the free credit of a tick, and returns a loss in dollars including it.</summary>
    public Vec Count(in Tick tick, Vec loss, int i)
    {
        Vec lowestPremium = 1;
        var highestLoan = new Vec(_maxLtv[_dollar]);
        for (var factor = 0; factor < _dollar; factor++)
        {
            _credit.Observe(tick, factor, _factors.MarketRatio[factor, i], i);
            _premiums[factor] = _factors.OracleRatio[factor, i] / _factors.MarketRatio[factor, i];
            lowestPremium = Vec.Min(lowestPremium, _premiums[factor]);
            highestLoan = Vec.Max(highestLoan, _maxLtv[factor] * _premiums[factor]);
        }

        _credit.RecordStuck(tick, IsStuck(i), i);
        var hasGap = (highestLoan > lowestPremium) & _loans.IsUp(i) & !_loans.IsLendingSuspended;
        var isAttackable = _attackFactor < 0
            ? hasGap
            : hasGap & (_maxLtv[_attackFactor] * _premiums[_attackFactor] > lowestPremium);
        var isStaged = _credit.FindStaged(tick, isAttackable, i);
        var unstaged = hasGap.Any ? TakeLoans(hasGap, isStaged, i) : default;
        var all = _credit.IsDoubtful(i).Any ? TakeLoans(hasGap, isStaged: false, i) : default;
        return _credit.Count(unstaged, all, loss, i);
    }

    private Mask IsStuck(int i)
    {
        Mask isStuck = false;
        foreach (var leg in _pledged)
        {
            var canSell = _factors.Markets[leg.Factor].Sales.IsUp[i];
            var isOpen = _loans.IsUp(i) & _factors.IsAccepted(leg.Factor, i) & canSell;
            isStuck |= !isOpen | IsUnprofitable(_premiums[leg.Factor], leg.Bonus);
        }

        return isStuck;
    }

    /// <summary>Takes the loans that pay, best first, and returns their gain with the cause of the largest.</summary>
    private CreditOffer TakeLoans(Mask isOpen, Mask isStaged, int i)
    {
        var paying = FindPaying(isOpen, isStaged, i);
        var total = Vec.Zero;
        var bonus = Vec.Zero;
        var largest = default(CreditOffer);
        for (var best = FindBestGain(paying); (best > 0).Any; best = FindBestGain(paying))
        {
            foreach (var index in paying)
            {
                var isNext = Vec.Equal(_gains[index], best) & (best > 0);
                if (isNext.Any)
                {
                    var loan = Take(_offers[index], isNext, i);
                    var gain = best * loan;
                    bonus += loan * GetBonus(_offers[index], i);
                    _gains[index] = Vec.Where(!isNext, _gains[index]);
                    total += gain;
                    largest = KeepLarger(largest, _offers[index], gain);
                }
            }
        }

        return largest with { Loss = total, Bonus = bonus };
    }

    /// <summary>Computes the gain of each offer, and returns those that pay on any path.</summary>
    private ReadOnlySpan<int> FindPaying(Mask isOpen, Mask isStaged, int i)
    {
        for (var factor = 0; factor < _dollar; factor++)
        {
            (_lows[factor], _highs[factor]) = _credit.GetRange(factor, i);
        }

        var count = 0;
        for (var index = 0; index < _offers.Length; index++)
        {
            var offer = _offers[index];
            var pledged = _book.GetFactor(offer.Collateral);
            var owed = _book.GetFactor(offer.Debt);

            // A staged attack takes the premium of its collateral, but not the discount of a debt.
            var price = offer.Collateral == _book.AttackAsset
                ? Vec.Max(_highs[pledged], Vec.Where(isStaged, _factors.OracleRatio[pledged, i]))
                : _highs[pledged];
            var gain = _lows[owed] - price * GetCover(offer, i);
            if ((gain > 0).Any)
            {
                var isFrozen = _loans.AssetReserves.IsFrozen(_loans.AssetReserves.All[offer.Collateral], i);
                var isPriced = _factors.IsAccepted(pledged, i) & _factors.IsAccepted(owed, i);
                _gains[index] = Vec.Where(isOpen & isPriced & !isFrozen, gain);
                _paying[count++] = index;
            }
        }

        if (count > 0)
        {
            ReadRoom(i);
        }

        return _paying.AsSpan(0, count);
    }

    private void ReadRoom(int i)
    {
        var reserves = _loans.AssetReserves;
        var totalCash = _loans.LoanPool.Cash[i];
        for (var asset = 0; asset < _lendable.Length; asset++)
        {
            _lendable[asset] = reserves.GetLendableToAttackers(reserves.All[asset], i);
            _supplyRoom[asset] = _loans.AssetCaps.GetRoom(asset, i);
            totalCash += reserves.AssetReallocatable[asset, i];
        }

        for (var mode = 0; mode < _modeCaps.Length; mode++)
        {
            _modeRoom[mode] = _modeCaps[mode];
        }

        _totalLendable = _loans.GetRoom(totalCash, i);
        _totalSupplyRoom = _loans.GetSupplyRoom(i);
    }

    private Vec FindBestGain(ReadOnlySpan<int> paying)
    {
        var best = Vec.Zero;
        foreach (var index in paying)
        {
            best = Vec.Max(best, _gains[index]);
        }

        return best;
    }

    /// <summary>Returns the collateral that one unit of a loan requires, both at the book's prices.</summary>
    private Vec GetCover(in Offer offer, int i) => _factors.OracleRatio[_book.GetFactor(offer.Debt), i]
        / (offer.LoanToValue * _factors.OracleRatio[_book.GetFactor(offer.Collateral), i]);

    /// <summary>Returns the dollars that liquidators keep of the collateral for one unit of a loan.</summary>
    private Vec GetBonus(in Offer offer, int i)
    {
        var bonus = _book.Terms[offer.Collateral].LiquidationBonus;
        return GetCover(offer, i) * _factors.MarketRatio[_book.GetFactor(offer.Collateral), i] * (bonus / (1 + bonus));
    }

    /// <summary>Deducts the largest loan under an offer from the cash and the caps, and returns it.</summary>
    private Vec Take(in Offer offer, Mask where, int i)
    {
        var cover = GetCover(offer, i);
        var lendable = Vec.Min(Vec.Min(_lendable[offer.Debt], _modeRoom[offer.Mode]), _totalLendable);
        var room = Vec.Min(_supplyRoom[offer.Collateral], _totalSupplyRoom);
        var loan = Vec.Where(where, Vec.Max(Vec.Min(lendable, room / cover), 0));
        _lendable[offer.Debt] -= loan;
        _modeRoom[offer.Mode] -= loan;
        _totalLendable -= loan;
        _supplyRoom[offer.Collateral] -= loan * cover;
        _totalSupplyRoom -= loan * cover;
        return loan;
    }

    /// <summary>Returns the larger gain, with the one of its oracles that is further from its market.</summary>
    private CreditOffer KeepLarger(in CreditOffer known, in Offer offer, Vec gain)
    {
        var pledged = _book.GetFactor(offer.Collateral);
        var owed = _book.GetFactor(offer.Debt);
        var isLarger = gain > known.Loss;
        var isTooHigh = _premiums[pledged] * _premiums[owed] >= 1;
        var ratio = Vec.Select(isTooHigh, _premiums[pledged], _premiums[owed]);
        return new CreditOffer(
            Vec.Max(gain, known.Loss),
            Vec.Select(isLarger, Vec.Select(isTooHigh, pledged, owed), known.Oracle),
            Vec.Select(isLarger, ratio, known.Ratio),
            Vec.Select(isLarger, offer.Collateral, known.Asset));
    }

    /// <summary>A loan of one asset against another. The mode 0 has no debt cap.</summary>
    private readonly record struct Offer(int Collateral, int Debt, double LoanToValue, int Mode);
}
