using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// Optimal routing of a sale of several tokens into one target token, across a network of two-token pools.
/// </summary>
/// <remarks>
/// <para>
/// The solver minimises the dual of maximising the amount received. The dual variables are the prices of all tokens in
/// the target token.
/// </para>
/// <code>
/// dual     = value of the endowment + sum over pools of the arbitrage profit at these prices
/// gradient = endowment + pool outputs - pool inputs
/// </code>
/// <para>The gradient has one entry per token. At the optimum, it is 0 for every token but the target.</para>
/// <para>
/// The convex dual is solved by a fixed number of Newton steps with Levenberg-Marquardt damping. The solver is scalar
/// and handles up to ten tokens, so it suits the preparation and auditing of scenarios. Within a tick, a route through
/// several pools is instead composed into one pool (<see cref="Compose"/>), and orders are split by
/// <see cref="OptimalSplit"/>.
/// </para>
/// <para>Sources: Angeris, Chitra, Evans and Boyd, "Optimal routing for constant function market makers" (2022);
/// Diamandis, Resnick, Chitra and Angeris, "An efficient algorithm for optimal routing" (2023).</para>
/// </remarks>
public static class MultiAssetRouting
{
    private const int Steps = 200;
    private const double Rounding = 1e-15;

    /// <summary>
    /// Composes two consecutive pools into one equivalent constant-product pool.
    /// </summary>
    /// <param name="first">Pool that receives the input.</param>
    /// <param name="second">Pool that receives the output of the first.</param>
    public static Leg Compose(Leg first, Leg second)
    {
        var between = second.In + second.Gamma * first.Out;
        return new Leg(first.In * second.In / between, second.Gamma * first.Out * second.Out / between, first.Gamma);
    }

    /// <summary>Sells an endowment into one token.</summary>
    /// <param name="pools">Pools, which together must connect every token to the target.</param>
    /// <param name="endowment">
    /// Amount to sell of each token, at least 0. The amount of the target token is kept.
    /// </param>
    /// <param name="target">Index of the token to receive.</param>
    /// <exception cref="ArgumentException">
    /// A pool has an invalid token or no reserves, or a token is not connected to the target.
    /// </exception>
    public static Solution Solve(IReadOnlyList<Pool> pools, IReadOnlyList<double> endowment, int target)
    {
        var prices = InitialPrices(pools, endowment.Count, target);
        var gradient = new double[prices.Length];
        var curvature = new double[prices.Length, prices.Length];
        var value = Dual(pools, endowment, prices);
        var noise = Rounding * (value + pools.Sum(q => q.ReserveA * prices[q.A] + q.ReserveB * prices[q.B]));
        var damping = 1e-6;
        for (var step = 0; step < Steps; step++)
        {
            var residual = Differentiate(pools, endowment, prices, gradient, curvature, target);
            var direction = Newton(gradient, curvature, Stiffness(pools, prices, damping), target);
            var next = prices.Select((n, j) => Math.Max(n + direction[j], 0.1 * n)).ToArray();
            var nextValue = Dual(pools, endowment, next);

            // Near the optimum, changes of the dual are lost in rounding, so the gradient decides instead.
            var improves = nextValue < value - noise
                || (nextValue < value + noise
                    && Differentiate(pools, endowment, next, gradient, curvature, target) < residual);
            damping = improves ? Math.Max(0.1 * damping, 1e-15) : 10 * damping;
            (prices, value) = improves ? (next, nextValue) : (prices, value);
        }

        var unsold = Differentiate(pools, endowment, prices, gradient, curvature, target);
        return new Solution(gradient[target], prices, unsold);
    }

    /// <summary>Returns initial prices from the first route found from the target to each token.</summary>
    private static double[] InitialPrices(IReadOnlyList<Pool> pools, int tokens, int target)
    {
        foreach (var pool in pools)
        {
            if (pool.A < 0 || pool.B < 0 || pool.A >= tokens || pool.B >= tokens || pool.A == pool.B
                || !(pool.ReserveA > 0 && pool.ReserveB > 0 && pool.Gamma is > 0 and <= 1))
            {
                throw new ArgumentException($"{pool} is not a valid pool for {tokens} tokens", nameof(pools));
            }
        }

        var prices = new double[tokens];
        prices[target] = 1;
        for (var pass = 0; pass < tokens; pass++)
        {
            foreach (var pool in pools)
            {
                if (prices[pool.A] > 0 && prices[pool.B] == 0)
                {
                    prices[pool.B] = prices[pool.A] * pool.ReserveA / pool.ReserveB;
                }
                else if (prices[pool.B] > 0 && prices[pool.A] == 0)
                {
                    prices[pool.A] = prices[pool.B] * pool.ReserveB / pool.ReserveA;
                }
            }
        }

        var missing = Array.IndexOf(prices, 0);
        return missing < 0 ? prices : throw new ArgumentException($"no pools lead from token {missing} to {target}");
    }

    private static double Dual(IReadOnlyList<Pool> pools, IReadOnlyList<double> endowment, double[] prices)
    {
        var total = endowment.Select((h, j) => h * prices[j]).Sum();
        foreach (var pool in pools)
        {
            var (a, b, _, _) = pool.Trade(prices);
            total += a * prices[pool.A] + b * prices[pool.B];
        }

        return total;
    }

