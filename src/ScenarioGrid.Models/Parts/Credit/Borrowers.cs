namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>Borrowers in cohorts of equal positions, sorted by their ratios, the weakest first.</summary>
/// <remarks>
/// <para>Cohort k has collateral C and debt D; P is the price of collateral in units of debt, LT the liquidation
/// threshold, f the cost of a bot's swap:</para>
/// <code>
/// start       ratios C P / D log-spaced from headroom / LT to ratioHigh, debt weighted by
///             exp(-decay (ratio / lowest - 1)); whales are single positions of one health
/// health      C P LT / D; target ratio t = targetHealth / LT
/// defence     below actHealth they top up t D - C P, or repay D - C P / t, or sell so that
///             (t D - C P) / (t - 1/(1 - f)) is repaid; above boostHealth a bot borrows (C P - t D) / (t - (1 - f))
/// </code>
/// <para>Borrowers watch their health at the oracle price, because the contract liquidates by it. They buy and sell
/// collateral at the market price, and abandon a position whose debt exceeds its market value.</para>
/// <para>Debts are kept per unit of the debt index, so that interest touches no cohort.</para>
/// </remarks>
public sealed class Borrowers(Borrowers.Parameters p, LoanRules rules) : Part
{
    private const int FirstDraw = 1;

    /// <summary>A trigger price nothing reaches.</summary>
    private const double Never = 1e300;

    private readonly (double Ratio, double Debt)[] _book = BookOf(p, rules.Threshold);

    public sealed record Parameters : PartParameters
    {
        /// <summary>Number of cohorts of equal positions per path.</summary>
        [Bounds(2, 128, Whole = true)] public Quantity<Count> Cohorts { get; init; } = new(64);

        /// <summary>Debt of all cohorts at the start.</summary>
        [Bounds(1e3, 1e12), Chance("more debt", Worse.Higher)]
        public Quantity<Usd> Debt { get; init; } = new(100e6);

        /// <summary>Health of the weakest cohort at the start; ratios run from this over the threshold
        /// to ratioHigh.</summary>
        [Bounds(1.001, 2)] public Quantity<Number> RatioHeadroom { get; init; } = new(1.02);

        /// <summary>Collateral ratio of the strongest cohort at the start.</summary>
        [Bounds(1.01, 1000)] public Quantity<Number> RatioHigh { get; init; } = new(6);

        /// <summary>Decay of debt over the ratio: weight exp(-decay (CR/CR of the weakest - 1)). 1 gives a mean ratio
        /// of about 2.</summary>
        [Bounds(0, 20)] public Quantity<Number> RatioDecay { get; init; } = new(1);

        /// <summary>Debt of one position; its liquidation pays one gas bill.</summary>
        [Bounds(100, 1e9)] public Quantity<Usd> PositionSize { get; init; } = new(50_000);

        /// <summary>Owners with one large position each, beside the cohorts.</summary>
        [Bounds(0, 8, Whole = true)] public Quantity<Count> Whales { get; init; } = new(0);

        /// <summary>Share of the debt that the whales owe, in equal parts; 0 without whales.</summary>
        [Bounds(0, 0.9)] public Quantity<Fraction> WhaleShare { get; init; } = new(0.2);

        /// <summary>Health of the whales at the start (assumption).</summary>
        [Bounds(1.001, 5)] public Quantity<Number> WhaleHealth { get; init; } = new(1.3);

        /// <summary>What attentive borrowers do.</summary>
        public BorrowerPolicy Policy { get; init; } = BorrowerPolicy.TopUp;

        /// <summary>Probability that a cohort is attentive (drawn once per path and cohort; assumption).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Attentive { get; init; } = new(0.3);

        /// <summary>Cash an attentive cohort can add, as a share of its debt at the start (30 %).</summary>
        [Bounds(0, 2)] public Quantity<Fraction> BorrowerCash { get; init; } = new(0.3);

        /// <summary>Mean time until an attentive cohort acts (assumption).</summary>
        [Bounds(0, 604_800)] public Quantity<Second> ReactionDelay { get; init; } = new(600);

        /// <summary>Health below which attentive borrowers act (assumption).</summary>
        [Bounds(1, 3)] public Quantity<Number> ActHealth { get; init; } = new(1.05);

        /// <summary>Health they aim at (assumption).</summary>
        [Bounds(1.05, 5)] public Quantity<Number> TargetHealth { get; init; } = new(1.25);

        /// <summary>Health above which a band bot borrows more (assumption: above all starting positions).</summary>
        [Bounds(1.2, 30)] public Quantity<Number> BoostHealth { get; init; } = new(8);

        /// <summary>Fee and slippage a band bot reckons with (Uniswap: 30 bps).</summary>
        [Bounds(0, 0.05)] public Quantity<Fraction> BotCost { get; init; } = new(0.003);

