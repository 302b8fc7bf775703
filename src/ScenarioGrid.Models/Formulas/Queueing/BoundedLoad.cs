namespace ScenarioGrid.Models.Formulas.Queueing;

/// <summary>Consistent hashing in which no server takes much more than its share.</summary>
/// <remarks>
/// <code>
/// capacity of a server = ceil(c m / n),   c = 1 + epsilon, m requests in flight with the new one, n servers
/// weighted:              ceil(c m w_i / sum w)
/// </code>
/// <para>A request goes to the first server from its home on, clockwise, that is below its capacity. Source: Mirrokni,
/// Thorup and Zadimoghaddam, "Consistent hashing with bounded loads" (2016); HAProxy, hash-balance-factor.</para>
/// </remarks>
public static class BoundedLoad
{
    /// <summary>Most requests that a server may hold.</summary>
    /// <param name="inFlight">Requests in flight, the new one included.</param>
    /// <param name="weight">Weight of the server.</param>
    /// <param name="weights">Weights of all servers.</param>
    /// <param name="factor">c, above 1.</param>
    public static Vec Capacity(Vec inFlight, Vec weight, Vec weights, double factor) =>
        -Vec.Floor(-(factor * inFlight / weights * weight));
}