    /// <summary>
    /// Computes the gradient and Hessian of the dual. Returns the largest value of any token's surplus or deficit.
    /// </summary>
    private static double Differentiate(IReadOnlyList<Pool> pools, IReadOnlyList<double> endowment, double[] prices,
        double[] gradient, double[,] curvature, int target)
    {
        Array.Clear(curvature);
        for (var j = 0; j < gradient.Length; j++)
        {
            gradient[j] = endowment[j];
        }

        foreach (var pool in pools)
        {
            var (a, b, slope, isActive) = pool.Trade(prices);
            gradient[pool.A] += a;
            gradient[pool.B] += b;
            if (isActive)
            {
                // The amounts received are homogeneous of degree 0 in the prices.
                var priceA = prices[pool.A];
                var priceB = prices[pool.B];
                curvature[pool.A, pool.A] += slope * priceB / priceA;
                curvature[pool.B, pool.B] += slope * priceA / priceB;
                curvature[pool.A, pool.B] -= slope;
                curvature[pool.B, pool.A] -= slope;
            }
        }

        return gradient.Select((g, j) => j == target ? 0 : Math.Abs(g) * prices[j]).Max();
    }

    /// <summary>
    /// Returns the damping terms for the diagonal. They are proportional to the curvature of the pools when they trade.
    /// </summary>
    private static double[] Stiffness(IReadOnlyList<Pool> pools, double[] prices, double damping)
    {
        var stiffness = new double[prices.Length];
        foreach (var pool in pools)
        {
            var priceA = prices[pool.A];
            var priceB = prices[pool.B];
            var root = 0.5 * damping * Math.Sqrt(pool.ReserveA * pool.ReserveB / pool.Gamma);
            stiffness[pool.A] += root * Math.Sqrt(priceB / priceA) / priceA;
            stiffness[pool.B] += root * Math.Sqrt(priceA / priceB) / priceB;
        }

        return stiffness;
    }

    /// <summary>Solves for the damped Newton step by Gaussian elimination.</summary>
    private static double[] Newton(double[] gradient, double[,] curvature, double[] stiffness, int target)
    {
        var n = gradient.Length;
        var rows = new double[n, n + 1];
        for (var r = 0; r < n; r++)
        {
            for (var c = 0; c < n; c++)
            {
                rows[r, c] = r == target || c == target ? 0 : curvature[r, c];
            }

            rows[r, r] = r == target ? 1 : rows[r, r] + stiffness[r];
            rows[r, n] = r == target ? 0 : -gradient[r];
        }

        for (var pivot = 0; pivot < n; pivot++)
        {
            for (var r = pivot + 1; r < n; r++)
            {
                var factor = rows[r, pivot] / rows[pivot, pivot];
                for (var c = pivot; c <= n; c++)
                {
                    rows[r, c] -= factor * rows[pivot, c];
                }
            }
        }

        var step = new double[n];
        for (var r = n - 1; r >= 0; r--)
        {
            var sum = rows[r, n];
            for (var c = r + 1; c < n; c++)
            {
                sum -= rows[r, c] * step[c];
            }

            step[r] = sum / rows[r, r];
        }

        return step;
    }

    /// <summary>One trading direction of a pool.</summary>
    /// <param name="In">Reserve of the input token.</param>
    /// <param name="Out">Reserve of the output token.</param>
    /// <param name="Gamma">1 - fee.</param>
    public readonly record struct Leg(Vec In, Vec Out, Vec Gamma);

    /// <summary>A pool of two tokens.</summary>
    /// <param name="A">Zero-based index of the first token.</param>
    /// <param name="B">Zero-based index of the second token.</param>
    /// <param name="ReserveA">Reserve of the first token, positive.</param>
    /// <param name="ReserveB">Reserve of the second token, positive.</param>
    /// <param name="Gamma">1 - fee, in (0, 1].</param>
    public sealed record Pool(int A, int B, double ReserveA, double ReserveB, double Gamma)
    {
        /// <summary>
        /// Returns the amounts of both tokens that the optimal trade at these prices receives, which are negative for
        /// inputs. The slope is the decrease of the amount of A per unit rise in the price of B.
        /// </summary>
        internal (double OfA, double OfB, double Slope, bool IsActive) Trade(double[] prices)
        {
            var priceA = prices[A];
            var priceB = prices[B];
            var ratio = priceA / priceB;
            var root = Math.Sqrt(ReserveA * ReserveB / Gamma);
            if (ratio * ReserveA < Gamma * ReserveB)
            {
                var s = Math.Sqrt(ratio);
                return (-(root / s - ReserveA / Gamma), ReserveB - root * s, 0.5 * root / (s * priceB), true);
            }

            if (ReserveB < Gamma * ReserveA * ratio)
            {
                var s = Math.Sqrt(1 / ratio);
                return (ReserveA - root * s, -(root / s - ReserveB / Gamma), 0.5 * root / (s * priceA), true);
            }

            return (0, 0, 0, false);
        }
    }

    /// <summary>The result of the optimal trades.</summary>
    /// <param name="Received">Amount of the target, its endowment included.</param>
    /// <param name="Prices">Marginal price of each token in the target token.</param>
    /// <param name="Unsold">
    /// Largest value of any token's surplus or deficit, which measures the error of the solution.
    /// </param>
    public sealed record Solution(double Received, IReadOnlyList<double> Prices, double Unsold);
}
