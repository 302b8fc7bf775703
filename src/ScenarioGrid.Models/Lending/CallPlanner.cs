using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Models.Lending;

/// <summary>The largest liquidation call that the rules allow on some assets of a row.</summary>
internal readonly record struct PlannedCall
{
    /// <summary>The collateral that keepers receive and the debt that they repay.</summary>
    public Exchange Offer { get; init; }

    /// <summary>The multiple of the offer's collateral that the accounts lose, including the protocol fee.</summary>
    public Vec Seizure { get; init; }

    /// <summary>The market value of the repaid debt, in dollars.</summary>
    public Vec Payment { get; init; }

    /// <summary>Keepers' margin, fees and gas, in dollars.</summary>
    public Vec Cost { get; init; }

    /// <summary>The number of transactions.</summary>
    public Vec Transactions { get; init; }

    /// <summary>The amount by which the call reduces the debt in excess of the liquidation limit.</summary>
    public Vec Gain { get; init; }

    /// <summary>Paths on which the call seizes the last collateral.</summary>
    public Mask TakesAll { get; init; }

    /// <summary>The share of the call that is profitable and that the reserves can pay.</summary>
    public Vec Share { get; init; }

    /// <summary>Paths on which the cash of a reserve decides that share.</summary>
    public Mask IsLimitedByCash { get; init; }
}

/// <summary>The keepers' choice of the assets of a liquidation call. It holds no state between rows.</summary>
internal sealed class CallPlanner
{
    /// <summary>Relative gain in profit that a later pair needs. It keeps rounding errors from breaking ties.</summary>
    private const double MinImprovement = 1e-6;

    /// <summary>Cash in dollars below which a reserve counts as empty.</summary>
    private const double MinCash = 1;

    private readonly MultiAssetLoans _loans;
    private readonly RowHoldings _holdings;
    private readonly CallLimits _limits;
    private readonly double _costPerDollar;

    /// <summary>For each row, true if its calls take one collateral and repay one debt.</summary>
    private readonly bool[] _takesPairs;

    /// <summary>For each divisible row, space for the legs of the selected assets.</summary>
    private readonly PathLeg[][] _selectedLegs;

    /// <summary>For each asset of the current row, the paths on which keepers can take no more of it.</summary>
    private readonly Mask[] _isUsedUp;

    private readonly HoldingSelection _candidate;

    public CallPlanner(MultiAssetLoans loans, CallLimits limits, Liquidators.Parameters keepers, PairChoice choice)
    {
        var rows = loans.Book.Rows;
        _loans = loans;
        _holdings = loans.RowHoldings;
        _limits = limits;
        _costPerDollar = keepers.KeeperMargin + keepers.FlashFee;
        _takesPairs = Array.ConvertAll(rows, row => TakesPairs(row, choice));
        _selectedLegs = [.. rows.Select((row, index) => _holdings.IsDivisible(index) ? PathLeg.From(row.Legs) : [])];
        _isUsedUp = new Mask[_holdings.MaxAssets];
        _candidate = new HoldingSelection(_holdings.MaxAssets);
        Selection = new HoldingSelection(_holdings.MaxAssets);
    }

    /// <summary>The assets of the latest chosen call.</summary>
    public HoldingSelection Selection { get; }

    /// <summary>Returns true if a call can take some of a row's assets and leave the others.</summary>
    public static bool IsDivisible(FactorBook book, BookRow row, PairChoice choice)
    {
        var collaterals = Array.FindAll(row.Assets, leg => leg.Supplied > 0);
        var mayLackCash = Array.Exists(collaterals, leg => book.Terms[leg.Asset].Cash < Quantity.None);
        return TakesPairs(row, choice) || (collaterals.Length > 1 && mayLackCash && row.Total.Debt > 0);
    }

    /// <summary>Starts the calls on a row in a tick.</summary>
    public void BeginRow(in RowPosition position)
    {
        Selection.Reset(true, position.Row.Assets.Length);
        _isUsedUp.AsSpan(0, position.Row.Assets.Length).Fill(false);
    }

    /// <summary>Chooses the assets of the next call on the current row, and returns that call.</summary>
    public PlannedCall Choose(in RowScan scan, Mask isOpen, int i)
    {
        var mayLiquidate = isOpen & scan.CanLiquidate;
        if (_takesPairs[scan.Position.Index])
        {
            SelectBestPair(scan, isOpen, i);
        }
        else if (_holdings.IsDivisible(scan.Position.Index))
        {
            SelectCollateralWithCash(scan.Position, i);
        }

        return Plan(scan, Selection, mayLiquidate, i);
    }

