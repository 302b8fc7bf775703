namespace ScenarioGrid.Models.Formulas.Queueing;

/// <summary>
/// Consistent hashing with bounded loads, in which no server takes much more than its fair share of requests.
/// </summary>
/// <remarks>
/// <code>
/// capacity of a server = ceil(factor * inFlight * weight / totalWeight)
/// </code>
/// <para>
/// A request goes to the first server that is below its capacity, clockwise from the request's position on the hash
/// ring. Source: Mirrokni, Thorup and Zadimoghaddam, "Consistent hashing with bounded loads" (2016); HAProxy,
/// hash-balance-factor.
/// </para>
/// </remarks>
internal static class BoundedLoad
{
    /// <summary>Returns the maximum number of requests that a server may hold.</summary>
    /// <param name="inFlight">Requests in flight, the new one included.</param>
    /// <param name="weight">Weight of the server.</param>
    /// <param name="totalWeight">Total weight of all servers.</param>
    /// <param name="factor">Largest allowed multiple of a server's fair share, above 1.</param>
    public static Vec Capacity(Vec inFlight, Vec weight, Vec totalWeight, double factor) =>
        -Vec.Floor(-(factor * inFlight / totalWeight * weight));
}
