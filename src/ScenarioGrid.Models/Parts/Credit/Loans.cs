using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>Loans against one token: interest, who borrows, who liquidates, and who bears a loss. How a position is
/// liquidated is up to the protocol.</summary>
/// <remarks>
/// <code>
/// demand      dD/dt = -elasticity (r - r elsewhere) D, growth only out of cash
/// </code>
/// <para>Where the token that is lent is named (<c>borrowed</c>), debts, cash and deposits are counted in units of it
/// that were worth a dollar at the start, and P is the price of the collateral in that unit: a squeeze of the debt
/// liquidates as a fall of the collateral does. Everything published in dollars is at the price of the tick.</para>
/// </remarks>
public sealed class Loans(Loans.Parameters p, LoanRules rules) : Part
{
    /// <summary>First draw number that a protocol may use for itself.</summary>
    public const int OwnDraw = 1000;

    private const int KeeperDraw = 0;

    public sealed record Parameters : PartParameters
    {
        /// <summary>Rate at which borrowers neither add nor repay (assumption).</summary>
        [Bounds(0, 2)] public Quantity<PerYear> RateElsewhere { get; init; } = new(0.04);

        /// <summary>Relative change of debt per year and unit of rate difference to elsewhere (assumption).</summary>
        [Bounds(0, 100)] public Quantity<Number> RateElasticity { get; init; } = new(1);

        public Borrowers.Parameters Borrowers { get; init; } = new();

        public Liquidators.Parameters Liquidators { get; init; } = new();

        public LoanPool.Parameters LoanPool { get; init; } = new();

        public Caps.Parameters Caps { get; init; } = new();

        public PriceCheckParameters PriceCheck { get; init; } = new();

        /// <summary>The rules between these parameters that values break at a liquidation threshold.</summary>
        internal IEnumerable<(string Parameter, string Message)> Check(double threshold)
        {
            var (b, lowest) = (Borrowers, Borrowers.RatioHeadroom / threshold);
            (string Name, double Value, double Least, string What)[] rules =
            [
                ("ratioHigh", b.RatioHigh, lowest, "the ratio of the weakest cohort"),
                ("targetHealth", b.TargetHealth, b.ActHealth, "actHealth"),
                ("boostHealth", b.BoostHealth, b.TargetHealth, "targetHealth"),
            ];
            return rules.Where(r => r.Value <= r.Least).Select(r =>
                (r.Name, $"{r.Name} is {r.Value:0.####}; it must be above {r.What}, which is {r.Least:0.####}"));
        }
    }

    public Borrowers Borrowers { get; } = new(p.Borrowers, rules);

    public Liquidators Liquidators { get; } = new(p.Liquidators);

    public LoanPool LoanPool { get; } = new(p.LoanPool, rules, p.Borrowers.Debt);

    public Caps Caps { get; } = new(p.Caps);

    public Valuation Valuation { get; } = new();

    public PriceCheck PriceCheck { get; } = new(p.PriceCheck);

    public CollateralMeasures CollateralMeasures { get; } = new(rules.Threshold);

    /// <summary>Price the protocol values collateral at.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("oracle.price");

    /// <summary>Collateral an attacker pledges.</summary>
    public Lane<Token> AttackCollateral { get; } = Lane.Inbox<Token>();

    /// <summary>Loan the attacker asks for; granted up to the loan-to-value and the cash.</summary>
    public Lane<Usd> AttackDebt { get; } = Lane.Inbox<Usd>();

    /// <summary>Money spent on collateral this tick by bots.</summary>
    public Lane<Usd> Buy { get; } = Lane.Push<Usd>("router.buy");

    /// <summary>Collateral of the attacker.</summary>
    [Holds("base")] public Lane<Token> AttackerCollateral { get; } = Lane.State<Token>();

    /// <summary>Debt of the attacker.</summary>
    public Lane<Usd> AttackerDebt { get; } = Lane.State<Usd>();

    /// <summary>Fee of a new loan, over the loan: debt on top of what is lent.</summary>
    public Lane<Fraction> LoanFee { get; } = Lane.State<Fraction>();

    /// <summary>Market price at the start.</summary>
    public Lane<UsdPerToken> PriceStart { get; } = Lane.State<UsdPerToken>();

