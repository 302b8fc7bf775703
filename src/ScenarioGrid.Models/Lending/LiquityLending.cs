using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Lending.Parts;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending;

/// <summary>Liquity v1 lending: interest-free positions that mint a stablecoin, backed by a stability pool.</summary>
/// <remarks>
/// <para>
/// C is a position's collateral, D its debt, P the oracle price, M the market price and S the stablecoins (coins) in
/// the stability pool. c is the coin's price and W a Brownian motion. The coin supply equals the total debt:
/// </para>
/// <code>
/// total ratio         TCR = total collateral * P / total debt
/// liquidated if       C * P &lt; minimumRatio * D
/// or in recovery if   C * P &lt; min(TCR, criticalRatio) * D and D &lt;= S
/// collateral seized   min(C, minimumRatio * D / P)
/// coins burned        min(D, S)
/// depositors' loss    max(coins burned - collateral received * M, 0)
/// coin price          d ln(c) = -coinReversion * ln(c) * dt + coinVolatility * dW
///                               + redemptionImpact * redeemed / supply
/// redeemed while      c &lt; (1 - feeFloor - baseRate) * min(M, venue price) / P - keeperMargin - flashFee
/// first baseRate      initialBaseRate
/// next baseRate       baseRate * 0.5^(hours elapsed / 12) + redeemed / (beta * supply)
/// fee on a new loan   min(feeFloor + baseRate, maxBorrowingFee), or 0 in recovery mode
/// </code>
/// <para>
/// A liquidator receives gasShare of the seized collateral and the gas compensation. The stability pool burns coins to
/// offset the debt and receives the matching collateral, of which its depositors sell a share. Any remaining debt and
/// collateral are redistributed to all other positions in proportion to their collateral, so positions become fewer and
/// larger. The last position is never liquidated.
/// </para>
/// <para>
/// The system is in recovery mode while TCR is below criticalRatio. A position above minimumRatio is then liquidated
/// only if the pool can offset its whole debt, and its owner keeps the collateral that is not seized. Positions whose
/// collateral is worth no more than their debt bypass the pool and are redistributed in full. An attacker's loan must
/// leave TCR at criticalRatio or above, or else have that ratio itself. Other borrowers' loans are not checked.
/// </para>
/// <para>
/// A position is liquidated whole or not at all. A synthetic cohort or a merged row counts as a whole number of equal
/// positions, which is an approximation. Block space is a rate, so a full block can end within one of them.
/// </para>
/// <para>
/// Keepers act in rounds, at most one per block. Redistribution and the total ratio take effect in the next round.
/// </para>
/// <para>
/// A redemption exchanges each coin for 1 / P tokens. It starts with the lowest collateral ratio and stops when the
/// rising fee removes the profit. It may leave a position below the contract's minimum debt.
/// </para>
/// <para>
/// Cash is the remaining capacity to mint coins. Borrowing fees are minted in addition and paid to stakers, who hold
/// them. The stability pool acts as the insurance fund, so its losses count as insured bad debt. Redeemers sell the
/// collateral they receive and skip liquidatable positions. A shortfall of the last position counts at the end of the
/// run. If an attacker is the only remaining borrower, the attacker's debt is written off. Liquity keeps operating on
/// its last valid price, however old. To model its fallback to a second feed, use a composite-oracle with the rule
/// liquity.
/// </para>
/// <para>
/// Redistributed debt counts as liquidated, and the equity that moves with it counts as its owners' loss. The gain of
/// the receiving positions is not subtracted. If they are liquidated in turn, the debt they received counts again.
/// </para>
/// <para>
/// Source: liquity/dev, TroveManager.sol, BorrowerOperations.sol, StabilityPool.sol, FeeArithmeticTest.js; R. Pardoe
/// and R. Lauko, "Scalable reward distribution with compounding stakes", for the pool. The coin price, pool refill and
/// redeemers are derived for this model.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   feed: {kind: push-feed, market: eth}
///   pool: {kind: constant-product-venue, market: eth}
///   ethereum: {kind: proof-of-stake-chain}
///   troves: {kind: liquity-lending, oracle: feed, router: pool,
///     chain: ethereum, debt: 100M USD, minimumRatio: 1.1, poolShare: 60 %}
/// </code></example>
[Component("liquity-lending", Family.Lending)]
[Protocol(
    "Liquity v1", Scope = "Follows its stability pool, redistribution and recovery mode. Version 2 is not modelled.")]
