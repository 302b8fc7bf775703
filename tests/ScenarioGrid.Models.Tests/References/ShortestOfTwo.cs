namespace ScenarioGrid.Models.Tests.References;

/// <summary>Two identical servers with separate queues, where every request joins the shorter queue.</summary>
/// <remarks>
/// <para>
/// The state of the Markov chain is (n, d), where n is the total number of requests and d is the difference between the
/// queue lengths. Level n consists of the states with n requests. The arrival rate is twice the load, and the service
/// rate is 1. An arrival or a service in the longer queue changes d to |d - 1|. A service in the shorter queue changes
/// it to d + 1.
/// </para>
/// <para>
/// The matrix A(n) holds the arrival rates of level n, B(n) its service rates and D(n) its total rates. The vector
/// pi(n) holds its stationary probabilities. The matrices R are computed from the top level down:
/// </para>
/// <code>
/// R(n-1)  = A(n-1) * inverse(D(n) - R(n) * B(n+1))
/// pi(n+1) = pi(n) * R(n)
/// </code>
/// <para>
/// The chain is truncated at 480 requests and a difference of 40. The omitted probability is below 1e-10 for loads up
/// to 0.95.
/// </para>
/// <para>Source: derived for this library by level elimination of a level-dependent quasi-birth-death process.</para>
/// </remarks>
public static class ShortestOfTwo
{
    private const int Levels = 480;
    private const int Phases = 41;

    /// <summary>Returns the mean sojourn time, in mean service times.</summary>
    /// <param name="load">Arrival rate divided by capacity, in (0, 0.95].</param>
    /// <exception cref="ArgumentOutOfRangeException">
    /// The load is not positive, or is too high for the truncated chain.
    /// </exception>
    public static double MeanTime(double load)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(load);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(load, 0.95);
        var rateMatrices = new double[Levels][,];
        var above = new double[Phases, Phases];
        for (var n = Levels; n > 0; n--)
        {
            var matrix = TotalRates(n, load, n == Levels);
            if (n < Levels)
            {
                SubtractReturns(matrix, above, n);
            }

            above = RateMatrix(n, matrix, load);
            rateMatrices[n - 1] = above;
        }

        return MeanRequests(rateMatrices) / (2 * load);
    }

    /// <summary>Returns the mean number of requests.</summary>
    private static double MeanRequests(double[][,] rateMatrices)
    {
        var weights = new double[Phases];
        weights[0] = 1;
        var total = 1.0;
        var mean = 0.0;
        for (var n = 1; n <= Levels; n++)
        {
            var next = new double[Phases];
            var level = 0.0;
            for (var d = 0; d < Phases; d++)
            {
                for (var from = 0; from < Phases; from++)
                {
                    next[d] += weights[from] * rateMatrices[n - 1][from, d];
                }

                level += next[d];
            }

            weights = next;
            total = total + level;
            mean = mean + n * level;
        }

        return mean / total;
    }

    private static double[,] TotalRates(int n, double load, bool isTop)
    {
        var matrix = new double[Phases, Phases];
        var arrivalRate = isTop ? 0 : 2 * load;
        for (var d = 0; d < Phases; d++)
        {
            matrix[d, d] = Exists(n, d) ? arrivalRate + ShorterRate(n, d) + LongerRate(n, d) : 1;
        }

        return matrix;
    }

    /// <summary>Subtracts R * B, the flow that moves up one level and returns through a service.</summary>
    private static void SubtractReturns(double[,] matrix, double[,] rates, int n)
    {
        for (var from = 0; from < Phases; from++)
        {
            for (var d = 0; d < Phases; d++)
            {
                if (!Exists(n + 1, d) || rates[from, d] == 0)
                {
                    continue;
                }

                matrix[from, Math.Abs(d - 1)] -= rates[from, d] * LongerRate(n + 1, d);
                matrix[from, Math.Min(d + 1, Phases - 1)] -= rates[from, d] * ShorterRate(n + 1, d);
            }
        }
    }

    /// <summary>Returns R, the arrival rates into level n times the inverse of the matrix.</summary>
    private static double[,] RateMatrix(int n, double[,] matrix, double load)
    {
        var inverse = Inverse(matrix);
        var rates = new double[Phases, Phases];
        for (var from = 0; from < Phases; from++)
        {
            if (!Exists(n - 1, from))
            {
                continue;
            }

            for (var d = 0; d < Phases; d++)
            {
                rates[from, d] = 2 * load * inverse[Math.Abs(from - 1), d];
            }
        }

        return rates;
    }

    /// <summary>
    /// Inverts a matrix by Gauss-Jordan elimination. The matrix is diagonally dominant, so it needs no pivoting.
    /// </summary>
    private static double[,] Inverse(double[,] matrix)
    {
        var inverse = new double[Phases, Phases];
        for (var i = 0; i < Phases; i++)
        {
            inverse[i, i] = 1;
        }

        for (var pivot = 0; pivot < Phases; pivot++)
        {
            var scale = 1 / matrix[pivot, pivot];
            for (var column = 0; column < Phases; column++)
            {
                matrix[pivot, column] *= scale;
                inverse[pivot, column] *= scale;
            }

            for (var row = 0; row < Phases; row++)
            {
                var factor = matrix[row, pivot];
                if (row == pivot || factor == 0)
                {
                    continue;
                }

                for (var column = 0; column < Phases; column++)
                {
                    matrix[row, column] -= factor * matrix[pivot, column];
                    inverse[row, column] -= factor * inverse[pivot, column];
                }
            }
        }

        return inverse;
    }

    private static bool Exists(int n, int d) => d <= n && (n - d) % 2 == 0;

    private static double ShorterRate(int n, int d) => d < n && d > 0 && d < Phases - 1 ? 1 : 0;

    private static double LongerRate(int n, int d) => (n, d) switch
    {
        (0, _) => 0,
        (_, 0) => 2,
        _ => 1,
    };
}
