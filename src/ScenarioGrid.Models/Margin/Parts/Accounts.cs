using ScenarioGrid.Models.Formulas.Risk;
using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>
/// Margin accounts of leveraged traders, grouped into cohorts, and the allocation of bankrupt traders' losses to
/// profitable traders.
/// </summary>
/// <remarks>
/// <para>
/// A cohort has signed size s and quote balance Q. P is the mark price less the cumulative funding paid per long token,
/// and P0 is its entry price:
/// </para>
/// <code>
/// equity   E = Q + s * P
/// profit   clamp(s * (P - P0), 0, E)
/// </code>
/// <para>
/// Auto-deleveraging closes bankrupt positions against profitable ones, in order of rank, at the price where E is 0. A
/// socialised loss takes the same share of every profitable trader's profit, and takers bear any remainder.
/// </para>
/// <para>
/// Takers are the counterparties that take over liquidated positions on the venue. The exchange liquidates, ranks and
/// socialises at the mark price. Losses are valued at the market price.
/// </para>
/// </remarks>
/// <param name="longRows">Number of cohorts of long positions.</param>
/// <param name="shortRows">Number of cohorts of short positions.</param>
public sealed class Accounts(int longRows, int shortRows) : Part
{
    /// <summary>Closed share of a side below which the difference is a rounding error.</summary>
    private const double NegligibleShare = 1e-12;

    /// <summary>Number of cohorts on both sides.</summary>
    public int Rows => longRows + shortRows;

    /// <summary>Reserve and insurance fund, which absorb losses before profitable traders do.</summary>
    [PaidFrom("insuranceFund", "backstopLoss", "adlLoss", "socialisedLoss", "unpaidLoss",
        Port = nameof(Waterfall.InsuranceDraw))]
    public Waterfall Waterfall { get; } = new();

    public Valuation Valuation { get; } = new();

    public ForcedClosures ForcedClosures { get; } = new();

    /// <summary>Mark price at which the exchange values positions.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("oracle.price");

    /// <summary>Signed size of each cohort. Longs come first, and each side is sorted by descending leverage.</summary>
    public Lane<Token> CohortSize { get; } = Lane.State<Token>(0, longRows + shortRows);

    /// <summary>
    /// Quote balance of each cohort, excluding funding: margin minus entry value for longs, and margin plus entry value
    /// for shorts.
    /// </summary>
    [Balance("usd")] public Lane<Usd> CohortBalance { get; } = Lane.State<Usd>(0, longRows + shortRows);

    /// <summary>Mean price at which each cohort's positions were opened.</summary>
    public Lane<UsdPerToken> EntryPrice { get; } = Lane.State<UsdPerToken>(1, longRows + shortRows);

    /// <summary>Size of each cohort's liquidation order in the previous tick.</summary>
    public Lane<Token> Ordered { get; } = Lane.State<Token>(0, longRows + shortRows);

    /// <summary>Size of each cohort's earlier liquidation orders that are unfilled or not yet confirmed.</summary>
    public Lane<Token> OrderedEarlier { get; } = Lane.State<Token>(0, longRows + shortRows);

    /// <summary>Market price at the time of each cohort's latest liquidation order.</summary>
    public Lane<UsdPerToken> OrderMarketPrice { get; } = Lane.State<UsdPerToken>(0, longRows + shortRows);

    /// <summary>
    /// True if the cohort met its maintenance margin at the market price of its latest liquidation order.
    /// </summary>
    public FlagLane OrderIsFalseLiquidation { get; } = FlagLane.State(false, longRows + shortRows);

    /// <summary>Net signed size of the takers, which took over liquidated positions on the venue.</summary>
    public Lane<Token> TakerSize { get; } = Lane.State<Token>();

    /// <summary>
    /// Net signed size of the traders who are missing from a book whose sides differ. They are never liquidated, and
    /// they are deleveraged last.
    /// </summary>
    public Lane<Token> UnlistedSize { get; } = Lane.State<Token>();

    /// <summary>Quote balance of the takers and the unlisted traders, excluding funding.</summary>
    [Balance("usd")] public Lane<Usd> TakerBalance { get; } = Lane.State<Usd>();

    /// <summary>Cumulative funding paid per long token.</summary>
    public Lane<UsdPerToken> Funding { get; } = Lane.State<UsdPerToken>();

