namespace ScenarioGrid.Models.Formulas.Risk;

/// <summary>
/// Risk budgeting: portfolio weights at which each token contributes a given share of the portfolio's risk.
/// </summary>
/// <remarks>
/// <para>
/// S is the covariance matrix, and b holds the risk shares. The vector x minimises the convex objective below. At the
/// minimum, x[i] * (S * x)[i] = b[i], so the weights x / sum(x) have the required risk shares. The search starts from
/// the previous solution, scaled to a volatility of 1.
/// </para>
/// <code>
/// objective = dot(x, S * x) / 2 - sum of b[i] * ln(x[i])
/// gradient  = b / x - S * x
/// step      = inverse(S + diag(b / x^2)) * gradient
/// decrement = sqrt(dot(gradient, step) / min(b))
/// </code>
/// <para>
/// The gradient is stored with its sign reversed. If the decrement is above 1/4, the step is divided by 1 + decrement,
/// which keeps x positive.
/// </para>
/// <para>
/// Each path stops iterating on its own criterion, so its result does not depend on other paths. Matrices are stored in
/// row-major order.
/// </para>
/// <para>Sources: S. Maillard, T. Roncalli and J. Teiletche, "The properties of equally weighted risk contribution
/// portfolios" (2010); F. Spinu, "An algorithm for computing risk parity weights" (2013).</para>
/// </remarks>
internal static class RiskBudget
{
    private const int MaxSteps = 60;
    private const double DampingThreshold = 0.25;
    private const double Tolerance = 1e-8;

    /// <summary>
    /// Solves for x in place by Newton's method. Returns the number of steps that the slowest path needed.
    /// </summary>
    /// <param name="covariance">S, [n * n], with variances above 0.</param>
    /// <param name="budgets">Shares b of the risk, each above 0, that add up to 1.</param>
    /// <param name="x">
    /// Starting point, with all entries above 0. Starting from the solution for a similar matrix saves steps.
    /// </param>
    public static int Solve(ReadOnlySpan<Vec> covariance, ReadOnlySpan<double> budgets, Span<Vec> x)
    {
        var n = x.Length;
        Span<Vec> hessian = stackalloc Vec[n * n];
        Span<Vec> gradient = stackalloc Vec[n];
        Span<Vec> step = stackalloc Vec[n];
        var minBudget = 1.0;
        foreach (var budget in budgets)
        {
            minBudget = Math.Min(minBudget, budget);
        }

        var startVolatility = Volatility(covariance, x);
        for (var a = 0; a < n; a++)
        {
            x[a] /= startVolatility;
        }

        var steps = 0;
        var isDone = Vec.Zero > 0;
        for (; steps < MaxSteps && !isDone.All; steps++)
        {
            covariance.CopyTo(hessian);
            for (var a = 0; a < n; a++)
            {
                hessian[a * n + a] += budgets[a] / (x[a] * x[a]);
                gradient[a] = budgets[a] / x[a] - MultiplyRow(covariance, x, a);
                step[a] = gradient[a];
            }

            SolveLinearSystem(hessian, step);
            var decrement = Vec.Sqrt(Vec.Max(Dot(gradient, step), 0) / minBudget);
            var damping = Vec.Where(!isDone, Vec.Select(decrement > DampingThreshold, 1 / (1 + decrement), 1));
            for (var a = 0; a < n; a++)
            {
                x[a] += damping * step[a];
            }

            isDone |= decrement < Tolerance;
        }

        return steps;
    }

    /// <summary>Solves a symmetric positive definite linear system by Gaussian elimination.</summary>
    /// <param name="matrix">The matrix, [n * n]. It is overwritten.</param>
    /// <param name="right">The right-hand side on entry, and the solution on return.</param>
    public static void SolveLinearSystem(Span<Vec> matrix, Span<Vec> right)
    {
        var n = right.Length;
        for (var k = 0; k < n; k++)
        {
            for (var row = k + 1; row < n; row++)
            {
                var factor = matrix[row * n + k] / matrix[k * n + k];
                for (var column = k; column < n; column++)
                {
                    matrix[row * n + column] -= factor * matrix[k * n + column];
                }

                right[row] -= factor * right[k];
            }
        }

        for (var k = n - 1; k >= 0; k--)
        {
            for (var column = k + 1; column < n; column++)
            {
                right[k] -= matrix[k * n + column] * right[column];
            }

            right[k] /= matrix[k * n + k];
        }
    }

    /// <summary>Returns the volatility of a portfolio.</summary>
    public static Vec Volatility(ReadOnlySpan<Vec> covariance, ReadOnlySpan<Vec> weights)
    {
        var variance = Vec.Zero;
        for (var a = 0; a < weights.Length; a++)
        {
            variance += weights[a] * MultiplyRow(covariance, weights, a);
        }

        return Vec.Sqrt(Vec.Max(variance, 0));
    }

    /// <summary>
    /// Returns the largest risk contribution of any token, as a share of the portfolio's variance.
    /// </summary>
    public static Vec MaxRiskContribution(ReadOnlySpan<Vec> covariance, ReadOnlySpan<Vec> weights)
    {
        Vec variance = 0;
        Vec largest = 0;
        for (var a = 0; a < weights.Length; a++)
        {
            var contribution = weights[a] * MultiplyRow(covariance, weights, a);
            variance += contribution;
            largest = Vec.Max(largest, contribution);
        }

        return Vec.Where(variance > 0, largest / variance);
    }

    /// <summary>Returns the risk contribution of one token, as a share of the portfolio's variance.</summary>
    public static Vec RiskShare(ReadOnlySpan<Vec> covariance, ReadOnlySpan<Vec> weights, int token)
    {
        var volatility = Volatility(covariance, weights);
        var contribution = weights[token] * MultiplyRow(covariance, weights, token);
        return Vec.Where(volatility > 0, contribution / (volatility * volatility));
    }

    private static Vec MultiplyRow(ReadOnlySpan<Vec> covariance, ReadOnlySpan<Vec> weights, int a) =>
        Dot(covariance.Slice(a * weights.Length, weights.Length), weights);

    private static Vec Dot(ReadOnlySpan<Vec> a, ReadOnlySpan<Vec> b)
    {
        var sum = Vec.Zero;
        for (var k = 0; k < a.Length; k++)
        {
            sum += a[k] * b[k];
        }

        return sum;
    }
}
