using ScenarioGrid.Models.Formulas.Risk;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>The allocation of bankrupt traders' losses to an exchange's funds and its profitable traders.</summary>
/// <remarks>
/// <para>A row has the equity E. Its leg l has the signed size s_l and the entry price P0, and P is the mark price:
/// </para>
/// <code>
/// profit  clamp(sum of s_l * (P - P0), 0, E)
/// rank    P / P0 for a long leg and P0 / P for a short one, times |s_l| * P / E
/// </code>
/// <para>
/// Auto-deleveraging closes bankrupt legs against the profitable ones of the same factor, in order of rank, at the
/// price where their equity is 0. A socialised loss takes the same share of every row's profit, and takers bear any
/// remainder. An <c>insurance-fund</c> that covers the exchange reimburses these three losses afterwards, so it does
/// not prevent deleveraging.
/// </para>
/// </remarks>
/// <param name="accounts">Accounts of the exchange.</param>
public sealed class LossAllocation(Accounts accounts) : Part
{
    /// <summary>Bad debt and the draw on the insurance fund. The waterfall's own fund is the backstop vault.</summary>
    [PaidFrom("insuranceFund", "backstopLoss", "adlLoss", "socialisedLoss", "unpaidLoss",
        Port = nameof(Waterfall.InsuranceDraw))]
    public Waterfall Waterfall { get; } = new();

    /// <summary>The claim on an insurer for the bad debt that traders and takers bear.</summary>
    public InsuranceCover InsuranceCover { get; } = new();

