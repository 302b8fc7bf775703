namespace ScenarioGrid.Models.Formulas.Risk;

/// <summary>Weights at which every token bears its budget of a portfolio's risk.</summary>
/// <remarks>
/// <code>
/// x       minimises x'Sx / 2 - sum b ln x,   so that x_i (Sx)_i = b_i:   w = x / sum x bears risk as b says
/// start   x / sqrt(x'Sx): the best on the line from 0 through the last solution
/// slope   g = b / x - Sx,   step d = (S + diag(b / x^2))^-1 g,   l^2 = g'd / min b
/// x'      = x + d,   or x + d / (1 + l) where l is above 1/4: no such step leaves x above 0
/// </code>
/// <para>A path stops by itself, so that its bits do not depend on others. Matrices are row after row.</para>
/// <para>Sources: S. Maillard, T. Roncalli and J. Teiletche, "The properties of equally weighted risk contribution
/// portfolios" (2010); F. Spinu, "An algorithm for computing risk parity weights" (2013).</para>
/// </remarks>
public static class RiskBudget
{
    /// <summary>Most tokens of a portfolio.</summary>
    public const int TokensMax = 6;

    private const int StepsMax = 60;
    private const double Near = 0.25, Done = 1e-8;

    /// <summary>Brings x to the solution; returns the steps that the slowest path took.</summary>
    /// <param name="covariance">S, [n * n], with variances above 0.</param>
    /// <param name="budgets">Shares b of the risk, each above 0, that add up to 1.</param>
    /// <param name="x">Where to start, each above 0: the solution for a matrix nearby saves steps.</param>
    public static int Solve(ReadOnlySpan<Vec> covariance, ReadOnlySpan<double> budgets, Span<Vec> x)
    {
        var n = x.Length;
        Span<Vec> bend = stackalloc Vec[n * n], slope = stackalloc Vec[n], step = stackalloc Vec[n];
        var least = 1.0;
        foreach (var budget in budgets)
        {
            least = Math.Min(least, budget);
        }

        var size = Volatility(covariance, x);
        for (var a = 0; a < n; a++)
        {
            x[a] /= size;
        }

        var (steps, isDone) = (0, Vec.Zero > 0);
        for (; steps < StepsMax && !isDone.All; steps++)
        {
            covariance.CopyTo(bend);
            for (var a = 0; a < n; a++)
            {
                bend[a * n + a] += budgets[a] / (x[a] * x[a]);
                slope[a] = step[a] = budgets[a] / x[a] - Times(covariance, x, a);
            }

            Eliminate(bend, step);
            var length = Vec.Sqrt(Vec.Max(Dot(slope, step), 0) / least);
            var share = Vec.Where(!isDone, Vec.Select(length > Near, 1 / (1 + length), 1));
            for (var a = 0; a < n; a++)
            {
                x[a] += share * step[a];
            }

            isDone |= length < Done;
        }

        return steps;
    }

    /// <summary>Solves a system whose matrix is symmetric and positive definite.</summary>
    /// <param name="matrix">The matrix, [n * n]; spoilt.</param>
    /// <param name="right">The right side, and then the solution.</param>
    public static void Eliminate(Span<Vec> matrix, Span<Vec> right)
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

    /// <summary>Volatility of a portfolio: the root of w'Sw.</summary>
    public static Vec Volatility(ReadOnlySpan<Vec> covariance, ReadOnlySpan<Vec> weights)
    {
        var variance = Vec.Zero;
        for (var a = 0; a < weights.Length; a++)
        {
            variance += weights[a] * Times(covariance, weights, a);
        }

        return Vec.Sqrt(variance);
    }

    /// <summary>Largest part w_a (Sw)_a of the variance that one token bears, over all of it.</summary>
    public static Vec LargestPart(ReadOnlySpan<Vec> covariance, ReadOnlySpan<Vec> weights)
    {
        Vec all = 0, largest = 0;
        for (var a = 0; a < weights.Length; a++)
        {
            var part = weights[a] * Times(covariance, weights, a);
            all += part;
            largest = Vec.Max(largest, part);
        }

        return Vec.Where(all > 0, largest / all);
    }

    private static Vec Times(ReadOnlySpan<Vec> covariance, ReadOnlySpan<Vec> weights, int a) =>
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