        internal int Rows => (int)(Cohorts + Whales);
    }

    /// <summary>Collateral of each cohort.</summary>
    public Lane<Token> CohortCollateral { get; } = Lane.State<Token>(0, p.Rows);

    /// <summary>Debt of each cohort per unit of the debt index.</summary>
    public Lane<Usd> CohortDebt { get; } = Lane.State<Usd>(0, p.Rows);

    /// <summary>Own cash each cohort can still add; 0 for those who do not watch.</summary>
    public Lane<Usd> CohortCash { get; } = Lane.State<Usd>(0, p.Rows);

    /// <summary>Debt of one position of each cohort; kept where there are whales.</summary>
    public Lane<Usd> CohortSize { get; } = Lane.State<Usd>(0, p.Whales > 0 ? p.Rows : 1);

    /// <summary>Debt index of the cohorts.</summary>
    public Lane<Number> Index { get; } = Lane.State<Number>(1);

    /// <summary>Debt of all cohorts.</summary>
    public Lane<Usd> BorrowersDebt { get; } = Lane.State<Usd>();

    /// <summary>Collateral of all cohorts.</summary>
    [Holds("base")] public Lane<Token> Collateral { get; } = Lane.State<Token>();

    /// <summary>Price per unit of the index below which a cohort is liquidatable or acts.</summary>
    public Lane<UsdPerToken> Trigger { get; } = Lane.State<UsdPerToken>();

    /// <summary>Price per unit of the index above which a bot borrows more.</summary>
    public Lane<UsdPerToken> BoostTrigger { get; } = Lane.State<UsdPerToken>(Never);

    /// <summary>Mean price, per unit of the index, at which owners who acted would have been liquidated.</summary>
    public Lane<UsdPerToken> RescuedPrice { get; } = Lane.State<UsdPerToken>();

    /// <summary>Penalties they will have avoided then.</summary>
    public Lane<Usd> RescuedPenalty { get; } = Lane.State<Usd>();

