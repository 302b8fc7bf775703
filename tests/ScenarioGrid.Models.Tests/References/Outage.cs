namespace ScenarioGrid.Models.Tests.References;

/// <summary>A fluid model of the backlog that builds up during an outage and drains afterwards.</summary>
/// <remarks>
/// <code>
/// Backlog   = Arrivals * Seconds
/// Drain     = Backlog / (Capacity - Arrivals)
/// MeanDelay = Seconds / 2
/// </code>
/// <para>Source: derived for this library from the area under the piecewise linear backlog.</para>
/// </remarks>
/// <param name="Arrivals">Arrival rate per second, below the capacity.</param>
/// <param name="Capacity">Service rate per second.</param>
/// <param name="Seconds">Length of the outage.</param>
public readonly record struct Outage(double Arrivals, double Capacity, double Seconds)
{
    /// <summary>Number of queued requests at the end of the outage.</summary>
    public double Backlog => Arrivals * Seconds;

    /// <summary>Seconds from the end of the outage until the queue is empty. It is infinite at full load.</summary>
    public double Drain => Arrivals < Capacity ? Backlog / (Capacity - Arrivals) : double.PositiveInfinity;

    /// <summary>Number of delayed requests.</summary>
    public double Affected => Arrivals * (Seconds + Drain);

    /// <summary>Total delay of all requests, in seconds.</summary>
    public double TotalDelay => Backlog * (Seconds + Drain) / 2;

    /// <summary>Mean delay of the delayed requests.</summary>
    public double MeanDelay => TotalDelay / Affected;
}
