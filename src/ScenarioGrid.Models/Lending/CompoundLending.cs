using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending;

/// <summary>Lending whose protocol absorbs accounts that fail, and sells their collateral from a store front: Compound
/// v3.</summary>
/// <remarks>
/// <para>Collateral C, debt D, oracle price P, market price M; LF liquidation factor, sf store front, g, x, y 1 - fee
/// and reserves of the venue, h what keepers want per dollar (margin and flash fee):</para>
/// <code>
/// absorb      where C P liquidationThreshold &lt; D: D -> 0, the account is credited max(C P LF - D, 0);
///             bad debt max(D - C M, 0); the rest is the cost of the collateral
/// sale        while reserves less that cost are below the target, at P (1 - sf (1 - LF)), of q tokens until the next
///             one pays no more: g x y / (x + g q)^2 = ask (1 + h), if the profit is above the gas
/// result      proceeds less cost to the reserve; a loss goes down the waterfall
/// supply      deposits earn a curve of their own; the reserve gets the difference to what borrowers pay
/// </code>
/// <para>The insurance fund is the reserves at the start. Absorbing costs gas and needs no capital; keepers do it where
/// the market value of a position exceeds the store front's price for it by more than the gas. Comet does not check the
/// age of a price.</para>
/// <para>Other collateral: WBTC 70 / 77 / 95 %, COMP 65 / 70 / 93 %, UNI 75 / 81 / 93 %, LINK 79 / 85 / 93 % as
/// borrowFactor / liquidationThreshold / liquidationFactor.</para>
/// <para>Source: comet, Comet.sol (absorbInternal, buyCollateral, quoteCollateral) and the configuration of mainnet
/// USDC, mid-2026; buyers: own derivation.</para>
/// </remarks>
[Component("compound-lending", Family.Lending)]
public sealed class CompoundLending(CompoundLending.Parameters p) : Component
{
    /// <summary>Defaults are Compound v3 USDC on mainnet with WETH.</summary>
    public sealed record Parameters : IChecked
    {
        /// <summary>Share of the collateral value that a new loan may reach (WETH 82.5 %, WBTC 70 %, COMP 65 %, UNI
        /// 75 %, LINK 79 %).</summary>
        [Bounds(0.01, 0.999)] public Quantity<Fraction> BorrowFactor { get; init; } = new(0.825);

        /// <summary>Share of the collateral value that debt may reach before the account is absorbed (WETH 89.5 %, WBTC
        /// 77 %, COMP 70 %, UNI 81 %, LINK 85 %).</summary>
        [Bounds(0.01, 0.999)] public Quantity<Fraction> LiquidationThreshold { get; init; } = new(0.895);

        /// <summary>Share of the collateral value that an absorbed account is credited (WETH and WBTC 95 %, COMP, UNI
        /// and LINK 93 %).</summary>
        [Bounds(0.5, 1)] public Quantity<Fraction> LiquidationFactor { get; init; } = new(0.95);

        /// <summary>Part of the penalty that buyers of seized collateral get as a discount (50 %).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> StoreFront { get; init; } = new(0.5);

        /// <summary>Reserves above which the protocol keeps seized collateral (5M).</summary>
        [Bounds(0, 1e12)] public Quantity<Usd> TargetReserves { get; init; } = new(5e6);

        /// <summary>Borrow rate at utilisation 0 (1.5 %).</summary>
        [Bounds(0, 1)] public Quantity<PerYear> BorrowBase { get; init; } = new(0.015);

        /// <summary>Utilisation at which the borrow rate gets steep (80 %).</summary>
        [Bounds(0.05, 0.99)] public Quantity<Fraction> BorrowKink { get; init; } = new(0.8);

        /// <summary>Rise of the borrow rate per unit of utilisation below the kink (3.5 %).</summary>
        [Bounds(0, 2)] public Quantity<PerYear> BorrowLow { get; init; } = new(0.035);

        /// <summary>Rise of the borrow rate per unit of utilisation above the kink (25 %).</summary>
        [Bounds(0, 20)] public Quantity<PerYear> BorrowHigh { get; init; } = new(0.25);

        /// <summary>Utilisation at which the supply rate gets steep (80 %).</summary>
        [Bounds(0.05, 0.99)] public Quantity<Fraction> SupplyKink { get; init; } = new(0.8);

        /// <summary>Rise of the supply rate per unit of utilisation below the kink (3.25 %).</summary>
        [Bounds(0, 2)] public Quantity<PerYear> SupplyLow { get; init; } = new(0.0325);

        /// <summary>Rise of the supply rate per unit of utilisation above the kink (40 %).</summary>
        [Bounds(0, 20)] public Quantity<PerYear> SupplyHigh { get; init; } = new(0.4);

        public Loans.Parameters Loans { get; init; } = new();

        public Depositors.Parameters Depositors { get; init; } = new();

        internal LoanRules Rules => new(
            LiquidationThreshold, BorrowFactor, (1 - LiquidationFactor) / LiquidationThreshold,
            RateCurve.Comet(BorrowBase, BorrowKink, BorrowLow, BorrowHigh))
        {
            Supply = RateCurve.Comet(0, SupplyKink, SupplyLow, SupplyHigh),
        };

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check()
        {
            var problems = Loans.Check(LiquidationThreshold);
            return BorrowFactor <= LiquidationThreshold ? problems : problems.Prepend(("borrowFactor",
                $"borrowFactor is {BorrowFactor.Value:0.####}; it must be at most liquidationThreshold, which is "
                + $"{LiquidationThreshold.Value:0.####}"));
        }
    }

    public Loans Loans { get; } = new(p.Loans, p.Rules);

    public Depositors Depositors { get; } = new(p.Depositors);

