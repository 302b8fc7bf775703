using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending;

/// <summary>Positions without interest that mint a stablecoin, backed by a stability pool: Liquity v1.</summary>
/// <remarks>
/// <para>Collateral C, debt D, oracle price P, market price M, coins S in the pool, supply = all debt, TCR = all C P /
/// all D:</para>
/// <code>
/// liquidate   where C P &lt; minimumRatio D; the liquidator gets gasShare of C and the gas compensation
/// pool        min(D, S) is burned from the pool, which gets its part of the collateral: product P' = P (1 - Q/S),
///             sum S' = S + P E/Q; depositors bear max(Q - E M, 0) and sell a share of what they gain
/// beyond      the rest of debt and collateral goes to all other positions in proportion to their collateral, which
///             become fewer and larger; the last one is never liquidated
/// recovery    while TCR &lt; criticalRatio also where C P &lt; min(TCR, criticalRatio) D, by the pool alone, which
///             gets at most minimumRatio D of the collateral; the rest is the owner's.  Where C P &lt;= D the pool
///             is spared, and all goes to the other positions
/// coin        d ln c = -reversion ln c dt + volatility dW + impact redeemed/supply
/// redeem      while c &lt; (1 - feeFloor - base) min(M, spot) / P - margin - flash fee: 1 / P tokens for a coin,
///             lowest ratio first, until the fee that redemptions raise eats the profit;
///             base' = base d^minutes + redeemed/(beta supply)
/// borrow      a new loan L adds L (1 + min(feeFloor + base, borrowingFeeMax)) to the debt; in recovery mode L alone
/// </code>
/// <para>Cash is room for new coins; the coins of the borrowing fee are minted beside it, for stakers who keep them. A
/// loss of the pool counts as bad debt that insurance has met: the pool is the insurance. Redeemers sell what they get,
/// and touch no position that can be liquidated. What the last position lacks counts at the end; the debt of an
/// attacker who is the only borrower is lost. Liquity keeps operating on its last good price, however old. For its
/// fallback to a second feed, use a composite-oracle with the rule liquity.</para>
/// <para>Redistributed debt counts as liquidated, and the equity that moves with it as its owners' loss. What the
/// receiving positions gain is not subtracted; if they are liquidated in turn, what they received counts again.</para>
/// <para>Source: liquity/dev, TroveManager.sol, BorrowerOperations.sol, StabilityPool.sol, FeeArithmeticTest.js; R.
/// Pardoe and R. Lauko, "Scalable reward distribution with compounding stakes", for the pool; coin, refill and
/// redeemers: own derivation.</para>
/// </remarks>
[Component("liquity-lending", Family.Lending)]
public sealed class LiquityLending(LiquityLending.Parameters p) : Component
{
    private const int CoinDraw = Loans.OwnDraw, RedeemDraw = Loans.OwnDraw + 1;

    /// <summary>Natural logarithm of what is left of the base rate after a minute: half of it after 12 hours.</summary>
    private static readonly double LogDecay = LaneMath.Log(0.999037758833783);

    private double _coinKept, _coinDeviation, _decay, _refilled;

    /// <summary>Defaults are Liquity v1.</summary>
    public sealed record Parameters : IChecked
    {
        /// <summary>Collateral value over debt below which a position is liquidated (110 %).</summary>
        [Bounds(1.001, 10)] public Quantity<Number> MinimumRatio { get; init; } = new(1.1);

        /// <summary>Ratio of the whole system below which recovery mode holds (150 %).</summary>
        [Bounds(1.001, 10)] public Quantity<Number> CriticalRatio { get; init; } = new(1.5);

        /// <summary>Coins a liquidator is paid per position (200).</summary>
        [Bounds(0, 1e5)] public Quantity<Usd> GasCompensation { get; init; } = new(200);

        /// <summary>Share of the collateral that a liquidator is paid (0.5 %).</summary>
        [Bounds(0, 0.05)] public Quantity<Fraction> GasShare { get; init; } = new(0.005);

        /// <summary>Coins in the stability pool at the start, as a share of the debt (assumption).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> PoolShare { get; init; } = new(0.6);

        /// <summary>Speed at which deposits return to that share (assumption: a month).</summary>
        [Bounds(0, 1000)] public Quantity<PerYear> PoolRefill { get; init; } = new(12);

        /// <summary>Share of the collateral gained that depositors sell at once (assumption).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> DepositorsSell { get; init; } = new(0.5);

