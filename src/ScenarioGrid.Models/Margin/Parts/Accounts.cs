using System.Runtime.CompilerServices;
using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Models.Formulas.Risk;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>Margin accounts of leveraged traders, summed into rows that have one leg per price factor and side.
/// </summary>
/// <remarks>
/// <para>
/// A row has the dollar balance Q. Its leg l has the signed size s_l and the maintenance margin rate f_l. P is the mark
/// price of the leg's factor, F the cumulative funding paid per long token, and C the value of any collateral tokens:
/// </para>
/// <code>
/// equity              E = Q + C + sum of s_l * (P - F)
/// maintenance margin  M = sum of M_l, with M_l = f_l * |s_l| * P
/// equity of a leg     E * M_l / M
/// </code>
/// <para>
/// Takers are the counterparties that take over liquidated positions on the venue. The exchange liquidates, ranks and
/// socialises at the mark price. Losses are valued at the market price.
/// </para>
/// <para>Source: dYdX v4, GetBankruptcyPriceInQuoteQuantums, for the equity of a leg.</para>
/// </remarks>
public sealed class Accounts : Part
{
    /// <summary>Closed share of a side below which the difference is a rounding error.</summary>
    private const double NegligibleShare = 1e-12;

    /// <summary>Factor by which a safe move stays below its bound, so that rounding errors cannot matter.</summary>
    private const double SafetyFactor = 1.01;

    private readonly OpenInterest _interest;
    private readonly int[][] _sides;

    /// <summary>The free margin that each leg loses in an adverse move, per dollar by which its value changes.
    /// </summary>
    private readonly double[] _sensitivities;

    /// <summary>Upper bound of the free margin that a move takes from any leg, including funding.</summary>
    private readonly double _maxSensitivity;

    /// <summary>The signed size of each side, as summed by the latest <see cref="PublishMeasures"/>.</summary>
    private readonly Vec[] _sideSizes;

    internal Accounts(OpeningBook book, PerpetualMarket[] markets, CollateralToken collateral)
    {
        Collateral = collateral;
        _interest = book.Interest;
        var factors = Enumerable.Range(0, markets.Length);
        _sides = [.. factors.SelectMany(factor => new[] { book.ListLegs(factor, true), book.ListLegs(factor, false) })];
        _sideSizes = new Vec[_sides.Length];
        _sensitivities = Array.ConvertAll(book.Legs, leg => 1 + (leg.IsLong ? -1 : 1) * leg.MaintenanceRate);
        _maxSensitivity = SafetyFactor * _sensitivities.Append(1).Max();
        Rows = book.Rows;
        Legs = book.Legs;
        Markets = markets;
        MarkPrices = new FactorPrices(markets.Length);
        MarketPrices = new FactorPrices(markets.Length);
        CohortBalance = Lane.State<Usd>(0, Rows.Length);
        SafeMove = Lane.State<Number>(0, Rows.Length);
        CohortSize = Lane.State<Token>(0, Legs.Length);
        Ordered = Lane.State<Token>(0, Legs.Length);
        OrderedEarlier = Lane.State<Token>(0, Legs.Length);
        OrderMarketPrice = Lane.State<UsdPerToken>(0, Legs.Length);
        OrderIsFalseLiquidation = FlagLane.State(false, Legs.Length);
    }

    public ForcedClosures ForcedClosures { get; } = new();

    public CollateralToken Collateral { get; }

    /// <summary>Signed size of each leg.</summary>
    public Lane<Token> CohortSize { get; }

    /// <summary>Quote balance of each row, excluding funding: its margin less the signed entry values.</summary>
    [Balance("usd")] public Lane<Usd> CohortBalance { get; }

    /// <summary>
    /// Relative move of the mark prices since the previous tick that cannot make a row liquidatable. Whatever lowers a
    /// row's equity or changes its positions must set it to 0.
    /// </summary>
    public Lane<Number> SafeMove { get; }

    /// <summary>Size of each leg's liquidation order in the previous tick.</summary>
    public Lane<Token> Ordered { get; }

    /// <summary>Size of each leg's earlier liquidation orders that are unfilled or not yet confirmed.</summary>
    public Lane<Token> OrderedEarlier { get; }