    /// <summary>Collateral pledged this tick.</summary>
    [Enters("base")] public Lane<Token> BaseIn { get; } = Lane.State<Token>();

    /// <summary>Collateral seized by keepers or sold by bots this tick.</summary>
    [Leaves("base")] public Lane<Token> BaseOut { get; } = Lane.State<Token>();

    /// <summary>Debt above what its collateral would sell for, of what is not liquidated yet at the end.</summary>
    [Bounds(0)] public Lane<Usd> BadDebtMarked { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>What attackers' own loans owed above their collateral when they were liquidated, or at the end: what
    /// manipulation took. Where the price recovers before the collateral is sold, bad debt can end below it.</summary>
    [Bounds(0)] public Lane<Usd> BadDebtOfAttacks { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Bad debt over the debt at the start.</summary>
    [Bounds(0)] public Lane<Fraction> ShortfallShare { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Debt that liquidations closed: repaid, absorbed, redistributed or written off.</summary>
    [Harm(IsLost = false)] [Bounds(0)] public Lane<Usd> Liquidated { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Debt liquidated so far, over the debt at the start.</summary>
    [Bounds(0)] public Lane<Fraction> LiquidatedShare { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Debt liquidated only because the oracle was off: at the market price it was sound.</summary>
    [Harm(IsLost = false)] [Bounds(0)] public Lane<Usd> FalseLiquidations { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Liquidatable debt that was not liquidated in the tick.</summary>
    [Bounds(0)] public Lane<Usd> LateLiquidations { get; } = Lane.Output<Usd>(0, Over.Max);

    /// <summary>Ticks in a row with liquidations.</summary>
    [Bounds(0)] public Lane<Count> CascadeDepth { get; } = Lane.Output<Count>(0, Over.Max);

    /// <summary>The borrowers' loss: collateral taken from them, at the market price, less refunds and the debt that it
    /// repaid. Debt that is written off is not subtracted, so where collateral is sold below the market price, the
    /// write-off is in both this measure and badDebt. Do not add the two, except as an upper bound.</summary>
    /// <remarks>Debt that a stability pool or other borrowers take over counts as repaid. Collateral that is unsold at
    /// the end counts as sold at the market price.</remarks>
    [Called("collateral lost to liquidators")]
    public Lane<Usd> BonusPaid { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>All debt, with interest.</summary>
    [Bounds(0)] public Lane<Usd> Debt { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Loan a dollar of collateral raises: the loan-to-value, 0 while lending is closed.</summary>
    [Bounds(0, 1)] public Lane<Fraction> CapitalEfficiency { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Loan-to-value offered now; 0 while the price is rejected, the chain down or lending paused.</summary>
    [Bounds(0, 1)] public Lane<Fraction> BorrowLimit { get; } = Lane.Output<Fraction>();

    /// <summary>Loan granted to attackers this tick.</summary>
    [Bounds(0)] public Lane<Usd> AttackBorrowed { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Loans that they asked for: each gets as much of what is granted as of this.</summary>
    [Bounds(0)] public Lane<Usd> AttackAsked { get; } = Lane.Output<Usd>();

    /// <summary>Dollars that the protocol reckons a unit of debt at: one that mints its token always at one.</summary>
    public Vec Worth(int i) => rules.Mints ? 1 : Liquidators.DebtCost(i);

    /// <summary>Oracle price of the collateral in units of debt.</summary>
    public Vec Price(int i) => OraclePrice[i] / Worth(i);

    /// <summary>Returns the market price of the collateral in dollars.</summary>
    public Vec MarketPrice(int i) => Valuation.MarketPrice(OraclePrice[i], i);

    /// <summary>Dollars that collateral is worth to who has to sell it.</summary>
    public Vec SaleValue(int i) => Valuation.At(Liquidators.Sales, OraclePrice[i], i);

    /// <summary>Debt of borrowers and attackers.</summary>
    public Vec AllDebt(int i) => Borrowers.BorrowersDebt[i] + AttackerDebt[i];

    /// <summary>Returns the tokens that borrowers and attackers have pledged.</summary>
    public Vec AllCollateral(int i) => Borrowers.Collateral[i] + AttackerCollateral[i];

    /// <summary>Paths on which anybody can borrow, defend or liquidate.</summary>
    public Mask IsOpen(int i) => PriceCheck.IsAccepted(i) & Liquidators.Keepers.IsOpen(i);

    public void Start(in Tick tick, int i)
    {
        if (!rules.Mints)
        {
            Liquidators.DebtPriceStart[i] = Liquidators.DebtPrice[i];
        }

        Borrowers.Start(tick, Price(i), i);
        LoanPool.Start(i);
        PriceStart[i] = MarketPrice(i);
        Liquidators.GasMean[i] = Liquidators.Keepers.GasBill.GasPrice[i];
        Debt[i] = p.Borrowers.Debt;
        CollateralMeasures.PublishValue(Borrowers.Collateral[i] * PriceStart[i], Debt[i], i);
        BorrowLimit[i] = CapitalEfficiency[i] = rules.LoanToValue / (1 + LoanFee[i]);
        Caps.Publish(AllCollateral(i), PriceStart[i], Lendable(i) * Worth(i), i);
    }

    /// <summary>A tick begins: old sales are settled, interest falls due, and an attacker borrows.</summary>
    /// <returns>True where a price, or the attacker's loan, gives somebody a reason to act.</returns>
    public bool Begin(in Tick tick, int i)
    {
        PriceCheck.Update(tick, i);
        Liquidators.Settle(i);
        BaseIn[i] = BaseOut[i] = AttackBorrowed[i] = 0;
        AttackAsked[i] = AttackDebt[i];
        Buy[i] = Liquidated[i] = BonusPaid[i] = LateLiquidations[i] = FalseLiquidations[i] = Borrowers.Defended[i] = 0;

        // Interest, and the debt that borrowers add or repay because of the rate.
        var isUp = Liquidators.Keepers.IsOpen(i);
        var borrowed = Borrowers.BorrowersDebt[i];
        var growth = LoanPool.Accrue(borrowed + AttackerDebt[i], tick.Seconds, i);
        var excess = LoanPool.BorrowRate[i] - p.RateElsewhere;
        var change = Vec.Max(-p.RateElasticity * tick.Years * excess * borrowed, -borrowed);
        change = Vec.Where(isUp & (!(change > 0) | PriceCheck.IsAccepted(i)), Vec.Min(change, Lendable(i)));
        var after = borrowed * growth + (change + Vec.Max(change, 0) * LoanFee[i]) + borrowed;
        Borrowers.Index[i] *= Vec.Select(borrowed > 0, after / borrowed, 1);
        Borrowers.BorrowersDebt[i] = after;

        LoanPool.Open(change, Worth(i), i);
        AttackerDebt[i] += AttackerDebt[i] * growth;
        var price = Price(i);
        if (((AttackCollateral[i] > 0) | (AttackDebt[i] > 0)).Any)
        {
            LendToAttacker(price, i);
        }

        var scaled = price / Borrowers.Index[i];
        return ((scaled < Borrowers.Trigger[i]) | (scaled > Borrowers.BoostTrigger[i])
            | (AttackerCollateral[i] * price * rules.Threshold < AttackerDebt[i])).Any;
    }

    /// <summary>What can be lent now.</summary>
    private Vec Lendable(int i) => Caps.Lend(LoanPool.Cash[i], AllDebt(i), i);

    /// <summary>Takes an attacker's collateral and lends what it supports at the oracle price.</summary>
    private void LendToAttacker(Vec price, int i)
    {
        BaseIn[i] = Vec.Max(AttackCollateral[i], 0);
        AttackerCollateral[i] += BaseIn[i];
        var owed = 1 + LoanFee[i];
        var room = (AttackerCollateral[i] * price * rules.LoanToValue - AttackerDebt[i]) / owed;
        var wanted = Vec.Min(AttackDebt[i] / Worth(i), Vec.Min(room, Lendable(i)));
        var lent = Vec.Where(IsOpen(i), Vec.Max(wanted, 0));
        AttackerDebt[i] += lent * owed;
        AttackBorrowed[i] = lent * Worth(i);
        LoanPool.Cash[i] -= lent;
        LoanPool.UsdOut[i] += lent;
    }

    /// <summary>Borrowers act before they are liquidated.</summary>
    private void Defend(in Tick tick, int i)
    {
        var keepers = Liquidators.Keepers;
        var moves = new BorrowerMoves
        {
            Price = Price(i), Worth = Worth(i), LoanFee = LoanFee[i], Cash = Lendable(i),
            Room = Caps.SupplyRoom[i] * Price(i), MarketPrice = MarketPrice(i) / Worth(i),
        };
        Borrowers.Defend(tick, ref moves, IsOpen(i), keepers.Included(keepers.Blocks[i], i), i);

        // Loans that take all cash may sum to a rounding more than there is.
        LoanPool.Cash[i] = Vec.Max(LoanPool.Cash[i] + (moves.Repaid - moves.Borrowed), 0);
        LoanPool.UsdIn[i] += moves.Repaid;
        LoanPool.UsdOut[i] += moves.Borrowed;
        BaseIn[i] += moves.Pledged;
        BaseOut[i] += moves.Withdrawn;
        Liquidators.Sales.Order[i] += moves.Withdrawn;
        Buy[i] += moves.Borrowed * Liquidators.DebtCost(i);

        // The liquidation stops at the first cohort that is safe on all paths, so the order must hold.
        Borrowers.Sort(i);
    }

    /// <summary>Borrowers act first; then what keepers can do in this tick.</summary>
    public Desk Open(in Tick tick, int i)
    {
        if (p.Borrowers.Policy != BorrowerPolicy.Passive)
        {
            Defend(tick, i);
        }

        return new()
        {
            CanAct = IsOpen(i) & (Liquidators.Sales.IsUp[i] > 0.5)
                & (tick.Uniform(KeeperDraw, i) < Liquidators.Chance(tick, i)),
            Price = Price(i),
            MarketPrice = MarketPrice(i) / Worth(i),
            GasCost = Liquidators.GasCost(i),
            Slots = Liquidators.Keepers.Blocks[i] * p.Liquidators.LiquidationsPerBlock,
        };
    }

    /// <summary>Books what was done to some positions, and goes on to the next that are liquidatable: first an
    /// attacker's loan, then cohorts, the weakest first.</summary>
    /// <returns>False when there are no more.</returns>
    public bool Next(ref Position q, ref Desk desk, int i)
    {
        if (q.Number == 1)
        {
            (AttackerCollateral[i], AttackerDebt[i]) = (q.Collateral, q.Debt);
            BadDebtOfAttacks[i] += Vec.Max(desk.BadDebt, desk.Uncovered) * Worth(i);
            (desk.SeizedOfAttacks, desk.GoneOfAttacks) = (desk.Seized, desk.Gone);
        }
        else if (q.Number > 1)
        {
            ref var collateral = ref Borrowers.CohortCollateral[q.Number - 2, i];
            ref var debt = ref Borrowers.CohortDebt[q.Number - 2, i];
            var owed = debt * Borrowers.Index[i];
            var isWrongful = q.Under & !desk.IsLiquidatableAtMarket(collateral, owed, rules.Threshold);
            FalseLiquidations[i] += Vec.Where(isWrongful, owed - q.Debt) * Worth(i);
            debt = Vec.Select(Vec.Equal(q.Collateral, collateral), debt, q.Debt / Borrowers.Index[i]);
            collateral = q.Collateral;
        }

        do
        {
            (q.Collateral, q.Debt, q.Size) = ++q.Number == 1
                ? (AttackerCollateral[i], AttackerDebt[i], p.Borrowers.PositionSize)
                : Borrowers.At(q.Number - 2, i);
            var value = q.Collateral * desk.Price;
            q.Under = ((value * rules.Threshold < q.Debt) | (value < q.Debt * desk.Ratio)) & (q.Collateral > 0);
        }
        while (q.Under.None && q.Number == 1);

        if (q.Under.None)
        {
            Borrowers.Collateral[i] = Vec.Max(Borrowers.Collateral[i] - (desk.Seized - desk.SeizedOfAttacks), 0);
            Borrowers.BorrowersDebt[i] = Vec.Max(Borrowers.BorrowersDebt[i] - (desk.Gone - desk.GoneOfAttacks), 0);
        }

        return q.Under.Any;
    }

    /// <summary>Books what keepers did: cash, collateral, loss and order.</summary>
    public void Book(in Desk desk, int i)
    {
        Borrowers.Sort(i);
        Borrowers.Aim(i);
        Resell(desk.Sold, desk.Sold, desk.Repaid, desk.Repaid * (1 + p.Liquidators.FlashFee) + desk.Gas, i);
        Liquidators.Keepers.GasUsed[i] = desk.Positions * p.Liquidators.Keepers.LiquidationGas;
        var debtRepaid = desk.Repaid + desk.Absorbed;
        var worth = Worth(i);
        Liquidated[i] = desk.Gone * worth;
        LiquidatedShare[i] += desk.Gone / p.Borrowers.Debt;
        BonusPaid[i] += (desk.Seized * desk.MarketPrice - debtRepaid) * worth;
        LateLiquidations[i] = desk.Late * worth;
        Lose(desk.BadDebt, i);
    }

    /// <summary>Keepers buy collateral from the protocol, or from who has redeemed it: tokens are taken from it and
    /// some of them sold; it is paid a part of what they cost keepers.</summary>
    public void Resell(Vec taken, Vec sold, Vec paid, Vec cost, int i)
    {
        LoanPool.TakeBack(paid, i);
        BaseOut[i] += taken;
        Liquidators.Sales.Order[i] += sold;
        Liquidators.Sold[i] += sold;
        Liquidators.Spent[i] += cost;
    }

    /// <summary>What attackers and borrowers owe above the value of their collateral at a price.</summary>
    public Vec Missing(Vec price, int i) =>
        Borrowers.AddMissing(Vec.Max(AttackerDebt[i] - AttackerCollateral[i] * price, 0), price, i);

    /// <summary>Realises a loss.</summary>
    public void Lose(Vec loss, int i)
    {
        LoanPool.BadDebtRealised[i] += loss * Worth(i);
        LoanPool.Bear(loss, Worth(i), MarketPrice(i) / PriceStart[i], i);
    }

    /// <summary>A tick ends: the market publishes how it stands. Held is the loss on what the protocol holds besides
    /// positions, which counts at the end.</summary>
    public void End(in Tick tick, Vec held, int i)
    {
        Liquidators.Close(tick, i);
        CascadeDepth[i] = Vec.Where(Liquidated[i] > 0, CascadeDepth[i] + 1);
        Vec debt = AllDebt(i), worth = Worth(i);
        Debt[i] = debt * worth;
        BorrowLimit[i] = CapitalEfficiency[i] = Vec.Where(IsOpen(i), rules.LoanToValue / (1 + LoanFee[i]));
        var marketPrice = MarketPrice(i);
        var purchasePrice = Vec.Min(Liquidators.Sales.Spot[i], marketPrice);
        CollateralMeasures.PublishValue(AllCollateral(i) * marketPrice, Debt[i], i);
        CollateralMeasures.PublishMispricing(OraclePrice[i], purchasePrice, BorrowLimit[i], i);

        // A borrower who gains from an oracle that is too high does not compensate those who lose at other times.
        BonusPaid[i] = Vec.Max(BonusPaid[i], 0);
        LoanPool.Waterfall.BadDebt[i] = LoanPool.BadDebtRealised[i];
        ShortfallShare[i] = LoanPool.BadDebtRealised[i] * (1 / p.Borrowers.Debt);
        LoanPool.PublishUse(debt, i);
        Caps.Publish(AllCollateral(i), PriceStart[i], Lendable(i) * Worth(i), i);
        if (tick.IsLast)
        {
            MarkToMarket(held, i);
        }

        LoanPool.PublishCover(worth, marketPrice / PriceStart[i], i);
    }

    /// <summary>What is still open at the end counts as sold: positions, and what keepers have under way.</summary>
    private void MarkToMarket(Vec held, int i)
    {
        Vec worth = Worth(i), value = SaleValue(i), at = value / worth;
        BadDebtOfAttacks[i] += Vec.Max(AttackerDebt[i] - AttackerCollateral[i] * at, 0) * worth;
        var marked = Missing(at, i) + held;
        BadDebtMarked[i] = marked * worth;
        LoanPool.Waterfall.BadDebt[i] += BadDebtMarked[i];
        ShortfallShare[i] = LoanPool.Waterfall.BadDebt[i] / p.Borrowers.Debt;
        LoanPool.Bear(marked, worth, MarketPrice(i) / PriceStart[i], i);
        Liquidators.MarkToMarket(value, i);
    }
}