        /// <summary>Least fee of a redemption, and of a new loan (0.5 %).</summary>
        [Bounds(0, 0.5)] public Quantity<Fraction> FeeFloor { get; init; } = new(0.005);

        /// <summary>Highest fee of a new loan (5 %).</summary>
        [Bounds(0, 0.5)] public Quantity<Fraction> BorrowingFeeMax { get; init; } = new(0.05);

        /// <summary>The base rate rises by the redeemed share of the supply over this (2).</summary>
        [Bounds(0.1, 100)] public Quantity<Number> Beta { get; init; } = new(2);

        /// <summary>Volatility of the coin's own price (2 %).</summary>
        [Bounds(0, 5)] public Quantity<Volatility> CoinVolatility { get; init; } = new(0.02);

        /// <summary>Speed at which it returns to a dollar (200 a year, a half-life of 30 hours).</summary>
        [Bounds(0, 1e5)] public Quantity<PerYear> CoinReversion { get; init; } = new(200);

        /// <summary>Rise of the log of the coin's price per share of the supply redeemed (assumption).</summary>
        [Bounds(0, 100)] public Quantity<Number> RedemptionImpact { get; init; } = new(1);

        /// <summary>No fund and no interest. Liquity has no debt ceiling, so the room for new coins is the largest that
        /// utilisationStart allows: 19 times the debt.</summary>
        public Loans.Parameters Loans { get; init; } = new()
        {
            LoanPool = new() { InsuranceStart = new(0), UtilisationStart = new(0.05) }, RateElsewhere = new(0),
        };

        internal LoanRules Rules => new(1 / MinimumRatio, 1 / MinimumRatio, MinimumRatio - 1, RateCurve.Flat(0))
        {
            Mints = true,
        };

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check()
        {
            var problems = Loans.Check(1 / MinimumRatio);
            return CriticalRatio >= MinimumRatio ? problems : problems.Prepend(("criticalRatio",
                $"criticalRatio is {CriticalRatio.Value:0.####}; it must be at least minimumRatio, which is "
                + $"{MinimumRatio.Value:0.####}"));
        }
    }

    /// <summary>What the stability pool can take in a tick and has taken.</summary>
    private struct Relief
    {
        /// <summary>Coins of the pool, all debt before liquidations, and that of one ordinary position.</summary>
        public Vec Coins, Debt, Last;

        /// <summary>Coins burned, collateral they got, what that is short of them, debt beyond the pool, and collateral
        /// left to owners.</summary>
        public Vec Burned, Tokens, Lost, Spread, Claimed;
    }

    public Loans Loans { get; } = new(p.Loans, p.Rules);

    /// <summary>Collateral of debts that nobody was left to take.</summary>
    [Holds("base")] public Lane<Token> Treasury { get; } = Lane.State<Token>();

    /// <summary>Multiple by which the debts of others have made positions larger.</summary>
    public Lane<Number> PositionGrowth { get; } = Lane.State<Number>(1);

    /// <summary>Added to the log of the coin's price: a run on it.</summary>
    public Lane<Number> LogShift { get; } = Lane.Dial<Number>(0);

    /// <summary>Log of the coin's price without the shift.</summary>
    public Lane<Number> CoinLog { get; } = Lane.State<Number>();

    /// <summary>Price of the stablecoin.</summary>
    [Bounds(0)] public Lane<UsdPerToken> CoinPrice { get; } = Lane.Output<UsdPerToken>(1, Over.Min);

    /// <summary>Coins in the stability pool.</summary>
    [Reserve] [Holds("usd")] [Bounds(0)] public Lane<Usd> PoolCoins { get; } = Lane.Output<Usd>(0, Over.Min);

    /// <summary>Share of a coin deposited at the start that is left.</summary>
    [Bounds(0, 1)] public Lane<Fraction> PoolProduct { get; } = Lane.Output<Fraction>(1, Over.Final);

    /// <summary>Collateral that a coin deposited at the start has gained.</summary>
    [Bounds(0)] public Lane<Token> PoolSum { get; } = Lane.Output<Token>(0, Over.Final);

    /// <summary>Base rate of the redemption fee.</summary>
    [Bounds(0, 1)] public Lane<Fraction> BaseRate { get; } = Lane.Output<Fraction>(0, Over.Max);

