using ScenarioGrid.Models.Formulas.Security;

namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The cost of moving an n-block time-weighted average price (TWAP) by manipulating the spot price for m blocks.
/// </summary>
/// <remarks>
/// <para>
/// T is the multiple by which the oracle moves, and q the multiple at which the spot price is held. An exponential
/// average gives the newest block the weight a. The pool holds the value R on each side and has no fee. The attacker
/// takes the loss each time that arbitrage restores the price.
/// </para>
/// <code>
/// q for a geometric mean       = T^(n / m)
/// q for an arithmetic mean     = (n * T - (n - m)) / m
/// q for an exponential average = T^(1 / (1 - (1 - a)^m))
/// loss                         = R * (sqrt(q) - 1)^2 / sqrt(q)
/// </code>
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
    /// Returns the multiple of a geometric TWAP if the spot multiple is held for part of the window.
    /// </summary>
    public static double GeometricShift(double spot, double held, double window) =>
        LaneMath.Pow(spot, Math.Min(held, window) / window);

    /// <summary>
    /// Returns the multiple of an arithmetic TWAP if the spot multiple is held for part of the window.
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
    /// Returns the relative shift of the spot price above which one block at the shift times <paramref name="blocks"/>
    /// costs less than that many blocks at the shift. Both move an arithmetic TWAP equally.
    /// </summary>
    /// <remarks>The method uses 100 bisections of the log of the shift, between 1e-3 and 1e3.</remarks>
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
        // Solve (reserve + paid) * (reserve + gamma * paid) = multiple * reserve^2 for the input reserve. The output
        // reserve then follows from the swap formula.
        var sum = 1 + gamma;
        var reserve = paid * (sum + Math.Sqrt(sum * sum + 4 * gamma * (multiple - 1))) / (2 * (multiple - 1));
        return (reserve, received * (reserve + gamma * paid) / (gamma * paid));
    }
}
