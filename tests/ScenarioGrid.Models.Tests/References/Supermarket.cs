namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The supermarket model, in which each request samples d of infinitely many servers and joins the shortest queue.
/// </summary>
/// <remarks>
/// <para>In the steady state, and with time measured in mean service times:</para>
/// <code>
/// share of servers with at least k requests = load^((d^k - 1) / (d - 1))
/// mean sojourn time                         = sum over k from 1 of load^((d^k - d) / (d - 1))
/// </code>
/// <para>Source: Vvedenskaya, Dobrushin and Karpelevich, "Queueing system with selection of the shortest of two queues"
/// (1996); Mitzenmacher, "The power of two choices in randomized load balancing" (2001).</para>
/// </remarks>
public static class Supermarket
{
    private const int MaxLevels = 100_000;

    /// <summary>Returns the stationary share of servers with at least <paramref name="level"/> requests.</summary>
    /// <param name="load">Arrival rate divided by capacity, in [0, 1).</param>
    /// <param name="choices">Number of servers sampled, at least 1.</param>
    /// <param name="level">Number of requests, at least 0.</param>
    public static double Tail(double load, int choices, int level)
    {
        var exponent = 0.0;
        for (var k = 0; k < level; k++)
        {
            exponent = exponent * choices + 1;
        }

        return LaneMath.Pow(load, exponent);
    }

    /// <summary>Returns the mean sojourn time, in mean service times. It is infinite for a load of 1 or more.</summary>
    public static double MeanTime(double load, int choices)
    {
        if (load >= 1)
        {
            return double.PositiveInfinity;
        }

        var sum = 0.0;
        var exponent = 0.0;
        for (var k = 0; k < MaxLevels; k++)
        {
            var term = LaneMath.Pow(load, exponent);
            if (sum + term == sum)
            {
                break;
            }

            sum += term;
            exponent = (exponent + 1) * choices;
        }

        return sum;
    }
}
