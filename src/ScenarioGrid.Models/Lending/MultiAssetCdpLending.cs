using ScenarioGrid.Models.Lending.Parts;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending;

/// <summary>
/// Pooled lending with a book of several collaterals and debts. Each price factor has an oracle and a venue.
/// </summary>
/// <remarks>
/// <para>
/// L is the liquidation limit of an account and D its debt. A call repays a debt d and seizes a collateral worth V,
/// all at oracle prices. b is 1 plus the bonus of that collateral:
/// </para>
/// <code>
/// health factor    HF = L / D
/// maximum repaid   r = min(closeFactor * d, V / b), or under aave-3.6 min(closeFactor * D, d, V / b)
/// share seized     r * b / V of the collateral, as far as its reserve has cash
/// bad debt         all remaining debt at its market price, if the last collateral is seized
/// </code>
/// <para>
/// Each call takes the pair of a collateral and a debt with the highest profit after price impact and gas. A row that
/// merges several accounts is liquidated pro rata: V is all its collateral whose reserves have cash, d is D, and b is
/// the mean weighted by value at the book's prices. Keepers repeat calls within a tick until the account is healthy or
/// owes at most 1 USD, or until their profit, capital or block space runs out. The other rules are those for one pair.
/// </para>
/// <para>
/// Source: GenericLogic.sol and LiquidationLogic.sol of aave-v3-core and aave-v3-origin. The keepers' choice and pro
/// rata liquidation are derived for this model.
/// </para>
/// </remarks>
internal sealed class MultiAssetCdpLending : Component, IDepthClaimant, ICoverRecipient
{
    private readonly CdpLending.Parameters _p;
    private readonly CallPlanner _planner;

    public MultiAssetCdpLending(CdpLending.Parameters p)
    {
        _p = p.Resolve();
        AssetTerms ApplyRules(AssetTerms terms) => RuleSets.Apply(_p, terms);
        var added = ReserveParameters.Read(_p.Loans.AssetSettings);
        var reserves = new ReserveList(_p.Loans, lendsOneAsset: false)
        {
            ExitLoanShare = _p.Depositors.HasFlows ? added.ExitLoanShare : 0,
        };
        _p = _p with { Loans = StartingLoans.Create(_p.Loans, _p.BorrowGap, ApplyRules) };
        var book = new FactorBook(_p.Loans, reserves, _p.BorrowGap, ApplyRules);
        var choice = added.PairChoice;
        MultiAssetLoans = new MultiAssetLoans(
            _p.Loans, _p.Depositors, _p.LoanRules, book, row => CallPlanner.IsDivisible(book, row, choice));
        GracePeriods = new GracePeriods(_p.SentinelGrace, _p.PauseGrace);
        _planner = new CallPlanner(MultiAssetLoans, new CallLimits(_p, GracePeriods), _p.Loans.Liquidators, choice);
    }

    public MultiAssetLoans MultiAssetLoans { get; }

    public GracePeriods GracePeriods { get; }

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => _p.Loans.Borrowers.Debt.Value;

    public override IEnumerable<string> CheckStart() => MultiAssetLoans.CheckStart();

    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [LoanTicks.GetLimit(_p.Loans)];

    public override double GetResponseTime(double blockSeconds) => LiquidationTicks.CascadeTime;

    /// <inheritdoc/>
    public void ClaimDepth(in Tick tick, int i) => MultiAssetLoans.Claims.Claim(tick, sellsInventory: false, i);

    /// <inheritdoc/>
    public void ConfirmClaims(int i) => MultiAssetLoans.Claims.Confirm(i);

    /// <inheritdoc/>
    public void SettleCover(in Tick tick, int i) => MultiAssetLoans.Losses.SettleCover(tick, i);

    protected override void Start(in Tick tick, int i) => MultiAssetLoans.Start(tick, i);

    protected override void Step(in Tick tick, int i)
    {
        var loans = MultiAssetLoans;
        loans.ReadPrices(tick, i);
        loans.IsLendingSuspended = GracePeriods.Advance(tick, loans.KeeperBidding.Keepers, i);
        loans.Begin(tick, inventoryLoss: 0, i);
        var scan = default(RowScan);
        while (loans.MoveToNextLiquidatable(tick, ref scan, i))
        {
            var isOpen = scan.Position.IsLiquidatable;
            var maxCalls = CdpLending.MaxLiquidations * scan.Position.Row.Assets.Length;
            _planner.BeginRow(scan.Position);
            for (var count = 0; count < maxCalls && isOpen.Any; count++)
            {
                isOpen = Liquidate(ref scan, isOpen, i) & scan.Position.IsLiquidatable;
            }

            var debt = scan.Position.DebtShare * loans.PriceFactors.GetMarketValues(scan.Position.Legs, i).Debt;
            loans.LateLiquidations[i] += Vec.Where(scan.Position.IsLiquidatable, debt);
        }

        loans.End(tick, inventoryLoss: 0, i);
    }

