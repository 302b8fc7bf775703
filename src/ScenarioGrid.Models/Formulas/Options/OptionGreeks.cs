namespace ScenarioGrid.Models.Formulas.Options;

/// <summary>The Black-Scholes value of a European option and its sensitivities to price, volatility and time.</summary>
/// <remarks>
/// <para>
/// N is the standard normal distribution function. The other symbols are the parameters of <see cref="Compute"/>.
/// </para>
/// <code>
/// d1    = (ln(S / K) + (r - q) * T) / (v * sqrt(T)) + v * sqrt(T) / 2
/// d2    = d1 - v * sqrt(T)
/// value = w * (exp(-q * T) * S * N(w * d1) - exp(-r * T) * K * N(w * d2))
/// </code>
/// <para>Sources: F. Black and M. Scholes, "The pricing of options and corporate liabilities" (1973);
/// E. G. Haug, "The Complete Guide to Option Pricing Formulas" (2007), chapter 2.</para>
/// </remarks>
/// <param name="Value">Value of the option.</param>
/// <param name="Delta">Derivative of the value with respect to the price S.</param>
/// <param name="Gamma">Derivative of the delta with respect to the price.</param>
/// <param name="Vega">Derivative of the value with respect to the volatility v.</param>
/// <param name="Theta">Change of the value per year of elapsed time.</param>
/// <param name="Vanna">Derivative of the delta with respect to the volatility.</param>
/// <param name="Volga">Derivative of the vega with respect to the volatility.</param>
/// <param name="Charm">Change of the delta per year of elapsed time.</param>
internal readonly record struct OptionGreeks(
    Vec Value, Vec Delta, Vec Gamma, Vec Vega, Vec Theta, Vec Vanna, Vec Volga, Vec Charm)
{
    /// <summary>Computes the value and all Greeks.</summary>
    /// <param name="price">Price S of the underlying.</param>
    /// <param name="strike">Strike K.</param>
    /// <param name="years">Time T to expiry, positive.</param>
    /// <param name="volatility">Volatility v, positive.</param>
    /// <param name="rate">Interest rate r, continuously compounded.</param>
    /// <param name="yield">Yield q of the underlying, continuously compounded.</param>
    /// <param name="sign">w: 1 for a call, -1 for a put.</param>
    public static OptionGreeks Compute(Vec price, Vec strike, Vec years, Vec volatility, Vec rate, Vec yield, Vec sign)
    {
        var sqrtYears = Vec.Sqrt(years);
        var stdDev = volatility * sqrtYears;
        var yieldDiscount = LaneMath.Exp(-yield * years);
        var discountedPrice = price * yieldDiscount;
        var discountedStrike = strike * LaneMath.Exp(-rate * years);

        // Taking the logarithm of the ratio directly would lose precision near the money.
        var logMoneyness = LaneMath.Log1p((price - strike) / strike) + (rate - yield) * years;
        var value = Black76.Price(discountedPrice, discountedStrike, logMoneyness, stdDev, sign, out var forwardDelta);
        var d1 = logMoneyness / stdDev + 0.5 * stdDev;
        var d2 = d1 - stdDev;
        var density = yieldDiscount * Gaussian.Density(d1);
        var vega = price * density * sqrtYears;
        var decay = 0.5 * volatility / sqrtYears;
        var theta = yield * discountedPrice * forwardDelta - rate * (discountedPrice * forwardDelta - value)
            - price * density * decay;
        var charm = yield * yieldDiscount * forwardDelta - density * ((rate - yield) / stdDev - 0.5 * d2 / years);
        return new OptionGreeks(
            Value: value,
            Delta: yieldDiscount * forwardDelta,
            Gamma: density / (price * stdDev),
            Vega: vega,
            Theta: theta,
            Vanna: -density * d2 / volatility,
            Volga: vega * d1 * d2 / volatility,
            Charm: charm);
    }
}
