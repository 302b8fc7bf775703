namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>The <see cref="FreeCredit"/> of an exchange: gains at a wrong mark price that accounts could withdraw.
/// </summary>
/// <remarks>
/// <code>
/// false gain of a row = max(equity at the mark - initial margin - max(equity at the market, 0), 0)
/// </code>
/// <para>The market price of each leg is its best of the last five minutes. The exchange's cash bounds the sum.</para>
/// </remarks>
/// <param name="accounts">The accounts.</param>
/// <param name="credit">The record of free credit.</param>
/// <param name="cash">The dollars that the exchange holds.</param>
internal sealed class FalseGains(Accounts accounts, FreeCredit credit, double cash)
{
    private readonly double _minInitialRate = accounts.Legs.Select(leg => leg.InitialRate).DefaultIfEmpty().Min();
    private readonly Vec[] _lows = new Vec[accounts.Markets.Length];
    private readonly Vec[] _highs = new Vec[accounts.Markets.Length];

    public void Start(int i)
    {
        for (var factor = 0; factor < _lows.Length; factor++)
        {
            credit.Start(factor, accounts.Markets[factor].GetMarketPrice(i), i);
        }
    }

    /// <summary>Counts the false gains of a tick, and returns a loss in dollars including them.</summary>
    public Vec Count(in Tick tick, Mask isOpen, Vec loss, int i)
    {
        var widest = Vec.Zero;
        var offer = new CreditOffer(Loss: 0, Oracle: 0, Ratio: 1, Asset: -1);
        for (var factor = 0; factor < _lows.Length; factor++)
        {
            credit.Observe(tick, factor, accounts.MarketPrices.Gross[factor], i);
            var ratio = accounts.MarkPrices.Gross[factor] / accounts.MarketPrices.Gross[factor];
            var gap = Vec.Abs(1 - 1 / ratio);
            offer = offer with
            {
                Oracle = Vec.Select(gap > widest, factor, offer.Oracle),
                Ratio = Vec.Select(gap > widest, ratio, offer.Ratio),
            };
            widest = Vec.Max(widest, gap);
        }

        var hasGap = isOpen & (widest > _minInitialRate);
        var isCounted = hasGap & !credit.FindStaged(tick, hasGap, i);
        offer = offer with { Loss = isCounted.Any ? Vec.Where(isCounted, Vec.Min(Sum(i), cash)) : 0 };
        return credit.Count(offer, offer, loss, i);
    }

    private Vec Sum(int i)
    {
        for (var factor = 0; factor < _lows.Length; factor++)
        {
            (_lows[factor], _highs[factor]) = credit.GetRange(factor, i);
        }

        var total = Vec.Zero;
        for (var row = 0; row < accounts.Rows.Length; row++)
        {
            var withdrawable = accounts.Evaluate(row, accounts.MarkPrices, i).Equity;
            var trueEquity = withdrawable;
            for (var index = accounts.Rows[row].FirstLeg; index < accounts.Rows[row].EndLeg; index++)
            {
                var leg = accounts.Legs[index];
                var size = accounts.CohortSize[index, i];
                var mark = accounts.MarkPrices.Gross[leg.Factor];
                withdrawable -= Vec.Abs(size) * mark * leg.InitialRate;
                trueEquity += size * ((leg.IsLong ? _highs[leg.Factor] : _lows[leg.Factor]) - mark);
            }

            total += Vec.Max(withdrawable - Vec.Max(trueEquity, 0), 0);
        }

        return total;
    }
}
