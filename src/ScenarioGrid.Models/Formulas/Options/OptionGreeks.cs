namespace ScenarioGrid.Models.Formulas.Options;

/// <summary>What a European option is worth, and how that answers price, volatility and time.</summary>
/// <remarks>
/// <code>
/// value = w e^(-qT) S N(w d1) - w e^(-rT) K N(w d2)
/// d1    = (ln(S/K) + (r - q) T) / (v sqrt T) + v sqrt(T) / 2,   d2 = d1 - v sqrt T
/// </code>
/// <para>Sources: F. Black and M. Scholes, "The pricing of options and corporate liabilities" (1973);
/// E. G. Haug, "The Complete Guide to Option Pricing Formulas" (2007), chapter 2.</para>
/// </remarks>
/// <param name="Value">What it is worth.</param>
/// <param name="Delta">Change of the value by that of the price S.</param>
/// <param name="Gamma">Change of the delta by that of the price.</param>
/// <param name="Vega">Change of the value by that of the volatility v.</param>
/// <param name="Theta">Change of the value in a year that passes.</param>
/// <param name="Vanna">Change of the delta by that of the volatility.</param>
/// <param name="Volga">Change of the vega by that of the volatility.</param>
/// <param name="Charm">Change of the delta in a year that passes.</param>
public readonly record struct OptionGreeks(
    Vec Value, Vec Delta, Vec Gamma, Vec Vega, Vec Theta, Vec Vanna, Vec Volga, Vec Charm)
{
    /// <summary>All of them at once.</summary>
    /// <param name="price">Price S of the underlying.</param>
    /// <param name="strike">Strike K.</param>
    /// <param name="years">Time T to expiry, positive.</param>
    /// <param name="volatility">Volatility v, positive.</param>
    /// <param name="rate">Interest r on money, continuous.</param>
    /// <param name="yield">Yield q of the underlying, continuous.</param>
    /// <param name="sign">w: 1 for a call, -1 for a put.</param>
    public static OptionGreeks Of(Vec price, Vec strike, Vec years, Vec volatility, Vec rate, Vec yield, Vec sign)
    {
        Vec root = Vec.Sqrt(years), deviation = volatility * root, kept = LaneMath.Exp(-yield * years);
        Vec carried = price * kept, owed = strike * LaneMath.Exp(-rate * years);

        // Near the money the logarithm of the ratio would lose what lies between price and strike.
        var log = LaneMath.Log1p((price - strike) / strike) + (rate - yield) * years;
        var value = Black76.Price(carried, owed, log, deviation, sign, out var share);
        Vec d1 = log / deviation + 0.5 * deviation, d2 = d1 - deviation;
        var density = kept * Gaussian.Density(d1);
        var vega = price * density * root;
        var decay = 0.5 * volatility / root;
        return new OptionGreeks(
            value,
            kept * share,
            density / (price * deviation),
            vega,
            yield * carried * share - rate * (carried * share - value) - price * density * decay,
            -density * d2 / volatility,
            vega * d1 * d2 / volatility,
            yield * kept * share - density * ((rate - yield) / deviation - 0.5 * d2 / years));
    }
}
