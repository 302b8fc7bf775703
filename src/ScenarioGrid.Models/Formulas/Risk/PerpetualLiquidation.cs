namespace ScenarioGrid.Models.Formulas.Risk;

/// <summary>
/// Formulas for liquidating a perpetual position into an order book: fillable price, bankruptcy value,
/// insurance fund and auto-deleveraging.
/// </summary>
/// <remarks>
/// <para>
/// The symbols are defined on the parameters of the methods. Sizes and values are negative for short positions. The
/// bankruptcy value is the proceeds at which closing a position uses up exactly its share of the account's collateral.
/// Closing changes N by dN and M by dM.
/// </para>
/// <code>
/// distance          = (C - M) / sum of (|N| - sign(N) * m)
/// rating            = clamp(a * (1 - C / M), 0, 1)
/// fillable price    = (N - rating * s * m) / size
/// bankruptcy value  = -dN - C * |dM| / M
/// insurance change  = min(fill - bankruptcy value, maxFee * |fill|)
/// </code>
/// <para>
/// The insurance fund pays a negative change. If it cannot, opposite positions are closed at the bankruptcy price,
/// which is called auto-deleveraging.
/// </para>
/// <para>Source: dYdX v4 (x/subaccounts and x/clob liquidations): GetFillablePrice, GetBankruptcyPriceInQuoteQuantums,
/// GetLiquidationInsuranceFundDelta, OffsetSubaccountPerpetualPosition.
/// Ranking by price gain times leverage: Hyperliquid.</para>
/// </remarks>
internal static class PerpetualLiquidation
{
    /// <summary>Returns the relative price move against all its positions that makes an account liquidatable.</summary>
    /// <param name="freeMargin">Net collateral less the maintenance requirement of the account, C - M.</param>
    /// <param name="sensitivity">
    /// Sum over the moving positions of |N| - m for a long one and |N| + m for a short one. With 0, the result is 1.
    /// </param>
    public static Vec DistanceToLiquidation(Vec freeMargin, Vec sensitivity) =>
        Vec.Select(sensitivity > 0, Vec.Max(freeMargin / sensitivity, 0), 1);

    /// <summary>Returns the worst price at which a liquidation order may be filled.</summary>
    /// <param name="size">Signed size of the position, not 0.</param>
    /// <param name="notional">Signed value of the position, N.</param>
    /// <param name="maintenance">Maintenance requirement of the position, m.</param>
    /// <param name="collateral">Net collateral of the account, C.</param>
    /// <param name="maintenanceAll">Maintenance requirement of the account, M, positive.</param>
    /// <param name="adjustment">Bankruptcy adjustment a, 1 at dYdX.</param>
    /// <param name="spread">
    /// Spread to maintenance margin ratio s. It is 0.1 in dYdX's code and was 1.5 at launch.
    /// </param>
    public static Vec FillablePrice(
        Vec size, Vec notional, Vec maintenance, Vec collateral, Vec maintenanceAll,
        double adjustment = 1, double spread = 0.1)
    {
        var rating = Vec.Clamp(adjustment * (1 - collateral / maintenanceAll), 0, 1);
        return (notional - rating * spread * maintenance) / size;
    }

    /// <summary>
    /// Returns the tokens that a venue has filled, and updates the pending orders. A venue cancels the unfilled part,
    /// whereas a router keeps retrying it.
    /// </summary>
    /// <param name="ordered">Order of the previous tick. It is set to 0.</param>
    /// <param name="earlier">Earlier orders that are unfilled or not yet confirmed.</param>
    /// <param name="fill">Share of the due orders that was filled.</param>
    /// <param name="latency">Ticks until a result is known: 1 at a venue and 2 at a router.</param>
    public static Vec SettleOrders(ref Vec ordered, ref Vec earlier, Vec fill, Vec latency)
    {
        var isRouter = latency >= 1.5;
        var notYetDue = Vec.Where(isRouter, ordered);
        var due = earlier + (ordered - notYetDue);
        var tokens = due * fill;
        earlier = notYetDue + Vec.Where(isRouter, due - tokens);
        ordered = 0;
        return tokens;
    }

    /// <summary>Returns the change in the insurance fund, which is negative if the fund pays.</summary>
    /// <param name="fill">Signed quote proceeds of the closing trade.</param>
    /// <param name="bankruptcy">Bankruptcy value.</param>
    /// <param name="maxFee">Largest liquidation fee, as a share of the fill.</param>
    public static Vec InsuranceDelta(Vec fill, Vec bankruptcy, double maxFee)
    {
        var surplus = fill - bankruptcy;
        return Vec.Select(surplus >= 0, Vec.Min(surplus, maxFee * Vec.Abs(fill)), surplus);
    }

    /// <summary>
    /// Returns the auto-deleveraging rank. Higher ranks are closed first, and a position without a profit has the
    /// lowest rank, 0.
    /// </summary>
    /// <param name="gain">Mark price divided by entry price, or the inverse for a short position.</param>
    /// <param name="leverage">Value of the position divided by the value of the account; positive.</param>
    public static Vec Rank(Vec gain, Vec leverage) => Vec.Where(gain > 1, gain * leverage);

    /// <summary>
    /// Closes an amount against opposite positions in descending order of rank. Ties go to the lowest index.
    /// </summary>
    /// <param name="amount">Amount to close, at least 0.</param>
    /// <param name="opposite">
    /// Sizes of the opposite positions, at least 0. They are reduced by the amounts closed.
    /// </param>
    /// <param name="ranks">Finite rank of each position. The method overwrites these values.</param>
    /// <returns>The amount for which there was no counterparty.</returns>
    /// <exception cref="ArgumentException">The numbers of ranks and positions differ.</exception>
    public static Vec Deleverage(Vec amount, Span<Vec> opposite, Span<Vec> ranks)
    {
        if (ranks.Length != opposite.Length)
        {
            throw new ArgumentException(
                $"expected one rank per position, but got {ranks.Length} ranks for {opposite.Length} positions",
                nameof(ranks));
        }

        for (var round = 0; round < opposite.Length && (amount > 0).Any; round++)
        {
            var best = ranks[0];
            Vec next = 0;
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
