using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Formulas.Security;

/// <summary>
/// The spot price that an attacker must hold for a number of blocks to move an averaging oracle to a target multiple of
/// the fair price.
/// </summary>
/// <remarks>
/// <para>
/// The window n and the holding time m are in blocks. T is the oracle multiple and q the spot multiple. For exponential
/// averages, n is the time constant, a = 1 - exp(-1/n) is the weight of each block, and b = 1 - a.
/// </para>
/// <code>
/// arithmetic mean:                  q = (n * T - (n - m)) / m
/// geometric mean:                   q = T^(n / m)
/// exponential average of price:     q = 1 + (T - 1) / (1 - b^m)
/// exponential average of log price: q = T^(1 / (1 - b^m))
/// </code>
/// <para>
/// In the first two equations, m is capped at n. A median needs q = T and m above n/2. A truncated oracle limits the
/// move of the recorded log price to L per block, so block k records min(k * L, ln(q)). The limit binds for j = min(m,
/// floor(ln(q) / L)) blocks:
/// </para>
/// <code>
/// arithmetic mean:                  n * (T - 1) = (sum over k up to j of (exp(k * L) - 1)) + (m - j) * (q - 1)
/// geometric mean:                   n * ln(T) = L * j * (j + 1) / 2 + (m - j) * ln(q)
/// exponential average of log price: ln(T) = L * b^(m-j) * (j - b * (1 - b^j) / a) + (1 - b^(m-j)) * ln(q)
/// </code>
/// <para>The exponential average of the price sums exp(k * L) - 1 with the same weights, as a geometric series.</para>
/// <para>
/// A target below 1 needs a spot multiple below 1, and uses the same sums with -L in place of L. For an average of
/// prices, a target is unreachable if it needs a q that is not positive. So is any target that needs |ln q| above 88.7,
/// the range of Uniswap v3. With a move limit, 60 bisection steps find the smallest |ln q|. Multiples refer to the end
/// of the holding time. After that, a truncated oracle returns to the fair price slowly.
/// </para>
/// <para>
/// Source: Bentley (Euler, 2021) for the arithmetic and geometric means. The rest was derived for this project.
/// </para>
/// </remarks>
internal static class ManipulationPlan
{
    private const double MaxLog = PoolShape.MaxLogPrice;

    private static readonly double MaxSpot = LaneMath.Exp(MaxLog);

    /// <summary>Returns the spot multiple that the attacker must hold.</summary>
    /// <param name="averaging">Numeric value of an <see cref="Averaging"/>.</param>
    /// <param name="target">Target multiple of the oracle, above 0 and not 1.</param>
    /// <param name="window">Window or time constant in blocks, positive.</param>
    /// <param name="held">Blocks held, at least 1.</param>
    /// <param name="moveLimit">Maximum change of the recorded log price per block, or 0 for no limit.</param>
    /// <param name="reachable">Receives the paths on which the target can be reached.</param>
    public static Vec RequiredSpotMultiple(
        Vec averaging, Vec target, Vec window, Vec held, Vec moveLimit, out Mask reachable)
    {
        var blocks = Vec.Min(held, window);
        var logTarget = LaneMath.Log(target);
        var geometric = LaneMath.Exp(Vec.Clamp(logTarget * window / blocks, -2 * MaxLog, 2 * MaxLog));
        var arithmetic = (window * target - (window - blocks)) / blocks;
        var unlimited = Vec.Select(Is(averaging, Averaging.Geometric), geometric, arithmetic);
        var isExponential = averaging >= (double)Averaging.ExponentialGeometric;
        if (isExponential.Any)
        {
            var heldWeight = -LaneMath.Expm1(-held / window);
            var logAverageSpot = LaneMath.Exp(Vec.Clamp(logTarget / heldWeight, -2 * MaxLog, 2 * MaxLog));
            var priceAverageSpot = 1 + (target - 1) / heldWeight;
            var averagesLogs = Is(averaging, Averaging.ExponentialGeometric);
            var exponential = Vec.Select(averagesLogs, logAverageSpot, priceAverageSpot);
            unlimited = Vec.Select(isExponential, exponential, unlimited);
        }

        var isMedian = Is(averaging, Averaging.Median);
        var q = Vec.Select(isMedian, target, unlimited);
        reachable = (q < MaxSpot) & (q > 1 / MaxSpot) & (!isMedian | (2 * held > window));
        q = Vec.Clamp(q, 1 / MaxSpot, MaxSpot);
        var isLimited = moveLimit > 0;
        return isLimited.None
            ? q
            : Vec.Select(isLimited, SolveWithLimit(averaging, target, window, held, moveLimit, ref reachable), q);
    }

