using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Lending.Parts;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending;

/// <summary>Treatment of toxic liquidations, in which the bonus exceeds the position's equity.</summary>
public enum ToxicRule
{
    /// <summary>Liquidate as usual, until the collateral is exhausted.</summary>
    Ignore,

    /// <summary>Do not liquidate below a collateral ratio of 1 plus the bonus.</summary>
    Stop,

    /// <summary>Reduce the bonus as the collateral ratio falls.</summary>
    DynamicBonus,
}

/// <summary>
/// Pooled lending of dollars against one collateral token, under the rules of Aave or Morpho Blue. Each loan is a
/// collateralised debt position (CDP), and liquidators earn a fixed bonus (a fixed-spread liquidation).
/// </summary>
/// <remarks>
/// <para>
/// A cohort has collateral C and debt D. P is the oracle price, b is 1 + liquidationBonus, and h is the keeper's share
/// of the seized collateral. g is 1 minus the venue's fee, and x is its token reserve and y its dollar reserve:
/// </para>
/// <code>
/// health factor    HF = C * P * liquidationThreshold / D
/// maximum repaid   r = min(closeFactor * D, C * P / b)
/// tokens seized    r * b / P
/// treasury's part  protocolFee * (b - 1) * r / P
/// bad debt         D - C * P / b, if all the collateral is seized
/// keepers sell q   while g * x * y * b * h / (P * (x + g * q)^2) &gt;= 1 + keeperMargin + flashFee + gas per dollar
/// </code>
/// <para>
/// A position is liquidatable if HF is below 1. At or below fullCloseHealth, closeFactorFull replaces closeFactor.
/// Keepers follow the order of keeperPriority, and are limited by their capital and by block space. The gain of the
/// liquidation feedback loop is 2 * Q / (w * x), where Q tokens become liquidatable if P falls by the share w. At a
/// venue with a depth ladder, keepers sell no more than the ladder offers above their break-even price.
/// </para>
/// <para>
/// Under aave-3.6, a position whose debt or collateral is below 2,000 USD can be closed whole, and a partial
/// liquidation must leave 1,000 USD of each. Bad debt becomes a deficit, which lowers the supply rate. Under aave-3.0
/// it remains a debt that accrues interest. Under morpho-blue, b is min(1.15, 1 / (0.3 * liquidationThreshold + 0.7)),
/// loans can reach the threshold, the close factor is 1, and there is no protocol fee, grace period or insurance fund.
/// Its depositors bear bad debt at once. Aave lends collateral out, so keepers receive at most collateralCash.
/// The rules compound-v2 are those of aave-3.0, except that loans can reach the threshold, closeFactor applies at every
/// health factor, and there is no grace period.
/// </para>
/// <para>
/// Keepers act in rounds, at most one per block. Each round has the block space, keepers' capital and as much of the
/// venue's depth as has been refilled. They repeat the liquidation of a position until it is healthy at the end of a
/// round. All rounds of a tick see the same prices.
/// </para>
/// <para>
/// If keepers can take only a share of a cohort, it is averaged again, as if they had spread their calls over all its
/// positions. If block space is their limit and each call closes a position, the others stay as they were instead.
/// </para>
/// <para>
/// Aave does not check the age of a price, so a stale price is still accepted unless maxPriceAge is set. Borrowing,
/// defending positions and liquidating stop while the price is rejected or the chain is down. An insolvent position is
/// seized for C P / b, so keepers still earn the bonus. The treasury is not part of the loss waterfall. Deposits are
/// constant unless depositTurnover or depositRunSpeed is set.
/// </para>
/// <para>
/// Values for other Aave v3 assets, as loan-to-value / liquidationThreshold / liquidationBonus: DAI 75 / 80 / 5 %, USDC
/// 80 / 85 / 5 %, AAVE 50 / 65 / 10 %. borrowGap is the difference between the first two. The rate strategy stableOne
/// has rateKink 90 % and rateSlopeHigh 60 %. The strategy volatileOne has rateKink 45 %, rateSlope 7 % and
/// rateSlopeHigh 300 %.
/// </para>
/// <para>
/// Source: aave-v3-core (LiquidationLogic.sol, DefaultReserveInterestRateStrategy.sol, MathUtils.sol, AaveOracle.sol,
/// PriceOracleSentinel.sol), aave-v3-origin 3.6, morpho-blue (Morpho.sol) and aave-v3-deploy for the defaults. Keepers,
/// borrowers and the loop gain are derived for this model.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   feed: {kind: push-feed, market: eth}
///   pool: {kind: constant-product-venue, market: eth}
///   ethereum: {kind: proof-of-stake-chain}
///   lending: {kind: cdp-lending, oracle: feed, router: pool, chain: ethereum,
///     rules: aave-3.6, debt: 100M USD, liquidationThreshold: 83 %,
///     liquidationBonus: 5 %}
/// </code></example>
[Component("cdp-lending", Family.Lending)]
[MultiAsset(typeof(MultiAssetCdpLending))]
[Protocol("Aave v3", Scope = "Follows its liquidation rules, with rules: aave-3.6 or aave-3.0.")]
[Protocol("Morpho", "Morpho Blue", Scope = "Follows one market, with rules: morpho-blue. Vaults are not modelled.")]
[Protocol("Aave v2", "Spark", "SparkLend", Scope = "Approximation. Use rules: aave-3.0 and the market's own values.")]
[Protocol(
    "Compound v2", "Venus",
    Scope = "Set rules: compound-v2. It has not been compared with the contracts.")]