    /// <summary>Debt redeemed.</summary>
    [Bounds(0)] public Lane<Usd> Redeemed { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Fees on new loans so far: debt that nobody was lent.</summary>
    [Bounds(0)] public Lane<Usd> BorrowingFees { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Debt moved to other positions so far, as the stability pool was empty.</summary>
    [Bounds(0)] public Lane<Usd> Redistributed { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>1 while recovery mode holds.</summary>
    [Bounds(0, 1)] public Lane<Fraction> RecoveryMode { get; } = Lane.Output<Fraction>(0, Over.Mean);

    protected override void Start(in Tick tick, int i)
    {
        Loans.LoanFee[i] = LoanFee(i);
        Loans.Start(tick, i);
        PoolCoins[i] = p.PoolShare * p.Loans.Borrowers.Debt;
    }

    protected override void Begin(in Tick tick)
    {
        double reversion = p.CoinReversion;
        var variance = reversion > 0 ? -LaneMath.Expm1(-2 * reversion * tick.Years) / (2 * reversion) : tick.Years;
        _coinKept = LaneMath.Exp(-reversion * tick.Years);
        _coinDeviation = p.CoinVolatility * Math.Sqrt(variance);
        _decay = DecayOf(tick.Seconds);
        _refilled = -LaneMath.Expm1(-p.PoolRefill * tick.Years);
    }

    protected override void Step(in Tick tick, int i)
    {
        if (Loans.Begin(tick, i) || InRecovery(i).Any)
        {
            Liquidate(tick, i);
        }

        BorrowingFees[i] += Loans.LoanPool.UsdOut[i] * Loans.LoanFee[i];
        CoinLog[i] = CoinLog[i] * _coinKept + tick.Normal(CoinDraw, i) * _coinDeviation;
        CoinPrice[i] = LaneMath.Exp(CoinLog[i] + LogShift[i]);
        BaseRate[i] *= _decay;
        var (supply, _) = System(i);
        var deposited = Vec.Where(Loans.Liquidators.Keepers.IsOpen(i),
            Vec.Max(p.PoolShare * supply - PoolCoins[i], 0) * _refilled);
        PoolCoins[i] += deposited;
        Loans.LoanPool.UsdIn[i] += deposited;
        RecoveryMode[i] = InRecovery(i).AsOne();
        Redeem(tick, supply, i);
        Loans.LoanFee[i] = LoanFee(i);
        Loans.End(tick, 0, i);
    }

    private Vec LoanFee(int i) =>
        Vec.Where(RecoveryMode[i] < 0.5, FeeAt(BaseRate[i], p.FeeFloor, p.BorrowingFeeMax));

    /// <summary>All debt, and the value of all collateral at the oracle price.</summary>
    private (Vec Debt, Vec Value) System(int i) => (Loans.AllDebt(i), Loans.AllCollateral(i) * Loans.OraclePrice[i]);

    private Mask InRecovery(int i)
    {
        var (debt, value) = System(i);
        return (value < debt * p.CriticalRatio) & (debt > 0);
    }

    /// <summary>The pool burns coins for collateral; what it cannot pay for goes to other positions.</summary>
    private void Liquidate(in Tick tick, int i)
    {
        var (desk, position) = (Loans.Open(tick, i), default(Position));
        var (debt, value) = System(i);
        var last = p.Loans.Borrowers.PositionSize * PositionGrowth[i];
        var pool = new Relief { Coins = PoolCoins[i], Debt = debt, Last = last };
        desk.Ratio = Vec.Where(InRecovery(i), Vec.Min(value / debt, p.CriticalRatio));
        var marketRatio = Loans.AllCollateral(i) * desk.MarketPrice / debt;
        desk.RatioAtMarket = Vec.Where(marketRatio < p.CriticalRatio, marketRatio);
        while (Loans.Next(ref position, ref desk, i))
        {
            position.Size *= position.Number > 1 ? PositionGrowth[i] : 1;
            Liquidate(ref desk, ref pool, ref position);
        }

        (PoolCoins[i], PoolProduct[i], PoolSum[i]) =
            Offset(PoolCoins[i], PoolProduct[i], PoolSum[i], pool.Burned, pool.Tokens);
        Loans.LoanPool.Cash[i] += pool.Burned;
        Loans.BaseOut[i] += pool.Tokens + pool.Claimed;
        Loans.Liquidators.Sales.Order[i] += pool.Tokens * p.DepositorsSell;
        Loans.Liquidators.KeeperProfit[i] += desk.Positions * p.GasCompensation;
        Loans.LoanPool.BadDebtRealised[i] += pool.Lost;
        Loans.LoanPool.Waterfall.InsuranceDraw[i] += pool.Lost;

        // Owners keep what they can claim. The shortfall of insolvent positions does not offset the loss of others.
        Loans.BonusPaid[i] += desk.Uncovered - pool.Claimed * desk.MarketPrice;
        if ((pool.Spread > 0).Any)
        {
            var tokens = Vec.Max(desk.Seized - desk.Sold - pool.Tokens - pool.Claimed, 0);
            Spread(ref desk, pool.Spread, tokens, i);
        }

        Loans.Book(desk, i);
    }

    private void Liquidate(ref Desk desk, ref Relief pool, ref Position q)
    {
        var value = q.Collateral * desk.Price;
        var isFailing = value * (1 / p.MinimumRatio) < q.Debt;
        var pay = p.GasCompensation + q.Collateral * desk.MarketPrice / q.Debt * q.Size * p.GasShare;

        // Positions come whole: less than one and a half are the last one.
        var left = pool.Debt - pool.Burned - pool.Spread;
        var share = Vec.Where(q.Under & desk.CanAct & (pay >= desk.GasCost) & (left > 1.5 * pool.Last),
            Vec.Min(desk.Room(q), (left - pool.Last) / q.Debt));

        // Sound positions are only taken as far as the pool can pay.
        share = Vec.Select(isFailing, share, Vec.Where(share > 0, Vec.Min(share, pool.Coins / q.Debt)));
        var sparesPool = (desk.Ratio > 0) & (value <= q.Debt);
        var (gone, taken) = desk.TakeOut(ref q, share);
        var forKeeper = taken * p.GasShare;
        var burned = Vec.Where(!sparesPool, Vec.Min(gone, pool.Coins));
        var claim = Vec.Where(!isFailing, Vec.Max(taken - forKeeper - gone * p.MinimumRatio / desk.Price, 0));
        var toPool = (taken - forKeeper - claim) * Vec.Where(gone > 0, burned / gone);
        desk.Sold += forKeeper;
        desk.Absorbed += burned;
        pool.Lost += Vec.Max(burned - toPool * desk.MarketPrice, 0);
        pool.Coins = Vec.Max(pool.Coins - burned, 0);
        pool.Burned += burned;
        pool.Tokens += toPool;
        pool.Claimed += claim;
        pool.Spread += gone - burned;
    }

    /// <summary>Moves debt and collateral to the positions that are left, in proportion to their collateral.</summary>
    private void Spread(ref Desk desk, Vec debt, Vec tokens, int i)
    {
        var others = Loans.Borrowers;
        var (left, owed, index) = (Vec.Zero, Vec.Zero, others.Index[i]);
        for (var row = 0; row < others.Rows; row++)
        {
            left += others.CohortCollateral[row, i];
            owed += others.CohortDebt[row, i];
        }

        var spreads = debt > 0;
        var hasHeirs = spreads & (left > 0);
        Vec debtEach = Vec.Where(hasHeirs, debt / (left * index)), growth = Vec.Where(hasHeirs, tokens / left);
        Vec allTokens = 0, allDebt = 0;
        for (var row = 0; row < others.Rows; row++)
        {
            others.CohortDebt[row, i] += others.CohortCollateral[row, i] * debtEach;
            others.CohortCollateral[row, i] += others.CohortCollateral[row, i] * growth;
            allTokens += others.CohortCollateral[row, i];
            allDebt += others.CohortDebt[row, i];
        }

        others.Collateral[i] = Vec.Select(spreads, allTokens, others.Collateral[i]);
        others.BorrowersDebt[i] = Vec.Select(spreads, allDebt * index, others.BorrowersDebt[i]);
        PositionGrowth[i] *= Vec.Select(hasHeirs & (owed > 0), allDebt / owed, 1);
        Redistributed[i] += Vec.Where(hasHeirs, debt);
        var isLost = spreads & !hasHeirs;
        Treasury[i] += Vec.Where(isLost, tokens);
        desk.Absorbed += Vec.Where(hasHeirs, debt);
        desk.BadDebt += Vec.Where(isLost, debt);
    }

    /// <summary>Arbitrage of a cheap coin: redemptions from the lowest ratio up, until the fee eats profit.</summary>
    private void Redeem(in Tick tick, Vec supply, int i)
    {
        Redeemed[i] = 0;
        var keepers = Loans.Liquidators;
        var marketPrice = Loans.MarketPrice(i);
        var proceedsPerCoin = Vec.Min(marketPrice, Loans.SaleValue(i)) / Loans.OraclePrice[i];
        var gap = proceedsPerCoin * (1 - p.FeeFloor - BaseRate[i]) - CoinPrice[i] - p.Loans.Liquidators.KeeperMargin
            - p.Loans.Liquidators.FlashFee;
        var open = (gap > 0) & (supply > 0) & Loans.IsOpen(i);
        if (open.None)
        {
            return;
        }

        // Each share of the supply raises the fee by 1/beta and the price of the coin by the impact.
        open &= tick.Uniform(RedeemDraw, i) < keepers.Chance(tick, i);
        var rise = proceedsPerCoin / p.Beta + p.RedemptionImpact;
        var wanted = Vec.Where(open, Vec.Min(Vec.Min(gap / rise, 1) * supply, keepers.CapitalLeft(i)));
        var profit = wanted * (gap - 0.5 * rise * wanted / supply);
        var (debt, tokens) = TakeLowest(Vec.Where(profit > keepers.GasCost(i), wanted), i);
        var part = Vec.Where(debt > 0, debt / supply);
        var raised = Raised(BaseRate[i], part, p.Beta);

        // Many small redemptions, each at the fee of its time: the mean of before and after. It is paid in collateral,
        // to stakers who keep it.
        var fee = FeeAt(0.5 * (BaseRate[i] + raised), p.FeeFloor, 1);
        var cost = debt * CoinPrice[i] * (1 + p.Loans.Liquidators.FlashFee)
            + Vec.Where(debt > 0, keepers.GasCost(i));
        Loans.Resell(tokens, tokens * (1 - fee), debt, cost, i);
        Loans.BonusPaid[i] += Vec.Max(tokens * marketPrice - debt, 0);
        Redeemed[i] = debt;
        BaseRate[i] = raised;
        CoinLog[i] += part * p.RedemptionImpact;
    }

    /// <summary>Takes debt, and collateral worth as much, from the lowest ratios that cannot be liquidated.</summary>
    private (Vec Debt, Vec Tokens) TakeLowest(Vec wanted, int i)
    {
        var owners = Loans.Borrowers;
        Vec price = Loans.OraclePrice[i], index = owners.Index[i], left = wanted, tokens = 0;
        for (var row = 0; row < owners.Rows && (left > 0).Any; row++)
        {
            ref Vec collateral = ref owners.CohortCollateral[row, i], scaled = ref owners.CohortDebt[row, i];
            var may = (left > 0) & (collateral * price >= scaled * index * p.MinimumRatio);
            var taken = Vec.Where(may, Vec.Min(left, scaled * index));
            var paid = Vec.Min(taken / price, collateral);
            collateral -= paid;
            scaled = Vec.Max(scaled - taken / index, 0);
            left -= taken;
            tokens += paid;
        }

        owners.Collateral[i] = Vec.Max(owners.Collateral[i] - tokens, 0);
        owners.BorrowersDebt[i] = Vec.Max(owners.BorrowersDebt[i] - (wanted - left), 0);
        owners.Sort(i);
        owners.Aim(i);
        return (wanted - left, tokens);
    }

    /// <summary>Pays off a debt out of a pool of coins, at most all of them, and takes its collateral.</summary>
    /// <returns>Coins left; the share left of a coin deposited at the start, and what it has gained.</returns>
    public static (Vec Coins, Vec Product, Vec Sum) Offset(Vec coins, Vec product, Vec sum, Vec debt, Vec collateral)
    {
        var takes = (coins > 0) & (debt > 0);
        var share = Vec.Min(Vec.Where(takes, debt / coins), 1);
        return (Vec.Where(share < 1, coins - Vec.Where(takes, debt)), product * (1 - share),
            sum + product * Vec.Where(takes, collateral / coins));
    }

    /// <summary>What is left of the base rate after some seconds.</summary>
    public static double DecayOf(double seconds) => LaneMath.Exp(LogDecay * (seconds / 60));

    /// <summary>The base rate after a share of the supply is redeemed.</summary>
    public static Vec Raised(Vec baseRate, Vec share, double beta) => Vec.Min(baseRate + share / beta, 1);

    /// <summary>The fee rate of a redemption, or a loan, at a base rate.</summary>
    public static Vec FeeAt(Vec baseRate, double floor, double most) => Vec.Min(baseRate + floor, most);
}
