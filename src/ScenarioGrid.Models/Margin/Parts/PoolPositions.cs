using ScenarioGrid.Kernel.Margin;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>Positions from a file that are held against a liquidity pool until they are liquidated.</summary>
/// <remarks>
/// <para>
/// A row has the signed size s, the collateral C and the entry price P0. B is the borrowing fee that one token has
/// accrued, which the pool has already counted as income. P is the oracle price:
/// </para>
/// <code>
/// equity         E = C + s * (P - P0) - |s| * B
/// liquidated if  E &lt; maintenanceMargin * |s| * P
/// pool pays      max(E, 0) - (C - |s| * B), and receives min(tradeFee * |s| * P, max(E, 0))
/// </code>
/// <para>Source: GMX v2, PositionUtils.isPositionLiquidatable, without price impact and funding.</para>
/// </remarks>
/// <param name="book">The isolated positions of one market, or null if there are none.</param>
/// <param name="maintenanceMargin">Share of a position's value below which it is liquidated.</param>
/// <param name="tradeFee">Fee for closing a position.</param>
public sealed class PoolPositions(MarginBook? book, double maintenanceMargin, double tradeFee) : Part
{
    private readonly Row[] _rows = book is null ? [] : CreateRows(book);

    /// <summary>True while a row has not been liquidated.</summary>
    public FlagLane IsHeld { get; } = FlagLane.State(true, book is null ? 1 : ListSides(book).Count());

    /// <summary>Initial oracle price.</summary>
    public Lane<UsdPerToken> InitialPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Borrowing fee accrued so far, per dollar of a position's initial value.</summary>
    public Lane<Fraction> AccruedFee { get; } = Lane.State<Fraction>();

    /// <summary>Size of the long and of the short positions that are still held.</summary>
    public Lane<Token> HeldSize { get; } = Lane.State<Token>(0, 2);

    /// <summary>Entry value of the long and of the short positions that are still held.</summary>
    public Lane<Usd> HeldEntry { get; } = Lane.State<Usd>(0, 2);

