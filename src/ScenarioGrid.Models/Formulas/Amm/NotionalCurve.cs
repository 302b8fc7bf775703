namespace ScenarioGrid.Models.Formulas.Amm;

/// <summary>A pool of zero-coupon bonds and the asset that they pay, on the curve of Notional and Pendle: its rate
/// stays where it is while time passes, so that the price of a bond goes to 1 with no trade.</summary>
/// <remarks>
/// <para>N tokens, A of the asset, r the rate at which the pool stands, T years to maturity, s tokens sold (bought
/// where negative), E tokens for one of the asset:</para>
/// <code>
/// scalar = scalarRoot / T,   anchor = exp(r T) - ln(N/A) / scalar
/// E(s)   = ln((N + s) / (A - s)) / scalar + anchor                  the whole trade is made at this price
/// r'     = ln(ln(N'/A') / scalar + anchor) / T                      with what the pool holds afterwards
/// </code>
/// <para>Source: Pendle V2, AMM white paper and MarketMathCore.sol; tokens are at most 96 % of the pool.</para>
/// </remarks>
/// <param name="tokens">Principal tokens held.</param>
/// <param name="asset">Asset held.</param>
/// <param name="rate">Continuous rate per year at which it stands.</param>
/// <param name="years">Time to maturity, positive.</param>
/// <param name="scalarRoot">How flat the curve is a year before maturity.</param>
public struct NotionalCurve(Vec tokens, Vec asset, Vec rate, Vec years, Vec scalarRoot)
{
    /// <summary>Largest share of tokens that a trade may leave.</summary>
    public const double ShareMax = 0.96;

    private const int Iterations = 8;
    private const double ExponentMax = 60;

    private static readonly double LogNine = LaneMath.Log(9);

    private readonly Vec _scalar = scalarRoot / years;

    /// <summary>Principal tokens held.</summary>
    public Vec Tokens { get; private set; } = tokens;

    /// <summary>Asset held.</summary>
    public Vec Asset { get; private set; } = asset;

    /// <summary>Continuous rate per year.</summary>
    public Vec Rate { get; private set; } = rate;

    /// <summary>Tokens for one of the asset.</summary>
    public readonly Vec Exchange => LaneMath.Exp(Rate * years);

    private readonly Vec Anchor => Exchange - LaneMath.Log(Tokens / Asset) / _scalar;

    /// <summary>Root with which tokens are a tenth of the pool at a rate of 0, or more, and nine tenths at the highest
    /// rate, or less, where they are one half at the rate expected.</summary>
    /// <param name="expected">Tokens for one of the asset at the rate expected, above 1.</param>
    /// <param name="highest">The same at the highest rate that the pool is for.</param>
    /// <param name="years">Time to maturity.</param>
    public static Vec RootFor(Vec expected, Vec highest, Vec years) =>
        years * LogNine / Vec.Max(Vec.Max(highest - expected, expected - 1), 1e-9);

    /// <summary>Tokens for one of the asset at which so many are sold to the pool, or bought where negative.</summary>
    public readonly Vec ExchangeFor(Vec sold) =>
        LaneMath.Log((Tokens + sold) / (Asset - sold)) / _scalar + Anchor;

    /// <summary>Tokens that are sold in one trade at a price E, as far as the pool takes them; bought where
    /// negative.</summary>
    public readonly Vec SoldAt(Vec exchange)
    {
        var share = 1 / (1 + LaneMath.Exp(-Exponent(exchange)));
        return Vec.Min(share, ShareMax) * (Tokens + Asset) - Tokens;
    }

    /// <summary>Tokens, up to a most, that one buys in one trade for asset paid, the fee aside.</summary>
    public readonly Vec BoughtFor(Vec paid, Vec most)
    {
        // Newton's method on d = paid E(-d), from above.
        var bought = Vec.Min(paid * Exchange, most);
        for (var k = 0; k < Iterations; k++)
        {
            var slope = 1 + paid / _scalar * (1 / (Tokens - bought) + 1 / (Asset + bought));
            bought = Vec.Clamp(bought - (bought - paid * ExchangeFor(-bought)) / slope, 0, most);
        }

        return bought;
    }

    /// <summary>What many small trades do that end at a price E: tokens sold, bought where negative, and the mean of
    /// what each of them is worth in the asset.</summary>
    public readonly (Vec Sold, Vec Price) MoveTo(Vec exchange)
    {
        var price = 0.5 / Exchange + 0.5 / exchange;
        var ratio = LaneMath.Exp(Exponent(exchange));
        var most = ShareMax * (Tokens + Asset) - Tokens;
        return (Vec.Min((ratio * Asset - Tokens) / (1 + ratio * price), most), price);
    }

    /// <summary>Books tokens that came in and asset that went out, where there is a trade.</summary>
    public void Trade(Vec sold, Vec paid)
    {
        var trades = !Vec.Equal(sold, 0);
        if (trades.None)
        {
            return;
        }

        var anchor = Anchor;
        (Tokens, Asset) = (Tokens + sold, Asset - paid);
        var exchange = Vec.Max(LaneMath.Log(Tokens / Asset) / _scalar + anchor, 1);
        Rate = Vec.Select(trades, LaneMath.Log(exchange) / years, Rate);
    }

    /// <summary>Adds to what the pool holds, or takes from it, at an unchanged rate.</summary>
    public void Add(Vec tokens, Vec asset) => (Tokens, Asset) = (Tokens + tokens, Asset + asset);

    private readonly Vec Exponent(Vec exchange) =>
        Vec.Clamp((exchange - Anchor) * _scalar, -ExponentMax, ExponentMax);
}