    /// <summary>Makes one call, as large as the rules, profitability, cash, capital and block space allow.</summary>
    /// <returns>The paths on which keepers try a further call.</returns>
    private Mask Liquidate(ref RowScan scan, Mask isOpen, int i)
    {
        var loans = MultiAssetLoans;
        ref var position = ref scan.Position;
        var call = _planner.Choose(scan, isOpen, i);
        var byBlockSpace = scan.BlockCapacity / call.Transactions;
        var byCapacity = Vec.Min(scan.Capital / call.Payment, byBlockSpace);
        var share = Vec.Where(call.Share > 0, Vec.Min(call.Share, byCapacity));
        share = StopWhenHealthy(scan, call, share, i);
        var continues = (share >= 1) | _planner.TryOtherCollateral(position, call, share, i);
        if ((share > 0).None)
        {
            return false;
        }

        var taken = call.Offer.Take(share);
        var seized = Vec.Where(share > 0, call.Seizure * share);
        foreach (ref readonly var leg in taken.Legs.AsSpan())
        {
            loans.PriceFactors.Balances[leg.Factor].Held[i] += (seized - taken.Collateral) * leg.Collateral;
        }

        var transactions = Vec.Where(share > 0, share * call.Transactions);
        var paid = taken.Debt * loans.PriceFactors.GetMarketValues(taken.Legs, i).Debt;
        loans.BookRows.RecordPayments(position, _planner.Selection, -taken.Collateral, taken.Debt, i);
        loans.SettleWithKeepers(ref scan, taken, transactions * scan.GasCost, i);
        loans.RecordTransactions(ref scan, transactions, i);

        // Seizing the last collateral closes every debt. A share of a merged row stands for some of its accounts.
        var writesOff = call.TakesAll & ((share >= 1) | (loans.BookRows.RowAccounts[position.Index, i] > 1));
        AddPendingLoss(position, -taken.Debt, writesOff, i);
        var closedLegs = _planner.SelectAllDebts(position, writesOff, i);
        var closedDebt = Vec.Select(writesOff, position.DebtShare * share, taken.Debt);
        AddPendingLoss(position, closedDebt, writesOff, i);
        var closed = new Exchange(closedLegs, seized, closedDebt);
        var badDebt = Vec.Max(closed.Debt * loans.PriceFactors.GetMarketValues(closedLegs, i).Debt - paid, 0);
        var leavesOthers = ClosesAccounts(position, call, i) & (share > 0) & (share >= byBlockSpace) & (share < 1);
        var othersValue = (1 - share) * position.Value;
        loans.RecordLiquidation(ref position, share, closed, _planner.Selection, badDebt, i);
        position.CollateralShare = Vec.Select(leavesOthers, othersValue / position.UnitValue, position.CollateralShare);
        loans.BookRows.CollateralShare[position.Index, i] = position.CollateralShare;
        return continues;
    }

    /// <summary>Returns the paths on which a call repays accounts of a merged row and leaves them collateral.</summary>
    private Mask ClosesAccounts(in RowPosition position, in PlannedCall call, int i)
    {
        const double RoundingError = 1e-9;
        var repaysAll = call.Offer.Debt >= position.DebtShare * (1 - RoundingError);
        return repaysAll & !call.TakesAll & (MultiAssetLoans.BookRows.RowAccounts[position.Index, i] > 1);
    }

    /// <summary>Adds a multiple of the selected debts to the loss, which is what is closed but not repaid.</summary>
    private void AddPendingLoss(in RowPosition position, Vec multiple, Mask writesOff, int i)
    {
        if (writesOff.Any)
        {
            MultiAssetLoans.BookRows.AddDebtsTo(
                MultiAssetLoans.Losses.Pending, position.Index, _planner.Selection, Vec.Where(writesOff, multiple), i);
        }
    }

    /// <summary>Limits a share of a call to the rounds up to the one that makes the row healthy.</summary>
    private Vec StopWhenHealthy(in RowScan scan, in PlannedCall call, Vec share, int i)
    {
        var spansRounds = (share > 0) & (scan.Rounds.Count > 1);
        if (spansRounds.None)
        {
            return share;
        }

        var factors = MultiAssetLoans.PriceFactors;
        var blockShare = scan.RoundCapacity / call.Transactions;
        var roundShare = Vec.Min(
            factors.FindRoundShare(call.Offer, call.Cost, spansRounds, i),
            Vec.Min(scan.RoundCapital / call.Payment, blockShare));
        var heals = !(ClosesAccounts(scan.Position, call, i) & (roundShare >= blockShare));
        var deficit = scan.Position.Debt - scan.Position.Limit;
        var restoring = FixedSpread.ComputeRestoringShare(deficit, Vec.Where(heals, call.Gain), roundShare);
        share = Vec.Select(spansRounds, Vec.Min(share, restoring), share);
        factors.AddRounds(call.Offer.Legs, Vec.Where(roundShare > 0, share / roundShare), i);
        return share;
    }
}