    /// <summary>Collateral borrowers pledged or debt they repaid this tick to avoid liquidation, in dollars.</summary>
    [Bounds(0)] public Lane<Usd> Defended { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Penalties that owners have avoided by acting, less what their bots paid for swaps, so far.</summary>
    public Lane<Usd> PenaltySaved { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Cohorts and whales.</summary>
    public int Rows => _book.Length;

    private static (double Ratio, double Debt)[] BookOf(Parameters p, double threshold)
    {
        var lowest = p.RatioHeadroom / threshold;
        var step = LaneMath.Log(p.RatioHigh / lowest) / (p.Cohorts - 1);
        double[] weights = [.. Enumerable.Range(0, (int)p.Cohorts)
            .Select(row => LaneMath.Exp(-p.RatioDecay * (LaneMath.Exp(step * row) - 1)))];
        var total = weights.Aggregate((sum, weight) => sum + weight);
        var debt = p.Whales > 0 ? p.Debt * (1 - p.WhaleShare) : p.Debt;
        return
        [
            .. weights.Select((weight, row) => (lowest * LaneMath.Exp(step * row), debt * weight / total)),
            .. Enumerable.Repeat((p.WhaleHealth / threshold, p.Debt * p.WhaleShare / p.Whales), (int)p.Whales),
        ];
    }

    public void Start(in Tick tick, Vec price, int i)
    {
        (BorrowersDebt[i], Collateral[i]) = (p.Debt, 0);
        for (var row = 0; row < Rows; row++)
        {
            var (ratio, debt) = _book[row];
            var cash = p.Policy == BorrowerPolicy.Band ? debt : debt * p.BorrowerCash;
            CohortCollateral[row, i] = debt * ratio / price;
            CohortDebt[row, i] = debt;
            CohortCash[row, i] = Vec.Where(
                tick.PathUniform(row, i) < (p.Policy == BorrowerPolicy.Passive ? 0 : p.Attentive), cash);
            Collateral[i] += CohortCollateral[row, i];
            if (p.Whales > 0)
            {
                CohortSize[row, i] = row < p.Cohorts ? p.PositionSize : debt;
            }
        }

        Sort(i);
        Aim(i);
    }

    /// <summary>Collateral and debt of a cohort, and the debt of one position; nothing after the last.</summary>
    public (Vec Collateral, Vec Debt, Vec Size) At(int row, int i) => row == Rows ? default :
        (CohortCollateral[row, i], CohortDebt[row, i] * Index[i], p.Whales > 0 ? CohortSize[row, i] : p.PositionSize);

    /// <summary>Cohorts below actHealth (and bots above boostHealth) move towards targetHealth.</summary>
    public void Defend(in Tick tick, ref BorrowerMoves moves, Mask open, Vec included, int i)
    {
        var scaled = moves.Price / Index[i];

        // The penalties that did not fall due because their owners had acted.
        var isMet = scaled < RescuedPrice[i];
        PenaltySaved[i] += Vec.Where(isMet, RescuedPenalty[i]) * moves.Worth;
        RescuedPenalty[i] = Vec.Where(!isMet, RescuedPenalty[i]);
        RescuedPrice[i] = Vec.Where(!isMet, RescuedPrice[i]);

        var acts = included * (p.ReactionDelay > 0 ? -LaneMath.Expm1(-tick.Seconds / p.ReactionDelay) : 1);
        for (var row = 0; row < Rows; row++)
        {
            var value = CohortCollateral[row, i] * scaled;
            var isWeak = value * rules.Threshold < CohortDebt[row, i] * p.ActHealth;
            if (isWeak.None)
            {
                break;
            }

            var (collateral, debt, _) = At(row, i);
            var may = isWeak & open & moves.IsWorthRescuing(p.Policy, collateral, debt, CohortCash[row, i], p.BotCost);
            if (may.Any)
            {
                Strengthen(ref moves, may & (tick.Uniform(FirstDraw + row, i) < acts), row, i);
            }
        }

        // A weak cohort and a strong one never share a row, so they may share its random number.
        for (var row = Rows - 1; row >= 0 && p.Policy == BorrowerPolicy.Band; row--)
        {
            var isStrong = CohortCollateral[row, i] * scaled * rules.Threshold > CohortDebt[row, i] * p.BoostHealth;
            if ((isStrong | !(CohortDebt[row, i] > 0)).None)
            {
                break;
            }

            var may = isStrong & open & (CohortCash[row, i] > 0) & (CohortDebt[row, i] > 0);
            if (may.Any)
            {
                Boost(ref moves, may & (tick.Uniform(FirstDraw + row, i) < acts), row, i);
            }
        }

        Collateral[i] += moves.Pledged - moves.Withdrawn;
        BorrowersDebt[i] = Vec.Max(BorrowersDebt[i] + (moves.Borrowed + moves.Fees) - moves.Repaid, 0);
        PenaltySaved[i] -= moves.Spent * moves.Worth;
        Defended[i] = (moves.Repaid + Vec.Where(!(moves.Borrowed > 0), moves.Pledged * moves.MarketPrice))
            * moves.Worth;
    }

    private void Strengthen(ref BorrowerMoves moves, Mask acts, int row, int i)
    {
        ref Vec collateral = ref CohortCollateral[row, i], scaledDebt = ref CohortDebt[row, i];
        Vec debt = scaledDebt * Index[i], value = collateral * moves.Price, cash = CohortCash[row, i];
        acts &= p.Policy == BorrowerPolicy.TopUp ? moves.Room > 0 : acts;
        Rescue(acts, collateral, scaledDebt, debt, i);
        var target = p.TargetHealth / rules.Threshold;
        switch (p.Policy)
        {
            case BorrowerPolicy.TopUp:
                var premium = moves.OraclePremium;
                var added = Vec.Where(acts, Vec.Min(target * debt - value, Vec.Min(cash * premium, moves.Room)));
                collateral += added / moves.Price;
                CohortCash[row, i] = Vec.Select(added < cash * premium, cash - added / premium, 0);
                moves.Pledged += added / moves.Price;
                moves.Room -= added;
                break;
            case BorrowerPolicy.Repay:
                var repaid = Vec.Where(acts, Vec.Min(debt - value * (1 / target), cash));
                scaledDebt -= repaid / Index[i];
                CohortCash[row, i] -= repaid;
                moves.Repaid += repaid;
                break;
            default:
                var saleCost = moves.SaleCostAtOracle(p.BotCost);
                var swapped = Vec.Where(acts, Vec.Min(FixedSpread.RebalanceDown(value, debt, target, saleCost), debt));
                var sold = Vec.Min(swapped / (moves.MarketPrice * (1 - p.BotCost)), collateral);
                collateral -= sold;
                scaledDebt = Vec.Max(scaledDebt - swapped / Index[i], 0);
                moves.Repaid += swapped;
                moves.Withdrawn += sold;
                moves.Spent += Vec.Max(sold * moves.MarketPrice - swapped, 0);
                break;
        }
    }

    private void Boost(ref BorrowerMoves moves, Mask acts, int row, int i)
    {
        Vec debt = CohortDebt[row, i] * Index[i], value = CohortCollateral[row, i] * moves.Price, fee = moves.LoanFee;
        var wanted = moves.LoanToReach(p.TargetHealth / rules.Threshold, value, debt, p.BotCost);
        var available = Vec.Min(moves.Cash, moves.Room / moves.OraclePremium);
        var room = Vec.Min((value * rules.LoanToValue - debt) / (1 + fee), available);
        var borrowed = Vec.Where(acts, Vec.Max(Vec.Min(wanted, room), 0));
        var bought = borrowed * (1 - p.BotCost) / moves.MarketPrice;
        CohortCollateral[row, i] += bought;
        CohortDebt[row, i] += borrowed * (1 + fee) / Index[i];
        moves.Cash -= borrowed;
        moves.Room -= borrowed * moves.OraclePremium;
        moves.Borrowed += borrowed;
        moves.Fees += borrowed * fee;
        moves.Pledged += bought;
    }

    /// <summary>Remembers the price at which positions would have been liquidated had they not acted now, and what it
    /// would have cost them. All of it lies within actHealth of the lowest price so far, so one mean price
    /// serves.</summary>
    private void Rescue(Mask acts, Vec collateral, Vec scaledDebt, Vec debt, int i)
    {
        var avoided = Vec.Where(acts, debt * rules.PenaltyPerDebt);
        var all = RescuedPenalty[i] + avoided;
        var weighted = Vec.Where(acts, scaledDebt / (collateral * rules.Threshold) * avoided);
        RescuedPrice[i] = Vec.Where(all > 0, (RescuedPrice[i] * RescuedPenalty[i] + weighted) / all);
        RescuedPenalty[i] = all;
    }

    /// <summary>Adds to a loss what positions owe above the value of their collateral at a price.</summary>
    public Vec AddMissing(Vec loss, Vec price, int i)
    {
        for (var row = 0; row < Rows; row++)
        {
            var missing = CohortDebt[row, i] * Index[i] - CohortCollateral[row, i] * price;

            // Cohorts are sorted, the weakest first.
            if ((missing > 0).None)
            {
                break;
            }

            loss += Vec.Max(missing, 0);
        }

        return loss;
    }

    /// <summary>Puts cohorts into the order of their ratios again, those without debt last.</summary>
    /// <remarks>A pass carries the largest ratio met so far to the end; a few suffice because few cohorts change in a
    /// tick.</remarks>
    public void Sort(int i)
    {
        var isSorted = false;
        for (var last = Rows - 1; last > 0 && !isSorted; last--)
        {
            isSorted = true;
            for (var row = 0; row < last; row++)
            {
                Vec debt = CohortDebt[row, i], nextDebt = CohortDebt[row + 1, i];
                var isStronger = CohortCollateral[row, i] * nextDebt > CohortCollateral[row + 1, i] * debt;
                var swaps = (nextDebt > 0) & (isStronger | !(debt > 0));
                if (swaps.None)
                {
                    continue;
                }

                isSorted = false;
                Swap(CohortCollateral, row, swaps, i);
                Swap(CohortDebt, row, swaps, i);
                Swap(CohortCash, row, swaps, i);
                if (p.Whales > 0)
                {
                    Swap(CohortSize, row, swaps, i);
                }
            }
        }
    }

    private static void Swap(Lane lane, int row, Mask swaps, int i)
    {
        Vec own = lane[row, i], next = lane[row + 1, i];
        lane[row, i] = Vec.Select(swaps, next, own);
        lane[row + 1, i] = Vec.Select(swaps, own, next);
    }

    /// <summary>Finds the prices, per unit of the index, at which somebody has a reason to act again.</summary>
    public void Aim(int i)
    {
        var liquidatable = 1 / rules.Threshold * (1 + 1e-12);
        Vec first = CohortCollateral[0, i];
        Trigger[i] = Vec.Where(first > 0, CohortDebt[0, i] / first * liquidatable);
        if (p.Policy != BorrowerPolicy.Passive)
        {
            var acts = DebtPerToken(0, 1, i) * (liquidatable * p.ActHealth);
            Trigger[i] = Vec.Max(Vec.Max(Trigger[i], acts), RescuedPrice[i]);
        }

        if (p.Policy == BorrowerPolicy.Band)
        {
            var strongest = DebtPerToken(Rows - 1, -1, i);
            var rise = strongest * (p.BoostHealth / rules.Threshold * (1 - 1e-12));
            BoostTrigger[i] = Vec.Select(strongest > 0, rise, Never);
        }
    }

    /// <summary>Debt per token of the first cohort from one end that can act: it has collateral and cash.</summary>
    private Vec DebtPerToken(int row, int step, int i)
    {
        var found = Vec.Zero;
        for (; row >= 0 && row < Rows && !(found > 0).All; row += step)
        {
            var acts = (CohortCollateral[row, i] > 0) & (CohortCash[row, i] > 0);
            found = Vec.Select(found > 0, found, Vec.Where(acts, CohortDebt[row, i] / CohortCollateral[row, i]));
        }

        return found;
    }
}
