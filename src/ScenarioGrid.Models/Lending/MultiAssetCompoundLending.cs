using ScenarioGrid.Models.Lending.Parts;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending;

/// <summary>
/// Compound v3 (Comet) lending of one asset against several collaterals. Each price factor has an oracle and a venue.
/// </summary>
/// <remarks>
/// <para>
/// In factor f, an account has collateral worth V_f at the oracle price and M_f at the market price. Its liquidation
/// factor k_f is 1 / (1 + bonus). L is its liquidation limit and D its debt:
/// </para>
/// <code>
/// absorbed if      L &lt; D
/// owner's credit   max(sum(V_f * k_f) - D, 0)
/// bad debt         max(D - sum(M_f), 0)
/// cost basis       D + owner's credit - bad debt, divided among the factors in proportion to M_f
/// ask value        V_f * (1 - storeFront * (1 - k_f))
/// </code>
/// <para>
/// The store front sells the collateral of each factor separately. The other rules are those for one pair of assets.
/// </para>
/// <para>Source: comet, Comet.sol (absorbInternal, buyCollateral, quoteCollateral).</para>
/// </remarks>
internal sealed class MultiAssetCompoundLending : Component, IDepthClaimant, ICoverRecipient
{
    private readonly CompoundLending.Parameters _p;
    private readonly int _debtAsset;
    private readonly int _debtFactor;

    /// <summary>
    /// For each factor, the exchange of one unit of its collateral for one unit of the borrowed asset.
    /// </summary>
    private readonly PathLeg[][] _purchases;

    public MultiAssetCompoundLending(CompoundLending.Parameters p)
    {
        double borrowGap = p.LiquidationThreshold - p.BorrowFactor;
        var reserves = new ReserveList(p.Loans, lendsOneAsset: true);
        p = p with { Loans = StartingLoans.Create(p.Loans, borrowGap, terms => terms) };
        var book = new FactorBook(p.Loans, reserves, borrowGap);
        _p = p;
        _debtAsset = book.MainDebtAsset;
        _debtFactor = book.GetFactor(_debtAsset);
        var purchases =
            book.AllFactors.Select((_, factor) => FactorLeg.Merge([new(factor, 1, 0), new(_debtFactor, 0, 1)]));
        _purchases = [.. purchases.Select(PathLeg.From)];
        MultiAssetLoans = new MultiAssetLoans(p.Loans, p.Depositors, p.Rules, book, isDivisible: _ => false);
        InventoryCost = Lane.State<Usd>(0, _purchases.Length);
        InventoryAsk = Lane.State<Usd>(0, _purchases.Length);
    }

    public MultiAssetLoans MultiAssetLoans { get; }

    /// <summary>Amount that the protocol paid for the seized collateral of each factor, in units of debt.</summary>
    public Lane<Usd> InventoryCost { get; }

    /// <summary>Amount that the protocol asks for the seized collateral of each factor, at the book's prices.</summary>
    public Lane<Usd> InventoryAsk { get; }

