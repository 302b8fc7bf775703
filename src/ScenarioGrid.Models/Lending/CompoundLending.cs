using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Lending.Parts;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending;

/// <summary>
/// Compound v3 (Comet) lending. The protocol takes over (absorbs) the debt and collateral of under-collateralised
/// accounts, and sells the collateral at a discount in its store front.
/// </summary>
/// <remarks>
/// <para>
/// C is an account's collateral, D its debt, P the oracle price and M the market price. g is 1 minus the venue's fee,
/// and x is its token reserve and y its dollar reserve:
/// </para>
/// <code>
/// absorbed if      C * P * liquidationThreshold &lt; D
/// owner's credit   max(C * P * liquidationFactor - D, 0)
/// bad debt         max(D - C * M, 0)
/// cost basis       D + owner's credit - bad debt
/// ask price        P * (1 - storeFront * (1 - liquidationFactor))
/// keepers buy q    such that g * x * y / (x + g * q)^2 = ask price * (1 + keeperMargin + flashFee)
/// </code>
/// <para>
/// The store front is open while the reserves less the cost basis are below targetReserves. Keepers buy only if their
/// profit exceeds the gas cost. Proceeds above the cost basis go to the reserve, and a loss goes to the loss waterfall.
/// Deposits earn interest on their own rate curve, and the reserve keeps the difference to the interest that borrowers
/// pay.
/// </para>
/// <para>
/// Keepers buy in rounds, at most one per block. Each round has their capital and as much of the venue's depth as has
/// been refilled. At a venue with a depth ladder, they buy no more than the ladder offers above their break-even price.
/// Collateral that is unsold at the end of the run is valued at no more than the ask price.
/// </para>
/// <para>
/// The insurance fund represents the initial reserves. Absorbing an account costs gas but needs no capital. Keepers
/// absorb a position if its market value exceeds its store front price by more than the gas cost. Comet does not check
/// the age of a price. An account is absorbed whole. Block space is a rate, so a full block can end within a position
/// of a synthetic cohort or a merged row, whose rest follows in the next block.
/// </para>
/// <para>
/// The defaults are for WETH. The descriptions of borrowFactor, liquidationThreshold and liquidationFactor give the
/// values for WBTC, COMP, UNI and LINK.
/// </para>
/// <para>
/// Source: comet, Comet.sol (absorbInternal, buyCollateral, quoteCollateral) and the configuration of mainnet USDC,
/// mid-2026. The buyers' behaviour is derived for this model.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   feed: {kind: push-feed, market: eth}
///   pool: {kind: constant-product-venue, market: eth}
///   ethereum: {kind: proof-of-stake-chain}
///   comet: {kind: compound-lending, oracle: feed, router: pool,
///     chain: ethereum, debt: 100M USD, liquidationThreshold: 89.5 %,
///     borrowFactor: 82.5 %}
/// </code></example>
[Component("compound-lending", Family.Lending)]
[MultiAsset(typeof(MultiAssetCompoundLending))]
[Protocol("Compound v3", "Comet", Scope = "Follows its absorption of accounts and its sale of collateral.")]
[OracleMatchesVenue]
[ResponseHasPolicy]
[MainParameters(
    "debt", "liquidationThreshold", "borrowFactor", "liquidationFactor", "storeFront", "targetReserves", "supplyCap",
    "initialInsuranceFund", "keeperCapital", "policy")]
[MainMeasures("badDebt", "peakBadDebt", "liquidated", "falseLiquidations", "capitalEfficiency")]
public sealed class CompoundLending : Component, IPositionHolder, IDepthClaimant, ICoverRecipient, IPairLender
{
    private readonly Parameters _p;

    public CompoundLending(Parameters p)
    {
        p = p.WithAssetTerms();
        _p = p with { Loans = StartingLoans.Fill(p.Loans, p.Rules) };
        Loans = new Loans(BorrowerDraws.Apply(_p.Loans, _p.Rules), _p.Rules);
        Depositors = new Depositors(_p.Depositors);
    }

    /// <summary>Defaults are Compound v3 USDC on mainnet with WETH.</summary>
    public sealed record Parameters : IConstrainedParameters, IDataDependentParameters, IExactFigures
    {
        /// <summary>
        /// Share of the collateral value that a new loan may reach (WETH 82.5 %, WBTC 70 %, COMP 65 %, UNI 75 %, LINK
        /// 79 %). It can also be written as ltv.
        /// </summary>
        [Synonym("ltv")]
        [RiskTerm(Looser.Higher, BookTerm.Ltv, UsedIf = nameof(Borrowers.Parameters.BorrowersAdapt))]
        [Sourced("Compound v3")]
        [Bounds(0.01, 0.999)] public Quantity<Fraction> BorrowFactor { get; init; } = new(0.825);

