using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending;

/// <summary>What happens where the bonus is larger than what a position has above its debt.</summary>
public enum ToxicRule
{
    /// <summary>Liquidate as usual, down to the last token.</summary>
    Ignore,

    /// <summary>Do not liquidate below a collateral ratio of 1 plus the bonus.</summary>
    Stop,

    /// <summary>Shrink the bonus with the ratio.</summary>
    DynamicBonus,
}

/// <summary>Lending of dollars against one token, with fixed-spread liquidations and cohorts of borrowers.</summary>
/// <remarks>
/// <para>A cohort has collateral C and debt D; P is the oracle price, LT the threshold, b 1 plus the bonus, h the
/// keeper's part of a seizure; g, x, y are the venue's 1 - fee and reserves:</para>
/// <code>
/// health      HF = C P LT / D,  ratio CR = C P / D,  liquidatable where HF &lt; 1
/// repay       r = min(kappa D, C P / b);  kappa is closeFactor, or closeFactorFull where HF &lt;= fullCloseHealth
/// seize       r b / P: protocolFee (r b - r) / P to the treasury, the rest h r b / P to the keeper
/// bad debt    D - C P / b of positions whose collateral is exhausted (kappa D b &gt;= C P)
/// keepers     worst health first, within capital and block space, while the next token q pays:
///             g x y b h / (P (x + g q)^2) &gt;= 1 + margin + flash fee + gas of one position / its r
/// loop gain   G = c |dP/dS| = 2 Q / (w x): Q tokens become liquidatable when P falls by the share w
/// </code>
/// <para>A cohort is liquidated as a share of its positions and then averaged again. Aave does not check the age of a
/// price, so a stale feed stops nothing unless maxPriceAge is set. Borrowing, defence and liquidation stop while the
/// price is rejected or the chain is down. An insolvent position is seized at C P / b, so keepers earn on it too. The
/// treasury is not part of the waterfall. Depositors stay unless a turnover or a run speed is set.</para>
/// <para>Other assets of Aave v3, as loan-to-value, liquidationThreshold, liquidationBonus: DAI 75 / 80 / 5 %, USDC
/// 80 / 85 / 5 %, AAVE 50 / 65 / 10 %; borrowGap is the difference of the first two. Rates: stableOne rateKink 90 %,
/// rateSlopeHigh 60 %; volatileOne 45 %, rateSlope 7 %, 300 %.</para>
/// <para>Source: aave-v3-core (LiquidationLogic.sol, DefaultReserveInterestRateStrategy.sol, MathUtils.sol,
/// AaveOracle.sol, PriceOracleSentinel.sol) and aave-v3-deploy for defaults; keepers, borrowers and loop gain: own
/// derivation.</para>
/// </remarks>
[Component("cdp-lending", Family.Lending)]
public sealed class CdpLending(CdpLending.Parameters p) : Component
{
    /// <summary>Defaults are Aave v3, WETH against a stablecoin.</summary>
    public sealed record Parameters : IChecked
    {
        /// <summary>Share of the collateral value that debt may reach before liquidation (Aave v3 WETH: 82.5 to 83 %);
        /// borrowers have adapted to it before the scenario begins.</summary>
        [Bounds(0.01, 0.999)] public Quantity<Fraction> LiquidationThreshold { get; init; } = new(0.83);

        /// <summary>How far new loans stay below the threshold (Aave v3 WETH: 80.5 % against 83 %).</summary>
        [Bounds(0, 0.99)] public Quantity<Fraction> BorrowGap { get; init; } = new(0.025);

        /// <summary>Collateral value a liquidator gets above the debt repaid (Aave v3 WETH: 5 %).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> LiquidationBonus { get; init; } = new(0.05);

        /// <summary>Share of the bonus that goes to the treasury, in collateral (Aave v3: 10 %).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> ProtocolFee { get; init; } = new(0.1);

        /// <summary>Share of a debt one liquidation may repay (Aave v3: 50 %).</summary>
        [Bounds(0.05, 1)] public Quantity<Fraction> CloseFactor { get; init; } = new(0.5);

        /// <summary>The same at or below fullCloseHealth (Aave v3: 100 %).</summary>
        [Bounds(0.05, 1)] public Quantity<Fraction> CloseFactorFull { get; init; } = new(1);

        /// <summary>Health at or below which closeFactorFull holds and the sentinel's grace does not (Aave v3:
        /// 0.95).</summary>
        [Bounds(0.5, 1)] public Quantity<Number> FullCloseHealth { get; init; } = new(0.95);

        /// <summary>What happens where the bonus exceeds what a position has above its debt (Aave v3: nothing
        /// special).</summary>
        public ToxicRule ToxicStop { get; init; }

        /// <summary>Slope of the dynamic bonus, min(b, 1 + slope (CR - 1)) (assumption).</summary>
        [Bounds(0, 1)] public Quantity<Number> BonusSlope { get; init; } = new(0.5);

        /// <summary>Time after a halt of the chain, or a pause, in which only deep liquidations are allowed (Aave v3
        /// sentinel on rollups).</summary>
        [Bounds(0, 86_400)] public Quantity<Second> SentinelGrace { get; init; } = new(0);

        /// <summary>Share of the interest that goes to the reserve (Aave v3: 10 %).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> ReserveFactor { get; init; } = new(0.1);

        /// <summary>Borrow rate at utilisation 0 (Aave v3 rateStrategyStableTwo: 0).</summary>
        [Bounds(0, 1)] public Quantity<PerYear> RateBase { get; init; } = new(0);

        /// <summary>Utilisation at which the rate gets steep (rateStrategyStableTwo: 80 %).</summary>
        [Bounds(0.05, 0.99)] public Quantity<Fraction> RateKink { get; init; } = new(0.8);

