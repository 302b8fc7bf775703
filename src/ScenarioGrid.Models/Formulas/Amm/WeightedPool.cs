namespace ScenarioGrid.Models.Formulas.Amm;

/// <summary>The weighted (geometric mean) pool: reserves B with weights w that sum to 1, fee phi on the input, g = 1 -
/// phi.</summary>
/// <remarks>
/// <code>
/// invariant = product of B^w
/// out(a)  = B_o (1 - (B_i / (B_i + g a))^(w_i/w_o))         in(o) = B_i/g ((B_o / (B_o - o))^(w_o/w_i) - 1)
/// spot of i in o = (B_o/w_o) / (B_i/w_i)
/// along the curve, when the price of the base is m times as high:   base x m^(w - 1),   quote y m^w
/// loss versus rebalancing = w (1 - w) sigma^2 / 2 of the value a year
/// impermanent loss at price ratio r = r^w / (w r + 1 - w) - 1
/// </code>
/// <para>w without index is the weight of the base. Powers go through log1p and expm1, so small trades lose no digits.
/// </para>
/// <para>Sources: Martinelli and Mushegian, "Balancer" (2019); Balancer v2 WeightedMath; arbitrage:
/// CFMMRouter.jl @5932e42e (geom_arb), Evans, "Liquidity provider returns in geometric mean markets" (2020).</para>
/// </remarks>
public static class WeightedPool
{
    /// <summary>Output for an input of at least 0, fee included: below the reserve. Reserves are positive, the power is
    /// w_i/w_o.</summary>
    public static Vec Out(Vec input, Vec reserveIn, Vec reserveOut, double power, Vec gamma) =>
        -reserveOut * LaneMath.Expm1(-power * LaneMath.Log1p(gamma * input / reserveIn));

    /// <summary>Input that an output below <paramref name="reserveOut"/> costs, fee included.</summary>
    public static Vec In(Vec output, Vec reserveIn, Vec reserveOut, double power, Vec gamma) =>
        reserveIn / gamma * LaneMath.Expm1(-(1 / power) * LaneMath.Log1p(-output / reserveOut));

    /// <summary>Price of the base before fee.</summary>
    public static Vec Spot(Vec reserveBase, Vec reserveQuote, double weightBase) =>
        reserveQuote / reserveBase * (weightBase / (1 - weightBase));

    /// <summary>What an arbitrageur with the fair price pays in; both are 0 inside the band [g spot, spot/g]. Reserves
    /// and price are positive.</summary>
    public static Arbitrage ArbitrageTo(Vec reserveBase, Vec reserveQuote, double weightBase, Vec gamma, Vec fair)
    {
        var move = fair / Spot(reserveBase, reserveQuote, weightBase);
        var isUp = move > 1;
        var target = Vec.Select(isUp, Vec.Max(gamma * move, 1), Vec.Min(move / gamma, 1));
        var log = LaneMath.Log(target);
        var quoteMore = reserveQuote * LaneMath.Expm1(weightBase * log);
        var baseMore = reserveBase * LaneMath.Expm1((weightBase - 1) * log);
        Vec quoteIn = Vec.Where(isUp, quoteMore / gamma), baseOut = Vec.Where(isUp, -baseMore);
        Vec baseIn = Vec.Where(!isUp, baseMore / gamma), quoteOut = Vec.Where(!isUp, -quoteMore);
        return Arbitrage.At(fair, quoteIn, baseOut, baseIn, quoteOut);
    }

    /// <summary>Share of the value lost against the first holding when the price is <paramref name="ratio"/> times as
    /// high.</summary>
    public static Vec ImpermanentLoss(Vec ratio, double weightBase) =>
        LaneMath.Exp(weightBase * LaneMath.Log(ratio)) / (weightBase * ratio + (1 - weightBase)) - 1;

    /// <summary>Loss versus rebalancing per year as a share of the pool's value.</summary>
    public static Vec LossRate(Vec volatility, double weightBase) =>
        0.5 * weightBase * (1 - weightBase) * volatility * volatility;
}