[OracleMatchesVenue]
[StatedThroughout("ltv")]
[DefiningMechanism(
    "excess collateral, which keepers liquidate for a bonus",
    "liquidationThreshold", "borrowGap", "liquidationBonus")]
[ResponseHasPolicy]
[MainParameters(
    "rules", "debt", "liquidationThreshold", "liquidationBonus", "borrowGap", "closeFactor", "borrowCap", "supplyCap",
    "initialInsuranceFund", "keeperCapital")]
[MainMeasures("badDebt", "peakBadDebt", "liquidated", "falseLiquidations", "capitalEfficiency")]
public sealed class CdpLending : Component, IPositionHolder, IDepthClaimant, ICoverRecipient, IPairLender
{
    /// <summary>Liquidations of a position in one tick. Halving a debt this often leaves less than a dollar.</summary>
    internal const int MaxLiquidations = 40;

    private readonly Parameters _p;
    private readonly CallLimits _limits;

    public CdpLending(Parameters p)
    {
        p = p.Resolve();
        _p = p with { Loans = StartingLoans.Fill(p.Loans, p.LoanRules) };
        Loans = new Loans(BorrowerDraws.Apply(_p.Loans, _p.LoanRules), _p.LoanRules);
        Depositors = new Depositors(_p.Depositors);
        GracePeriods = new GracePeriods(_p.SentinelGrace, _p.PauseGrace);
        _limits = new CallLimits(_p, GracePeriods);
    }

    /// <summary>Defaults are Aave 3.6, WETH against a stablecoin.</summary>
    public sealed record Parameters : IConstrainedParameters, IDataDependentParameters, IExactFigures
    {
        private const double DefaultBorrowGap = 0.025;

        /// <summary>
        /// Protocol and version whose contracts are followed. A value that the rules replace, such as a
        /// liquidationBonus under morpho-blue, is rejected.
        /// </summary>
        [Sourced("Aave 3.6")]
        public LendingRules Rules { get; init; } = LendingRules.Aave36;

        /// <summary>
        /// Share of the collateral value that debt may reach before liquidation (Aave v3 WETH: 82.5 to 83 %).
        /// It can also be written as lltv.
        /// </summary>
        [Synonym("lltv")]
        [RiskTerm(Looser.Higher, BookTerm.LiquidationThreshold, UsedIf = nameof(Borrowers.Parameters.BorrowersAdapt))]
        [Sourced("Aave v3")]
        [Bounds(0.01, 0.999)] public Quantity<Fraction> LiquidationThreshold { get; init; } = new(0.83);

