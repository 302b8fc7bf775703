namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>The rows of a book with several assets on each path, and the schedule on which they are examined.</summary>
/// <remarks>
/// <para>
/// Row r has the constant amounts C_rf of collateral, W_rf of collateral times threshold and D_rf of debt in each
/// factor f. On a path it has the shares c and d of them. x_f is the factor's oracle ratio, and I the debt index:
/// </para>
/// <code>
/// health factor   HF = c * sum(W_rf * x_f) / (d * I * sum(D_rf * x_f))
/// movement        T += highest / lowest relative change of the x_f in the tick - 1, plus the relative change of I
/// next review     when T has grown by 1 - trigger / HF
/// </code>
/// <para>
/// The logarithm of a health factor cannot change by more than T does. A row is therefore skipped only while it is
/// certain to be above its trigger, which is 1 or the health factor at which its owner acts.
/// </para>
/// </remarks>
/// <param name="book">The book.</param>
/// <param name="factors">The prices and balances of its factors.</param>
/// <param name="caps">The usage of its assets' caps.</param>
internal sealed class BookRows(FactorBook book, PriceFactors factors, AssetCaps caps) : Part
{
    /// <summary>Number of consecutive rows that the scan can skip with one comparison.</summary>
    private const int GroupSize = 8;

    /// <summary>A movement that is never reached.</summary>
    private const double Never = 1e300;

    /// <summary>Margin that keeps rounding errors from delaying a review.</summary>
    private const double RoundingMargin = 1e-7;

    private readonly BookRow[] _rows = book.Rows;

    /// <summary>Multiple of each row's initial collateral that is pledged.</summary>
    public Lane<Number> CollateralShare { get; } = Lane.State<Number>(1, book.Rows.Length);

    /// <summary>Multiple of each row's initial debt that is owed, per unit of the debt index.</summary>
    public Lane<Number> ScaledDebtShare { get; } = Lane.State<Number>(1, book.Rows.Length);

    /// <summary>Number of accounts in each row.</summary>
    public Lane<Count> RowAccounts { get; } = Lane.State<Count>(1, book.Rows.Length);

    /// <summary>Factor by which debts have grown since the start.</summary>
    public Lane<Number> DebtIndex { get; } = Lane.State<Number>(1);

    /// <summary>Sum over the ticks of the largest possible change in the logarithm of a health factor.</summary>
    public Lane<Number> Movement { get; } = Lane.State<Number>();

    /// <summary>Movement at which each row must be examined again.</summary>
    public Lane<Number> Review { get; } = Lane.State<Number>(0, book.Rows.Length);

    /// <summary>Earliest review of each group of rows.</summary>
    public Lane<Number> GroupReview { get; } = Lane.State<Number>(0, (book.Rows.Length + GroupSize - 1) / GroupSize);

    public void Start(int i)
    {
        foreach (var leg in book.Sum.Legs)
        {
            factors.Balances[leg.Factor].Pledged[i] = leg.Collateral;
            factors.Balances[leg.Factor].ScaledDebt[i] = leg.Debt;
        }
    }

    /// <summary>Starts a row with a share of its accounts.</summary>
    public void StartRow(int row, Vec share, int i)
    {
        CollateralShare[row, i] = share;
        ScaledDebtShare[row, i] = share;
        RowAccounts[row, i] = Vec.Max(_rows[row].Accounts * share, 1);
    }

    /// <summary>Multiplies all debts by a factor, and records how far health factors can have moved.</summary>
    public void GrowDebts(Vec debtGrowth, int i)
    {
        DebtIndex[i] *= debtGrowth;
        Movement[i] += Vec.Min(Vec.Max(debtGrowth, 1 / debtGrowth) - 1, 1);
    }

    /// <summary>Returns the first row from an index on that is due on any path, or -1.</summary>
    public int FindDue(int row, int i)
    {
        var movement = Movement[i];
        while (row < _rows.Length)
        {
            if (row % GroupSize == 0 && (movement >= GroupReview[row / GroupSize, i]).None)
            {
                row += GroupSize;
            }
            else if ((movement >= Review[row, i]).None)
            {
                row++;
            }
            else
            {
                return row;
            }
        }

        return -1;
    }