    /// <summary>
    /// Excludes the collateral of a call that keepers make only in part from their later calls in this tick.
    /// </summary>
    /// <returns>The paths on which they turn to the row's other collateral.</returns>
    public Mask TryOtherCollateral(in RowPosition position, in PlannedCall call, Vec share, int i)
    {
        var isCutShort = (share > 0) & (share < 1) & (share >= call.Share);
        if (!_takesPairs[position.Index])
        {
            return _holdings.IsDivisible(position.Index) ? isCutShort & call.IsLimitedByCash : false;
        }

        Mask hasOther = false;
        for (var asset = 0; asset < position.Row.Assets.Length; asset++)
        {
            _isUsedUp[asset] |= isCutShort & Selection.Collaterals[asset];
            hasOther |= !_isUsedUp[asset] & (_holdings.GetSupplied(position.Index, asset, i) > 0);
        }

        return isCutShort & hasOther;
    }

    /// <summary>
    /// Adds all debts to the selection on some paths and returns its legs. This replaces the legs of the chosen call.
    /// </summary>
    public PathLeg[] SelectAllDebts(in RowPosition position, Mask paths, int i)
    {
        for (var asset = 0; asset < position.Row.Assets.Length; asset++)
        {
            Selection.Debts[asset] |= paths;
        }

        return GetLegs(position, Selection, i);
    }

    private static bool TakesPairs(BookRow row, PairChoice choice) =>
        choice == PairChoice.MostProfitable && row.Accounts == 1
        && row.Assets.Count(leg => leg.Supplied > 0) * row.Assets.Count(leg => leg.Borrowed > 0) > 1;

    /// <summary>Selects the most profitable pair. If none is profitable, it selects the largest call.</summary>
    private void SelectBestPair(in RowScan scan, Mask isOpen, int i)
    {
        var row = scan.Position.Index;
        var count = scan.Position.Row.Assets.Length;
        Vec bestScore = double.NegativeInfinity;
        Selection.Reset(false, count);
        for (var collateral = 0; collateral < count; collateral++)
        {
            var hasCollateral = isOpen & (_holdings.GetSupplied(row, collateral, i) > 0);
            for (var debt = 0; debt < count && hasCollateral.Any; debt++)
            {
                var exists = hasCollateral & (_holdings.GetBorrowed(row, debt, i) > 0);
                if (exists.None)
                {
                    continue;
                }

                _candidate.SelectPair(collateral, debt, paths: true, count);
                var call = Plan(scan, _candidate, exists & scan.CanLiquidate, i);
                var score = Vec.Select(call.Share > 0, EstimateProfit(scan, call, i), -1 / call.Payment);
                var isBetter = exists & (score > Vec.Max(bestScore, bestScore * (1 + MinImprovement)));
                bestScore = Vec.Select(isBetter, score, bestScore);
                Selection.SelectPair(collateral, debt, isBetter, count);
            }
        }
    }

    /// <summary>Returns the profit of the part of a call that keepers can pay for, at its mean prices.</summary>
    private Vec EstimateProfit(in RowScan scan, in PlannedCall call, int i)
    {
        if ((call.Share > 0).None)
        {
            return 0;
        }

        var share = Vec.Min(call.Share, scan.Capital / call.Payment);
        var proceeds = _loans.PriceFactors.GetMarginalProceeds(call.Offer, 0.5 * share, DepthScope.Tick, i);
        return Vec.Max(share * (proceeds - call.Cost), 0);
    }

    /// <summary>Selects every debt, and every collateral whose reserve has cash. Without any, it selects all.</summary>
    private void SelectCollateralWithCash(in RowPosition position, int i)
    {
        var assets = position.Row.Assets;
        Mask hasAny = false;
        for (var asset = 0; asset < assets.Length; asset++)
        {
            var hasCash = _loans.AssetReserves.GetPayableCollateral(assets[asset].Asset, i) > MinCash;
            Selection.Collaterals[asset] = hasCash & (_holdings.GetSupplied(position.Index, asset, i) > 0);
            hasAny |= Selection.Collaterals[asset];
        }

        for (var asset = 0; asset < assets.Length; asset++)
        {
            Selection.Collaterals[asset] |= !hasAny;
        }
    }