        /// <summary>
        /// Threshold for which the synthetic borrowers opened their positions. It defaults to the liquidationThreshold
        /// under current, or else in the scenario. With none, or if borrowersAdapt is true, the positions are built for
        /// each configuration's own value.
        /// </summary>
        [Bounds(0.01, 0.999, AllowsNone = true), DefaultsToBaseValue("liquidationThreshold")]
        public Quantity<Fraction> BookThreshold { get; init; } = new(Quantity.None);

        /// <summary>
        /// Liquidation threshold minus the maximum loan-to-value ratio (Aave v3 WETH: 83 % minus 80.5 %).
        /// </summary>
        [RiskTerm(Looser.Lower, BookTerm.Ltv, UsedIf = nameof(Borrowers.Parameters.BorrowersAdapt))]
        [Sourced("Aave v3")]
        [Bounds(0, 0.99)] public Quantity<Fraction> BorrowGap { get; init; } = new(DefaultBorrowGap);

        /// <summary>
        /// Maximum loan-to-value ratio of a new loan. With <c>none</c>, it is liquidationThreshold minus borrowGap.
        /// </summary>
        [RiskTerm(Looser.Higher, BookTerm.Ltv, UsedIf = nameof(Borrowers.Parameters.BorrowersAdapt))]
        [Bounds(0, 0.999, AllowsNone = true)] public Quantity<Fraction> Ltv { get; init; } = new(Quantity.None);

        /// <summary>
        /// Collateral value that a liquidator receives on top of the debt repaid, as a share of that debt (Aave v3
        /// WETH: 5 %).
        /// </summary>
        [Sourced("Aave v3")]
        [Bounds(0, 1)] public Quantity<Fraction> LiquidationBonus { get; init; } = new(0.05);

        /// <summary>Share of the bonus that goes to the treasury, in collateral (Aave v3: 10 %).</summary>
        [Sourced("Aave v3")]
        [Bounds(0, 1)] public Quantity<Fraction> ProtocolFee { get; init; } = new(0.1);

        /// <summary>Maximum share of a debt that one liquidation may repay (Aave v3: 50 %).</summary>
        [Sourced("Aave v3")]
        [Bounds(0.05, 1)] public Quantity<Fraction> CloseFactor { get; init; } = new(0.5);

        /// <summary>Close factor that applies at or below fullCloseHealth (Aave v3: 100 %).</summary>
        [Sourced("Aave v3")]
        [Bounds(0.05, 1)] public Quantity<Fraction> CloseFactorFull { get; init; } = new(1);

        /// <summary>
        /// Health factor at or below which closeFactorFull applies. Below it, the grace period after a halt
        /// (sentinelGrace) is ignored (Aave v3: 0.95).
        /// </summary>
        [Sourced("Aave v3")]
        [Bounds(0.5, 1)] public Quantity<Number> FullCloseHealth { get; init; } = new(0.95);

        /// <summary>
        /// Treatment of liquidations in which the bonus exceeds the position's equity (Aave v3 liquidates as usual).
        /// </summary>
        [Sourced("Aave v3")]
        public ToxicRule ToxicStop { get; init; }

        /// <summary>
        /// Slope of the dynamic bonus, which is min(liquidationBonus, bonusSlope * (collateral ratio - 1)) (assumed).
        /// </summary>
        [Bounds(0, 1)] public Quantity<Number> BonusSlope { get; init; } = new(0.5);

        /// <summary>
        /// Grace period after a chain halt, during which no loans are made and only positions below fullCloseHealth can
        /// be liquidated (Aave v3 sentinel on rollups).
        /// </summary>
        [DelaysLosses]
        [Bounds(0, 86_400)] public Quantity<Second> SentinelGrace { get; init; } = new(0);