        /// <summary>
        /// Share of the collateral value that debt may reach before the account is absorbed (WETH 89.5 %, WBTC 77 %,
        /// COMP 70 %, UNI 81 %, LINK 85 %). It can also be written as lltv.
        /// </summary>
        [Synonym("lltv")]
        [RiskTerm(Looser.Higher, BookTerm.LiquidationThreshold, UsedIf = nameof(Borrowers.Parameters.BorrowersAdapt))]
        [Sourced("Compound v3")]
        [Bounds(0.01, 0.999)] public Quantity<Fraction> LiquidationThreshold { get; init; } = new(0.895);

        /// <summary>
        /// Threshold for which the synthetic borrowers opened their positions. It defaults to the liquidationThreshold
        /// under current, or else in the scenario. With none, or if borrowersAdapt is true, the positions are built for
        /// each configuration's own value.
        /// </summary>
        [Bounds(0.01, 0.999, AllowsNone = true), DefaultsToBaseValue("liquidationThreshold")]
        public Quantity<Fraction> BookThreshold { get; init; } = new(Quantity.None);

        /// <summary>Share of the collateral value that an absorbed account is credited (WETH and WBTC 95 %, COMP, UNI
        /// and LINK 93 %).</summary>
        [Sourced("Compound v3")]
        [Bounds(0.5, 1)] public Quantity<Fraction> LiquidationFactor { get; init; } = new(0.95);

        /// <summary>
        /// Share of the liquidation penalty that buyers of seized collateral receive as a discount (50 %).
        /// </summary>
        [Sourced("Compound v3")]
        [Bounds(0, 1)] public Quantity<Fraction> StoreFront { get; init; } = new(0.5);

        /// <summary>Level of reserves above which the protocol stops selling seized collateral (5M).</summary>
        [Sourced("Compound v3")]
        [Bounds(0, 1e12)] public Quantity<Usd> TargetReserves { get; init; } = new(5e6);

        /// <summary>Borrow rate at utilisation 0 (1.5 %).</summary>
        [Sourced("Compound v3")]
        [RiskTerm(Looser.Neutral, BookTerm.RateBase)]
        [Bounds(0, 1)] public Quantity<PerYear> BorrowBase { get; init; } = new(0.015);

        /// <summary>Utilisation above which the borrow rate rises steeply (80 %).</summary>
        [Sourced("Compound v3")]
        [RiskTerm(Looser.Neutral, BookTerm.RateKink)]
        [Bounds(0.05, 0.99)] public Quantity<Fraction> BorrowKink { get; init; } = new(0.8);

        /// <summary>Rise of the borrow rate per unit of utilisation below the kink (3.5 %).</summary>
        [Sourced("Compound v3")]
        [RiskTerm(Looser.Neutral, BookTerm.RateSlope)]
        [Bounds(0, 2)] public Quantity<PerYear> BorrowLow { get; init; } = new(0.035);

        /// <summary>Rise of the borrow rate per unit of utilisation above the kink (25 %).</summary>
        [Sourced("Compound v3")]
        [RiskTerm(Looser.Neutral, BookTerm.RateSlopeHigh)]
        [Bounds(0, 20)] public Quantity<PerYear> BorrowHigh { get; init; } = new(0.25);

        /// <summary>Utilisation above which the supply rate rises steeply (80 %).</summary>
        [Sourced("Compound v3")]
        [Bounds(0.05, 0.99)] public Quantity<Fraction> SupplyKink { get; init; } = new(0.8);

        /// <summary>Rise of the supply rate per unit of utilisation below the kink (3.25 %).</summary>
        [Sourced("Compound v3")]
        [Bounds(0, 2)] public Quantity<PerYear> SupplyLow { get; init; } = new(0.0325);

        /// <summary>Rise of the supply rate per unit of utilisation above the kink (40 %).</summary>
        [Sourced("Compound v3")]
        [Bounds(0, 20)] public Quantity<PerYear> SupplyHigh { get; init; } = new(0.4);

        /// <summary>
        /// Order in which keepers take liquidatable accounts (assumed). It matters when they cannot take them all.
        /// </summary>
        [DisplayName("order of liquidations")]
        [Plausible((int)KeeperPriority.Largest, (int)KeeperPriority.Weakest)]
        public KeeperPriority KeeperPriority { get; init; }

        public Loans.Parameters Loans { get; init; } = new();

