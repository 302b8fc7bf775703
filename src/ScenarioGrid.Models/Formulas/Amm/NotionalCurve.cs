namespace ScenarioGrid.Models.Formulas.Amm;

/// <summary>
/// A pool of zero-coupon bonds (principal tokens) and their underlying asset, on the curve used by Notional and Pendle.
/// The implied rate stays constant as time passes, so the bond price converges to 1 without any trade.
/// </summary>
/// <remarks>
/// <para>
/// The pool holds N tokens and A of the asset. Its implied rate is r, with T years to maturity. A trade sells s tokens
/// to the pool (or buys them if s is negative) at an exchange rate of E tokens per unit of the asset.
/// </para>
/// <code>
/// scalar   = scalarRoot / T
/// anchor   = exp(r * T) - ln(N / A) / scalar
/// E        = ln((N + s) / (A - s)) / scalar + anchor
/// new rate = ln(ln(new N / new A) / scalar + anchor) / T
/// </code>
/// <para>
/// The scalar sets how flat the curve is, and the anchor sets its level. The whole trade is made at the rate E.
/// </para>
/// <para>Source: Pendle V2, AMM white paper and MarketMathCore.sol. Tokens may make up at most 96 % of the pool.</para>
/// </remarks>
/// <param name="tokens">Principal tokens held.</param>
/// <param name="asset">Asset held.</param>
/// <param name="rate">Implied rate per year, continuously compounded.</param>
/// <param name="years">Time to maturity, positive.</param>
/// <param name="scalarRoot">Flatness of the curve one year before maturity.</param>
internal struct NotionalCurve(Vec tokens, Vec asset, Vec rate, Vec years, Vec scalarRoot)
{
    /// <summary>Maximum share of tokens in the pool after a trade.</summary>
    public const double MaxTokenShare = 0.96;

    private const int Iterations = 8;
    private const double MaxExponent = 60;

    /// <summary>Log of the smallest ratio of tokens to the asset. A flat curve would otherwise sell every token.
    /// </summary>
    private const double MinExponent = -14;

    private static readonly double LogNine = LaneMath.Log(9);

    private readonly Vec _scalar = scalarRoot / years;

    /// <summary>Principal tokens held.</summary>
    public Vec Tokens { get; private set; } = tokens;

    /// <summary>Asset held.</summary>
    public Vec Asset { get; private set; } = asset;

    /// <summary>Implied rate per year, continuously compounded.</summary>
    public Vec Rate { get; private set; } = rate;

    /// <summary>Current exchange rate, in tokens per unit of the asset.</summary>
    public readonly Vec ExchangeRate => LaneMath.Exp(Rate * years);

    private readonly Vec Anchor => ExchangeRate - LaneMath.Log(Tokens / Asset) / _scalar;

    /// <summary>
    /// Returns the scalar root for a range of rates. If tokens are half of the pool at the expected rate, they are at
    /// least 10 % at a rate of 0 and at most 90 % at the highest rate.
    /// </summary>
    /// <param name="expected">Exchange rate at the expected interest rate, above 1.</param>
    /// <param name="highest">Exchange rate at the highest interest rate that the pool is designed for.</param>
    /// <param name="years">Time to maturity.</param>
    public static Vec ComputeScalarRoot(Vec expected, Vec highest, Vec years) =>
        years * LogNine / Vec.Max(Vec.Max(highest - expected, expected - 1), 1e-9);

    /// <summary>
    /// Returns the exchange rate for a trade that sells the given number of tokens to the pool, or buys them if
    /// negative.
    /// </summary>
    public readonly Vec ExchangeRateFor(Vec sold) =>
        LaneMath.Log((Tokens + sold) / (Asset - sold)) / _scalar + Anchor;

    /// <summary>
    /// Returns the number of tokens sold in a single trade at the exchange rate E, capped at the amount that the pool
    /// accepts. A negative result is a purchase.
    /// </summary>
    public readonly Vec SoldAt(Vec exchangeRate)
    {
        var share = 1 / (1 + LaneMath.Exp(-Exponent(exchangeRate)));
        return Vec.Min(share, MaxTokenShare) * (Tokens + Asset) - Tokens;
    }

    /// <summary>
    /// Returns the number of tokens that a payment buys in a single trade before fees, up to a maximum.
    /// </summary>
    public readonly Vec BoughtFor(Vec paid, Vec maxTokens)
    {
        // Solve bought = paid * ExchangeRateFor(-bought) by Newton's method, starting above the solution.
        var bought = Vec.Min(paid * ExchangeRate, maxTokens);
        for (var k = 0; k < Iterations; k++)
        {
            var slope = 1 + paid / _scalar * (1 / (Tokens - bought) + 1 / (Asset + bought));
            bought = Vec.Clamp(bought - (bought - paid * ExchangeRateFor(-bought)) / slope, 0, maxTokens);
        }

        return bought;
    }

    /// <summary>
    /// Returns the result of many small trades that end at the exchange rate E: the tokens sold (negative if bought)
    /// and their average price in the asset.
    /// </summary>
    public readonly (Vec Sold, Vec Price) MoveTo(Vec exchangeRate)
    {
        var price = 0.5 / ExchangeRate + 0.5 / exchangeRate;
        var ratio = LaneMath.Exp(Exponent(exchangeRate));
        var maxTokens = MaxTokenShare * (Tokens + Asset) - Tokens;
        return (Vec.Min((ratio * Asset - Tokens) / (1 + ratio * price), maxTokens), price);
    }

    /// <summary>
    /// Records tokens received and asset paid out by the pool, and updates the rate on paths with a trade.
    /// </summary>
    public void Trade(Vec sold, Vec paid)
    {
        var trades = !Vec.Equal(sold, 0);
        if (trades.None)
        {
            return;
        }

        var anchor = Anchor;
        Tokens = Tokens + sold;
        Asset = Asset - paid;
        var exchangeRate = Vec.Max(LaneMath.Log(Tokens / Asset) / _scalar + anchor, 1);
        Rate = Vec.Select(trades, LaneMath.Log(exchangeRate) / years, Rate);
    }

    /// <summary>Adds liquidity, or removes it if the amounts are negative, without changing the rate.</summary>
    public void Add(Vec tokens, Vec asset)
    {
        Tokens = Tokens + tokens;
        Asset = Asset + asset;
    }

    private readonly Vec Exponent(Vec exchangeRate) =>
        Vec.Clamp((exchangeRate - Anchor) * _scalar, MinExponent, MaxExponent);
}