    /// <summary>
    /// Returns the oracle's move when the spot price is held at a multiple under a move limit. The result is the log of
    /// the oracle multiple for geometric means, and the relative change for arithmetic means.
    /// </summary>
    /// <param name="averaging">Numeric value of an <see cref="Averaging"/> other than the median.</param>
    /// <param name="logSpot">Log of the spot multiple, with the same sign as the limit.</param>
    /// <param name="window">Window or time constant in blocks.</param>
    /// <param name="held">Blocks held.</param>
    /// <param name="moveLimit">Move limit per block: positive for an upward push, negative for a downward push.</param>
    public static Vec OracleMove(Vec averaging, Vec logSpot, Vec window, Vec held, Vec moveLimit)
    {
        var isExponential = averaging >= (double)Averaging.ExponentialGeometric;
        var averagesPrices = Is(averaging, Averaging.Arithmetic) | Is(averaging, Averaging.ExponentialArithmetic);
        var blocks = Vec.Select(isExponential, held, Vec.Min(held, window));
        var j = Vec.Min(Vec.Floor(logSpot / moveLimit), blocks);
        var blocksAtSpot = blocks - j;
        var fullMove = Vec.Select(averagesPrices, LaneMath.Expm1(logSpot), logSpot);
        var growth = LaneMath.Exp(Vec.Min(moveLimit, 40));
        var grown = LaneMath.Expm1(Vec.Min(j * moveLimit, MaxLog));

        // Closed-form sums over the blocks in which the move limit binds.
        var rampSum = Vec.Select(averagesPrices, growth * grown / (growth - 1) - j, moveLimit * 0.5 * j * (j + 1));
        var mean = (rampSum + blocksAtSpot * fullMove) / window;
        var keep = LaneMath.Exp(-1.0 / window);
        var weight = -LaneMath.Expm1(-1.0 / window);
        var keptJ = LaneMath.Exp(-j / window);
        var keptRest = LaneMath.Exp(-blocksAtSpot / window);
        var logRamp = moveLimit * (j - keep * (1 - keptJ) / weight);

        // In a downward push the two ratios of the series can be almost equal, so their difference loses precision.
        var ratio = growth;
        var powers = grown + 1;
        var nearlyEqual = Vec.Abs(growth - keep) < 1e-7;
        if (nearlyEqual.Any)
        {
            ratio = Vec.Select(nearlyEqual, keep + 1e-7, ratio);
            powers = Vec.Select(nearlyEqual, LaneMath.Exp(j * LaneMath.Log(ratio)), powers);
        }

        var priceRamp = weight * growth * (powers - keptJ) / (ratio - keep) - (1 - keptJ);
        var exponential = keptRest * Vec.Select(averagesPrices, priceRamp, logRamp) + (1 - keptRest) * fullMove;
        return Vec.Select(isExponential, exponential, mean);
    }

    private static Mask Is(Vec averaging, Averaging kind) => Vec.Equal(averaging, (double)kind);

    private static Vec SolveWithLimit(
        Vec averaging, Vec target, Vec window, Vec held, Vec moveLimit, ref Mask reachable)
    {
        var logTarget = LaneMath.Log(target);
        var isMedian = Is(averaging, Averaging.Median);
        var averagesPrices = Is(averaging, Averaging.Arithmetic) | Is(averaging, Averaging.ExponentialArithmetic);
        var sign = Vec.Select(target < 1, -1, 1);
        var wanted = Vec.Select(averagesPrices, sign * (target - 1), sign * logTarget);
        var limit = Vec.Max(moveLimit, 1e-12);
        Vec low = 0;
        Vec high = MaxLog;
        var maxLogMove = Vec.Min(MaxLog, Vec.Max(limit * held, limit));
        var enough = sign * OracleMove(averaging, sign * maxLogMove, window, held, sign * limit) >= wanted;

        // A median reaches the target once more than half of its window is at the target.
        var rampBlocks = Vec.Floor(sign * logTarget / limit) + 1;
        enough = (!isMedian & enough) | (isMedian & (2 * (held - rampBlocks) > window));
        reachable &= (moveLimit <= 0) | enough;
        for (var i = 0; i < 60; i++)
        {
            var middle = 0.5 * (low + high);
            var fallsShort = sign * OracleMove(averaging, sign * middle, window, held, sign * limit) < wanted;
            low = Vec.Select(fallsShort, middle, low);
            high = Vec.Select(fallsShort, high, middle);
        }

        return Vec.Select(isMedian, target, LaneMath.Exp(sign * high));
    }
}