        public Depositors.Parameters Depositors { get; init; } = new();

        internal LoanRules Rules => new(
            LiquidationThreshold, BorrowFactor, (1 - LiquidationFactor) / LiquidationThreshold,
            RateCurve.Comet(BorrowBase, BorrowKink, BorrowLow, BorrowHigh))
        {
            BookThreshold = BookThreshold.IsNone ? LiquidationThreshold : BookThreshold,
            KeeperPriority = KeeperPriority,
            StartsAtKink = Depositors.FillToKink,
            Supply = RateCurve.Comet(0, SupplyKink, SupplyLow, SupplyHigh),
        };

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check()
        {
            if (Loans.PricedBook is { } book)
            {
                var errors = CheckSingleDebt(book).Concat(AssetParameters.Check(book, Loans.AssetSettings));
                return errors.Concat(Loans.Check(Rules));
            }

            if (Loans.Pair?.Collateral is not { } asset)
            {
                return CheckTerms();
            }

            var changedBonus = LiquidationFactor == 1 / (1 + asset.Bonus) ? null : "liquidationFactor";
            var changedLimit = BorrowFactor == GetDefaultBorrowFactor(asset) ? null : "borrowFactor";
            return PairTerms.Find(Loans)!.Check(LiquidationThreshold, changedBonus, changedLimit)
                .Concat(WithAssetTerms().CheckTerms());
        }

        /// <summary>Returns the parameters with the terms that are set under assets for a book with one pair.</summary>
        internal Parameters WithAssetTerms()
        {
            if (PairTerms.Find(Loans) is not { } terms)
            {
                return this;
            }

            var threshold = terms.GetThreshold(LiquidationThreshold);
            var limit = terms.LoanToValue ?? BorrowFactor;
            return this with
            {
                LiquidationThreshold = new(threshold),
                LiquidationFactor = new(1 / (1 + terms.Bonus) ?? LiquidationFactor),
                BorrowFactor = new(threshold == LiquidationThreshold ? limit : Math.Min(limit, threshold)),
                Loans = terms.LoansWithCaps,
            };
        }

        private static double GetDefaultBorrowFactor(BookAsset asset)
        {
            var usual = new Parameters();
            return asset.LoanToValue ?? asset.Threshold * (usual.BorrowFactor / usual.LiquidationThreshold);
        }

        private static IEnumerable<(string Parameter, string Message)> CheckSingleDebt(PositionBook book)
        {
            var debts = book.Accounts.SelectMany(account => account.Holdings).Where(holding => holding.Borrowed > 0)
                .Select(holding => book.Assets[holding.Asset].Name).Distinct().ToList();
            if (debts.Count > 1)
            {
                yield return ("positions", $"a Compound v3 market lends one asset, but accounts owe {debts.Count}, "
                    + $"such as {debts[0]} and {debts[1]}; use one instance each, or cdp-lending for Compound v2");
            }
        }

        private IEnumerable<(string Parameter, string Message)> CheckTerms()
        {
            var problems = Loans.Check(Rules);
            if (BorrowFactor <= LiquidationThreshold)
            {
                return problems;
            }

            var message = $"borrowFactor is {BorrowFactor.Value:0.####}; it must be at most liquidationThreshold, "
                + $"which is {LiquidationThreshold.Value:0.####}";
            return problems.Prepend(("borrowFactor", message));
        }

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> GetWarnings() =>
            Loans.GetWarnings(WithAssetTerms().Rules, "liquidationThreshold")
                .Concat(AssetParameters.GetWarnings(Loans));

        /// <inheritdoc/>
        public IEnumerable<ExactFigure> GetFigures(IWiredInstance self) =>
            LenderFigures.List(Loans.Borrowers.Positions, GetBook);

        /// <inheritdoc/>
        public PositionBook? GetBook()
        {
            var resolved = WithAssetTerms();
            return ConfiguredBook.Find(resolved.Loans, resolved.Rules, 1 / resolved.LiquidationFactor - 1);
        }

        /// <inheritdoc/>
        public void Adapt(ParameterChanges changes)
        {
            ArgumentNullException.ThrowIfNull(changes);
            LoanChecks.ExcludeBookThreshold(changes, "bookThreshold");
            if (Loans.PricedBook is { } priced)
            {
                AssetParameters.Adapt(
                    priced, changes, ("liquidationThreshold", "liquidationThreshold"), ("borrowFactor", "ltv"),
                    ("liquidationFactor", "liquidationBonus"));
            }

            if (Loans.Pair is not { } book)
            {
                return;
            }

            var collateral = book.Collateral;
            book.SetDefaults(changes, Rules);
            AssetParameters.Adapt(book, changes);
            changes.SetDefault("liquidationThreshold", collateral.Threshold);
            changes.SetDefault("borrowFactor", GetDefaultBorrowFactor(collateral));

            // The owner then gives up collateral worth 1 + bonus for each unit of debt.
            changes.SetDefault("liquidationFactor", 1 / (1 + collateral.Bonus));
        }
    }