[OracleMatchesVenue]
[DefiningMechanism("the stability pool", "poolShare")]
[ResponseHasPolicy]
[MainParameters(
    "debt", "minimumRatio", "poolShare", "criticalRatio", "poolRefill", "depositorsSell", "feeFloor",
    "gasCompensation", "policy", "keeperLatency")]
[MainMeasures("badDebt", "peakBadDebt", "liquidated", "redistributed", "recoveryMode")]
public sealed class LiquityLending(LiquityLending.Parameters p)
    : Component, IPositionHolder, IDepthClaimant, ICoverRecipient, IPairLender
{
    private const int CoinDraw = Loans.FirstProtocolDraw;
    private const int RedeemDraw = Loans.FirstProtocolDraw + 1;

    /// <summary>Natural logarithm of the base rate's decay factor per minute, for a half-life of 12 hours.</summary>
    private static readonly double LogDecay = LaneMath.Log(0.999037758833783);

    private double _coinPersistence;
    private double _coinDeviation;
    private double _baseRateDecay;
    private double _refillShare;

    /// <summary>Defaults are Liquity v1.</summary>
    public sealed record Parameters : IConstrainedParameters, IDataDependentParameters, IExactFigures
    {
        /// <summary>Collateral ratio below which a position is liquidated (110 %).</summary>
        [RiskTerm(Looser.Lower, BookTerm.LiquidationThreshold, UsedIf = nameof(Borrowers.Parameters.BorrowersAdapt))]
        [Sourced("Liquity")]
        [Bounds(1.001, 10)] public Quantity<Number> MinimumRatio { get; init; } = new(1.1);

        /// <summary>
        /// Ratio for which the synthetic borrowers opened their positions. It defaults to the minimumRatio
        /// under current, or else in the scenario. With none, or if borrowersAdapt is true, the positions are built for
        /// each configuration's own value.
        /// </summary>
        [Bounds(1.001, 10, AllowsNone = true), DefaultsToBaseValue("minimumRatio")]
        public Quantity<Number> BookRatio { get; init; } = new(Quantity.None);

        /// <summary>Total collateral ratio below which the system is in recovery mode (150 %).</summary>
        [Sourced("Liquity")] [RiskTerm(Looser.Neither)]
        [Bounds(1.001, 10)] public Quantity<Number> CriticalRatio { get; init; } = new(1.5);

        /// <summary>Stablecoins paid to the liquidator per position (200).</summary>
        [Sourced("Liquity")]
        [Bounds(0, 1e5)] public Quantity<Usd> GasCompensation { get; init; } = new(200);

        /// <summary>Share of the collateral that a liquidator is paid (0.5 %).</summary>
        [Sourced("Liquity")]
        [Bounds(0, 0.05)] public Quantity<Fraction> GasShare { get; init; } = new(0.005);

        /// <summary>Initial size of the stability pool as a share of the debt (assumed).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> PoolShare { get; init; } = new(0.6);

        /// <summary>
        /// Rate at which the stability pool refills to its initial share of the debt. 12 per year takes about a month.
        /// </summary>
        [Bounds(0, 1000)] public Quantity<PerYear> PoolRefill { get; init; } = new(0);

        /// <summary>Share of liquidated collateral that stability pool depositors sell immediately (assumed).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> DepositorsSell { get; init; } = new(0.5);

        /// <summary>Minimum fee rate for redemptions and new loans (0.5 %).</summary>
        [Sourced("Liquity")]
        [Bounds(0, 0.5)] public Quantity<Fraction> FeeFloor { get; init; } = new(0.005);

        /// <summary>Base rate at the start, which remains from earlier redemptions (assumed).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> InitialBaseRate { get; init; } = new(0);

        /// <summary>Maximum fee rate for new loans (5 %).</summary>
        [Sourced("Liquity")] [RiskTerm(Looser.Neither)]
        [Bounds(0, 0.5)] public Quantity<Fraction> MaxBorrowingFee { get; init; } = new(0.05);

        /// <summary>
        /// Divisor of the fee increase: the base rate rises by the redeemed share of the supply divided by this value
        /// (2).
        /// </summary>
        [Sourced("Liquity")]
        [Bounds(0.1, 100)] public Quantity<Number> Beta { get; init; } = new(2);

        /// <summary>Volatility of the stablecoin's price (2 %).</summary>
        [Bounds(0, 5)] public Quantity<Volatility> CoinVolatility { get; init; } = new(0.02);

        /// <summary>
        /// Speed at which the stablecoin's price reverts to one dollar (200 per year, a half-life of 30 hours).
        /// </summary>
        [Bounds(0, 1e5)] public Quantity<PerYear> CoinReversion { get; init; } = new(200);

        /// <summary>Increase in the stablecoin's log price per share of the supply redeemed (assumed).</summary>
        [Bounds(0, 100)] public Quantity<Number> RedemptionImpact { get; init; } = new(1);

        /// <summary>
        /// Loan parameters, with no insurance fund and no interest. Liquity has no debt ceiling, so the minting
        /// capacity is the largest that initialUtilisation allows: 19 times the debt.
        /// </summary>
        public Loans.Parameters Loans { get; init; } = new()
        {
            LoanPool = new() { InitialUtilisation = new(0.05) }, ExternalRate = new(0),
        };

        internal LoanRules Rules => new(1 / MinimumRatio, 1 / MinimumRatio, MinimumRatio - 1, RateCurve.Flat(0))
        {
            BookThreshold = 1 / (BookRatio.IsNone ? MinimumRatio : BookRatio),
            MintsBorrowedToken = true,
            MinTotalRatio = CriticalRatio,
        };

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check()
        {
            var problems = Loans.Check(Rules);
            if (CriticalRatio >= MinimumRatio)
            {
                return problems;
            }

            var message = $"criticalRatio is {CriticalRatio.Value:0.####}; it must be at least minimumRatio, "
                + $"which is {MinimumRatio.Value:0.####}";
            return problems.Prepend(("criticalRatio", message));
        }

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> GetWarnings()
        {
            const double BonusTolerance = 0.005;
            var warnings = Loans.GetWarnings(Rules, "minimumRatio");
            if (Loans.Pair?.Collateral is not { Bonus: > 0 } collateral
                || Math.Abs(1 + collateral.Bonus - 1 / collateral.Threshold) <= BonusTolerance)
            {
                return warnings;
            }

            return warnings.Append(("positions", $"the bonus of {collateral.Name} in the file of assets has no effect, "
                + "because a liquidation takes all collateral up to minimumRatio; set the bonus to 0"));
        }

        /// <inheritdoc/>
        public IEnumerable<ExactFigure> GetFigures(IWiredInstance self) =>
            LenderFigures.List(Loans.Borrowers.Positions, GetBook);

        /// <inheritdoc/>
        public PositionBook? GetBook() => ConfiguredBook.Find(Loans, Rules);

        /// <inheritdoc/>
        public void Adapt(ParameterChanges changes)
        {
            ArgumentNullException.ThrowIfNull(changes);
            LoanChecks.ExcludeBookThreshold(changes, "bookRatio");
            if (Loans.Pair is not { } book)
            {
                return;
            }

            var collateral = book.Collateral;
            book.SetDefaults(changes, Rules);
            changes.SetDefault("minimumRatio", 1 / collateral.Threshold);
            changes.SetDefault("criticalRatio", Math.Max(CriticalRatio, 1 / collateral.Threshold));
        }
    }

    /// <summary>The stability pool's remaining capacity and running totals for the liquidations of one tick.</summary>
    private struct StabilityPoolTotals
    {
        /// <summary>Coins in the pool.</summary>
        public Vec Coins;

        /// <summary>Total debt before liquidations.</summary>
        public Vec Debt;

        /// <summary>Debt of one ordinary position.</summary>
        public Vec PositionSize;

        /// <summary>Coins burned.</summary>
        public Vec Burned;

        /// <summary>Collateral received by the pool.</summary>
        public Vec Tokens;

        /// <summary>Coins burned in excess of the market value of the collateral received.</summary>
        public Vec Lost;

        /// <summary>Debt to redistribute to the remaining positions.</summary>
        public Vec Redistributed;

        /// <summary>Collateral left to the owners of liquidated positions.</summary>
        public Vec Claimed;
    }

    public Loans Loans { get; } = new(BorrowerDraws.Apply(StartingLoans.Fill(p.Loans, p.Rules), p.Rules), p.Rules);

    /// <summary>Collateral of written-off debt for which no position remained to take it over.</summary>
    [Balance("base")] public Lane<Token> Treasury { get; } = Lane.State<Token>();

    /// <summary>Factor by which redistribution has increased the size of each position.</summary>
    public Lane<Number> PositionGrowth { get; } = Lane.State<Number>(1);

    /// <summary>Shift added to the stablecoin's log price, for example to model a run.</summary>
    public Lane<Number> LogShift { get; } = Lane.StressInput<Number>(0);

    /// <summary>Log price of the stablecoin, excluding the shift.</summary>
    public Lane<Number> CoinLog { get; } = Lane.State<Number>();

    /// <summary>Price of the stablecoin.</summary>
    [Bounds(0)] public Lane<UsdPerToken> CoinPrice { get; } = Lane.Output<UsdPerToken>(1, Aggregation.Min);

    /// <summary>Coins in the stability pool.</summary>
    [PaidFrom("poolCoins", "redistributed")]
    [Reserve] [Balance("usd")] [Bounds(0)] public Lane<Usd> PoolCoins { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    /// <summary>Base rate of the redemption fee.</summary>
    [Bounds(0, 1)] public Lane<Fraction> BaseRate { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>Debt redeemed.</summary>
    [Bounds(0)] public Lane<Usd> Redeemed { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Cumulative fees on new loans. They are added to the debt but not paid out to borrowers.</summary>
    [Bounds(0)] public Lane<Usd> BorrowingFees { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Cumulative debt redistributed to other positions instead of being offset by the stability pool.
    /// </summary>
    [Cumulative] [CreditLoss]
    [HasExposure] [Bounds(0)] public Lane<Usd> Redistributed { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>True while the system is in recovery mode.</summary>
    public FlagLane RecoveryMode { get; } = FlagLane.Output(false, Aggregation.Mean);

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => Loans.InitialDebt;

    /// <inheritdoc/>
    public override IEnumerable<string> CheckStart() => Loans.CheckStart();

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) => [LiquidationTicks.StagedLoans];

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => LiquidationTicks.CascadeTime;

    /// <inheritdoc/>
    public (double Liquidatable, double Total) GetNewlyLiquidatable(Component current)
    {
        var present = (LiquityLending)current;
        var debt = present.Loans.TotalDebt(0);
        var value = present.Loans.TotalCollateral(0) * Loans.GetPriceInMarketOf(present.Loans);
        var recoveryRatio = Vec.Where(value < debt * p.CriticalRatio, value / debt);
        return Loans.GetNewlyLiquidatable(present.Loans, recoveryRatio, present.GetRecoveryRatio(0));
    }

    /// <inheritdoc/>
    public void ClaimDepth(in Tick tick, int i)
    {
        Loans.ClaimDepth(tick, offered: 0, auctioned: 0, i);
        Loans.ClaimBlockSpace(tick, GetRecoveryRatio(i), i);
    }

    /// <inheritdoc/>
    public void ConfirmClaims(int i) => Loans.Liquidators.ConfirmSales(i);

    /// <inheritdoc/>
    public void SettleCover(in Tick tick, int i) => Loans.LoanPool.SettleCover(tick, Loans, i);

    protected override void Start(in Tick tick, int i)
    {
        BaseRate[i] = p.InitialBaseRate;
        Loans.LoanFee[i] = LoanFee(i);
        Loans.Start(tick, i);
        PoolCoins[i] = p.PoolShare * Loans.InitialDebt;
        Loans.LiquidatableAtStart[i] = Loans.Borrowers.GetLiquidatableDebt(Loans.Price(i), GetRecoveryRatio(i), i);
    }

    protected override void BeginTick(in Tick tick)
    {
        double reversion = p.CoinReversion;
        var variance = reversion > 0 ? -LaneMath.Expm1(-2 * reversion * tick.Years) / (2 * reversion) : tick.Years;
        _coinPersistence = LaneMath.Exp(-reversion * tick.Years);
        _coinDeviation = p.CoinVolatility * Math.Sqrt(variance);
        _baseRateDecay = ComputeDecayFactor(tick.Seconds);
        _refillShare = -LaneMath.Expm1(-p.PoolRefill * tick.Years);
    }

    protected override void Step(in Tick tick, int i)
    {
        if (Loans.Begin(tick, i) || InRecovery(i).Any)
        {
            Liquidate(tick, i);
        }

        BorrowingFees[i] += Loans.LoanPool.UsdOut[i] * Loans.LoanFee[i];
        CoinLog[i] = CoinLog[i] * _coinPersistence + tick.Normal(CoinDraw, i) * _coinDeviation;
        CoinPrice[i] = LaneMath.Exp(CoinLog[i] + LogShift[i]);
        BaseRate[i] *= _baseRateDecay;
        var (supply, _) = GetSystemTotals(i);
        var deposited = Vec.Where(Loans.Liquidators.Keepers.IsOpen(i),
            Vec.Max(p.PoolShare * supply - PoolCoins[i], 0) * _refillShare);
        PoolCoins[i] += deposited;
        Loans.LoanPool.UsdIn[i] += deposited;
        RecoveryMode[i] = InRecovery(i);
        Redeem(tick, supply, i);
        Loans.LoanFee[i] = LoanFee(i);
        Loans.End(tick, inventoryLoss: 0, i);
    }

    private Vec LoanFee(int i) =>
        Vec.Where(!RecoveryMode[i], FeeAt(BaseRate[i], p.FeeFloor, p.MaxBorrowingFee));

    /// <summary>Returns the total debt and the value of all collateral at the oracle price.</summary>
    private (Vec Debt, Vec Value) GetSystemTotals(int i) =>
        (Loans.TotalDebt(i), Loans.TotalCollateral(i) * Loans.OraclePrice[i]);

    private Mask InRecovery(int i)
    {
        var (debt, value) = GetSystemTotals(i);
        return (value < debt * p.CriticalRatio) & (debt > 0);
    }

    /// <summary>Returns the ratio below which recovery mode liquidates positions, or 0 in normal mode.</summary>
    private Vec GetRecoveryRatio(int i)
    {
        var (debt, value) = GetSystemTotals(i);
        return Vec.Where(InRecovery(i), Vec.Min(value / debt, p.CriticalRatio));
    }

    /// <summary>Runs keepers' rounds until no position is liquidated any more.</summary>
    private void Liquidate(in Tick tick, int i)
    {
        var start = Loans.BeginLiquidations(tick, i);
        var remaining = start.Rounds.Count;
        var sales = default(SlicedSales);
        Mask isActive = true;
        for (var pass = 0; isActive.Any; pass++)
        {
            var rounds = RoundPasses.GetRounds(pass, remaining);
            var context = start;
            context.CanAct &= isActive;
            context.RemainingBlockCapacity = rounds * context.RoundCapacity;
            var late = Loans.LateLiquidations[i];
            var ordered = Loans.Liquidators.Sales.Order[i];
            LiquidatePositions(ref context, i);
            Loans.LateLiquidations[i] = Vec.Select(isActive, Loans.LateLiquidations[i], late);
            sales.Add(Loans.Liquidators.Sales.Order[i] - ordered, Vec.Max(rounds, 1));
            sales.Refill(1);
            remaining -= rounds;
            isActive &= (remaining > 0) & (context.Positions > 0);
        }

        Loans.Liquidators.Slices[i] = sales.Slices;
    }

    /// <summary>
    /// Liquidates positions against the stability pool and redistributes the debt that the pool cannot offset.
    /// </summary>
    private void LiquidatePositions(ref LiquidationContext context, int i)
    {
        var position = default(Position);
        var debt = Loans.TotalDebt(i);
        var positionSize = p.Loans.Borrowers.PositionSize * PositionGrowth[i];
        var pool = new StabilityPoolTotals { Coins = PoolCoins[i], Debt = debt, PositionSize = positionSize };
        context.RecoveryRatio = GetRecoveryRatio(i);
        var marketRatio = Loans.TotalCollateral(i) * context.MarketPrice / debt;
        context.RecoveryRatioAtMarket = Vec.Where(marketRatio < p.CriticalRatio, marketRatio);
        while (Loans.MoveToNextLiquidatable(ref position, ref context, i))
        {
            // Redistribution enlarges synthetic positions, but not the attacker's loan, which is number 1.
            position.Size *= position.Number > 1 && !Loans.Borrowers.HasBook ? PositionGrowth[i] : 1;
            Liquidate(ref context, ref pool, ref position);
        }

        PoolCoins[i] = Vec.Max(PoolCoins[i] - pool.Burned, 0);
        Loans.LoanPool.Cash[i] += pool.Burned;
        Loans.BaseOut[i] += pool.Tokens + pool.Claimed;
        Loans.Liquidators.Sales.Order[i] += pool.Tokens * p.DepositorsSell;
        Loans.Liquidators.KeeperProfit[i] += context.Positions * p.GasCompensation;
        Loans.LoanPool.BadDebtRealised[i] += pool.Lost;
        Loans.LoanPool.Waterfall.InsuranceDraw[i] += pool.Lost;

        // Collateral that owners can claim is not a loss. Insolvent positions do not offset other owners' losses.
        Loans.BonusPaid[i] += context.Uncovered - pool.Claimed * context.MarketPrice;
        if ((pool.Redistributed > 0).Any)
        {
            var tokens = Vec.Max(context.Seized - context.Sold - pool.Tokens - pool.Claimed, 0);
            Redistribute(ref context, pool.Redistributed, tokens, i);
        }

        Loans.EndLiquidations(context, i);
    }

    private void Liquidate(ref LiquidationContext context, ref StabilityPoolTotals pool, ref Position position)
    {
        var value = position.Collateral * context.Price;
        var isBelowMinimum = value * (1 / p.MinimumRatio) < position.Debt;
        var seizable = Vec.Select(isBelowMinimum, position.Collateral, position.Debt * p.MinimumRatio / context.Price);
        seizable = Vec.Min(seizable, position.Collateral);
        var seizableValuePerPosition = seizable * context.MarketPrice / position.Debt * position.Size;
        var reward = p.GasCompensation + seizableValuePerPosition * p.GasShare;
        var allowed = position.IsLiquidatable & context.CanAct & (reward >= context.GasCost);
        var eligibleShare = Vec.Select(isBelowMinimum, 1, GetCoveredShare(pool, position));
        var share = Vec.Where(allowed, Vec.Min(GetClosableShare(context, pool, position), eligibleShare));

        // Keepers are not late for a position that the contract does not let them liquidate.
        var eligibleDebt = Vec.Where(position.IsLiquidatable, eligibleShare * position.Debt);
        var lateBefore = context.UnliquidatedDebt;
        var bypassesPool = (context.RecoveryRatio > 0) & (value <= position.Debt);
        var (closedDebt, collateral) = context.Seize(ref position, share);
        context.UnliquidatedDebt = lateBefore + Vec.Max(eligibleDebt - closedDebt, 0);
        var seized = share * seizable;
        var claim = collateral - seized;
        var forKeeper = seized * p.GasShare;
        var burned = Vec.Where(!bypassesPool, Vec.Min(closedDebt, pool.Coins));
        var toPool = (seized - forKeeper) * Vec.Where(closedDebt > 0, burned / closedDebt);
        context.Sold += forKeeper;
        context.Absorbed += burned;
        pool.Lost += Vec.Max(burned - toPool * context.MarketPrice, 0);
        pool.Coins = Vec.Max(pool.Coins - burned, 0);
        pool.Burned += burned;
        pool.Tokens += toPool;
        pool.Claimed += claim;
        pool.Redistributed += closedDebt - burned;
    }

    /// <summary>Returns the share of a cohort that consists of whole positions which the pool can offset.</summary>
    private static Vec GetCoveredShare(in StabilityPoolTotals pool, in Position position)
    {
        const double RoundingError = 1e-9;
        var positions = Vec.Max(Vec.Floor(position.Debt / position.Size + 0.5), 1);
        var share = Vec.Min(pool.Coins / position.Debt, 1);
        return Vec.Min(Vec.Floor(share * positions + RoundingError) / positions, share);
    }

    /// <summary>Returns the share of a cohort that fits into the block and does not close the last position.</summary>
    private Vec GetClosableShare(in LiquidationContext context, in StabilityPoolTotals pool, in Position position)
    {
        var withinBlock = context.ShareWithinBlockCapacity(position);
        var remainingDebt = pool.Debt - pool.Burned - pool.Redistributed;
        var otherDebt = remainingDebt - position.Debt;
        if (Loans.Borrowers.HasBook)
        {
            // The margin exceeds the rounding error of the total debt.
            var hasOthers = otherDebt > 1e-10 * Loans.InitialDebt;
            return Vec.Min(withinBlock, Vec.Select(hasOthers, 1, Vec.Max(1 - position.Size / position.Debt, 0)));
        }

        // Positions are indivisible, so a remaining debt of less than 1.5 positions counts as the last position.
        var exceptLast =
            Vec.Where(remainingDebt > 1.5 * pool.PositionSize, (remainingDebt - pool.PositionSize) / position.Debt);
        var isWhale = position.Size > pool.PositionSize;
        var whaleShare = ((withinBlock > 0) & (otherDebt > 0.5 * pool.PositionSize)).ToIndicator();
        return Vec.Select(isWhale, whaleShare, Vec.Min(withinBlock, exceptLast));
    }

    /// <summary>
    /// Redistributes debt and collateral to the remaining positions in proportion to their collateral.
    /// </summary>
    private void Redistribute(ref LiquidationContext context, Vec debt, Vec tokens, int i)
    {
        var borrowers = Loans.Borrowers;
        var collateral = Vec.Zero;
        var scaledDebtBefore = Vec.Zero;
        var debtIndex = borrowers.DebtIndex[i];
        for (var row = 0; row < borrowers.Rows; row++)
        {
            collateral += borrowers.CohortCollateral[row, i];
            scaledDebtBefore += borrowers.CohortDebt[row, i];
        }

        context.ChangedRows = borrowers.Rows;
        var redistributes = debt > 0;
        var hasRecipients = redistributes & (collateral > 0);
        var debtPerToken = Vec.Where(hasRecipients, debt / (collateral * debtIndex));
        var growth = Vec.Where(hasRecipients, tokens / collateral);
        Vec collateralAfter = 0;
        Vec scaledDebtAfter = 0;
        for (var row = 0; row < borrowers.Rows; row++)
        {
            borrowers.CohortDebt[row, i] += borrowers.CohortCollateral[row, i] * debtPerToken;
            borrowers.CohortCollateral[row, i] += borrowers.CohortCollateral[row, i] * growth;
            collateralAfter += borrowers.CohortCollateral[row, i];
            scaledDebtAfter += borrowers.CohortDebt[row, i];
        }

        borrowers.Collateral[i] = Vec.Select(redistributes, collateralAfter, borrowers.Collateral[i]);
        borrowers.BorrowersDebt[i] = Vec.Select(redistributes, scaledDebtAfter * debtIndex, borrowers.BorrowersDebt[i]);
        PositionGrowth[i] *= Vec.Select(hasRecipients & (scaledDebtBefore > 0), scaledDebtAfter / scaledDebtBefore, 1);
        Redistributed[i] += Vec.Where(hasRecipients, debt);
        var isLost = redistributes & !hasRecipients;
        Treasury[i] += Vec.Where(isLost, tokens);
        context.Absorbed += Vec.Where(hasRecipients, debt);
        context.BadDebt += Vec.Where(isLost, debt);
    }

    /// <summary>
    /// Redeems coins that trade below their redemption value, starting from the lowest collateral ratio, until the
    /// rising fee removes the profit.
    /// </summary>
    private void Redeem(in Tick tick, Vec supply, int i)
    {
        Redeemed[i] = 0;
        var keepers = Loans.Liquidators;
        var marketPrice = Loans.MarketPrice(i);
        var proceedsPerCoin = Loans.SaleValue(i) / Loans.OraclePrice[i];
        var profitPerCoin = proceedsPerCoin * (1 - p.FeeFloor - BaseRate[i]) - CoinPrice[i]
            - p.Loans.Liquidators.KeeperMargin - p.Loans.Liquidators.FlashFee;
        var canRedeem = (profitPerCoin > 0) & (supply > 0) & Loans.IsOpen(i);
        if (canRedeem.None)
        {
            return;
        }

        // Per share of the supply redeemed, the fee rises by 1/beta and the coin's price by redemptionImpact.
        var rounds = keepers.KeeperBidding.DrawRounds(tick, RedeemDraw, i);
        var costSlope = proceedsPerCoin / p.Beta + p.RedemptionImpact;
        var profitableCoins = Vec.Min(profitPerCoin / costSlope, 1) * supply;
        var wanted = Vec.Where(canRedeem & rounds.Occur, Vec.Min(profitableCoins, keepers.CapitalLeft(rounds, i)));
        var profit = wanted * (profitPerCoin - 0.5 * costSlope * wanted / supply);
        var (debt, tokens) = RedeemFromLowestRatios(Vec.Where(profit > keepers.GasCost(i), wanted), i);
        var redeemedShare = Vec.Where(debt > 0, debt / supply);
        var newBaseRate = RaiseBaseRate(BaseRate[i], redeemedShare, p.Beta);

        // The total stands for many small redemptions, so it pays the mean of the fee before and after. The fee is paid
        // in collateral to stakers, who do not sell it.
        var fee = FeeAt(0.5 * (BaseRate[i] + newBaseRate), p.FeeFloor, cap: 1);
        var cost = debt * CoinPrice[i] * (1 + p.Loans.Liquidators.FlashFee)
            + Vec.Where(debt > 0, keepers.GasCost(i));
        Loans.RecordKeeperPurchase(tokens, tokens * (1 - fee), debt, cost, i);
        Loans.BonusPaid[i] += Vec.Max(tokens * marketPrice - debt, 0);
        Redeemed[i] = debt;
        BaseRate[i] = newBaseRate;
        CoinLog[i] += redeemedShare * p.RedemptionImpact;
    }

    /// <summary>
    /// Removes debt and an equal value of collateral from the non-liquidatable positions with the lowest ratios.
    /// </summary>
    private (Vec Debt, Vec Tokens) RedeemFromLowestRatios(Vec wanted, int i)
    {
        var borrowers = Loans.Borrowers;
        var price = Loans.OraclePrice[i];
        var debtIndex = borrowers.DebtIndex[i];
        var remaining = wanted;
        Vec tokens = 0;
        var row = 0;
        for (; row < borrowers.Rows && (remaining > 0).Any; row++)
        {
            ref var collateral = ref borrowers.CohortCollateral[row, i];
            ref var scaledDebt = ref borrowers.CohortDebt[row, i];
            var isEligible = (remaining > 0) & (collateral * price >= scaledDebt * debtIndex * p.MinimumRatio);
            var debtRedeemed = Vec.Where(isEligible, Vec.Min(remaining, scaledDebt * debtIndex));
            var tokensPaid = Vec.Min(debtRedeemed / price, collateral);
            collateral -= tokensPaid;
            scaledDebt = Vec.Max(scaledDebt - debtRedeemed / debtIndex, 0);
            remaining -= debtRedeemed;
            tokens += tokensPaid;
        }

        borrowers.Collateral[i] = Vec.Max(borrowers.Collateral[i] - tokens, 0);
        borrowers.BorrowersDebt[i] = Vec.Max(borrowers.BorrowersDebt[i] - (wanted - remaining), 0);
        borrowers.Sort(changedRows: row, i);
        borrowers.UpdateTriggerPrices(i);
        return (wanted - remaining, tokens);
    }

    /// <summary>Returns the factor by which the base rate decays over the given time.</summary>
    public static double ComputeDecayFactor(double seconds) => LaneMath.Exp(LogDecay * (seconds / 60));

    /// <summary>Returns the base rate after a share of the supply is redeemed.</summary>
    public static Vec RaiseBaseRate(Vec baseRate, Vec share, double beta) => Vec.Min(baseRate + share / beta, 1);

    /// <summary>Returns the fee rate of a redemption or a loan at a base rate.</summary>
    public static Vec FeeAt(Vec baseRate, double floor, double cap) => Vec.Min(baseRate + floor, cap);
}
