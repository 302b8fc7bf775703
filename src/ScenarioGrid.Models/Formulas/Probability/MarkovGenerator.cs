namespace ScenarioGrid.Models.Formulas.Probability;

/// <summary>Transition probabilities and stationary distributions of small continuous-time Markov chains.</summary>
/// <remarks>
/// <para>
/// Q is the generator matrix, t the time and I the identity matrix. The time is halved s times, until the largest exit
/// rate of a state times t / 2^s, called r, is at most 1/2.
/// </para>
/// <code>
/// B                 = Q * t / 2^s + r * I
/// exp(Q * t / 2^s)  = exp(-r) * (I + B + B^2/2! + ... + B^20/20!)
/// transition matrix = exp(Q * t / 2^s)^(2^s)
/// </code>
/// <para>
/// The series has no negative terms (uniformisation), so no probability is negative and each row adds up to 1 within
/// rounding error. The stationary distribution is computed by the Grassmann-Taksar-Heyman algorithm, which eliminates
/// states one by one without subtraction.
/// </para>
/// <para>Source: C. Moler and C. Van Loan, "Nineteen dubious ways to compute the exponential of a matrix", SIAM Review
/// 45 (2003), method 3; W. K. Grassmann, M. I. Taksar and D. P. Heyman, "Regenerative analysis and steady state
/// distributions for Markov chains", Operations Research 33 (1985).</para>
/// </remarks>
internal static class MarkovGenerator
{
    /// <summary>Maximum number of states.</summary>
    public const int MaxStates = 16;

    private const int Terms = 20;

    /// <summary>Computes the matrix of transition probabilities over a time interval.</summary>
    /// <param name="rates">Rate per year from row to column, [n * n]; the diagonal is not read.</param>
    /// <param name="n">Number of states, at most <see cref="MaxStates"/>.</param>
    /// <param name="years">Time, at least 0.</param>
    /// <param name="result">
    /// Receives the probability of moving from row to column, [n * n]. It must not overlap the rates.
    /// </param>
    /// <exception cref="ArgumentOutOfRangeException">The number of states, a rate or the time is out of range.
    /// </exception>
    public static void Transition(ReadOnlySpan<double> rates, int n, double years, Span<double> result)
    {
        Validate(rates, n);
        ArgumentOutOfRangeException.ThrowIfNegative(years);
        Span<double> step = stackalloc double[n * n];
        Span<double> power = stackalloc double[n * n];
        Span<double> next = stackalloc double[n * n];
        var maxRate = MaxExitRate(rates, n) * years;
        var halvings = 0;
        for (; maxRate > 0.5; maxRate /= 2)
        {
            halvings++;
            years /= 2;
        }

        for (var row = 0; row < n; row++)
        {
            var stay = maxRate;
            for (var column = 0; column < n; column++)
            {
                step[row * n + column] = rates[row * n + column] * years;
                stay -= row == column ? 0 : rates[row * n + column] * years;
            }

            step[row * n + row] = Math.Max(stay, 0);
        }

        SetIdentity(power, n);
        power.CopyTo(result);
        for (var term = 1; term <= Terms; term++)
        {
            Multiply(power, step, n, 1.0 / term, next);
            next.CopyTo(power);
            for (var i = 0; i < n * n; i++)
            {
                result[i] += power[i];
            }
        }

        var scale = LaneMath.Exp(-maxRate);
        for (var i = 0; i < n * n; i++)
        {
            result[i] *= scale;
        }

        for (; halvings > 0; halvings--)
        {
            Multiply(result, result, n, 1, next);
            next.CopyTo(result);
        }
    }

    /// <summary>Computes the stationary distribution, which is the long-run share of time in each state.</summary>
    /// <param name="rates">Rate per year from row to column, [n * n]; the diagonal is not read.</param>
    /// <param name="n">Number of states, at most <see cref="MaxStates"/>.</param>
    /// <param name="result">Receives the shares, [n], which add up to 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">The number of states or a rate is out of range.</exception>
    /// <exception cref="ArgumentException">A state cannot reach any state with a lower index.</exception>
    public static void Stationary(ReadOnlySpan<double> rates, int n, Span<double> result)
    {
        Validate(rates, n);
        Span<double> reduced = stackalloc double[n * n];
        rates[..(n * n)].CopyTo(reduced);
        for (var state = n - 1; state > 0; state--)
        {
            var exitRate = 0.0;
            for (var column = 0; column < state; column++)
            {
                exitRate += reduced[state * n + column];
            }

            if (exitRate <= 0)
            {
                throw new ArgumentException($"state {state} cannot reach any state with a lower index", nameof(rates));
            }

            for (var row = 0; row < state; row++)
            {
                reduced[row * n + state] /= exitRate;
                for (var column = 0; column < state; column++)
                {
                    reduced[row * n + column] += reduced[row * n + state] * reduced[state * n + column];
                }
            }
        }

        result[0] = 1;
        var sum = 1.0;
        for (var state = 1; state < n; state++)
        {
            result[state] = 0;
            for (var row = 0; row < state; row++)
            {
                result[state] += result[row] * reduced[row * n + state];
            }

            sum += result[state];
        }

        for (var state = 0; state < n; state++)
        {
            result[state] /= sum;
        }
    }

    private static void Validate(ReadOnlySpan<double> rates, int n)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(n, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(n, MaxStates);
        for (var i = 0; i < n * n; i++)
        {
            if (i % (n + 1) != 0)
            {
                ArgumentOutOfRangeException.ThrowIfNegative(rates[i], nameof(rates));
            }
        }
    }

    private static double MaxExitRate(ReadOnlySpan<double> rates, int n)
    {
        var maxRate = 0.0;
        for (var row = 0; row < n; row++)
        {
            var exitRate = 0.0;
            for (var column = 0; column < n; column++)
            {
                exitRate += row == column ? 0 : rates[row * n + column];
            }

            maxRate = Math.Max(maxRate, exitRate);
        }

        return maxRate;
    }

    private static void SetIdentity(Span<double> matrix, int n)
    {
        matrix.Clear();
        for (var i = 0; i < n; i++)
        {
            matrix[i * n + i] = 1;
        }
    }

    private static void Multiply(
        ReadOnlySpan<double> a, ReadOnlySpan<double> b, int n, double scale, Span<double> result)
    {
        for (var row = 0; row < n; row++)
        {
            for (var column = 0; column < n; column++)
            {
                var sum = 0.0;
                for (var k = 0; k < n; k++)
                {
                    sum += a[row * n + k] * b[k * n + column];
                }

                result[row * n + column] = sum * scale;
            }
        }
    }
}
