using ScenarioGrid.Kernel.Options;

namespace ScenarioGrid.Models.Formulas.Options;

/// <summary>The value and the Greeks of a desk's positions in one underlying.</summary>
/// <param name="OptionValue">Value of the options in dollars. Short options count as negative.</param>
/// <param name="Delta">Sum of the coins, the futures and the options' forward deltas, in coins.</param>
/// <param name="Gamma">Change of the delta if all prices rise by 1 %, in coins.</param>
/// <param name="Vega">Profit in dollars if all implied volatilities rise by one percentage point.</param>
/// <param name="Theta">Profit in dollars per day, at constant forwards and volatilities.</param>
public sealed record DeskGreeks(double OptionValue, double Delta, double Gamma, double Vega, double Theta);

/// <summary>The valuation of a desk's positions by Black-76, at each option's own forward and volatility.</summary>
/// <remarks>Values are in dollars and are not discounted. A year has 365 days.</remarks>
public static class DeskValuation
{
    private const double OnePercent = 0.01;
    private const double DaysPerYear = 365;

    /// <summary>Computes the value and the Greeks.</summary>
    public static DeskGreeks ComputeGreeks(DeskHoldings holdings)
    {
        ArgumentNullException.ThrowIfNull(holdings);
        var delta = holdings.Coins + holdings.Futures.Sum(future => future.Size);
        var total = new DeskGreeks(OptionValue: 0, delta, Gamma: 0, Vega: 0, Theta: 0);
        foreach (var (size, sign, strike, years, forward, volatility) in holdings.Options)
        {
            var greeks = OptionGreeks.Compute(forward, strike, years, volatility, 0, 0, sign);
            var gamma = greeks.Gamma[0] * forward * OnePercent;
            var vega = greeks.Vega[0] * OnePercent;
            var theta = greeks.Theta[0] / DaysPerYear;
            total = new DeskGreeks(
                total.OptionValue + size * greeks.Value[0],
                total.Delta + size * greeks.Delta[0],
                total.Gamma + size * gamma,
                total.Vega + size * vega,
                total.Theta + size * theta);
        }

        return total;
    }

    /// <summary>Computes the value of all positions in dollars, with futures at their notional value.</summary>
    public static double ComputeValue(DeskHoldings holdings) => ComputeGreeks(holdings).OptionValue
        + holdings.Coins * holdings.Spot
        + holdings.Futures.Sum(future => future.Size * future.Price);

    /// <summary>Computes the profit in dollars from an instant move of all prices and volatilities.</summary>
    /// <param name="holdings">The positions.</param>
    /// <param name="priceMove">The relative move of the prices.</param>
    /// <param name="volatilityMove">The relative move of the implied volatilities.</param>
    public static double ComputeProfit(DeskHoldings holdings, double priceMove, double volatilityMove)
    {
        ArgumentNullException.ThrowIfNull(holdings);
        return ComputeValue(holdings.Move(priceMove, volatilityMove)) - ComputeValue(holdings);
    }
}
