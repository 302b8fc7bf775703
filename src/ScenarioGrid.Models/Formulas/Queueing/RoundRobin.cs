namespace ScenarioGrid.Models.Formulas.Queueing;

/// <summary>
/// Round-robin load balancing, in which each of N servers receives every N-th arrival of a Poisson stream.
/// </summary>
/// <remarks>
/// <para>The probability sigma that a request finds its server busy is the smallest root of:</para>
/// <code>
/// sigma = (N * load / (N * load + 1 - sigma))^N
/// </code>
/// <para>
/// Each server is a GI/M/1 queue with Erlang-N arrivals. N = 1 gives M/M/1, and the limit for large N is D/M/1. The
/// difference between the two sides of the equation is concave, so Newton's method rises from 0 to the root without
/// overshooting. Source: Kleinrock, "Queueing Systems", volume 1 (1975), section 6.4.
/// </para>
/// </remarks>
internal static class RoundRobin
{
    /// <summary>
    /// Returns the probability sigma that a request finds its server busy. It is 1 for a load of 1 or more.
    /// </summary>
    /// <param name="load">Arrival rate divided by total capacity.</param>
    /// <param name="servers">Number of servers, at least 1.</param>
    /// <param name="steps">Number of Newton steps. Twelve give an accuracy of 1e-9 for loads up to 0.99.</param>
    public static Vec BusyProbability(Vec load, double servers, int steps = 12)
    {
        var rate = load * servers;
        Vec root = 0;
        for (var step = 0; step < steps; step++)
        {
            var denominator = rate + 1 - root;
            var power = LaneMath.Exp(-servers * LaneMath.Log1p((1 - root) / Vec.Max(rate, 1e-12)));
            var slope = 1 - servers * power / denominator;
            root = Vec.Select(slope > 1e-12, root + (power - root) / slope, root);
        }

        return Vec.Select(load < 1, Vec.Clamp(root, 0, 1), 1);
    }
}
