namespace ScenarioGrid.Models.Formulas.Risk;

/// <summary>Liquidation of a perpetual position into a book: trigger, price, bankruptcy, insurance,
/// deleveraging.</summary>
/// <remarks>
/// <para>An account has quote Q (below 0 where it owes) and signed sizes s:</para>
/// <code>
/// liquidation price           (Q - M') / (|s| f - s)         f maintenance fraction, M' maintenance of other positions
/// adjusted bankruptcy rating  r = clip(a (1 - C/M), 0, 1)                   C net collateral, M maintenance of all
/// fillable price              (N - r s m) / size                            N notional, m maintenance of the position
/// bankruptcy value            -dN - C |dM| / M                              dN, dM: changes by closing
/// insurance                   min(fill - bankruptcy, feeMax |fill|) where fill is at least bankruptcy,
///                             else fill - bankruptcy: the fund pays
/// deleveraging                what the fund cannot pay is closed at the bankruptcy price against opposite positions
/// </code>
/// <para>Source: dYdX v4 (x/subaccounts and x/clob liquidations): GetFillablePrice, GetBankruptcyPriceInQuoteQuantums,
/// GetLiquidationInsuranceFundDelta, OffsetSubaccountPerpetualPosition; its documentation of liquidations for the
/// liquidation price. Ranking by price gain times leverage: Hyperliquid.</para>
/// </remarks>
public static class PerpetualLiquidation
{
    /// <summary>Price at which an account falls below its maintenance margin, the prices of its other positions
    /// unchanged.</summary>
    /// <param name="size">Signed size of the position, not 0.</param>
    /// <param name="quote">Quote of the account and value of its other positions, Q.</param>
    /// <param name="maintenance">Maintenance margin of the position as a share of its value, f.</param>
    /// <param name="maintenanceOther">Maintenance requirement of the other positions, M'.</param>
    public static Vec LiquidationPrice(Vec size, Vec quote, Vec maintenance, Vec maintenanceOther) =>
        (quote - maintenanceOther) / (Vec.Abs(size) * maintenance - size);

    /// <summary>Worst price at which a liquidation order may be filled.</summary>
    /// <param name="size">Signed size of the position, not 0.</param>
    /// <param name="notional">Signed value of the position, N.</param>
    /// <param name="maintenance">Maintenance requirement of the position, m.</param>
    /// <param name="collateral">Net collateral of the account, C.</param>
    /// <param name="maintenanceAll">Maintenance requirement of the account, M, positive.</param>
    /// <param name="adjustment">Bankruptcy adjustment a, 1 at dYdX.</param>
    /// <param name="spread">Spread to maintenance ratio s, 0.1 in the code of dYdX, 1.5 at its start.</param>
    public static Vec FillablePrice(
        Vec size, Vec notional, Vec maintenance, Vec collateral, Vec maintenanceAll,
        double adjustment = 1, double spread = 0.1)
    {
        var rating = Vec.Clamp(adjustment * (1 - collateral / maintenanceAll), 0, 1);
        return (notional - rating * spread * maintenance) / size;
    }

    /// <summary>What the insurance fund gains; below 0 it pays.</summary>
    /// <param name="fill">Signed quote that the closing trade brought.</param>
    /// <param name="bankruptcy">Bankruptcy value.</param>
    /// <param name="feeMax">Largest liquidation fee, as a share of the fill.</param>
    public static Vec InsuranceDelta(Vec fill, Vec bankruptcy, double feeMax)
    {
        var surplus = fill - bankruptcy;
        return Vec.Select(surplus >= 0, Vec.Min(surplus, feeMax * Vec.Abs(fill)), surplus);
    }

    /// <summary>Rank for deleveraging, the highest first; 0, the last, for who is not in profit.</summary>
    /// <param name="gain">Mark over entry price; of a short position entry over mark.</param>
    /// <param name="leverage">Value of the position over that of the account, positive.</param>
    public static Vec Rank(Vec gain, Vec leverage) => Vec.Where(gain > 1, gain * leverage);

    /// <summary>Closes an amount against opposite positions, the highest rank first, and of equals the
    /// first.</summary>
    /// <param name="amount">Amount to close, at least 0.</param>
    /// <param name="opposite">Sizes of the opposite positions, at least 0; they shrink by what is closed.</param>
    /// <param name="ranks">Their ranks, finite; used up.</param>
    /// <returns>What found no counterparty.</returns>
    /// <exception cref="ArgumentException">There are not as many ranks as positions.</exception>
    public static Vec Deleverage(Vec amount, Span<Vec> opposite, Span<Vec> ranks)
    {
        if (ranks.Length != opposite.Length)
        {
            throw new ArgumentException($"{ranks.Length} ranks for {opposite.Length} positions", nameof(ranks));
        }

        for (var round = 0; round < opposite.Length && (amount > 0).Any; round++)
        {
            Vec best = ranks[0], next = 0;
            for (var k = 1; k < ranks.Length; k++)
            {
                var isHigher = ranks[k] > best;
                best = Vec.Select(isHigher, ranks[k], best);
                next = Vec.Select(isHigher, k, next);
            }

            for (var k = 0; k < opposite.Length; k++)
            {
                var isNext = Vec.Equal(next, k);
                var closed = Vec.Where(isNext, Vec.Min(amount, opposite[k]));
                opposite[k] -= closed;
                amount -= closed;
                ranks[k] = Vec.Select(isNext, double.NegativeInfinity, ranks[k]);
            }
        }

        return amount;
    }
}
