using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending;

/// <summary>
/// Aave-style lending with a book of several collaterals and debts. Each price factor has an oracle and a venue.
/// </summary>
/// <remarks>
/// <para>
/// V is the value of an account's collateral, L its liquidation limit and D its debt, all at oracle prices. b is 1 plus
/// the mean bonus of its collateral, weighted by value at the start:
/// </para>
/// <code>
/// health factor    HF = L / D
/// maximum repaid   r = min(closeFactor * D, V / b)
/// share seized     r * b / V of each collateral
/// bad debt         the share 1 - r / D of each debt at its market price, if all the collateral is seized
/// </code>
/// <para>
/// Keepers repeat the liquidation within a tick until the account is healthy or owes at most 1 USD, or until their
/// profit, capital or block space runs out. The other rules are those for one pair of assets.
/// </para>
/// <para>
/// Source: aave-v3-core, GenericLogic.sol and LiquidationLogic.sol. The contract liquidates one pair of assets at a
/// time. Pro rata liquidation is an approximation that is derived for this model.
/// </para>
/// </remarks>
internal sealed class MultiAssetCdpLending(CdpLending.Parameters p) : Component, IPositionHolder
{
    public MultiAssetLoans MultiAssetLoans { get; } = new(p.Loans, p.Rules, new FactorBook(p.Loans, p.BorrowGap));

    public Depositors Depositors { get; } = new(p.Depositors);

    /// <summary>Remaining grace period after a chain halt or a pause.</summary>
    public Lane<Second> Grace { get; } = Lane.State<Second>();

    public override IEnumerable<string> CheckStart() => MultiAssetLoans.CheckStart();

    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [LiquidationTicks.GetLoanLimit(p.Loans)];

    public override double GetResponseTime(double blockSeconds) => LiquidationTicks.CascadeTime;

    /// <inheritdoc/>
    public (double Liquidatable, double Total) GetNewlyLiquidatable(Component current) =>
        MultiAssetLoans.Book.GetNewlyLiquidatable(((MultiAssetCdpLending)current).MultiAssetLoans.Book);

    protected override void Start(in Tick tick, int i)
    {
        MultiAssetLoans.Start(tick, i);
        Depositors.Start(MultiAssetLoans, i);
    }

    protected override void Step(in Tick tick, int i)
    {
        var loans = MultiAssetLoans;
        loans.ReadPrices(tick, i);
        Depositors.ProcessFlows(tick, loans, inventoryLoss: 0, i);
        Grace[i] = p.GetGrace(tick, Grace[i], loans.IsUp(i));
        loans.Begin(tick, i);
        var scan = default(RowScan);
        while (loans.MoveToNextLiquidatable(tick, ref scan, i))
        {
            var isOpen = scan.Position.IsLiquidatable;
            for (var count = 0; count < CdpLending.MaxLiquidations && isOpen.Any; count++)
            {
                isOpen = Liquidate(ref scan, isOpen, i) & scan.Position.IsLiquidatable;
            }
        }

        loans.End(tick, inventoryLoss: 0, i);
    }

    /// <summary>Liquidates as much of a row as the rules, profitability, capital and block space allow.</summary>
    /// <returns>The paths on which keepers took all that the rules allow.</returns>
    private Mask Liquidate(ref RowScan scan, Mask isOpen, int i)
    {
        var loans = MultiAssetLoans;
        var factors = loans.PriceFactors;
        ref var position = ref scan.Position;
        var legs = position.Row.Legs;
        var bonusFactor = 1 + position.Row.Total.BonusRate;
        var terms = p.GetTerms(position.Value, position.Limit, position.Debt, bonusFactor, Grace[i]);
        var (maxRepayment, maxSeizure, exhaustsCollateral) = FixedSpread.ComputeMaxLiquidation(
            position.CollateralShare, position.UnitValue, position.Debt, terms.CloseFactor, terms.BonusFactor);
        var repayable = position.DebtShare * (maxRepayment / position.Debt);
        var offer = new Exchange(legs, maxSeizure * terms.KeeperShare, repayable);

        // Keepers liquidate only what is profitable and fits their capital and the block space.
        var unitDebt = factors.GetMarketValues(legs, i).Debt;
        var payment = offer.Debt * unitDebt;
        var accounts = loans.BookRows.RowAccounts[position.Index, i];
        var gas = accounts * scan.GasCost;
        var cost = payment * (p.Loans.Liquidators.KeeperMargin + p.Loans.Liquidators.FlashFee) + gas;
        var mayLiquidate = isOpen & scan.CanLiquidate & terms.IsAllowed;
        var byProfit = factors.FindProfitableShare(offer, cost, DepthScope.Tick, mayLiquidate, i);
        var byCapacity = Vec.Min(scan.Capital / payment, scan.BlockCapacity / accounts);
        var share = Vec.Where(byProfit > 0, Vec.Min(byProfit, byCapacity));

        // They stop after the round that makes the row healthy.
        var spansRounds = (share > 0) & (scan.Rounds.Count > 1);
        if (spansRounds.Any)
        {
            var roundShare = Vec.Min(
                factors.FindProfitableShare(offer, cost, DepthScope.Round, spansRounds, i),
                Vec.Min(scan.RoundCapital / payment, p.Loans.Liquidators.LiquidationsPerBlock / accounts));
            var gain = Vec.Where(!exhaustsCollateral, maxRepayment - maxSeizure * position.UnitLimit);
            share = Vec.Min(share, FixedSpread.ComputeRestoringShare(position.Debt - position.Limit, gain, roundShare));
            factors.AddRounds(legs, Vec.Where((roundShare > 0) & (roundShare < 1), share / roundShare), i);
        }

        loans.LateLiquidations[i] += Vec.Where(isOpen, payment * (1 - share));
        if ((share > 0).None)
        {
            return false;
        }

        var taken = offer.Take(share);
        var closed = new Exchange(legs, maxSeizure, Vec.Select(exhaustsCollateral, position.DebtShare, offer.Debt))
            .Take(share);
        foreach (var leg in legs)
        {
            factors.Balances[leg.Factor].Held[i] += (closed.Collateral - taken.Collateral) * leg.Collateral;
        }

        loans.SettleWithKeepers(ref scan, taken, share * gas, i);
        loans.RecordLiquidation(ref scan, share, closed, Vec.Max(closed.Debt - taken.Debt, 0) * unitDebt, i);
        return share >= 1;
    }
}