    /// <summary>
    /// Value of the positions from the file that are below their maintenance margin at the start, before any price
    /// move.
    /// </summary>
    [Goal(MeasureGoal.Security)]
    [Bounds(0)] public Lane<Usd> LiquidatableAtStart { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Market value of the positions that were liquidated, including those opened later.</summary>
    [Loss(CountsAsLoss = false)] [Bounds(0)] [CreditLoss]
    public Lane<Usd> Liquidated { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Sets the initial price and the totals.</summary>
    public void Start(Vec oraclePrice, int i)
    {
        InitialPrice[i] = oraclePrice;
        LiquidatableAtStart[i] = 0;
        foreach (var row in _rows)
        {
            LiquidatableAtStart[i] += row.InitialEquity < maintenanceMargin * row.Value ? row.Value : 0;
        }

        SumHeldPositions(i);
    }

    /// <summary>Applies this maintenance margin to the initial positions of another configuration.</summary>
    /// <param name="current">The positions of that configuration.</param>
    /// <param name="priceRatio">The oracle price here, divided by the one in that configuration.</param>
    /// <returns>See <see cref="IPositionHolder.GetNewlyLiquidatable"/>.</returns>
    public (double Liquidatable, double Total) GetNewlyLiquidatable(PoolPositions current, Vec priceRatio)
    {
        var liquidatable = Vec.Zero;
        var total = 0.0;
        foreach (var row in current._rows)
        {
            var isNew = IsBelowMargin(row, priceRatio) & !current.IsBelowMargin(row, priceRatio: 1);
            liquidatable += Vec.Where(isNew, row.Value);
            total += row.Value;
        }

        return (liquidatable[0], total);
    }

    /// <summary>Liquidates the rows that are below their maintenance margin at the oracle price.</summary>
    /// <remarks>
    /// Their losses beyond their margin, at the market price, are added to <paramref name="badDebt"/>.
    /// </remarks>
    /// <returns>The profit that the pool must pay their owners, and the fees that it receives.</returns>
    public (Vec Profit, Vec Fees) Liquidate(
        (Vec Oracle, Vec Market) price, Mask isOpen, ForcedClosures closures, ref Vec badDebt, int i)
    {
        var oracleRatio = price.Oracle / InitialPrice[i];
        var marketRatio = price.Market / InitialPrice[i];
        Vec profit = 0;
        Vec fees = 0;
        Liquidated[i] = 0;
        for (var index = 0; index < _rows.Length; index++)
        {
            var row = _rows[index];
            var equity = row.Equity(oracleRatio, AccruedFee[i]);
            var closes = isOpen & IsHeld[index, i] & (equity < maintenanceMargin * row.Value * oracleRatio);
            if (closes.None)
            {
                continue;
            }

            var remaining = Vec.Max(equity, 0);
            var fee = Vec.Min(tradeFee * row.Value * oracleRatio, remaining);
            var marketValue = Vec.Where(closes, row.Value * marketRatio);
            var marketEquity = row.Equity(marketRatio, AccruedFee[i]);
            var isHealthyAtMarket = marketEquity >= maintenanceMargin * marketValue;
            closures.Record(marketValue, marketEquity - (remaining - fee), isHealthyAtMarket, i);
            profit += Vec.Where(closes, row.Claim(oracleRatio, AccruedFee[i]));
            fees += Vec.Where(closes, fee);
            badDebt += Vec.Where(closes, Vec.Max(-marketEquity, 0));
            Liquidated[i] += marketValue;
            IsHeld[index, i] &= !closes;
        }

        if ((Liquidated[i] > 0).Any)
        {
            SumHeldPositions(i);
        }

        return (profit, fees);
    }

    /// <summary>Charges the borrowing fee of a tick, as a share of the positions' value, and returns it.</summary>
    public Vec ChargeFee(Vec oraclePrice, double share, int i)
    {
        AccruedFee[i] += oraclePrice / InitialPrice[i] * share;
        return (HeldSize[0, i] + HeldSize[1, i]) * oraclePrice * share;
    }

    /// <summary>Returns the pool's net payment and the owners' deficit if all positions closed at a price.</summary>
    public (Vec Profit, Vec Deficit) Value(Vec price, int i)
    {
        var priceRatio = price / InitialPrice[i];
        Vec profit = 0;
        Vec deficit = 0;
        for (var index = 0; index < _rows.Length; index++)
        {
            profit += Vec.Where(IsHeld[index, i], _rows[index].Claim(priceRatio, AccruedFee[i]));
            deficit += Vec.Where(IsHeld[index, i], Vec.Max(-_rows[index].Equity(priceRatio, AccruedFee[i]), 0));
        }

        return (profit, deficit);
    }

    /// <summary>Returns the net amount that the pool would pay if the positions of a book closed at once.</summary>
    internal static double SumProfit(MarginBook book) =>
        CreateRows(book).Sum(row => Math.Max(row.InitialEquity, 0) - row.Collateral);

    private static IEnumerable<IEnumerable<MarginAccount>> ListSides(MarginBook book) =>
        book.ListRows().SelectMany(row => row.GroupBy(account => account.Positions[0].IsLong));

    private static Row[] CreateRows(MarginBook book) =>
        [.. ListSides(book).Select(accounts => new Row([.. accounts], book.Markets[0].MarkPrice))];

    private void SumHeldPositions(int i)
    {
        for (var side = 0; side < 2; side++)
        {
            HeldSize[side, i] = 0;
            HeldEntry[side, i] = 0;
        }

        for (var index = 0; index < _rows.Length; index++)
        {
            var row = _rows[index];
            var side = row.SignedValue > 0 ? 0 : 1;
            HeldSize[side, i] += Vec.Where(IsHeld[index, i], row.Value / InitialPrice[i]);
            HeldEntry[side, i] += Vec.Where(IsHeld[index, i], row.EntryValue);
        }
    }

    private Mask IsBelowMargin(Row row, Vec priceRatio) =>
        row.Equity(priceRatio, accruedFee: 0) < maintenanceMargin * row.Value * priceRatio;

    /// <summary>A row in dollars at the initial price.</summary>
    private sealed class Row(MarginAccount[] accounts, double markPrice)
    {
        public double SignedValue { get; } = accounts.Sum(account => account.Positions[0].Size) * markPrice;

        public double Value => Math.Abs(SignedValue);

        public double EntryValue { get; } =
            accounts.Select(account => account.Positions[0]).Sum(held => Math.Abs(held.Size) * held.EntryPrice);

        public double InitialEquity { get; } = accounts.Sum(account => account.Equity);

        public double Collateral => InitialEquity - (SignedValue - Math.CopySign(EntryValue, SignedValue));

        public Vec Equity(Vec priceRatio, Vec accruedFee) =>
            InitialEquity + SignedValue * (priceRatio - 1) - Value * accruedFee;

        public Vec Claim(Vec priceRatio, Vec accruedFee) =>
            Vec.Max(Equity(priceRatio, accruedFee), 0) - (Collateral - Value * accruedFee);
    }
}