        /// <summary>
        /// Grace period after a pause, during which no position can be liquidated. It exists only under aave-3.6, where
        /// the administrator who ends the pause can grant up to 4 hours (assumed to be zero).
        /// </summary>
        [DelaysLosses]
        [Bounds(0, 14_400)] public Quantity<Second> PauseGrace { get; init; } = new(0);

        /// <summary>
        /// Collateral that its reserve holds at the start, valued at the initial price. The rest is lent out, so it can
        /// be neither seized nor withdrawn. With none, no collateral is lent out (assumed). With positions it defaults
        /// to the cash in the file of assets, and is scaled with the book if debt is set.
        /// </summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0, 1e12, AllowsNone = true)] public Quantity<Usd> CollateralCash { get; init; } = new(Quantity.None);

        /// <summary>
        /// Way in which keepers use the close factor (assumed). With two-step they stop just below a health factor of 1
        /// and then apply the close factor again, which takes more from borrowers.
        /// </summary>
        public KeeperStrategy KeeperStrategy { get; init; }

        /// <summary>Share of the interest that goes to the reserve (Aave v3: 10 %).</summary>
        [Sourced("Aave v3")]
        [RiskTerm(Looser.Neutral)]
        [Bounds(0, 1)] public Quantity<Fraction> ReserveFactor { get; init; } = new(0.1);

        /// <summary>Borrow rate at utilisation 0 (Aave v3 rateStrategyStableTwo: 0).</summary>
        [Sourced("Aave v3")]
        [RiskTerm(Looser.Neutral, BookTerm.RateBase)]
        [Bounds(0, 1)] public Quantity<PerYear> RateBase { get; init; } = new(0);

        /// <summary>Utilisation above which the borrow rate rises steeply (rateStrategyStableTwo: 80 %).</summary>
        [Sourced("Aave v3 rateStrategyStableTwo")]
        [RiskTerm(Looser.Neutral, BookTerm.RateKink)]
        [Bounds(0.05, 0.99)] public Quantity<Fraction> RateKink { get; init; } = new(0.8);

        /// <summary>Increase in the borrow rate from utilisation 0 to the kink (rateStrategyStableTwo: 4 %).</summary>
        [Sourced("Aave v3 rateStrategyStableTwo")]
        [RiskTerm(Looser.Neutral, BookTerm.RateSlope)]
        [Bounds(0, 2)] public Quantity<PerYear> RateSlope { get; init; } = new(0.04);

        /// <summary>Increase in the borrow rate from the kink to utilisation 1 (rateStrategyStableTwo: 75 %).</summary>
        [Sourced("Aave v3 rateStrategyStableTwo")]
        [RiskTerm(Looser.Neutral, BookTerm.RateSlopeHigh)]
        [Bounds(0, 10)] public Quantity<PerYear> RateSlopeHigh { get; init; } = new(0.75);

        /// <summary>
        /// Order in which keepers take liquidatable accounts (assumed). It matters when they cannot take them all.
        /// </summary>
        [DisplayName("order of liquidations")]
        [Plausible((int)KeeperPriority.Largest, (int)KeeperPriority.Weakest)]
        public KeeperPriority KeeperPriority { get; init; }

        public Loans.Parameters Loans { get; init; } = new();

        public Depositors.Parameters Depositors { get; init; } = new();