    private PathLeg[] GetLegs(in RowPosition position, HoldingSelection selection, int i)
    {
        if (!_holdings.IsDivisible(position.Index))
        {
            return position.Legs;
        }

        _holdings.WriteLegs(position.Index, selection, _selectedLegs[position.Index], i);
        return _selectedLegs[position.Index];
    }

    private PlannedCall Plan(in RowScan scan, HoldingSelection selection, Mask mayLiquidate, int i)
    {
        ref readonly var position = ref scan.Position;
        var factors = _loans.PriceFactors;
        var legs = GetLegs(position, selection, i);
        var unit = factors.GetOracleValues(legs, i);
        var collateral = DescribeCollateral(position, selection, i);
        var accounts = _loans.BookRows.RowAccounts[position.Index, i];
        var pledged = position.CollateralShare;
        var pair = new AccountValues(pledged * unit.Value, pledged * unit.Limit, position.DebtShare * unit.Debt);
        var subject = new CallSubject(pair, 1 + collateral.Bonus, collateral.ProtocolFee, accounts);
        var terms = _limits.GetTerms(new AccountValues(position.Value, position.Limit, position.Debt), subject, i);
        var (maxRepayment, maxSeizure, exhaustsCollateral) = FixedSpread.ComputeMaxLiquidation(
            position.CollateralShare, unit.Value, pair.Debt, terms.CloseFactor, terms.BonusFactor);
        var offer = new Exchange(legs, maxSeizure * terms.KeeperShare, position.DebtShare * (maxRepayment / pair.Debt));

        var payment = offer.Debt * factors.GetMarketValues(legs, i).Debt;
        var transactions = accounts * terms.Calls;
        var cost = payment * _costPerDollar + transactions * scan.GasCost;
        var isWanted = mayLiquidate & terms.IsAllowed & !collateral.IsUsedUp;
        var byProfit = isWanted.None ? 0 : factors.FindProfitableShare(offer, cost, DepthScope.Tick, isWanted, i);

        // Most planned calls are unprofitable, so the cash of the reserves is looked up only for the others.
        var maxWithdrawal = (byProfit > 0).None ? 0 : _loans.BookRows.GetMaxWithdrawal(position, selection, i);
        var byCash = maxWithdrawal / offer.Collateral;
        byProfit = Vec.Where(byCash > 0, byProfit);
        var takesAll = exhaustsCollateral & !collateral.LeavesOthers;
        return new PlannedCall
        {
            Offer = offer,
            Seizure = maxSeizure,
            Payment = payment,
            Cost = cost,
            Transactions = transactions,
            Gain = Vec.Where(!takesAll, maxRepayment - maxSeizure * unit.Limit),
            TakesAll = takesAll,
            Share = Vec.Where(byProfit > 0, Vec.Min(byProfit, byCash)),
            IsLimitedByCash = byCash < byProfit,
        };
    }

    private SelectedCollateral DescribeCollateral(in RowPosition position, HoldingSelection selection, int i)
    {
        var assets = position.Row.Assets;
        var value = Vec.Zero;
        var bonus = Vec.Zero;
        var fee = Vec.Zero;
        Mask leavesOthers = false;
        Mask isUsedUp = false;
        for (var asset = 0; asset < assets.Length; asset++)
        {
            if (assets[asset].Supplied > 0)
            {
                var left = _holdings.GetSuppliedShare(position.Index, asset, i);
                var selected = Vec.Where(selection.Collaterals[asset], left);
                value += selected * assets[asset].Supplied;
                bonus += selected * assets[asset].Bonus;
                fee += selected * (assets[asset].Bonus * _loans.Book.Terms[assets[asset].Asset].ProtocolFee);
                leavesOthers |= left > selected;
                isUsedUp |= _isUsedUp[asset] & selection.Collaterals[asset];
            }
        }

        return new SelectedCollateral(bonus / value, Vec.Where(bonus > 0, fee / bonus), leavesOthers, isUsedUp);
    }

    /// <summary>The terms of the collateral that a call takes.</summary>
    /// <param name="Bonus">The mean liquidation bonus.</param>
    /// <param name="ProtocolFee">The mean share of the bonus that goes to the treasury.</param>
    /// <param name="LeavesOthers">Paths on which the row has further collateral.</param>
    /// <param name="IsUsedUp">Paths on which keepers can take no more of it in this tick.</param>
    private readonly record struct SelectedCollateral(Vec Bonus, Vec ProtocolFee, Mask LeavesOthers, Mask IsUsedUp);
}