    public Loans Loans { get; }

    public Depositors Depositors { get; }

    /// <summary>Collateral seized and not sold yet.</summary>
    [Balance("base")] [Bounds(0)] public Lane<Token> Inventory { get; } = Lane.Output<Token>(0, Aggregation.Max);

    /// <summary>
    /// Amount that the protocol paid for the seized collateral that it still holds (the cost basis). It is the debt
    /// that the protocol took over, less bad debt, plus the amounts credited to the accounts' owners.
    /// </summary>
    public Lane<Usd> InventoryCost { get; } = Lane.State<Usd>();

    /// <summary>Cumulative proceeds from store front sales.</summary>
    [Bounds(0)] public Lane<Usd> Recovered { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Cumulative collateral value in excess of debt that was credited to absorbed accounts.</summary>
    [Bounds(0)] public Lane<Usd> Credited { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => _p.Loans.Borrowers.Debt.Value;

    /// <inheritdoc/>
    public override IEnumerable<string> CheckStart() => Loans.CheckStart();

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [LoanTicks.GetLimit(_p.Loans)];

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => LiquidationTicks.CascadeTime;

    /// <inheritdoc/>
    public (double Liquidatable, double Total) GetNewlyLiquidatable(Component current) =>
        Loans.GetNewlyLiquidatable(((CompoundLending)current).Loans);

    /// <inheritdoc/>
    public void ClaimDepth(in Tick tick, int i)
    {
        var onSale = Vec.Where(GetReserves(i) * Loans.DebtUnitPrice(i) < _p.TargetReserves, Inventory[i]);
        Loans.ClaimDepth(tick, onSale + Loans.GetLiquidatableCollateral(i), auctioned: 0, i);
        Loans.ClaimBlockSpace(tick, recoveryRatio: 0, i);
    }

    /// <inheritdoc/>
    public void ConfirmClaims(int i) => Loans.Liquidators.ConfirmSales(i);

    /// <inheritdoc/>
    public void SettleCover(in Tick tick, int i) => Loans.LoanPool.SettleCover(tick, Loans, i);

    protected override void Start(in Tick tick, int i)
    {
        Loans.Start(tick, i);
        Depositors.Start(Loans, i);
    }

    protected override void Step(in Tick tick, int i)
    {
        Depositors.ProcessFlows(tick, Loans, InventoryLoss(isFinal: false, i), i);
        if (Loans.Begin(tick, i))
        {
            Absorb(tick, i);
        }

        Sell(tick, i);
        Loans.End(tick, InventoryLoss(tick.IsLast, i), i);
    }

    /// <summary>Returns the unrealised loss on the unsold collateral, in units of debt.</summary>
    /// <param name="isFinal">True to value the collateral at no more than the ask price.</param>
    /// <param name="i">Index of the vector of paths.</param>
    private Vec InventoryLoss(bool isFinal, int i)
    {
        var value = Inventory[i] * Loans.RefilledValue(i) / Loans.Liquidators.DebtCost(i);
        if (isFinal)
        {
            value = Vec.Min(value, Inventory[i] * AskPrice(Loans.Price(i), _p.LiquidationFactor, _p.StoreFront));
        }

        return Vec.Max(InventoryCost[i] - value, 0);
    }

    /// <summary>
    /// Absorbs liquidatable accounts and credits them any value in excess of the debt and the penalty.
    /// </summary>
    private void Absorb(in Tick tick, int i)
    {
        var context = Loans.BeginLiquidations(tick, i);
        var position = default(Position);
        var credits = Vec.Zero;
        while (Loans.MoveToNextLiquidatable(ref position, ref context, i))
        {
            var oracleValue = position.Collateral * context.Price;

            // The keeper's margin on buying one position from the store front must pay for the gas.
            var marginPerToken = context.MarketPrice - AskPrice(context.Price, _p.LiquidationFactor, _p.StoreFront);
            var resaleProfit = position.Collateral / position.Debt * position.Size * marginPerToken;
            var allowed = position.IsLiquidatable & context.CanAct & (resaleProfit >= context.GasCost)
                & (position.Debt * Loans.DebtUnitPrice(i) > RowPosition.MinDebt);
            var share = Vec.Where(allowed, context.ShareWithinBlockCapacity(position));
            var (closedDebt, seized) = context.Seize(ref position, share);
            var badDebt = Vec.Max(closedDebt - seized * context.MarketPrice, 0);
            context.Absorbed += closedDebt - badDebt;
            context.BadDebt += badDebt;
            credits += Vec.Max(share * oracleValue * _p.LiquidationFactor - closedDebt, 0);
        }

        Inventory[i] += context.Seized;
        InventoryCost[i] += context.Absorbed + credits;
        Loans.LoanPool.Deposits[i] += credits;
        Credited[i] += credits * Loans.DebtUnitPrice(i);
        Loans.BonusPaid[i] -= credits * Loans.DebtUnitPrice(i);
        Loans.EndLiquidations(context, i);
    }

    /// <summary>Returns the reserves that the store front compares with its target, in units of debt.</summary>
    private Vec GetReserves(int i) => Loans.LoanPool.Waterfall.Fund[i] + Loans.LoanPool.Reserve[i] - InventoryCost[i];

    /// <summary>Sells seized collateral to keepers that can resell it at a profit.</summary>
    private void Sell(in Tick tick, int i)
    {
        var keepers = Loans.Liquidators;
        var pool = Loans.LoanPool;
        var reserves = GetReserves(i);
        var canSell = (Inventory[i] > 0) & Loans.IsOpen(i) & keepers.Sales.IsUp[i]
            & (reserves * Loans.DebtUnitPrice(i) < _p.TargetReserves);
        if (canSell.None)
        {
            return;
        }

        var rounds = keepers.KeeperBidding.DrawRounds(tick, Loans.FirstProtocolDraw, i);
        var bids = keepers.GetExpectedBids(keepers.GetMaxSlices(tick, rounds, i), i);
        var alreadySold = keepers.Sales.Order[i];
        var ask = AskPrice(Loans.Price(i), _p.LiquidationFactor, _p.StoreFront);
        var costPerToken = ask * (1 + _p.Loans.Liquidators.FlashFee);
        var breakEven = ask * (1 + _p.Loans.Liquidators.FlashFee + _p.Loans.Liquidators.KeeperMargin);
        var sellable = bids.GetSellable(breakEven, bonusFactor: 1) - alreadySold;
        var tokens = Vec.Max(Vec.Min(Vec.Min(sellable, keepers.CapitalLeft(rounds, i) / ask), Inventory[i]), 0);

        // One round must pay for its gas. The store front closes after the round in which it reaches its target.
        var firstBids = keepers.GetExpectedBids(slices: 1, i);
        var inFirstRound = firstBids.GetSellable(breakEven, bonusFactor: 1) - alreadySold;
        var roundDepth = Vec.Max(inFirstRound, sellable / rounds.Count);
        var roundTokens = Vec.Min(tokens, Vec.Min(roundDepth, keepers.GetRoundCapital(i) / ask));
        var proceeds = Vec.Max(
            firstBids.GetProceeds(roundTokens, alreadySold),
            bids.GetProceeds(roundTokens * rounds.Count, alreadySold) / rounds.Count);
        var isTraded = canSell & rounds.Occur & (proceeds - roundTokens * costPerToken > keepers.GasCost(i));
        var toTarget = _p.TargetReserves / Loans.DebtUnitPrice(i) - reserves;
        tokens = Vec.Where(isTraded, Vec.Min(tokens, (Vec.Floor(toTarget / (roundTokens * ask)) + 1) * roundTokens));
        var purchases = Vec.Where(isTraded, tokens / roundTokens);
        keepers.Slices[i] += purchases;
        var paid = tokens * ask;
        var costBasis = Vec.Where(isTraded, InventoryCost[i] * (tokens / Inventory[i]));
        Inventory[i] -= tokens;
        InventoryCost[i] -= costBasis;
        Recovered[i] += paid * Loans.DebtUnitPrice(i);
        var keeperCost = tokens * costPerToken + purchases * keepers.GasCost(i);
        Loans.RecordKeeperPurchase(taken: tokens, sold: tokens, paid, keeperCost, i);
        pool.Reserve[i] += Vec.Max(paid - costBasis, 0);
        Loans.RealiseLoss(Vec.Max(costBasis - paid, 0), i);
    }

    /// <summary>Returns the price that the protocol asks for seized collateral.</summary>
    public static Vec AskPrice(Vec price, double liquidationFactor, double storeFront) =>
        price * (1 - storeFront * (1 - liquidationFactor));
}