    /// <summary>Initial mark price.</summary>
    public Lane<UsdPerToken> InitialPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Bad debt borne by profitable traders through auto-deleveraging (ADL) at the bankruptcy price.</summary>
    [CreditLoss]
    [BorneBy("deleveraged traders", "badDebt", "peakBadDebt", "adlNotional")] [Peak(nameof(PeakAdlLoss))]
    [Loss(CountsAsLoss = false)] [DisplayName("loss by deleveraging")]
    [Bounds(0)] public Lane<Usd> AdlLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Upper estimate of adlLoss had bad debt stayed at its peak. It is set in the last tick.</summary>
    public Lane<Usd> PeakAdlLoss { get; } = Lane.Output<Usd>();

    /// <summary>Bad debt deducted pro rata from the profits of all profitable traders.</summary>
    [BorneBy("profitable traders", "badDebt", "peakBadDebt")] [Peak(nameof(PeakSocialisedLoss))] [CreditLoss]
    [Loss(CountsAsLoss = false)] [Bounds(0)]
    public Lane<Usd> SocialisedLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Upper estimate of socialisedLoss had bad debt stayed at its peak. It is set in the last tick.</summary>
    public Lane<Usd> PeakSocialisedLoss { get; } = Lane.Output<Usd>();

    /// <summary>
    /// Bad debt that remains after all other loss absorbers. It is borne by the counterparties that took over
    /// liquidated positions.
    /// </summary>
    [BorneBy("the counterparties of liquidations", "badDebt", "peakBadDebt")] [Cumulative] [CreditLoss]
    [HasExposure] [Bounds(0)] public Lane<Usd> UnpaidLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Market value of the profitable positions closed by auto-deleveraging.</summary>
    [DisplayName("positions deleveraged")] [CreditLoss]
    [HasExposure] [Bounds(0)] public Lane<Usd> AdlNotional { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Share of long positions closed by liquidation or auto-deleveraging.</summary>
    [DisplayName("share of long positions closed")] [CreditLoss]
    [Bounds(0, 1)] public Lane<Fraction> LongsClosed { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Share of short positions closed by liquidation or auto-deleveraging.</summary>
    [DisplayName("share of short positions closed")] [CreditLoss]
    [Bounds(0, 1)] public Lane<Fraction> ShortsClosed { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Share of traders' equity lost to uninsured bad debt.</summary>
    [CreditLoss]
    [HasExposure] [Bounds(0, 1)] public Lane<Fraction> Haircut { get; } = Lane.Output<Fraction>();

    /// <summary>Smallest relative price move that makes a position liquidatable, or 1 if there is none.</summary>
    [Bounds(0, 1)] public Lane<Fraction> NearestLiquidation { get; } = Lane.Output<Fraction>(1, Aggregation.Min);

    /// <summary>Returns the first row of the long or the short cohorts.</summary>
    public int FirstRow(bool isLong) => isLong ? 0 : longRows;

    /// <summary>Returns the number of long or short cohorts.</summary>
    public int RowCount(bool isLong) => isLong ? longRows : shortRows;

    /// <summary>Returns true for a row of long positions.</summary>
    public bool IsLong(int row) => row < longRows;

    /// <summary>Sets the initial positions of a cohort.</summary>
    /// <param name="row">The cohort.</param>
    /// <param name="value">Unsigned value of the positions at the mark price.</param>
    /// <param name="margin">Equity at the mark price.</param>
    /// <param name="i">Index of the vector of paths.</param>
    /// <param name="entryRatio">Entry price divided by the mark price.</param>
    public void Open(int row, double value, double margin, int i, double entryRatio = 1)
    {
        var signedValue = IsLong(row) ? value : -value;
        EntryPrice[row, i] = OraclePrice[i] * entryRatio;
        InitialPrice[i] = OraclePrice[i];
        CohortSize[row, i] = signedValue / OraclePrice[i];
        CohortBalance[row, i] = margin - signedValue;
    }

    /// <summary>
    /// Publishes the share of positions closed, the distance to the nearest liquidation and the haircut.
    /// </summary>
    public void PublishMeasures(double maintenance, double longInterest, double shortInterest, int i)
    {
        var price = OraclePrice[i];
        var inversePrice = 1 / price;
        Vec minDistance = 1;
        Vec totalEquity = 0;
        Vec openLoss = 0;
        var marketPrice = MarketPrice(i);
        for (var side = 0; side < 2; side++)
        {
            var isLong = side == 0;
            var openSize = Vec.Zero;
            for (var row = FirstRow(isLong); row < FirstRow(isLong) + RowCount(isLong); row++)
            {
                var size = CohortSize[row, i];
                var held = Vec.Abs(size);
                var quote = CohortBalance[row, i] - size * Funding[i];
                var liquidationPrice = PerpetualLiquidation.LiquidationPrice(size, quote, maintenance, 0);
                var isSafe = quote + size * price >= held * price * maintenance;
                var distance = Vec.Where(isSafe, Vec.Abs(liquidationPrice * inversePrice - 1));
                minDistance = Vec.Select(held > 0, Vec.Min(distance, minDistance), minDistance);
                openSize += held;
                var equity = quote + size * marketPrice;
                totalEquity += Vec.Max(equity, 0);
                openLoss += Vec.Max(-equity, 0);
            }

            var openInterest = isLong ? longInterest : shortInterest;
            var closedShare = openInterest > 0 ? 1 - openSize / (openInterest / InitialPrice[i]) : 0;
            var measure = isLong ? LongsClosed : ShortsClosed;
            measure[i] = Vec.Where(closedShare > NegligibleShare, closedShare);
        }

        NearestLiquidation[i] = minDistance;
        Waterfall.RecordPeak(openLoss, i);
        var uninsuredLoss = Vec.Max(Waterfall.BadDebt[i] - Waterfall.InsuranceDraw[i], 0);
        Haircut[i] = Vec.Where(uninsuredLoss > 0, uninsuredLoss / (uninsuredLoss + totalEquity));
    }

    /// <summary>Publishes what each party would have lost if no recovery had erased any bad debt.</summary>
    public void PublishPeaks(Vec insuranceFund, int i)
    {
        Waterfall.RecordPeak(openLoss: 0, i);
        var tradersLoss = Waterfall.PublishPeakDraw(insuranceFund + Waterfall.Fund[i], i);
        PeakAdlLoss[i] = AdlLoss[i] + tradersLoss;
        PeakSocialisedLoss[i] = SocialisedLoss[i] + tradersLoss;
    }

    /// <summary>Returns the margin plus unrealised profit of a cohort at a price net of funding.</summary>
    public Vec Equity(int row, Vec price, int i) => CohortBalance[row, i] + CohortSize[row, i] * price;

    /// <summary>Returns the mark price net of funding.</summary>
    public Vec NetPrice(int i) => OraclePrice[i] - Funding[i];

    /// <summary>Returns the market price of the token.</summary>
    public Vec MarketPrice(int i) => Valuation.MarketPrice(OraclePrice[i], i);

    /// <summary>Returns the margin and profit of a cohort at the market price.</summary>
    public Vec MarketEquity(int row, int i) => Equity(row, MarketPrice(i) - Funding[i], i);

    /// <summary>Returns the paths on which any cohort is below a maintenance margin at the mark price.</summary>
    public Mask HasLiquidatable(double maintenance, int i)
    {
        var price = OraclePrice[i];
        var netPrice = NetPrice(i);
        var found = default(Mask);
        for (var row = 0; row < Rows; row++)
        {
            found |= Equity(row, netPrice, i) < Vec.Abs(CohortSize[row, i]) * price * maintenance;
        }

        return found;
    }

    /// <summary>Returns the size of one side that is below a maintenance margin and has no order yet.</summary>
    public Vec GetLiquidatable(bool isLong, double maintenance, int i)
    {
        var tokens = Vec.Zero;
        for (var row = FirstRow(isLong); row < FirstRow(isLong) + RowCount(isLong); row++)
        {
            var size = Vec.Abs(CohortSize[row, i]);
            var isLiquidatable = Equity(row, NetPrice(i), i) < size * OraclePrice[i] * maintenance;
            tokens += Vec.Where(isLiquidatable, Vec.Max(size - Ordered[row, i] - OrderedEarlier[row, i], 0));
        }

        return tokens;
    }

    /// <summary>
    /// Records the market price and the health of a cohort on the paths where a liquidation order is placed. The loss
    /// from the closure is measured against these values when the order is filled.
    /// </summary>
    public void RecordOrder(int row, Mask isOrdered, double maintenance, int i)
    {
        var marketPrice = MarketPrice(i);
        var isHealthy = IsHealthyAtMarket(row, maintenance, i);
        OrderMarketPrice[row, i] = Vec.Select(isOrdered, marketPrice, OrderMarketPrice[row, i]);
        OrderIsFalseLiquidation[row, i] = Mask.Select(isOrdered, isHealthy, OrderIsFalseLiquidation[row, i]);
    }

    /// <summary>Returns the paths on which a cohort meets a maintenance margin at the market price.</summary>
    public Mask IsHealthyAtMarket(int row, double maintenance, int i) =>
        MarketEquity(row, i) >= Vec.Abs(CohortSize[row, i]) * MarketPrice(i) * maintenance;

    /// <summary>Returns the price per token that a forced seller can expect on a venue.</summary>
    public Vec SaleValue(Orders<Token> venue, int i) => Valuation.SaleValue(venue, OraclePrice[i], i);

    /// <summary>
    /// Transfers part of a cohort's positions to the takers on the venue. <paramref name="closed"/> is the signed size
    /// transferred, <paramref name="quote"/> the amount that the takers pay for it (negative for shorts), and
    /// <paramref name="fee"/> the amount deducted from the cohort's proceeds.
    /// </summary>
    public void TransferToTakers(int row, Vec closed, Vec quote, Vec fee, int i)
    {
        var marketPrice = OrderMarketPrice[row, i];
        var equityLost = closed * (marketPrice - Funding[i]) - (quote - fee);
        ForcedClosures.Record(Vec.Abs(closed) * marketPrice, equityLost, OrderIsFalseLiquidation[row, i], i);
        CohortSize[row, i] -= closed;

        // Adding the change, instead of recomputing the balance, leaves paths that close nothing bit-for-bit unchanged.
        CohortBalance[row, i] += quote - fee;
        TakerSize[i] += closed;
        TakerBalance[i] -= quote;
    }

    /// <summary>
    /// Allocates a loss to the reserve, the insurance fund, profitable traders and takers, in that order.
    /// </summary>
    public void AllocateLoss(Vec loss, ref Vec reserve, int i) => AllocateLoss(loss, NetPrice(i), ref reserve, i);

    /// <summary>Allocates a loss, valuing traders' profits at the given price net of funding.</summary>
    public void AllocateLoss(Vec loss, Vec price, ref Vec reserve, int i)
    {
        if ((loss > 0).None)
        {
            return;
        }

        Waterfall.BadDebt[i] += loss;
        Waterfall.AllocateLoss(ref loss, ref reserve, 1, i);
        if ((loss > 0).None)
        {
            return;
        }

        var profits = Vec.Zero;
        for (var row = 0; row < Rows; row++)
        {
            profits += Profit(row, price, i);
        }

        // All profitable traders lose the same share of their unrealised profits.
        var paid = Waterfall.Pay(ref loss, profits);
        var haircut = Vec.Where(profits > 0, paid / profits);
        for (var row = 0; row < Rows; row++)
        {
            CohortBalance[row, i] -= haircut * Profit(row, price, i);
        }

        SocialisedLoss[i] += paid;
        UnpaidLoss[i] += loss;
        TakerBalance[i] -= loss;
    }

    /// <summary>Realises the negative equity of open positions as a loss, at a price net of funding.</summary>
    public void MarkToMarket(Vec price, ref Vec reserve, int i)
    {
        var loss = Vec.Zero;
        for (var row = 0; row < Rows; row++)
        {
            var deficit = Vec.Max(-Equity(row, price, i), 0);
            CohortBalance[row, i] += deficit;
            loss += deficit;
        }

        AllocateLoss(loss, price, ref reserve, i);
    }

    /// <summary>Returns the unrealised profit of a cohort, capped at its equity.</summary>
    private Vec Profit(int row, Vec price, int i) =>
        Vec.Max(Vec.Min(CohortSize[row, i] * (price - EntryPrice[row, i]), Equity(row, price, i)), 0);

    /// <summary>
    /// Closes bankrupt positions against profitable positions on the other side, at the mean bankruptcy price.
    /// <paramref name="isLong"/> names the bankrupt side, and <paramref name="bankruptSizes"/> holds
    /// the unsigned number of tokens to close in each of its cohorts.
    /// </summary>
    public void Deleverage(bool isLong, ReadOnlySpan<Vec> bankruptSizes, int i)
    {
        var firstRow = FirstRow(isLong);
        Vec amount = 0;
        Vec quote = 0;
        Vec loss = 0;
        foreach (var tokens in bankruptSizes)
        {
            amount += tokens;
        }

        if ((amount > 0).None)
        {
            return;
        }

        for (var k = 0; k < bankruptSizes.Length; k++)
        {
            var share = ShareOf(firstRow + k, bankruptSizes[k], i);
            quote -= share * CohortBalance[firstRow + k, i];
            loss += share * Vec.Max(-MarketEquity(firstRow + k, i), 0);
        }

        var marketPrice = MarketPrice(i);
        var signedAmount = isLong ? amount : -amount;
        var bankruptcyPrice = Vec.Where(amount > 0, quote / signedAmount);
        var matchedShare = CloseProfitablePositions(!isLong, amount, bankruptcyPrice, i);
        for (var k = 0; k < bankruptSizes.Length; k++)
        {
            var share = ShareOf(firstRow + k, bankruptSizes[k], i) * matchedShare;
            var isFalseLiquidation = OrderIsFalseLiquidation[firstRow + k, i];
            var closedValue = bankruptSizes[k] * matchedShare * marketPrice;
            ForcedClosures.Record(closedValue, share * MarketEquity(firstRow + k, i), isFalseLiquidation, i);
            CohortBalance[firstRow + k, i] -= share * CohortBalance[firstRow + k, i];
            CohortSize[firstRow + k, i] -= share * CohortSize[firstRow + k, i];
        }

        RecordDeleveraging(amount * matchedShare * marketPrice, loss * matchedShare, i);
    }

    /// <summary>Adds the market value of deleveraged positions and their negative equity to the measures.</summary>
    public void RecordDeleveraging(Vec value, Vec loss, int i)
    {
        AdlNotional[i] += value;
        AdlLoss[i] += loss;
        Waterfall.BadDebt[i] += loss;
    }

    /// <summary>Returns a number of tokens as a share of a cohort's size, or 0 if the cohort is closed.</summary>
    public Vec ShareOf(int row, Vec tokens, int i)
    {
        var held = Vec.Abs(CohortSize[row, i]);
        return Vec.Where((tokens > 0) & (held > 0), tokens / held);
    }

    /// <summary>
    /// Closes positions of one side at a price net of funding, in descending order of their auto-deleveraging rank.
    /// </summary>
    /// <returns>The share of the amount that was matched.</returns>
    public Vec CloseProfitablePositions(bool isLong, Vec amount, Vec price, int i)
    {
        var firstRow = FirstRow(isLong);
        var cohorts = RowCount(isLong);
        Span<Vec> closable = stackalloc Vec[cohorts];
        Span<Vec> remaining = stackalloc Vec[cohorts];
        Span<Vec> ranks = stackalloc Vec[cohorts];
        var mark = OraclePrice[i];
        var netPrice = NetPrice(i);
        for (var k = 0; k < cohorts; k++)
        {
            var held = Vec.Abs(CohortSize[firstRow + k, i]);
            var equityAfter = Equity(firstRow + k, price, i);
            closable[k] = Vec.Where((amount > 0) & (equityAfter > 0),
                Vec.Max(held - Ordered[firstRow + k, i] - OrderedEarlier[firstRow + k, i], 0));
            var leverage = held * mark / Vec.Max(Equity(firstRow + k, netPrice, i), equityAfter);
            var gain = isLong ? mark / EntryPrice[firstRow + k, i] : EntryPrice[firstRow + k, i] / mark;
            ranks[k] = Vec.Where(closable[k] > 0, PerpetualLiquidation.Rank(gain, leverage));
        }

        closable.CopyTo(remaining);
        var unmatched = PerpetualLiquidation.Deleverage(amount, remaining, ranks);
        for (var k = 0; k < cohorts; k++)
        {
            var closed = isLong ? closable[k] - remaining[k] : remaining[k] - closable[k];
            CohortBalance[firstRow + k, i] += closed * price;
            CohortSize[firstRow + k, i] -= closed;
        }

        var sign = isLong ? 1 : -1;
        var unlisted = Waterfall.Pay(ref unmatched, Vec.Max(sign * UnlistedSize[i], 0));
        UnlistedSize[i] -= sign * unlisted;
        TakerBalance[i] += sign * unlisted * price;
        return Vec.Where(amount > 0, 1 - unmatched / amount);
    }
}
