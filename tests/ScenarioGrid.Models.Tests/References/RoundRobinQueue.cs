using ScenarioGrid.Models.Formulas.Queueing;

namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// Servers under round robin. Each is a GI/M/1 queue with Erlang arrivals.
/// </summary>
public static class RoundRobinQueue
{
    /// <summary>Returns sigma, the probability that a request finds its server busy.</summary>
    public static double Root(double load, double servers) => RoundRobin.BusyProbability(load, servers, steps: 40)[0];

    /// <summary>Returns the mean sojourn time. It is infinite if the servers are overloaded.</summary>
    public static double MeanTime(double load, double servers, double service) =>
        load < 1 ? 1 / (service * (1 - Root(load, servers))) : double.PositiveInfinity;
}
