using ScenarioGrid.Models.Formulas.Queueing;

namespace ScenarioGrid.Models.Tests.References;

/// <summary>Servers that get requests in turn: GI/M/1 with Erlang arrivals, T = 1/(mu (1 - sigma)).</summary>
public static class TurnQueue
{
    /// <summary>Chance that a request finds its server busy.</summary>
    public static double Root(double load, double servers) => RoundRobin.Root(load, servers, steps: 40)[0];

    /// <summary>Mean time from arrival to end of service; infinite when the servers cannot keep up.</summary>
    public static double MeanTime(double load, double servers, double service) =>
        load < 1 ? 1 / (service * (1 - Root(load, servers))) : double.PositiveInfinity;
}