    /// <summary>Market value of the collateral that is seized and not sold yet.</summary>
    [Bounds(0)] public Lane<Usd> InventoryValue { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Cumulative proceeds from store front sales.</summary>
    [Bounds(0)] public Lane<Usd> Recovered { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Cumulative collateral value in excess of debt that was credited to absorbed accounts.</summary>
    [Bounds(0)] public Lane<Usd> Credited { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    private PriceFactors Factors => MultiAssetLoans.PriceFactors;

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => _p.Loans.Borrowers.Debt.Value;

    public override IEnumerable<string> CheckStart() => MultiAssetLoans.CheckStart();

    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [LoanTicks.GetLimit(_p.Loans)];

    public override double GetResponseTime(double blockSeconds) => LiquidationTicks.CascadeTime;

    /// <inheritdoc/>
    public void ClaimDepth(in Tick tick, int i) =>
        MultiAssetLoans.Claims.Claim(tick, GetReserves(i) * MultiAssetLoans.DebtUnitPrice(i) < _p.TargetReserves, i);

    /// <inheritdoc/>
    public void ConfirmClaims(int i) => MultiAssetLoans.Claims.Confirm(i);

    /// <inheritdoc/>
    public void SettleCover(in Tick tick, int i) => MultiAssetLoans.Losses.SettleCover(tick, i);

    protected override void Start(in Tick tick, int i) => MultiAssetLoans.Start(tick, i);

    protected override void Step(in Tick tick, int i)
    {
        var loans = MultiAssetLoans;
        loans.ReadPrices(tick, i);
        loans.Begin(tick, GetInventoryLoss(isFinal: false, i), i);
        var scan = default(RowScan);
        while (loans.MoveToNextLiquidatable(tick, ref scan, i))
        {
            Absorb(ref scan, i);
        }

        InventoryValue[i] = 0;
        for (var factor = 0; factor < _purchases.Length; factor++)
        {
            if ((Factors.Balances[factor].Held[i] > 0).Any)
            {
                loans.Prepare(tick, ref scan, i);
                Sell(ref scan, factor, i);
                InventoryValue[i] += Factors.Balances[factor].Held[i] * Factors.MarketRatio[factor, i];
            }
        }

        loans.End(tick, GetInventoryLoss(tick.IsLast, i), i);
    }

    /// <summary>Returns the unrealised loss on the unsold collateral, in units of debt.</summary>
    /// <param name="isFinal">
    /// True to value the collateral at no more than its ask price, and to add the loss to the bad debt of each factor.
    /// </param>
    /// <param name="i">Index of the vector of paths.</param>
    private Vec GetInventoryLoss(bool isFinal, int i)
    {
        var debtPrice = MultiAssetLoans.DebtUnitPrice(i);
        var total = Vec.Zero;
        for (var factor = 0; factor < _purchases.Length; factor++)
        {
            if ((InventoryCost[factor, i] > 0).Any)
            {
                var value = Factors.Balances[factor].Held[i] * Factors.GetRefilledRatio(factor, i) / debtPrice;
                value = isFinal ? Vec.Min(value, GetAsk(factor, i)) : value;
                var loss = Vec.Max(InventoryCost[factor, i] - value, 0);
                total += loss;
                if (isFinal)
                {
                    RecordInventoryLoss(factor, loss * debtPrice, i);
                }
            }
        }

        return total;
    }

    private void RecordInventoryLoss(int factor, Vec dollars, int i)
    {
        Factors.Balances[factor].BadDebt[i] += dollars;
        if ((dollars > 0).Any)
        {
            MultiAssetLoans.LossRates.RecordInventoryLoss(factor, dollars, i);
        }
    }

    /// <summary>Returns the units of debt that the store front asks for all unsold collateral of a factor.</summary>
    private Vec GetAsk(int factor, int i) =>
        InventoryAsk[factor, i] * Factors.OracleRatio[factor, i] / Factors.OracleRatio[_debtFactor, i];

    /// <summary>Returns the share of its oracle value that the store front asks for collateral.</summary>
    private double GetAskShare(in FactorLeg leg) => 1 - _p.StoreFront * (1 - 1 / (1 + leg.BonusRate));

    /// <summary>Absorbs a row's accounts and credits them any value in excess of the debt and the penalty.</summary>
    private void Absorb(ref RowScan scan, int i)
    {
        var loans = MultiAssetLoans;
        ref var position = ref scan.Position;
        var legs = position.Row.Legs;

        // The legs of a credit line list one dollar of collateral. This is 1 for all other rows.
        var size = loans.RowHoldings.GetSuppliedShare(position.Index, 0, i);
        var unitAsk = Vec.Zero;
        var unitCredit = Vec.Zero;
        foreach (var leg in legs)
        {
            unitAsk += size * Factors.OracleRatio[leg.Factor, i] * (leg.Collateral * GetAskShare(leg));
            unitCredit += size * Factors.OracleRatio[leg.Factor, i] * (leg.Collateral / (1 + leg.BonusRate));
        }

        // The keeper's margin on buying the collateral from the store front must pay for the gas.
        var (unitValue, unitDebt) = Factors.GetMarketValues(position.Legs, i);
        var debtPrice = loans.DebtUnitPrice(i);
        var debtOracle = Factors.OracleRatio[_debtFactor, i];
        var accounts = loans.BookRows.RowAccounts[position.Index, i];
        var resaleProfit = position.CollateralShare * (unitValue - unitAsk / debtOracle * debtPrice);
        var isAllowed = position.IsLiquidatable & scan.CanLiquidate & (resaleProfit >= accounts * scan.GasCost);
        var share = Vec.Where(isAllowed, Vec.Min(scan.BlockCapacity / accounts, 1));
        loans.LateLiquidations[i] += Vec.Where(position.IsLiquidatable, (1 - share) * position.DebtShare * unitDebt);
        if ((share > 0).None)
        {
            return;
        }

        var closed = new Exchange(position.Legs, position.CollateralShare, position.DebtShare).Take(share);
        var closedDebt = closed.Debt * PathLeg.SumDebt(position.Legs);
        var badDebt = Vec.Max(closedDebt - closed.Collateral * unitValue / debtPrice, 0);
        var credit = Vec.Max(closed.Collateral * unitCredit / debtOracle - closedDebt, 0);
        var costPerValue = Vec.Where(share > 0, size * (closedDebt + credit - badDebt) / unitValue);
        foreach (var leg in legs)
        {
            Factors.Balances[leg.Factor].Held[i] += size * closed.Collateral * leg.Collateral;
            InventoryAsk[leg.Factor, i] += size * closed.Collateral * (leg.Collateral * GetAskShare(leg));
            InventoryCost[leg.Factor, i] += costPerValue * Factors.MarketRatio[leg.Factor, i] * leg.Collateral;
        }

        loans.LossRates.RecordSeizure(position.Row, closedDebt, i);
        loans.AssetReserves.AddDeposits(_debtAsset, credit, i);
        loans.Losses.Pending[_debtAsset] = badDebt;
        Credited[i] += credit * debtPrice;
        loans.BonusPaid[i] -= credit * debtPrice;
        Factors.KeeperProfit[i] -= share * accounts * scan.GasCost;
        loans.RecordTransactions(ref scan, share * accounts, i);
        loans.RecordLiquidation(ref position, share, closed, loans.RowHoldings.All, badDebt * debtPrice, i);
    }

    /// <summary>Returns the reserves that the store front compares with its target, in units of debt.</summary>
    private Vec GetReserves(int i)
    {
        var pool = MultiAssetLoans.LoanPool;
        var reserves = pool.Waterfall.Fund[i] + pool.Reserve[i];
        for (var factor = 0; factor < _purchases.Length; factor++)
        {
            reserves -= InventoryCost[factor, i];
        }

        return reserves;
    }

    /// <summary>Sells the seized collateral of a factor to keepers that can resell it at a profit.</summary>
    private void Sell(ref RowScan scan, int factor, int i)
    {
        var loans = MultiAssetLoans;
        var pool = loans.LoanPool;
        var keepers = _p.Loans.Liquidators;
        var debtPrice = loans.DebtUnitPrice(i);
        var reserves = GetReserves(i);
        ref var held = ref Factors.Balances[factor].Held[i];
        var ask = GetAsk(factor, i);
        var offer = new Exchange(_purchases[factor], held, ask);
        var payment = ask * debtPrice;
        var canSell = (held > 0) & scan.KeepersAct & Factors.AreAccepted(offer.Legs, i)
            & (reserves * debtPrice < _p.TargetReserves);
        var cost = payment * (keepers.KeeperMargin + keepers.FlashFee);
        var byProfit = Factors.FindProfitableShare(offer, cost, DepthScope.Tick, canSell, i);
        var share = Vec.Where(byProfit > 0, Vec.Min(byProfit, scan.Capital / payment));

        // One round must pay for its gas. The store front closes after the round in which it reaches its target.
        var byRoundProfit = Factors.FindProfitableShare(offer, cost, DepthScope.RestOfRound, canSell, i);
        var roundShare = Vec.Where(share > 0, Vec.Min(share, Vec.Min(byRoundProfit, scan.RoundCapital / payment)));
        var proceeds = Factors.GetMarginalProceeds(offer, 0.5 * roundShare, DepthScope.RestOfRound, i);
        var isTraded = roundShare * (proceeds - payment * keepers.FlashFee) > scan.GasCost;
        var roundsToTarget = Vec.Floor((_p.TargetReserves - reserves * debtPrice) / (roundShare * payment)) + 1;
        share = Vec.Where(isTraded, Vec.Min(share, roundsToTarget * roundShare));
        var purchases = Vec.Where(isTraded, share / roundShare);
        Factors.AddRounds(offer.Legs, purchases, i);

        var sold = offer.Take(share);
        var costBasis = InventoryCost[factor, i] * share;
        held -= sold.Collateral;
        InventoryAsk[factor, i] *= 1 - share;
        InventoryCost[factor, i] -= costBasis;
        Recovered[i] += sold.Debt * debtPrice;
        loans.SettleWithKeepers(ref scan, sold, purchases * scan.GasCost, i);
        loans.AssetReserves.AddCash(_debtAsset, sold.Debt, i);
        pool.Reserve[i] += Vec.Max(sold.Debt - costBasis, 0);
        var loss = Vec.Max(costBasis - sold.Debt, 0);
        loans.Losses.Pending[_debtAsset] = loss;
        loans.RealiseLoss(loss, i);
        RecordInventoryLoss(factor, loss * debtPrice, i);
    }
}
