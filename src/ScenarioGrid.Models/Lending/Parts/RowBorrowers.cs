namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The owners of accounts with several assets, who apply the borrowers' policy to all assets alike.</summary>
/// <remarks>
/// <para>
/// L is the liquidation limit and D the debt at oracle prices, and h is the target health factor. r is the debt divided
/// by the proceeds of all collateral at market prices, after botCost:
/// </para>
/// <code>
/// policy top-up         adds the share h * D / L - 1 of the collateral
/// policy repay          repays the share 1 - L / (h * D) of the debt
/// policies sell, band   repay the share k = (h * D - L) / (h * D - r * L) by selling the share r * k
/// </code>
/// <para>
/// Under the policy sell, the venues' depths decide what a sale repays, and it stops where it comes closest to
/// the target. An account that starts below topUpHealthFactor, as a loop does, has chosen its health factor. It acts
/// when it has lost half of its distance to 1, and restores its initial health factor. Likewise, an account that starts
/// above releverageHealthFactor borrows more when that distance has doubled. An account that starts below 1 never acts.
/// </para>
/// </remarks>
/// <param name="p">Parameters.</param>
/// <param name="book">The book.</param>
/// <param name="rows">The state of its rows.</param>
/// <param name="factors">The prices and venues of its factors.</param>
internal sealed class RowBorrowers(Borrowers.Parameters p, FactorBook book, BookRows rows, PriceFactors factors) : Part
{
    /// <summary>Number of the first row's draw, beyond those of keepers and of the protocol.</summary>
    private const int FirstDraw = 1_000_000;

    /// <summary>Steps of Newton's method for the size of a sale.</summary>
    private const int NewtonSteps = 4;

    private readonly bool _isPassive = p.Policy == BorrowerPolicy.Passive;

    /// <summary>True for the rows whose owners monitor their positions.</summary>
    public FlagLane IsResponsive { get; } = FlagLane.State(false, GetRowCount(p, book));

    /// <summary>Cash that each row's owners can still add.</summary>
    public Lane<Usd> RowCash { get; } = Lane.State<Usd>(0, GetRowCount(p, book));