    /// <summary>Balance of the insurance fund.</summary>
    [PaidFrom("insuranceFund", "backstopLoss", "adlLoss", "socialisedLoss", "unpaidLoss")]
    [Reserve] [Balance("usd")] [Bounds(0)] [CreditLoss]
    public Lane<Usd> InsuranceFund { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    /// <summary>Bad debt borne by profitable traders through auto-deleveraging (ADL) at the bankruptcy price.</summary>
    [CreditLoss]
    [BorneBy("deleveraged traders", "badDebt", "peakBadDebt", "adlNotional", "linked.unpaid")]
    [Peak(nameof(PeakAdlLoss))]
    [Loss(CountsAsLoss = false)] [DisplayName("loss by deleveraging")]
    [Bounds(0)] public Lane<Usd> AdlLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Upper estimate of adlLoss had bad debt stayed at its peak. It is set in the last tick.</summary>
    public Lane<Usd> PeakAdlLoss { get; } = Lane.Output<Usd>();

    /// <summary>Bad debt deducted pro rata from all profitable traders, apart from their adlLoss.</summary>
    [BorneBy("profitable traders", "badDebt", "peakBadDebt", "linked.unpaid")]
    [Peak(nameof(PeakSocialisedLoss))] [CreditLoss]
    [Loss(CountsAsLoss = false)] [Bounds(0)]
    public Lane<Usd> SocialisedLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Upper estimate of socialisedLoss had bad debt stayed at its peak. It is set in the last tick.</summary>
    public Lane<Usd> PeakSocialisedLoss { get; } = Lane.Output<Usd>();

    /// <summary>
    /// Bad debt that remains after all other loss absorbers. It is borne by the counterparties that took over
    /// liquidated positions.
    /// </summary>
    [BorneBy("the counterparties of liquidations", "badDebt", "peakBadDebt", "linked.unpaid")]
    [Cumulative] [CreditLoss]
    [HasExposure] [Bounds(0)] public Lane<Usd> UnpaidLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Market value of the profitable positions closed by auto-deleveraging.</summary>
    [DisplayName("positions deleveraged")] [CreditLoss]
    [HasExposure] [Bounds(0)] public Lane<Usd> AdlNotional { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Share of traders' equity lost to uninsured bad debt.</summary>
    [CreditLoss]
    [HasExposure] [Bounds(0, 1)] public Lane<Fraction> Haircut { get; } = Lane.Output<Fraction>();

    /// <summary>Allocates a loss to the insurance fund, the vault, profitable traders and takers, in that order.
    /// </summary>
    /// <param name="loss">The loss in dollars, at least 0.</param>
    /// <param name="prices">The prices at which traders' profits are valued.</param>
    /// <param name="i">Index of the vector of paths.</param>
    internal void Allocate(Vec loss, FactorPrices prices, int i)
    {
        if ((loss > 0).None)
        {
            return;
        }

        Waterfall.BadDebt[i] += loss;
        var drawn = Waterfall.Pay(ref loss, InsuranceFund[i]);
        InsuranceFund[i] -= drawn;
        Waterfall.InsuranceDraw[i] += drawn;
        Waterfall.Fund[i] -= Waterfall.Pay(ref loss, Waterfall.Fund[i]);
        if ((loss > 0).None)
        {
            return;
        }

        var profits = Vec.Zero;
        for (var row = 0; row < accounts.Rows.Length; row++)
        {
            profits += GetProfit(row, prices, i);
        }

        var paid = Waterfall.Pay(ref loss, profits);
        var haircut = Vec.Where(profits > 0, paid / profits);
        for (var row = 0; row < accounts.Rows.Length; row++)
        {
            accounts.CohortBalance[row, i] -= haircut * GetProfit(row, prices, i);
            accounts.SafeMove[row, i] = Vec.Select(haircut > 0, 0, accounts.SafeMove[row, i]);
        }

        SocialisedLoss[i] += paid;
        UnpaidLoss[i] += loss;
        accounts.TakerBalance[i] -= loss;
    }

    /// <summary>Realises the negative equity of open positions as a loss.</summary>
    internal void MarkToMarket(FactorPrices prices, int i)
    {
        var loss = Vec.Zero;
        for (var row = 0; row < accounts.Rows.Length; row++)
        {
            var deficit = Vec.Max(-accounts.Evaluate(row, prices, i).Equity, 0);
            accounts.CohortBalance[row, i] += deficit;
            accounts.Attribute(row, deficit, isRealised: true, i);
            loss += deficit;
        }

        Allocate(loss, prices, i);
    }

    /// <summary>Closes bankrupt legs against the other side of their factor, at their mean bankruptcy price.</summary>
    /// <param name="factor">The factor.</param>
    /// <param name="isLong">The bankrupt side.</param>
    /// <param name="legs">Legs of that side, in the order of <see cref="Accounts.GetLegs"/>.</param>
    /// <param name="sizes">The unsigned tokens to close in each of them.</param>
    /// <param name="i">Index of the vector of paths.</param>
    internal void Deleverage(int factor, bool isLong, ReadOnlySpan<int> legs, ReadOnlySpan<Vec> sizes, int i)
    {
        Vec amount = 0;
        Vec quote = 0;
        for (var k = 0; k < legs.Length; k++)
        {
            if ((sizes[k] > 0).Any)
            {
                amount += sizes[k];
                quote -= accounts.ShareOf(legs[k], sizes[k], i) * accounts.GetBalance(legs[k], i);
            }
        }

        if ((amount > 0).None)
        {
            return;
        }

        var marketPrice = accounts.MarketPrices.Gross[factor];
        var bankruptcyPrice = Vec.Where(amount > 0, quote / (isLong ? amount : -amount));
        var matchedShare = CloseProfitablePositions(factor, !isLong, amount, bankruptcyPrice, i);
        for (var k = 0; k < legs.Length; k++)
        {
            if ((sizes[k] > 0).None)
            {
                continue;
            }

            var share = accounts.ShareOf(legs[k], sizes[k], i) * matchedShare;
            var equity = share * accounts.GetLegEquity(legs[k], accounts.MarketPrices, i);
            var closedValue = sizes[k] * matchedShare * marketPrice;
            accounts.ForcedClosures.Record(closedValue, equity, accounts.OrderIsFalseLiquidation[legs[k], i], i);
            accounts.Remove(legs[k], share, i);
            accounts.Attribute(accounts.Legs[legs[k]].Row, Vec.Max(-equity, 0), isRealised: true, i);
            RecordDeleveraging(closedValue, Vec.Max(-equity, 0), i);
        }
    }

    /// <summary>
    /// Closes bankrupt legs against the other side at the mark price, and pays their deficit from the funds. The
    /// arguments are those of <see cref="Deleverage"/>.
    /// </summary>
    internal void CloseAtMark(int factor, bool isLong, ReadOnlySpan<int> legs, ReadOnlySpan<Vec> sizes, int i)
    {
        Vec amount = 0;
        foreach (var size in sizes[..legs.Length])
        {
            amount += size;
        }

        if ((amount > 0).None)
        {
            return;
        }

        var matchedShare = CloseProfitablePositions(factor, !isLong, amount, accounts.MarkPrices.Net[factor], i);
        Vec totalDeficit = 0;
        for (var k = 0; k < legs.Length; k++)
        {
            if ((sizes[k] > 0).None)
            {
                continue;
            }

            var row = accounts.Legs[legs[k]].Row;
            var share = accounts.ShareOf(legs[k], sizes[k], i) * matchedShare;
            var markEquity = share * accounts.GetLegEquity(legs[k], accounts.MarkPrices, i);
            var marketEquity = share * accounts.GetLegEquity(legs[k], accounts.MarketPrices, i);
            var closedValue = sizes[k] * matchedShare * accounts.MarketPrices.Gross[factor];
            accounts.ForcedClosures.Record(closedValue, marketEquity, accounts.OrderIsFalseLiquidation[legs[k], i], i);
            accounts.Remove(legs[k], share, i);
            accounts.CohortBalance[row, i] += Vec.Max(markEquity, 0);

            // The other side still loses if the mark price is worse for it than the market price.
            var deficit = Vec.Max(-markEquity, 0);
            var mispricing = Vec.Max(markEquity - marketEquity, 0);
            accounts.Attribute(row, deficit + mispricing, isRealised: true, i);
            RecordDeleveraging(closedValue, mispricing, i);
            totalDeficit += deficit;
        }

        Allocate(totalDeficit, accounts.MarkPrices, i);
    }

    /// <summary>Adds the market value of deleveraged positions and their negative equity to the measures.</summary>
    internal void RecordDeleveraging(Vec value, Vec loss, int i)
    {
        AdlNotional[i] += value;
        AdlLoss[i] += loss;
        Waterfall.BadDebt[i] += loss;
    }

    /// <summary>Closes legs of one side at a price net of funding, in descending order of rank.</summary>
    /// <returns>The share of the amount that was matched.</returns>
    internal Vec CloseProfitablePositions(int factor, bool isLong, Vec amount, Vec price, int i)
    {
        var legs = accounts.GetLegs(factor, isLong);
        Span<Vec> closable = stackalloc Vec[legs.Length];
        Span<Vec> remaining = stackalloc Vec[legs.Length];
        Span<Vec> ranks = stackalloc Vec[legs.Length];
        var mark = accounts.MarkPrices.Gross[factor];
        for (var k = 0; k < legs.Length; k++)
        {
            var size = accounts.CohortSize[legs[k], i];
            var equity = accounts.Evaluate(accounts.Legs[legs[k]].Row, accounts.MarkPrices, i).Equity;
            var equityAfter = equity + size * (price - accounts.MarkPrices.Net[factor]);
            closable[k] = Vec.Where((amount > 0) & (equityAfter > 0), accounts.GetUnordered(legs[k], i));
            var leverage = Vec.Abs(size) * mark / Vec.Max(equity, equityAfter);
            var entryPrice = accounts.GetEntryPrice(legs[k], i);
            var gain = isLong ? mark / entryPrice : entryPrice / mark;
            ranks[k] = Vec.Where(closable[k] > 0, PerpetualLiquidation.Rank(gain, leverage));
        }

        closable.CopyTo(remaining);
        var unmatched = PerpetualLiquidation.Deleverage(amount, remaining, ranks);
        var sign = isLong ? 1 : -1;
        for (var k = 0; k < legs.Length; k++)
        {
            var closed = sign * (closable[k] - remaining[k]);
            accounts.CohortBalance[accounts.Legs[legs[k]].Row, i] += closed * price;
            accounts.CohortSize[legs[k], i] -= closed;
            accounts.SafeMove[accounts.Legs[legs[k]].Row, i] = 0;
        }

        var market = accounts.Markets[factor];
        var unlisted = Waterfall.Pay(ref unmatched, Vec.Max(sign * market.UnlistedSize[i], 0));
        market.UnlistedSize[i] -= sign * unlisted;
        accounts.TakerBalance[i] += sign * unlisted * price;
        return Vec.Where(amount > 0, 1 - unmatched / amount);
    }

    /// <summary>Publishes the peak of the bad debt and the haircut, given the equity of the open positions.</summary>
    internal void PublishMeasures(Vec positiveEquity, Vec openLoss, int i)
    {
        Waterfall.RecordPeak(openLoss, i);
        var uninsuredLoss = GetTradersLoss(i);
        Haircut[i] = Vec.Where(uninsuredLoss > 0, uninsuredLoss / (uninsuredLoss + positiveEquity));
    }

    /// <summary>Returns the bad debt that the insurance fund and the vault have not paid.</summary>
    internal Vec GetTradersLoss(int i) => AdlLoss[i] + SocialisedLoss[i] + UnpaidLoss[i];

    /// <summary>Publishes what each party would have lost if no recovery had erased any bad debt.</summary>
    internal void PublishPeaks(int i)
    {
        Waterfall.RecordPeak(openLoss: 0, i);
        var tradersLoss = Vec.Max(Waterfall.PublishPeakDraw(InsuranceFund[i], i) - Waterfall.Fund[i], 0);
        InsuranceCover.ErasedShortfall[i] = tradersLoss;
        PeakAdlLoss[i] = AdlLoss[i] + tradersLoss;
        PeakSocialisedLoss[i] = SocialisedLoss[i] + tradersLoss;
    }

    /// <summary>Returns the unrealised profit of a row, capped at its equity.</summary>
    private Vec GetProfit(int row, FactorPrices prices, int i)
    {
        Vec profit = 0;
        for (var leg = accounts.Rows[row].FirstLeg; leg < accounts.Rows[row].EndLeg; leg++)
        {
            var gain = prices.Net[accounts.Legs[leg].Factor] - accounts.GetEntryPrice(leg, i);
            profit += accounts.CohortSize[leg, i] * gain;
        }

        return Vec.Max(Vec.Min(profit, accounts.Evaluate(row, prices, i).Equity), 0);
    }
}