    /// <summary>Market price at the time of each leg's latest liquidation order.</summary>
    public Lane<UsdPerToken> OrderMarketPrice { get; }

    /// <summary>True if the row met its maintenance margin at the market prices of the leg's latest order.</summary>
    public FlagLane OrderIsFalseLiquidation { get; }

    /// <summary>Quote balance of the takers and the unlisted traders, excluding funding.</summary>
    [Balance("usd")] public Lane<Usd> TakerBalance { get; } = Lane.State<Usd>();

    /// <summary>Share of long positions closed by liquidation or auto-deleveraging.</summary>
    [DisplayName("share of long positions closed")] [CreditLoss]
    [Goal(MeasureGoal.Security)]
    [Bounds(0, 1)] public Lane<Fraction> LongsClosed { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Share of short positions closed by liquidation or auto-deleveraging.</summary>
    [DisplayName("share of short positions closed")] [CreditLoss]
    [Goal(MeasureGoal.Security)]
    [Bounds(0, 1)] public Lane<Fraction> ShortsClosed { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>
    /// Smallest relative price move that makes an account liquidatable if it goes against all its positions, or 1 if
    /// there is none.
    /// </summary>
    [Bounds(0, 1)] public Lane<Fraction> NearestLiquidation { get; } = Lane.Output<Fraction>(1, Aggregation.Min);

    internal OpeningBook.Row[] Rows { get; }

    internal OpeningBook.Leg[] Legs { get; }

    internal PerpetualMarket[] Markets { get; }

    /// <summary>The mark prices of the vector for which <see cref="ReadPrices"/> was last called.</summary>
    internal FactorPrices MarkPrices { get; }

    /// <summary>The market prices of the vector for which <see cref="ReadPrices"/> was last called.</summary>
    internal FactorPrices MarketPrices { get; }

    /// <summary>Sets the initial positions.</summary>
    internal void Start(int i)
    {
        TakerBalance[i] = 0;
        Collateral.Start(i);
        foreach (var market in Markets)
        {
            market.InitialPrice[i] = market.OraclePrice[i];
            market.UnlistedSize[i] = 0;
        }

        for (var row = 0; row < Rows.Length; row++)
        {
            CohortBalance[row, i] = Rows[row].Equity - Rows[row].TokenValue;
        }

        for (var leg = 0; leg < Legs.Length; leg++)
        {
            var market = Markets[Legs[leg].Factor];
            CohortSize[leg, i] = Legs[leg].SignedValue / market.OraclePrice[i];
            CohortBalance[Legs[leg].Row, i] -= Legs[leg].SignedValue;
            market.UnlistedSize[i] -= CohortSize[leg, i];
            TakerBalance[i] += Legs[leg].SignedValue;
        }
    }

    /// <summary>Reads the prices of a vector. All methods that value positions need it, also after funding.</summary>
    internal void ReadPrices(int i)
    {
        for (var factor = 0; factor < Markets.Length; factor++)
        {
            var market = Markets[factor];
            MarkPrices.Set(factor, market.OraclePrice[i], market.Funding[i]);
            MarketPrices.Set(factor, market.GetMarketPrice(i), market.Funding[i]);
        }

        MarkPrices.Collateral = Collateral.GetMarginValue(i);
        MarketPrices.Collateral = Collateral.IsTaken(i).Any ? Collateral.GetMarketPrice(i) : 0;
    }

    /// <summary>Returns the largest relative move of any mark price since the previous tick, including funding.
    /// </summary>
    internal Vec GetLargestMove(int i)
    {
        Vec largest = 0;
        for (var factor = 0; factor < Markets.Length; factor++)
        {
            var market = Markets[factor];
            var priceMove = Vec.Abs(MarkPrices.Gross[factor] - market.PreviousPrice[i]);
            var funding = Vec.Abs(market.Funding[i] - market.PreviousFunding[i]);
            largest = Vec.Max(largest, (priceMove + funding) / market.PreviousPrice[i]);
        }

        return largest;
    }

    /// <summary>Returns the legs on one side of a factor, by descending initial leverage.</summary>
    internal int[] GetLegs(int factor, bool isLong) => _sides[OpeningBook.GetSide(factor, isLong)];

    /// <summary>Returns true if a row started with collateral tokens.</summary>
    internal bool PostsTokens(int row) => Rows[row].TokenValue > 0;

    /// <summary>Returns the paths on which a row still has collateral tokens of any value.</summary>
    internal Mask HoldsTokens(int row, int i) =>
        PostsTokens(row) ? Collateral.Tokens[row, i] * MarketPrices.Collateral >= CollateralToken.Dust : false;

    /// <summary>Returns an amount, or 0 if it is a deficit that the row itself owes because it holds tokens.</summary>
    internal Vec WithoutOwnDebt(int row, Vec amount, int i) =>
        PostsTokens(row) ? Vec.Where(!(HoldsTokens(row, i) & (amount < 0)), amount) : amount;

    /// <summary>Seizes a row's tokens in proportion to the margin of a share of a leg that is about to close.</summary>
    internal void SeizeTokens(int leg, Vec share, int i)
    {
        var row = Legs[leg].Row;
        if (PostsTokens(row))
        {
            var maintenance = Evaluate(row, MarkPrices, i).Maintenance;
            Collateral.Seize(row, Vec.Where(maintenance > 0, share * (GetMaintenance(leg, i) / maintenance)), i);
        }
    }

    /// <summary>Returns the equity and the maintenance margin of a row.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal (Vec Equity, Vec Maintenance) Evaluate(int row, FactorPrices prices, int i)
    {
        var equity = CohortBalance[row, i];
        Vec maintenance = 0;
        for (var leg = Rows[row].FirstLeg; leg < Rows[row].EndLeg; leg++)
        {
            var size = CohortSize[leg, i];
            var factor = Legs[leg].Factor;
            equity += size * prices.Net[factor];
            maintenance += Vec.Abs(size) * prices.Gross[factor] * Legs[leg].MaintenanceRate;
        }

        return (PostsTokens(row) ? equity + Collateral.Tokens[row, i] * prices.Collateral : equity, maintenance);
    }

    /// <summary>Returns the part of a row's quote balance that gives a leg its share of the row's equity.</summary>
    internal Vec GetBalance(int leg, int i)
    {
        var row = Legs[leg].Row;
        if (Rows[row].EndLeg - Rows[row].FirstLeg == 1 && !PostsTokens(row))
        {
            return CohortBalance[row, i];
        }

        var (equity, maintenance) = Evaluate(row, MarkPrices, i);
        var ownEquity = WithoutOwnDebt(row, equity, i) * (GetMaintenance(leg, i) / maintenance);
        return Vec.Where(maintenance > 0, ownEquity) - CohortSize[leg, i] * MarkPrices.Net[Legs[leg].Factor];
    }

    /// <summary>Returns a leg's share of its row's equity, plus its profit from the mark price to another.</summary>
    internal Vec GetLegEquity(int leg, FactorPrices prices, int i) =>
        GetBalance(leg, i) + CohortSize[leg, i] * prices.Net[Legs[leg].Factor];

    /// <summary>Returns the unsigned size of a leg for which there is no order.</summary>
    internal Vec GetUnordered(int leg, int i) =>
        Vec.Max(Vec.Abs(CohortSize[leg, i]) - Ordered[leg, i] - OrderedEarlier[leg, i], 0);

    /// <summary>Returns the mean price at which the positions of a leg were opened.</summary>
    internal Vec GetEntryPrice(int leg, int i) => Markets[Legs[leg].Factor].InitialPrice[i] * Legs[leg].EntryRatio;

    /// <summary>Returns a number of tokens as a share of a leg's size, or 0 if the leg is closed.</summary>
    internal Vec ShareOf(int leg, Vec tokens, int i)
    {
        var held = Vec.Abs(CohortSize[leg, i]);
        return Vec.Where((tokens > 0) & (held > 0), tokens / held);
    }

    /// <summary>Returns the paths on which the exchange accepts every price that values a row.</summary>
    internal Mask HasAcceptedPrices(int row, int i)
    {
        var isAccepted = !HoldsTokens(row, i) | Collateral.PriceCheck.IsAccepted(i);
        for (var leg = Rows[row].FirstLeg; leg < Rows[row].EndLeg; leg++)
        {
            isAccepted &= Markets[Legs[leg].Factor].PriceCheck.IsAccepted(i);
        }

        return isAccepted;
    }

    /// <summary>Returns the paths on which a row is below its maintenance margin.</summary>
    internal Mask IsBelowMargin(int row, FactorPrices prices, int i)
    {
        var (equity, maintenance) = Evaluate(row, prices, i);
        return equity < maintenance;
    }

    /// <summary>Returns the paths on which a row would meet its maintenance margin if no oracle had an error.</summary>
    internal Mask IsHealthyAtMarket(int row, int i)
    {
        var (equity, maintenance) = Evaluate(row, MarketPrices, i);
        var haircut = PostsTokens(row) ? Collateral.Haircut * Collateral.Tokens[row, i] * MarketPrices.Collateral : 0;
        return !(equity - haircut < maintenance);
    }

    /// <summary>Records the state of a leg when an order is placed. The trader's loss is measured against it.</summary>
    internal void RecordOrder(int leg, Mask isOrdered, int i)
    {
        if (isOrdered.None)
        {
            return;
        }

        var isHealthy = IsHealthyAtMarket(Legs[leg].Row, i);
        OrderMarketPrice[leg, i] =
            Vec.Select(isOrdered, MarketPrices.Gross[Legs[leg].Factor], OrderMarketPrice[leg, i]);
        OrderIsFalseLiquidation[leg, i] = Mask.Select(isOrdered, isHealthy, OrderIsFalseLiquidation[leg, i]);
    }

    /// <summary>Transfers part of a leg to the takers on the venue.</summary>
    /// <param name="leg">The leg.</param>
    /// <param name="closed">The signed size.</param>
    /// <param name="quote">The amount that the takers pay for it, which is negative for a short position.</param>
    /// <param name="fee">The amount that is deducted from the row's proceeds.</param>
    /// <param name="i">Index of the vector of paths.</param>
    internal void TransferToTakers(int leg, Vec closed, Vec quote, Vec fee, int i)
    {
        var market = Markets[Legs[leg].Factor];
        var marketPrice = OrderMarketPrice[leg, i];
        var equityLost = closed * (marketPrice - market.Funding[i]) - (quote - fee);
        ForcedClosures.Record(Vec.Abs(closed) * marketPrice, equityLost, OrderIsFalseLiquidation[leg, i], i);
        CohortSize[leg, i] -= closed;
        SafeMove[Legs[leg].Row, i] = 0;

        // Adding the change, instead of recomputing the balance, leaves paths that close nothing bit-for-bit unchanged.
        CohortBalance[Legs[leg].Row, i] += quote - fee;
        market.TakerSize[i] += closed;
        TakerBalance[i] -= quote;
    }

    /// <summary>Takes a share of a leg away from its row, together with that share of the leg's equity.</summary>
    /// <returns>The quote balance that went with it.</returns>
    internal Vec Remove(int leg, Vec share, int i)
    {
        var quote = share * GetBalance(leg, i);
        CohortBalance[Legs[leg].Row, i] -= quote;
        CohortSize[leg, i] -= share * CohortSize[leg, i];
        SafeMove[Legs[leg].Row, i] = 0;
        return quote;
    }

    /// <summary>Attributes a row's negative equity to the markets in which its initial positions have lost.</summary>
    internal void Attribute(int row, Vec loss, bool isRealised, int i)
    {
        if ((loss > 0).None)
        {
            return;
        }

        Vec total = 0;
        for (var leg = Rows[row].FirstLeg; leg < Rows[row].EndLeg; leg++)
        {
            total += GetBlame(leg, i);
        }

        for (var leg = Rows[row].FirstLeg; leg < Rows[row].EndLeg; leg++)
        {
            var market = Markets[Legs[leg].Factor];
            var losses = isRealised ? market.RealisedLoss : market.OpenLoss;
            losses[i] += loss * (GetBlame(leg, i) / total);
        }
    }

    /// <summary>Publishes the shares of the positions that are closed, and the distance to a liquidation.</summary>
    /// <returns>The positive and the negative equity of all rows at the market prices, both at least 0.</returns>
    internal (Vec Equity, Vec OpenLoss) PublishMeasures(int i)
    {
        Vec minDistance = 1;
        Vec totalEquity = 0;
        Vec openLoss = 0;
        Array.Clear(_sideSizes);
        for (var row = 0; row < Rows.Length; row++)
        {
            var (equity, distance) = Assess(row, i);
            minDistance = Vec.Min(minDistance, distance);
            totalEquity += Vec.Max(equity, 0);
            if ((equity < 0).Any)
            {
                openLoss += Vec.Max(-equity, 0);
                Attribute(row, Vec.Max(-equity, 0), isRealised: false, i);
            }
        }

        foreach (var market in Markets)
        {
            market.PreviousPrice[i] = market.OraclePrice[i];
            market.PreviousFunding[i] = market.Funding[i];
        }

        NearestLiquidation[i] = minDistance;
        LongsClosed[i] = GetClosedShare(isLong: true, _interest.Longs, i);
        ShortsClosed[i] = GetClosedShare(isLong: false, _interest.Shorts, i);
        return (totalEquity, openLoss);
    }

    /// <summary>Returns a row's equity at the market prices, and the adverse move that makes it liquidatable.</summary>
    /// <remarks>It also adds the row's legs to the sizes of the sides, so that a tick reads each leg once.</remarks>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private (Vec Equity, Vec Distance) Assess(int row, int i)
    {
        var equity = CohortBalance[row, i];
        var freeMargin = equity;
        Vec sensitivity = 0;
        Vec total = 0;

        // The compiler would reload fields after each store in the loop.
        var marks = MarkPrices.Gross;
        var netMarks = MarkPrices.Net;
        var netMarketPrices = MarketPrices.Net;
        var sideSizes = _sideSizes;
        var (_, firstLeg, endLeg) = Rows[row];
        for (var index = firstLeg; index < endLeg; index++)
        {
            ref readonly var leg = ref Legs[index];
            var factor = leg.Factor;
            var size = CohortSize[index, i];
            var value = Vec.Abs(size) * marks[factor];
            equity += size * netMarketPrices[factor];
            freeMargin += size * netMarks[factor] - value * leg.MaintenanceRate;
            total += value;
            sensitivity += value * _sensitivities[index];
            sideSizes[leg.Side] += size;
        }

        SafeMove[row, i] = Vec.Select(total > 0, freeMargin / (_maxSensitivity * total), Vec.Where(freeMargin >= 0, 1));
        if (PostsTokens(row))
        {
            // The collateral can fall while no mark price moves.
            SafeMove[row, i] = 0;
            equity += Collateral.Tokens[row, i] * MarketPrices.Collateral;
            freeMargin += Collateral.Tokens[row, i] * MarkPrices.Collateral;
        }

        return (equity, PerpetualLiquidation.DistanceToLiquidation(freeMargin, sensitivity));
    }

    private Vec GetMaintenance(int leg, int i) =>
        Vec.Abs(CohortSize[leg, i]) * MarkPrices.Gross[Legs[leg].Factor] * Legs[leg].MaintenanceRate;

    private Vec GetClosedShare(bool isLong, double initialValue, int i)
    {
        Vec openValue = 0;
        for (var factor = 0; factor < Markets.Length; factor++)
        {
            openValue += Vec.Abs(_sideSizes[OpeningBook.GetSide(factor, isLong)]) * Markets[factor].InitialPrice[i];
        }

        var share = initialValue > 0 ? 1 - openValue / initialValue : 0;
        return Vec.Where(share > NegligibleShare, share);
    }

    /// <summary>Returns what a leg's initial positions have lost. It is positive even if no leg has lost.</summary>
    private Vec GetBlame(int leg, int i)
    {
        var factor = Legs[leg].Factor;
        var move = MarketPrices.Gross[factor] / Markets[factor].InitialPrice[i] - 1;
        return Vec.Max(-Legs[leg].SignedValue * move, NegligibleShare * Legs[leg].Value);
    }
}
