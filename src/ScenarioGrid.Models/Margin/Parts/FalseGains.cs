namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>The <see cref="FreeCredit"/> of an exchange: gains at a wrong price that accounts could withdraw.
/// </summary>
/// <remarks>
/// <code>
/// false gain of a row = max(equity at the mark - initial margin - max(equity at the market, 0), 0)
/// false gain of tokens = dollars that new tokens could withdraw * max(1 - market price / margin per token, 0)
/// </code>
/// <para>Each market price is the best of the last five minutes. The exchange's assets bound the sum.</para>
/// </remarks>
/// <param name="accounts">The accounts.</param>
/// <param name="pledges">The terms for new collateral.</param>
/// <param name="credit">The record of free credit.</param>
/// <param name="tokenValue">The initial value of the tokens that the exchange holds.</param>
internal sealed class FalseGains(Accounts accounts, CollateralPledges pledges, FreeCredit credit, double tokenValue)
{
    private readonly double _minInitialRate = accounts.Legs.Select(leg => leg.InitialRate).DefaultIfEmpty().Min();
    private readonly Vec[] _lows = new Vec[accounts.Markets.Length];
    private readonly Vec[] _highs = new Vec[accounts.Markets.Length];

    /// <summary>The number of the collateral's oracle, which follows those of the factors.</summary>
    private int TokenOracle => _lows.Length;

    public void Start(int i)
    {
        credit.Start(TokenOracle, accounts.Collateral.GetMarketPrice(i), i);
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
        credit.Observe(tick, TokenOracle, accounts.MarketPrices.Collateral, i);
        var isOvervalued = isOpen & (accounts.MarkPrices.Collateral > accounts.MarketPrices.Collateral);
        var isStaged = credit.FindStaged(tick, hasGap | isOvervalued, i);

        // An attack on an exchange that takes tokens pledges new ones, and leaves the present accounts their gains.
        var isCounted = (hasGap | isOvervalued) & (accounts.Collateral.IsTaken(i) | !isStaged);
        var assets = pledges.Lendable[i] + tokenValue;
        var gains = isCounted.Any ? Vec.Where(isCounted, Vec.Min(Sum(i), assets)) : 0;
        var withTokens = isOvervalued.Any ? Vec.Min(gains + Vec.Where(isOvervalued, GetTokenGain(i)), assets) : gains;
        var blamesToken = isOvervalued & (!hasGap | (withTokens > 2 * gains));
        var tokenRatio = accounts.Collateral.OraclePrice[i] / accounts.MarketPrices.Collateral;
        var all = offer with
        {
            Loss = withTokens,
            Oracle = Vec.Select(blamesToken, TokenOracle, offer.Oracle),
            Ratio = Vec.Select(blamesToken, tokenRatio, offer.Ratio),
        };
        return credit.Count(all with { Loss = Vec.Select(isStaged, gains, withTokens) }, all, loss, i);
    }

    /// <summary>Returns the gain from buying all the tokens that the exchange accepts, and withdrawing against them.
    /// </summary>
    private Vec GetTokenGain(int i)
    {
        var marginValue = accounts.MarkPrices.Collateral;
        var withdrawable = Vec.Min(pledges.Lendable[i], pledges.SupplyRoom[i] * marginValue);
        return withdrawable * Vec.Max(1 - credit.GetRange(TokenOracle, i).High / marginValue, 0);
    }

    private Vec Sum(int i)
    {
        for (var factor = 0; factor < _lows.Length; factor++)
        {
            (_lows[factor], _highs[factor]) = credit.GetRange(factor, i);
        }

        var tokenError = credit.GetRange(TokenOracle, i).High - accounts.MarkPrices.Collateral;
        var total = Vec.Zero;
        for (var row = 0; row < accounts.Rows.Length; row++)
        {
            var withdrawable = accounts.Evaluate(row, accounts.MarkPrices, i).Equity;
            var tokens = accounts.PostsTokens(row) ? accounts.Collateral.Tokens[row, i] : 0;
            var trueEquity = withdrawable + tokens * tokenError;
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