        internal LoanRules LoanRules => new(
            LiquidationThreshold, Math.Max(LiquidationThreshold - BorrowGap, 0), CloseFactor * LiquidationBonus,
            new RateCurve(RateBase, RateKink, RateSlope, RateSlopeHigh))
        {
            BookThreshold = BookThreshold.IsNone ? LiquidationThreshold : BookThreshold,
            MaxBonus = LiquidationBonus,
            KeeperPriority = KeeperPriority,
            StartsAtKink = Depositors.FillToKink,
            ReserveFactor = ReserveFactor,
            BadDebt = RuleSets.GetBadDebtRule(Rules),
            HasProtocolFee = Rules != LendingRules.MorphoBlue,
            CollateralCash = CollateralCash * (Loans.Pair is { } book ? Loans.Borrowers.Debt / book.TotalDebt : 1),
        };

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check()
        {
            if (Loans.PricedBook is { } book)
            {
                return AssetParameters.Check(book, Loans.AssetSettings, Rules == LendingRules.MorphoBlue)
                    .Concat(RuleSets.Check(this)).Concat(Loans.Check(LoanRules));
            }

            if (Loans.Pair?.Collateral is not { } asset)
            {
                return CheckLtv().Concat(Resolve().CheckTerms());
            }

            var changedBonus = LiquidationBonus == asset.Bonus ? null : "liquidationBonus";
            var defaultGap = asset.Threshold - asset.LoanToValue ?? DefaultBorrowGap;
            var changedGap = BorrowGap == defaultGap ? null : "borrowGap";
            return PairTerms.Find(Loans)!.Check(LiquidationThreshold, changedBonus, changedGap)
                .Concat(Resolve().CheckTerms());
        }

        /// <summary>Returns the values that apply: these, changed by the terms under assets and by the rules.</summary>
        internal Parameters Resolve() => RuleSets.Apply(WithAssetTerms());

        /// <summary>Returns the parameters with ltv, or the terms under assets of a book with one pair.</summary>
        private Parameters WithAssetTerms()
        {
            if (PairTerms.Find(Loans) is not { } terms)
            {
                return Ltv.IsNone ? this : this with { BorrowGap = new(Math.Max(LiquidationThreshold - Ltv, 0)) };
            }

            var threshold = terms.GetThreshold(LiquidationThreshold);
            return this with
            {
                LiquidationThreshold = new(threshold),
                LiquidationBonus = new(terms.Bonus ?? LiquidationBonus),
                BorrowGap = new(terms.LoanToValue is { } limit ? Math.Max(threshold - limit, 0) : BorrowGap),
                Loans = terms.LoansWithCaps,
            };
        }

        private IEnumerable<(string Parameter, string Message)> CheckLtv()
        {
            if (!Ltv.IsNone && Ltv > LiquidationThreshold)
            {
                yield return ("ltv", $"ltv is {Ltv.Value:0.####}, but must not exceed the liquidationThreshold of "
                    + $"{LiquidationThreshold.Value:0.####}; lower it, or raise the threshold");
            }
        }