    /// <summary>Collateral seized and not sold yet.</summary>
    [Holds("base")] [Bounds(0)] public Lane<Token> Inventory { get; } = Lane.Output<Token>(0, Over.Max);

    /// <summary>What it has cost: debts paid off and credits to accounts.</summary>
    public Lane<Usd> InventoryCost { get; } = Lane.State<Usd>();

    /// <summary>Proceeds of the store front so far.</summary>
    [Bounds(0)] public Lane<Usd> Recovered { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Collateral value above debt that went back to absorbed accounts so far.</summary>
    [Bounds(0)] public Lane<Usd> Credited { get; } = Lane.Output<Usd>(0, Over.Final);

    protected override void Start(in Tick tick, int i)
    {
        Loans.Start(tick, i);
        Depositors.Start(Loans, i);
    }

    protected override void Step(in Tick tick, int i)
    {
        Depositors.Move(tick, Loans, InventoryLoss(i), i);
        if (Loans.Begin(tick, i))
        {
            Absorb(tick, i);
        }

        Sell(tick, i);
        Loans.End(tick, InventoryLoss(i), i);
    }

    private Vec InventoryLoss(int i) =>
        Vec.Max(InventoryCost[i] - Inventory[i] * Loans.SaleValue(i) / Loans.Liquidators.DebtCost(i), 0);

    /// <summary>Takes accounts that fail; what they are worth above debt and penalty is given back.</summary>
    private void Absorb(in Tick tick, int i)
    {
        var (desk, position, credits) = (Loans.Open(tick, i), default(Position), Vec.Zero);
        while (Loans.Next(ref position, ref desk, i))
        {
            var oracleValue = position.Collateral * desk.Price;

            // The keeper's margin on buying one position from the store front must pay for the gas.
            var marginPerToken = desk.MarketPrice - AskPrice(desk.Price, p.LiquidationFactor, p.StoreFront);
            var discount = position.Collateral / position.Debt * position.Size * marginPerToken;
            var allowed = position.Under & desk.CanAct & (discount >= desk.GasCost);
            var share = Vec.Where(allowed, desk.Room(position));
            var (gone, taken) = desk.TakeOut(ref position, share);
            var lost = Vec.Max(gone - taken * desk.MarketPrice, 0);
            desk.Absorbed += gone - lost;
            desk.BadDebt += lost;
            credits += Vec.Max(share * oracleValue * p.LiquidationFactor - gone, 0);
        }

        Inventory[i] += desk.Seized;
        InventoryCost[i] += desk.Absorbed + credits;
        Loans.LoanPool.Deposits[i] += credits;
        Credited[i] += credits * Loans.Worth(i);
        Loans.BonusPaid[i] -= credits * Loans.Worth(i);
        Loans.Book(desk, i);
    }

    /// <summary>Sells seized collateral to whoever can resell it at a profit.</summary>
    private void Sell(in Tick tick, int i)
    {
        var (keepers, pool) = (Loans.Liquidators, Loans.LoanPool);
        var reserves = pool.Waterfall.Fund[i] + pool.Reserve[i] - InventoryCost[i];
        var open = (Inventory[i] > 0) & Loans.IsOpen(i) & (keepers.Sales.IsUp[i] > 0.5)
            & (reserves * Loans.Worth(i) < p.TargetReserves);
        if (open.None)
        {
            return;
        }

        open &= tick.Uniform(Loans.OwnDraw, i) < keepers.Chance(tick, i);
        var (x, y) = keepers.Depth(i);
        Vec gamma = 1 - keepers.Sales.Fee[i], sold = keepers.Sales.Order[i];
        var ask = AskPrice(Loans.Price(i), p.LiquidationFactor, p.StoreFront);
        var outlay = ask * (1 + p.Loans.Liquidators.FlashFee);
        var least = ask * (1 + p.Loans.Liquidators.FlashFee + p.Loans.Liquidators.KeeperMargin);
        var room = FixedSpread.SellableAtProfit(least, 1, x, y, gamma) - sold;
        var capital = Vec.Max(p.Loans.Liquidators.KeeperCapital / keepers.DebtCost(i) - keepers.InFlight[i], 0) / ask;
        var tokens = Vec.Max(Vec.Min(Vec.Min(room, capital), Inventory[i]), 0);
        var profit = ConstantProduct.Out(sold + tokens, x, y, gamma) - ConstantProduct.Out(sold, x, y, gamma)
            - tokens * outlay;
        tokens = Vec.Where(open & (profit > keepers.GasCost(i)), tokens);
        var isTraded = tokens > 0;
        var paid = tokens * ask;
        var cost = Vec.Where(isTraded, InventoryCost[i] * (tokens / Inventory[i]));
        Inventory[i] -= tokens;
        InventoryCost[i] -= cost;
        Recovered[i] += paid * Loans.Worth(i);
        Loans.Resell(tokens, tokens, paid, tokens * outlay + Vec.Where(isTraded, keepers.GasCost(i)), i);
        pool.Reserve[i] += Vec.Max(paid - cost, 0);
        Loans.Lose(Vec.Max(cost - paid, 0), i);

        // Absorption counted the whole cost as repaid. A sale below the market price leaves a part of it unpaid.
        var repayableAtMarket = Vec.Min(cost * Loans.Worth(i), tokens * Loans.MarketPrice(i));
        Loans.BonusPaid[i] += Vec.Max(repayableAtMarket - paid * Loans.Worth(i), 0);
    }

    /// <summary>Price that the protocol asks for seized collateral.</summary>
    public static Vec AskPrice(Vec price, double liquidationFactor, double storeFront) =>
        price * (1 - storeFront * (1 - liquidationFactor));
}
