namespace ScenarioGrid.Models.Tests.References;

/// <summary>One server with Poisson arrivals, first come first served.</summary>
/// <remarks>
/// <code>
/// mean time in an M/M/1 queue     = 1 / (service - arrivals)
/// blocking probability in M/M/1/K = (1 - load) * load^capacity / (1 - load^(capacity + 1))
/// wait over service time in M/G/1 = load / (1 - load) * (1 + variability) / 2
/// </code>
/// <para>Source: Kleinrock, "Queueing Systems", volume 1 (1975), chapters 3 and 5.</para>
/// </remarks>
public static class SingleServer
{
    /// <summary>Returns the mean sojourn time. It is infinite if the server is overloaded.</summary>
    /// <param name="arrivals">Arrival rate per second.</param>
    /// <param name="service">Service rate per second.</param>
    public static double MeanTime(double arrivals, double service) =>
        arrivals < service ? 1 / (service - arrivals) : double.PositiveInfinity;

    /// <summary>
    /// Returns the blocking probability of a system that holds at most <paramref name="capacity"/> requests.
    /// </summary>
    /// <param name="load">Arrival rate divided by service rate, at least 0.</param>
    /// <param name="capacity">Maximum number of requests, including the one in service.</param>
    public static double BlockingProbability(double load, int capacity)
    {
        // Unlike the quotient, the sum of powers has no singularity at a load of 1.
        var sum = 1.0;
        var power = 1.0;
        for (var i = 0; i < capacity; i++)
        {
            power *= load;
            sum += power;
        }

        return power / sum;
    }

    /// <summary>Returns the mean wait before service, in mean service times.</summary>
    /// <param name="load">Arrival rate divided by service rate. The wait is infinite unless it is below 1.</param>
    /// <param name="variability">Squared coefficient of variation of the service time.</param>
    public static double WaitOverService(double load, double variability) =>
        load < 1 ? load / (1 - load) * (1 + variability) / 2 : double.PositiveInfinity;
}