    /// <summary>Values a row at the oracle prices.</summary>
    public void Load(ref RowPosition position, int row, int i)
    {
        var value = Vec.Zero;
        var limit = Vec.Zero;
        var debt = Vec.Zero;
        foreach (ref readonly var leg in _rows[row].Legs.AsSpan())
        {
            var ratio = factors.OracleRatio[leg.Factor, i];
            value += ratio * leg.Collateral;
            limit += ratio * leg.Limit;
            debt += ratio * leg.Debt;
        }

        position.Index = row;
        position.Row = _rows[row];
        position.IsDue = Movement[i] >= Review[row, i];
        position.CollateralShare = CollateralShare[row, i];
        position.DebtShare = ScaledDebtShare[row, i] * DebtIndex[i];
        position.UnitValue = value;
        position.UnitLimit = limit;
        position.UnitDebt = debt;
    }

    /// <summary>Adds multiples of a row's initial collateral and debt to it. Negative multiples remove them.</summary>
    public void Change(ref RowPosition position, Vec collateral, Vec debt, int i)
    {
        ref var scaledDebt = ref ScaledDebtShare[position.Index, i];

        // Removing the whole debt leaves exactly zero, which excludes the row from all later ticks.
        var scaledChange = Vec.Select(position.DebtShare + debt > 0, debt / DebtIndex[i], -scaledDebt);
        scaledDebt += scaledChange;
        position.CollateralShare = Vec.Max(position.CollateralShare + collateral, 0);
        position.DebtShare = scaledDebt * DebtIndex[i];
        CollateralShare[position.Index, i] = position.CollateralShare;
        foreach (ref readonly var leg in position.Row.Legs.AsSpan())
        {
            factors.Balances[leg.Factor].Pledged[i] += collateral * leg.Collateral;
            factors.Balances[leg.Factor].ScaledDebt[i] += scaledChange * leg.Debt;
        }

        caps.RecordChange(position.Row, collateral, scaledChange, i);
    }

    /// <summary>Schedules the next review of a row on the paths where it was due.</summary>
    /// <param name="position">The row.</param>
    /// <param name="slack">A lower bound on the change in the logarithm of its health factor that needs an action.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public void Schedule(in RowPosition position, Vec slack, int i)
    {
        var next = Vec.Where(slack > RoundingMargin, Movement[i] + (slack - RoundingMargin));
        var isClosed = !((position.CollateralShare > 0) & (position.DebtShare > 0))
            | (position.Row.Total.Collateral * position.Row.Total.Debt == 0);

        // A row with a negligible debt is looked at again when prices have moved a long way.
        next = Vec.Select(position.IsActive, next, Vec.Select(isClosed, Never, Movement[i] + 0.5));
        SetReview(position.Index, Vec.Select(position.IsDue, next, Review[position.Index, i]), i);
    }

    /// <summary>Makes a row due in this tick on some paths.</summary>
    public void MakeDue(int row, Mask paths, int i) => SetReview(row, Vec.Where(!paths, Review[row, i]), i);

    /// <summary>Returns the debt of a row in excess of its collateral, in dollars.</summary>
    /// <param name="row">Index of the row.</param>
    /// <param name="collateralRatios">Price of each factor for collateral, relative to the book's.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public Vec GetShortfall(int row, ReadOnlySpan<Vec> collateralRatios, int i)
    {
        var collateral = Vec.Zero;
        var debt = Vec.Zero;
        foreach (ref readonly var leg in _rows[row].Legs.AsSpan())
        {
            collateral += collateralRatios[leg.Factor] * leg.Collateral;
            debt += factors.MarketRatio[leg.Factor, i] * leg.Debt;
        }

        return Vec.Max(ScaledDebtShare[row, i] * DebtIndex[i] * debt - CollateralShare[row, i] * collateral, 0);
    }

    private void SetReview(int row, Vec review, int i)
    {
        if (Vec.Equal(review, Review[row, i]).All)
        {
            return;
        }

        Review[row, i] = review;
        var first = row - row % GroupSize;
        for (var other = first; other < Math.Min(first + GroupSize, _rows.Length); other++)
        {
            review = Vec.Min(review, Review[other, i]);
        }

        GroupReview[row / GroupSize, i] = review;
    }
}