    /// <summary>
    /// Dollar value of the collateral added and debt repaid by borrowers in this tick to avoid liquidation.
    /// </summary>
    [Bounds(0)] public Lane<Usd> Defended { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Draws which accounts are responsive, and starts the rows.</summary>
    public void Start(in Tick tick, int i)
    {
        for (var index = 0; index < book.Rows.Length; index++)
        {
            var row = book.Rows[index];
            if (_isPassive || row.IsCreditLine)
            {
                rows.StartRow(index, 1, i);
                continue;
            }

            var uniform = tick.PathUniform(row.Source, i);
            var isResponsive = uniform < p.ResponsiveShare;
            Vec share = 1;
            if (row.Group != RowGroup.All)
            {
                var responsiveShare = Counts.Binomial(row.Decisions, p.ResponsiveShare, 1 - uniform) / row.Decisions;
                share = row.Group == RowGroup.Responsive ? responsiveShare : 1 - responsiveShare;
                isResponsive = row.Group == RowGroup.Responsive;
            }

            rows.StartRow(index, share, i);
            RowCash[index, i] = share * (row.Total.Debt * p.BorrowerCash);
            IsResponsive[index, i] = isResponsive & row.ChosenHealth > 1
                & (p.BorrowerCash > 0 || p.Policy is BorrowerPolicy.Band or BorrowerPolicy.Sell);
        }
    }

    /// <summary>Returns the paths on which the owners of a row have reason to act.</summary>
    public Mask WantsToAct(in RowPosition position, int i) => _isPassive
        ? false
        : position.IsDue & position.IsActive & IsResponsive[position.Index, i]
            & (IsWeak(position) | IsStrong(position));

    /// <summary>Returns how far the logarithm of a row's health factor can change before anything happens.</summary>
    public Vec GetSlack(in RowPosition position, int i)
    {
        var inverseHealth = position.Debt / position.Limit;
        if (_isPassive)
        {
            return 1 - inverseHealth;
        }

        var isResponsive = IsResponsive[position.Index, i];
        var slack = 1 - Vec.Select(isResponsive, p.GetDefenceHealth(position.Row.ChosenHealth), 1) * inverseHealth;
        return p.Policy == BorrowerPolicy.Band
            ? Vec.Min(slack, Vec.Select(isResponsive, 1 - 1 / (inverseHealth * GetReleverageHealth(position)), 1))
            : slack;
    }

    /// <summary>Returns the health factor that the owners of a row restore, or 0 if they do not respond.</summary>
    public Vec GetDefendedHealth(in RowPosition position, int i) =>
        _isPassive ? 0 : Vec.Where(IsResponsive[position.Index, i], p.GetDefenceTarget(position.Row.ChosenHealth));

    /// <summary>Returns the uniform variate that decides whether and when the owners of a row act in a tick.</summary>
    public Vec DrawReaction(in Tick tick, int row, int i) => tick.Uniform(FirstDraw + book.Rows[row].Source, i);

    /// <summary>Moves a weak row towards its target health factor.</summary>
    /// <param name="position">The row.</param>
    /// <param name="acts">The paths on which its owners act.</param>
    /// <param name="maxDeposit">The multiple of its initial collateral that the supply caps allow it to add.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public void Defend(ref RowPosition position, Mask acts, Vec maxDeposit, int i)
    {
        var legs = position.Legs;
        var (unitValue, unitDebt) = factors.GetMarketValues(legs, i);
        var debtToProceeds = position.DebtShare * unitDebt / (position.CollateralShare * unitValue * (1 - p.BotCost));
        acts &= IsWeak(position) & (debtToProceeds < 1) & (position.Limit > 0);
        if (acts.None)
        {
            return;
        }

        var target = p.GetDefenceTarget(position.Row.ChosenHealth);
        var gap = target * position.Debt - position.Limit;
        ref var cash = ref RowCash[position.Index, i];
        if (p.Policy == BorrowerPolicy.TopUp)
        {
            var affordable = cash / unitValue;
            acts &= position.Value + affordable * position.UnitValue > position.Debt;
            var added = Vec.Where(acts, Vec.Min(gap / position.UnitLimit, Vec.Min(affordable, maxDeposit)));
            rows.Change(ref position, added, 0, i);
            factors.RecordDeposit(legs, added, i);
            SpendCash(position.Index, acts, added, unitValue, i);
            return;
        }

        var saleShare = p.Policy switch
        {
            BorrowerPolicy.Repay => 0,
            BorrowerPolicy.Sell => p.SaleShare.Value,
            _ => 1,
        };
        if (saleShare < 1)
        {
            var affordable = cash / unitDebt;
            var pays = saleShare > 0 ? acts : acts & (position.Value + affordable * position.UnitDebt > position.Debt);
            var needed = gap / (target * position.Debt - saleShare * debtToProceeds * position.Limit);
            var repaid = Vec.Where(pays, Vec.Min((1 - saleShare) * needed * position.DebtShare, affordable));
            rows.Change(ref position, 0, -repaid, i);
            SpendCash(position.Index, pays, repaid, unitDebt, i);
        }

        if (p.Policy != BorrowerPolicy.Repay)
        {
            Sell(ref position, acts, target, i);
        }
    }

    /// <summary>Lets the bot of a strong row borrow and buy more collateral.</summary>
    /// <param name="position">The row.</param>
    /// <param name="acts">The paths on which its bot acts.</param>
    /// <param name="maxDeposit">The multiple of its initial collateral that the supply caps allow it to add.</param>
    /// <param name="maxLoan">The multiple of its initial debt that the lender's own cap allows.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public void Releverage(ref RowPosition position, Mask acts, Vec maxDeposit, Vec maxLoan, int i)
    {
        acts &= IsStrong(position);
        if (acts.None)
        {
            return;
        }

        maxLoan = rows.LimitLoan(position, maxLoan, i);
        var row = position.Row;
        var (unitValue, unitDebt) = factors.GetMarketValues(position.Legs, i);
        var boughtPerLoan = unitDebt * (1 - p.BotCost) / unitValue;
        var target = p.GetReleverageTarget(row.ChosenHealth);
        var costPerLoan = target * position.UnitDebt - boughtPerLoan * position.UnitLimit;
        var wanted = Vec.Select(costPerLoan > 0, (position.Limit - target * position.Debt) / costPerLoan, maxLoan);
        var borrowLimit = position.Limit * (row.Total.BorrowLimit / row.Total.Limit);
        var allowed = Vec.Min((borrowLimit - position.Debt) / position.UnitDebt, maxDeposit / boughtPerLoan);
        var loan = Vec.Where(acts, Vec.Max(Vec.Min(Vec.Min(wanted, maxLoan), allowed), 0));
        var bought = Vec.Where(acts, loan * boughtPerLoan);
        rows.Change(ref position, bought, loan, i);
        factors.TradeForBorrowers(new Exchange(position.Legs, -bought, -loan), i);
    }

    private static int GetRowCount(Borrowers.Parameters p, FactorBook book) =>
        p.Policy == BorrowerPolicy.Passive ? 1 : book.Rows.Length;

    private Mask IsWeak(in RowPosition position) =>
        position.Limit < position.Debt * p.GetDefenceHealth(position.Row.ChosenHealth);

    private Vec GetReleverageHealth(in RowPosition position) => p.GetReleverageHealth(position.Row.ChosenHealth);

    private Mask IsStrong(in RowPosition position) =>
        p.Policy == BorrowerPolicy.Band ? position.Limit > position.Debt * GetReleverageHealth(position) : false;

    /// <summary>
    /// Pays for a multiple of a row's collateral or debt. Owners without cash or sales stop responding.
    /// </summary>
    private void SpendCash(int row, Mask acts, Vec multiple, Vec unitPrice, int i)
    {
        var isExhausted = acts & (multiple >= RowCash[row, i] / unitPrice);
        Defended[i] += multiple * unitPrice;
        RowCash[row, i] = Vec.Where(!isExhausted, RowCash[row, i] - multiple * unitPrice);
        IsResponsive[row, i] &= !isExhausted | p.Policy == BorrowerPolicy.Sell;
    }

    /// <summary>Sells collateral to repay debt.</summary>
    private void Sell(ref RowPosition position, Mask acts, Vec target, int i)
    {
        var legs = position.Legs;
        var (unitValue, unitDebt) = factors.GetMarketValues(legs, i);
        var debtToProceeds = position.DebtShare * unitDebt / (position.CollateralShare * unitValue * (1 - p.BotCost));
        var repaidShare = (target * position.Debt - position.Limit)
            / (target * position.Debt - debtToProceeds * position.Limit);
        var soldShare = repaidShare * debtToProceeds;
        acts &= repaidShare > 0;
        var sale = new Exchange(legs, soldShare * position.CollateralShare, repaidShare * position.DebtShare);

        // Collateral that is lent out cannot be withdrawn.
        var withdrawable = rows.GetMaxWithdrawal(position, i);
        sale = p.Policy == BorrowerPolicy.Sell
            ? PlanVenueSale(position, acts, target, withdrawable, i)
            : sale.Take(Vec.Where(acts, Vec.Min(withdrawable / sale.Collateral, 1)));
        rows.Change(ref position, -sale.Collateral, -sale.Debt, i);
        factors.TradeForBorrowers(sale, i);
        Defended[i] += sale.Debt * unitDebt;
    }

    /// <summary>Returns the sale of <see cref="BorrowerActions.SellToReach"/> for several assets.</summary>
    private Exchange PlanVenueSale(in RowPosition position, Mask acts, Vec target, Vec withdrawable, int i)
    {
        // The distance to the target shrinks while each part that is sold repays more than it supports at the target.
        var supported = position.Limit / (target * position.UnitDebt);
        var whole = new Exchange(position.Legs, position.CollateralShare, supported);
        var closest = factors.FindProfitableShare(whole, cost: 0, DepthScope.Present, acts, i);
        var maxShare = Vec.Min(closest, withdrawable / whole.Collateral);
        var excess = position.DebtShare - supported;
        var share = Vec.Zero;
        var sale = whole with { Collateral = 0, Debt = excess };
        for (var step = 0; step < NewtonSteps; step++)
        {
            var surplus = factors.GetProceeds(sale, i);
            var slope = factors.GetMarginalProceeds(whole, share, DepthScope.Present, i);
            share = Vec.Select(slope > 0, Vec.Clamp(share - surplus / slope, 0, maxShare), maxShare);
            sale = whole with { Collateral = share * whole.Collateral, Debt = excess + share * supported };
        }

        // A sale that falls short repays what it can. It must repay a larger share than it sells to raise the health.
        var neutral = sale with { Debt = share * position.DebtShare };
        var spare = factors.GetProceeds(neutral, i);
        var reached = Vec.Clamp(spare / (spare - factors.GetProceeds(sale, i)), 0, 1);
        sale = sale with { Debt = neutral.Debt + (sale.Debt - neutral.Debt) * reached };
        return sale.Take((acts & (share > 0) & (spare > 0)).ToIndicator());
    }
}
