using ScenarioGrid.Models.Formulas.Amm;

namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// A scalar reference implementation of a stableswap pool with two to eight coins that have a par value of 1.
/// </summary>
/// <remarks>
/// <para>The invariant D, the amplification Ann and the equations are defined in <see cref="StableSwap"/>.</para>
/// <para>Source: Egorov, "StableSwap" (2019); curve-contract @574f4402, tests/simulation.py.</para>
/// </remarks>
public static class StableBalances
{
    /// <summary>Relative step size at which the Newton iteration stops.</summary>
    private const double Tolerance = 1e-8;

    /// <summary>Returns the invariant D of two to eight balances, or NaN if the iteration does not converge.</summary>
    /// <param name="balances">Balances at par, positive.</param>
    /// <param name="ann">The amplification Ann, above 1.</param>
    /// <exception cref="ArgumentException">A balance is not positive, or there are fewer than 2 or more than 8.
    /// </exception>
    public static double Invariant(ReadOnlySpan<double> balances, double ann)
    {
        var n = balances.Length;
        var sum = Sum(balances);
        var d = sum;
        for (var step = 0; step < StableSwap.MaxIterations; step++)
        {
            var dp = ProductTerm(balances, d);
            var next = (ann * sum + n * dp) * d / ((ann - 1) * d + (n + 1) * dp);
            if (Math.Abs(next - d) <= Tolerance * next)
            {
                return next;
            }

            d = next;
        }

        return double.NaN;
    }

    /// <summary>Returns the balance of one coin, given D and the balances of all other coins.</summary>
    public static double Balance(ReadOnlySpan<double> others, double d, double ann)
    {
        var n = others.Length + 1;
        double sum = 0;
        var c = d;
        foreach (var x in others)
        {
            sum += x;
            c *= d / (n * x);
        }

        c *= d / (n * ann);
        return StableSwap.PositiveRoot(sum + d / ann - d, c)[0];
    }

    /// <summary>
    /// Returns the output of coin <paramref name="j"/> for an <paramref name="input"/> of coin i, before the fee.
    /// </summary>
    public static double Out(ReadOnlySpan<double> balances, int i, int j, double input, double ann)
    {
        var d = Invariant(balances, ann);
        Span<double> others = stackalloc double[balances.Length - 1];
        var at = 0;
        for (var k = 0; k < balances.Length; k++)
        {
            if (k != j)
            {
                others[at++] = k == i ? balances[k] + input : balances[k];
            }
        }

        return balances[j] - Balance(others, d, ann);
    }

    /// <summary>Returns the price of coin i in units of coin j, before the fee.</summary>
    public static double Price(ReadOnlySpan<double> balances, int i, int j, double ann)
    {
        var dp = ProductTerm(balances, Invariant(balances, ann));
        return (ann + dp / balances[i]) / (ann + dp / balances[j]);
    }

    private static double ProductTerm(ReadOnlySpan<double> balances, double d)
    {
        var term = d;
        foreach (var x in balances)
        {
            term *= d / (balances.Length * x);
        }

        return term;
    }

    private static double Sum(ReadOnlySpan<double> balances)
    {
        if (balances.Length is < 2 or > 8)
        {
            throw new ArgumentException($"a pool has 2 to 8 coins, not {balances.Length}", nameof(balances));
        }

        var sum = 0.0;
        for (var i = 0; i < balances.Length; i++)
        {
            sum += balances[i] > 0
                ? balances[i]
                : throw new ArgumentException($"balance {i} is {balances[i]}; it must be above 0", nameof(balances));
        }

        return sum;
    }
}
