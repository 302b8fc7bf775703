using ScenarioGrid.Models.Formulas.Security;

namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The cost of moving an n-block time-weighted average price (TWAP) by manipulating the spot price for m blocks.
/// </summary>
/// <remarks>
/// <code>
/// spot multiple q for an oracle multiple T:    geometric T^(n/m)      arithmetic (n T - (n - m))/m
///                                              exponential T^(1/(1 - (1 - a)^m)) with weight a per block
/// pool with value R on each side, no fee:      the attacker pays R (sqrt(q) - 1), receives R (1 - 1/sqrt(q)) and
///                                              loses R (sqrt(q) + 1/sqrt(q) - 2) when arbitrage restores the price
/// </code>
/// <para>The loss is y (sqrt(q) - 1)^2 / sqrt(q) with y the quote reserve.</para>
/// <para>Sources: M. Bentley, "Manipulating Uniswap v3 TWAP oracles" (Euler, 2021); Mackinga, Nadahalli and
/// Wattenhofer, "TWAP oracle attacks: easier done than said?" (2022).</para>
/// </remarks>
public static class ManipulationCost
{
    /// <summary>
    /// Returns the spot multiple that moves a geometric TWAP by the given multiple in the given number of blocks.
    /// </summary>
    public static double GeometricSpot(double multiple, double window, double held) =>
        LaneMath.Pow(multiple, window / held);

    /// <summary>
    /// Returns the spot multiple that moves an arithmetic TWAP by the given multiple in the given number of blocks.
    /// </summary>
    public static double ArithmeticSpot(double multiple, double window, double held) =>
        (window * multiple - (window - held)) / held;

    /// <summary>
    /// Returns the spot multiple that moves an exponential moving average of the log price by the given multiple.
    /// </summary>
    /// <param name="multiple">Target multiple of the oracle price.</param>
    /// <param name="weight">Weight of the newest block, in (0, 1].</param>
    /// <param name="held">Number of blocks for which the spot price is manipulated.</param>
    public static double ExponentialSpot(double multiple, double weight, double held) =>
        LaneMath.Pow(multiple, 1 / (1 - LaneMath.Pow(1 - weight, held)));

    /// <summary>
    /// Returns the multiple m^(k/W) of a geometric TWAP if the spot multiple is m for k of W seconds or blocks.
    /// </summary>
    public static double GeometricShift(double spot, double held, double window) =>
        LaneMath.Pow(spot, Math.Min(held, window) / window);

    /// <summary>
    /// Returns the multiple 1 + (m - 1) k/W of an arithmetic TWAP if the spot multiple is m for k of W seconds or
    /// blocks.
    /// </summary>
    public static double ArithmeticShift(double spot, double held, double window) =>
        1 + (spot - 1) * Math.Min(held, window) / window;

    /// <summary>
    /// Returns the capital that raises the spot price by the given multiple, in a pool with value R on each side.
    /// </summary>
    public static double CapitalIn(double side, double spot) => side * (Math.Sqrt(spot) - 1);

    /// <summary>Returns the fair value of the tokens that this capital buys.</summary>
    public static double Received(double side, double spot) => side * (1 - 1 / Math.Sqrt(spot));

    /// <inheritdoc cref="Loss(Vec, Vec)"/>
    public static double Loss(double side, double spot) => ManipulationLoss.PerBlock(new Vec(side), spot)[0];

    /// <summary>
    /// Returns the shift e of an arithmetic TWAP above which one block at m e costs less than m blocks at e.
    /// </summary>
    /// <remarks>It solves C(1 + m e) = m C(1 + e) with 100 bisections of ln e, for e in [1e-3, 1e3].</remarks>
    public static double SingleBlockCrossover(int blocks)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(blocks, 2);
        var low = 1e-3;
        var high = 1e3;
        for (var i = 0; i < 100; i++)
        {
            var shift = Math.Sqrt(low * high);
            var singleIsCheaper = Loss(1, 1 + blocks * shift) < blocks * Loss(1, 1 + shift);
            (low, high) = singleIsCheaper ? (low, shift) : (shift, high);
        }

        return Math.Sqrt(low * high);
    }

    /// <summary>
    /// Returns the reserve value per side at which the cost of a manipulation equals its potential gain.
    /// </summary>
    public static double RequiredReserve(double potentialGain, double spot) => potentialGain / Loss(1, spot);

    /// <summary>
    /// Infers the reserves before a swap from its amounts and its price impact, as found in the transaction traces of
    /// an attack.
    /// </summary>
    /// <param name="paid">Input of the swap.</param>
    /// <param name="received">Output of the swap.</param>
    /// <param name="gamma">1 - fee.</param>
    /// <param name="multiple">
    /// Ratio of the price after the swap to the price before it, above 1. The fee stays in the pool.
    /// </param>
    /// <returns>Reserves of the input token and of the output token.</returns>
    public static (double In, double Out) ImpliedReserves(double paid, double received, double gamma, double multiple)
    {
        // Solve (R + d)(R + g d) = m R^2 for R, and then out = g d Q / (R + g d) for Q.
        var sum = 1 + gamma;
        var reserve = paid * (sum + Math.Sqrt(sum * sum + 4 * gamma * (multiple - 1))) / (2 * (multiple - 1));
        return (reserve, received * (reserve + gamma * paid) / (gamma * paid));
    }
}