        private IEnumerable<(string Parameter, string Message)> CheckTerms()
        {
            var threshold = LiquidationThreshold.Value;
            var thresholdWithBonus = LiquidationThreshold * (1 + LiquidationBonus);
            if (thresholdWithBonus < 1)
            {
                return Loans.Check(LoanRules);
            }

            var message =
                $"liquidationBonus is {LiquidationBonus.Value:0.####} at a liquidationThreshold of {threshold:0.####}; "
                + $"(1 + bonus) * threshold is {thresholdWithBonus:0.####} and must be below 1, or every liquidation "
                + "worsens the position";
            return Loans.Check(LoanRules).Prepend(("liquidationBonus", message));
        }

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> GetWarnings()
        {
            var warnings = Loans.GetWarnings(Resolve().LoanRules, "liquidationThreshold")
                .Concat(AssetParameters.GetWarnings(Loans))
                .Concat(AssetParameters.WarnOfIdleDeposits(Loans.PricedBook))
                .Concat(RuleSets.GetWarnings(this));
            if (Rules == LendingRules.MorphoBlue || Loans.PricedBook is not { } book)
            {
                return warnings;
            }

            warnings = warnings.Concat(ReserveParameters.GetWarnings(book, Loans.AssetSettings));
            var isGapUsed = BorrowGap == DefaultBorrowGap || AssetParameters.UsesBorrowGap(book, Loans.AssetSettings);
            const string Unused = "borrowGap has no effect, because every collateral has an ltv; set assets.NAME.ltv";
            return isGapUsed ? warnings : warnings.Append(("borrowGap", Unused));
        }

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> GetWarningsIfSet() => RuleSets.GetDepartures(this);

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Remedy)> GetInactive() =>
            Ltv.IsNone ? [] : [("borrowGap", "remove ltv, which replaces it")];

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Reason)> GetOverridden()
        {
            var hasOwnFees = Rules != LendingRules.MorphoBlue && Loans.PricedBook is { } book
                && ReserveParameters.HaveOwnFees(book, Loans.AssetSettings);
            const string Reason = "every collateral has its own value, which assets.NAME.protocolFee sets";
            var overridden = RuleSets.GetOverridden(this)
                .Concat(Loans.PricedBook is null ? [] : ReserveParameters.GetOverridden(this));
            return hasOwnFees ? overridden.Append(("protocolFee", Reason)) : overridden;
        }

        /// <inheritdoc/>
        public IEnumerable<ExactFigure> GetFigures(IWiredInstance self) =>
            LenderFigures.List(Loans.Borrowers.Positions, GetBook);

        /// <inheritdoc/>
        public PositionBook? GetBook()
        {
            var resolved = Resolve();
            var book = ConfiguredBook.Find(resolved.Loans, resolved.LoanRules, resolved.LiquidationBonus);
            return Rules == LendingRules.MorphoBlue ? book?.WithUnboundedInflows() : book;
        }

        /// <inheritdoc/>
        public void Adapt(ParameterChanges changes)
        {
            ArgumentNullException.ThrowIfNull(changes);
            LoanChecks.ExcludeBookThreshold(changes, "bookThreshold");
            changes.Exclude("ltv", "each asset of a book has its own value, which assets.NAME.ltv sets");
            if (Loans.PricedBook is { } priced)
            {
                AssetParameters.Adapt(
                    priced, changes, ("liquidationThreshold", "liquidationThreshold"),
                    ("liquidationBonus", "liquidationBonus"));
                ReserveParameters.Add(priced, changes);
            }

            if (Loans.Pair is not { } book)
            {
                return;
            }

            var collateral = book.Collateral;
            book.SetDefaults(changes, LoanRules);
            ReserveParameters.SetRateDefaults(Loans.Borrowers.Positions!, book.Debt, changes);
            AssetParameters.Adapt(book, changes);
            changes.SetDefault("liquidationThreshold", collateral.Threshold);
            changes.SetDefault("liquidationBonus", collateral.Bonus);
            if (collateral.LoanToValue is { } loanToValue)
            {
                changes.SetDefault("borrowGap", collateral.Threshold - loanToValue);
            }

            if (collateral.ProtocolFee is { } fee)
            {
                changes.SetDefault("protocolFee", fee);
            }

            if (collateral.Cash * collateral.Price is { } cash)
            {
                changes.ExtendRange("collateralCash", cash);
                changes.SetDefault("collateralCash", cash);
            }
        }
    }

    /// <summary>The limits of keepers in the rounds of one tick.</summary>
    private struct KeeperBudget
    {
        /// <summary>Bids that the venue offers in all slices.</summary>
        public ExpectedBids Bids;

        /// <summary>Bids that the venue offers in the first round.</summary>
        public ExpectedBids FirstBids;

        /// <summary>Amount that keepers can still spend.</summary>
        public Vec Capital;
    }

    public Loans Loans { get; }

    public Depositors Depositors { get; }

    public GracePeriods GracePeriods { get; }

    /// <summary>The protocol's share of bonuses, in collateral.</summary>
    [Balance("base")] public Lane<Token> Treasury { get; } = Lane.State<Token>();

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
        Loans.GetNewlyLiquidatable(((CdpLending)current).Loans);

    /// <inheritdoc/>
    public void ClaimDepth(in Tick tick, int i)
    {
        Loans.ClaimDepth(tick, Loans.GetLiquidatableCollateral(i), auctioned: 0, i);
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
        Depositors.ProcessFlows(tick, Loans, inventoryLoss: 0, i);
        Loans.IsLendingSuspended = GracePeriods.Advance(tick, Loans.Liquidators.Keepers, i);
        if (Loans.Begin(tick, i))
        {
            var context = Loans.BeginLiquidations(tick, i);
            var position = default(Position);
            var keepers = Loans.Liquidators;

            // Keepers repay their flash loans by selling the collateral at once.
            context.CanAct &= keepers.Sales.IsUp[i];
            var budget = new KeeperBudget
            {
                Bids = keepers.GetExpectedBids(keepers.GetMaxSlices(tick, context.Rounds, i), i),
                FirstBids = keepers.GetExpectedBids(slices: 1, i),
                Capital = keepers.CapitalLeft(context.Rounds, i),
            };
            while (Loans.MoveToNextLiquidatable(ref position, ref context, i))
            {
                var isOpen = position.IsLiquidatable;
                for (var count = 0; count < MaxLiquidations && isOpen.Any; count++)
                {
                    isOpen = Liquidate(ref context, ref position, ref budget, isOpen, i);
                }

                context.UnliquidatedDebt += Vec.Where(IsLiquidatable(position, context.Price), position.Debt);
            }

            Treasury[i] += context.Seized - context.Sold;
            Loans.EndLiquidations(context, i);
        }

        Loans.End(tick, inventoryLoss: 0, i);
    }

    /// <summary>
    /// Liquidates as much of a position as the protocol's rules, profitability, capital and block space allow.
    /// </summary>
    /// <returns>The paths on which keepers took all that the rules allow, and the position stays unhealthy.</returns>
    private Mask Liquidate(
        ref LiquidationContext context, ref Position position, ref KeeperBudget budget, Mask isOpen, int i)
    {
        var value = position.Collateral * context.Price;
        var account = new AccountValues(value, value * _p.LiquidationThreshold, position.Debt);
        var dollarPerAccount = position.Debt / (position.Size * Loans.DebtUnitPrice(i));
        var subject = new CallSubject(account, 1 + _p.LiquidationBonus, _p.ProtocolFee, dollarPerAccount);
        var terms = _limits.GetTerms(account, subject, i);
        var mayLiquidate = isOpen & context.CanAct & terms.IsAllowed;
        var bonusFactor = terms.BonusFactor;
        var closeFactor = terms.CloseFactor;
        var (maxRepayment, maxSeizure, exhaustsCollateral) = FixedSpread.ComputeMaxLiquidation(
            position.Collateral, context.Price, position.Debt, closeFactor, bonusFactor);

        // Keepers liquidate only what is profitable and fits their capital, the block space and the cash.
        var keeperShare = terms.KeeperShare;
        var costPerDollar = 1 + _p.Loans.Liquidators.KeeperMargin + _p.Loans.Liquidators.FlashFee
            + context.GasCost * terms.Calls * position.Debt / (position.Size * maxRepayment);
        var netBonusFactor = bonusFactor * keeperShare / costPerDollar;
        var keepers = Loans.Liquidators;
        var sellable = budget.Bids.GetSellable(context.Price, netBonusFactor);
        var soldByBorrowers = keepers.Sales.Order[i];
        var offered = maxSeizure * keeperShare;
        var maxTokens = Vec.Min(sellable - soldByBorrowers, Loans.GetCollateralCash(i)) - context.Sold;
        if ((mayLiquidate & (maxTokens > 0)).None)
        {
            return false;
        }

        var sharePerPosition = position.Size / (position.Debt * terms.Calls);
        var byBlockSpace = context.RemainingBlockCapacity * sharePerPosition;
        var byCapacity = Vec.Min(budget.Capital / maxRepayment, byBlockSpace);

        // They stop after the round that makes the position healthy. Closing some accounts does not heal the others.
        var closesAccounts = (closeFactor >= 1) & !exhaustsCollateral & (position.Debt > position.Size)
            & !Loans.IsSingleAccount(position) & Loans.IsCohort(position);
        var blockShare = context.RoundCapacity * sharePerPosition;
        var roundCapacity = Vec.Min(keepers.GetRoundCapital(i) / maxRepayment, blockShare);
        var firstSellable = budget.FirstBids.GetSellable(context.Price, netBonusFactor);
        var roundShare = Vec.Min(Vec.Max(firstSellable, sellable / context.Rounds.Count) / offered, roundCapacity);
        var heals = !exhaustsCollateral & !(closesAccounts & (roundShare >= blockShare));
        var gain = Vec.Where(heals, maxRepayment * (1 - bonusFactor * _p.LiquidationThreshold));
        var byHealth = FixedSpread.ComputeRestoringShare(position.Debt - account.Limit, gain, roundShare);
        var maxShare = Vec.Min(Vec.Min(maxTokens / offered, byCapacity), byHealth);
        var liquidatedShare = Vec.Where(mayLiquidate, Vec.Clamp(maxShare, 0, 1));
        keepers.Slices[i] += Vec.Where(liquidatedShare > 0, liquidatedShare / roundShare);

        // A share of a cohort stands for some of its accounts. A single account keeps its debt while it has collateral.
        var isFullyClosed = exhaustsCollateral & (liquidatedShare >= 1);
        var writesOff = isFullyClosed | (exhaustsCollateral & !Loans.IsSingleAccount(position));
        position.ClosedShare += Vec.Where(exhaustsCollateral | (closeFactor >= 1), liquidatedShare);
        var debtRepaid = liquidatedShare * maxRepayment;
        var collateralSeized = liquidatedShare * maxSeizure;
        var badDebt = Vec.Where(writesOff, liquidatedShare * (position.Debt - maxRepayment));
        context.Sold += collateralSeized * keeperShare;
        context.Seized += collateralSeized;
        context.Repaid += debtRepaid;
        context.BadDebt += badDebt;
        var equity = Vec.Select(Loans.IsSingleAccount(position), 1, liquidatedShare)
            * Vec.Max(position.Collateral * context.MarketPrice - position.Debt, 0);
        context.UnpaidBonus += Vec.Max(collateralSeized * context.MarketPrice - debtRepaid - equity, 0);
        budget.Capital = Vec.Max(budget.Capital - debtRepaid, 0);
        context.RecordLiquidations(liquidatedShare * terms.Calls * position.Debt / position.Size);

        // What closed accounts keep stays in the market's total, but no longer backs their cohort.
        var leavesOthers = closesAccounts & (liquidatedShare >= byBlockSpace) & (liquidatedShare < 1);
        var removed = Vec.Select(leavesOthers, liquidatedShare * position.Collateral, collateralSeized);

        // Setting the balances to exactly zero excludes the cohort from all later ticks.
        position.Collateral = Vec.Select(isFullyClosed, 0, Vec.Max(position.Collateral - removed, 0));
        position.Debt = Vec.Select(isFullyClosed, 0, Vec.Max(position.Debt - debtRepaid - badDebt, 0));
        var continues = (liquidatedShare >= 1) & IsLiquidatable(position, context.Price);

        ResizeAccounts(ref position, account.Debt, continues);
        return continues;
    }

    private Mask IsLiquidatable(in Position position, Vec price) =>
        (position.Collateral * price * _p.LiquidationThreshold < position.Debt) & (position.Collateral > 0);

    /// <summary>Prepares the next call, which concerns the same accounts, each of which now owes less.</summary>
    /// <remarks>
    /// Synthetic accounts have their initial size in every tick. If no call can close them, they need many calls, so
    /// they keep that size within a tick too. Otherwise the number of calls would depend on the tick.
    /// </remarks>
    private void ResizeAccounts(ref Position position, Vec debtBefore, Mask continues)
    {
        if (Loans.Borrowers.HasBook || _p.CloseFactorFull.Value >= 1)
        {
            position.Size = Vec.Select(continues, position.Size * (position.Debt / debtBefore), position.Size);
        }
    }
}