        /// <summary>Rise of the rate up to the kink (rateStrategyStableTwo: 4 %).</summary>
        [Bounds(0, 2)] public Quantity<PerYear> RateSlope { get; init; } = new(0.04);

        /// <summary>Rise of the rate from the kink to utilisation 1 (rateStrategyStableTwo: 75 %).</summary>
        [Bounds(0, 10)] public Quantity<PerYear> RateSlopeHigh { get; init; } = new(0.75);

        public Loans.Parameters Loans { get; init; } = new();

        public Depositors.Parameters Depositors { get; init; } = new();

        internal LoanRules Rules => new(
            LiquidationThreshold, Math.Max(LiquidationThreshold - BorrowGap, 0), CloseFactor * LiquidationBonus,
            new RateCurve(RateBase, RateKink, RateSlope, RateSlopeHigh))
        {
            ReserveFactor = ReserveFactor,
        };

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check()
        {
            var (threshold, worst) = (LiquidationThreshold.Value, LiquidationThreshold * (1 + LiquidationBonus));
            return worst < 1 ? Loans.Check(threshold) : Loans.Check(threshold).Prepend(("liquidationBonus",
                $"liquidationBonus is {LiquidationBonus.Value:0.####} at a liquidationThreshold of {threshold:0.####}; "
                + $"(1 + bonus) * threshold is {worst:0.####} and must be below 1, or every liquidation worsens the "
                + "position"));
        }
    }

    public Loans Loans { get; } = new(p.Loans, p.Rules);

    public Depositors Depositors { get; } = new(p.Depositors);

    /// <summary>The protocol's share of bonuses, in collateral.</summary>
    [Holds("base")] public Lane<Token> Treasury { get; } = Lane.State<Token>();

    /// <summary>Grace left after a halt of the chain, or a pause.</summary>
    public Lane<Second> Grace { get; } = Lane.State<Second>();

    protected override void Start(in Tick tick, int i)
    {
        Loans.Start(tick, i);
        Depositors.Start(Loans, i);
    }

    protected override void Step(in Tick tick, int i)
    {
        Depositors.Move(tick, Loans, 0, i);
        var isUp = Loans.Liquidators.Keepers.IsOpen(i);
        Grace[i] = Vec.Select(isUp, Vec.Max(Grace[i] - tick.Seconds, 0), p.SentinelGrace);
        if (Loans.Begin(tick, i))
        {
            var (desk, position) = (Loans.Open(tick, i), default(Position));
            var (depth, capital) = (Loans.Liquidators.Depth(i), Loans.Liquidators.CapitalLeft(i));
            while (Loans.Next(ref position, ref desk, i))
            {
                Liquidate(ref desk, ref position, ref capital, depth, i);
            }

            Treasury[i] += desk.Seized - desk.Sold;
            Loans.Book(desk, i);
        }

        Loans.End(tick, 0, i);
    }

    /// <summary>Liquidates what rules, profit, capital and block space allow.</summary>
    private void Liquidate(ref Desk desk, ref Position q, ref Vec capital, (Vec Base, Vec Quote) depth, int i)
    {
        var value = q.Collateral * desk.Price;
        var isDeep = value * p.LiquidationThreshold <= p.FullCloseHealth * q.Debt;
        var allowed = q.Under & desk.CanAct & (isDeep | (Grace[i] <= 0));
        Vec bonus = 1 + p.LiquidationBonus;
        if (p.ToxicStop == ToxicRule.DynamicBonus)
        {
            bonus = FixedSpread.DynamicBonus(value / q.Debt, 1 + p.LiquidationBonus, p.BonusSlope);
        }
        else if (p.ToxicStop == ToxicRule.Stop)
        {
            allowed &= value >= bonus * q.Debt;
        }

        var closeFactor = Vec.Select(isDeep, p.CloseFactorFull, p.CloseFactor);
        var (repay, seize, exhausts) = FixedSpread.Largest(q.Collateral, desk.Price, q.Debt, closeFactor, bonus);

        // Keepers take what is profitable and within capital and block space.
        var keeperShare = 1 - p.ProtocolFee * (1 - 1 / bonus);
        var costPerDollar = 1 + p.Loans.Liquidators.KeeperMargin + p.Loans.Liquidators.FlashFee
            + desk.GasCost * q.Debt / (q.Size * repay);
        var sellable = FixedSpread.SellableAtProfit(desk.Price, bonus * keeperShare / costPerDollar, depth.Base,
            depth.Quote, 1 - Loans.Liquidators.Sales.Fee[i]);
        var byProfit = (sellable - desk.Sold) / (seize * keeperShare);
        var most = Vec.Min(byProfit, Vec.Min(capital / repay, desk.Slots * q.Size / q.Debt));
        var share = Vec.Where(allowed, Vec.Clamp(most, 0, 1));

        // Ending at exactly nothing keeps the cohort out of all later ticks.
        var ends = exhausts & (share >= 1);
        Vec paid = share * repay, taken = share * seize, lost = Vec.Where(exhausts, share * (q.Debt - repay));
        desk.Late += Vec.Where(q.Under, repay - paid);
        desk.Sold += taken * keeperShare;
        desk.Seized += taken;
        desk.Repaid += paid;
        desk.BadDebt += lost;
        capital = Vec.Max(capital - paid, 0);
        desk.Count(share * q.Debt / q.Size);
        q.Collateral = Vec.Select(ends, 0, Vec.Max(q.Collateral - taken, 0));
        q.Debt = Vec.Select(ends, 0, Vec.Max(q.Debt - paid - lost, 0));
    }
}
