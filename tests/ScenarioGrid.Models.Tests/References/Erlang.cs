namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The M/M/c queue, in which identical servers share one queue. No load balancer performs better at equal capacity.
/// </summary>
/// <remarks>
/// <para>There are c servers, and T is the time that a request spends waiting and in service.</para>
/// <code>
/// load             = arrivals / service
/// slack            = c * service - arrivals
/// B(0)             = 1
/// B(c)             = load * B(c-1) / (c + load * B(c-1))
/// C                = B(c) / (1 - load / c * (1 - B(c)))
/// mean wait        = C / slack
/// quantile of wait = max(0, ln(C / (1 - share)) / slack)
/// x                = slack - service
/// P(T &gt; t)         = exp(-service * t) * (1 + C * service * (1 - exp(-x * t)) / x)
/// </code>
/// <para>Source: Kleinrock, "Queueing Systems", volume 1 (1975), section 3.5.</para>
/// </remarks>
public static class Erlang
{
    /// <summary>Returns Erlang B, the share of requests that are rejected because every server is busy.</summary>
    /// <param name="servers">Number of servers, at least 0.</param>
    /// <param name="load">Arrival rate divided by the service rate of one server.</param>
    public static double Blocking(int servers, double load)
    {
        var blocking = 1.0;
        for (var c = 1; c <= servers; c++)
        {
            blocking = load * blocking / (c + load * blocking);
        }

        return blocking;
    }

    /// <summary>
    /// Returns Erlang C, the share of requests that have to wait. It is 1 if the servers are overloaded.
    /// </summary>
    public static double Waiting(int servers, double load)
    {
        var blocking = Blocking(servers, load);
        return load < servers ? blocking / (1 - load / servers * (1 - blocking)) : 1;
    }

    /// <summary>Returns the mean wait before service.</summary>
    /// <param name="servers">Number of servers, at least 1.</param>
    /// <param name="arrivals">Arrival rate per second.</param>
    /// <param name="service">Service rate of one server per second.</param>
    public static double MeanWait(int servers, double arrivals, double service) =>
        Slack(servers, arrivals, service) is > 0 and var slack
            ? Waiting(servers, arrivals / service) / slack
            : double.PositiveInfinity;

    /// <summary>
    /// Returns the wait that the given share of requests does not exceed. It is 0 if that share does not wait at all.
    /// </summary>
    public static double WaitQuantile(int servers, double arrivals, double service, double share) =>
        Slack(servers, arrivals, service) is > 0 and var slack
            ? Math.Max(LaneMath.Log(Waiting(servers, arrivals / service) / (1 - share)) / slack, 0)
            : double.PositiveInfinity;

    /// <summary>
    /// Returns the probability that wait and service together take longer than <paramref name="seconds"/>.
    /// </summary>
    public static double TimeTail(int servers, double arrivals, double service, double seconds)
    {
        if (Slack(servers, arrivals, service) is not (> 0 and var slack))
        {
            return 1;
        }

        var x = slack - service;
        var extra = Math.Abs(x) * seconds > 1e-12 ? -LaneMath.Expm1(-x * seconds) / x : seconds;
        return LaneMath.Exp(-service * seconds) * (1 + Waiting(servers, arrivals / service) * service * extra);
    }

    /// <summary>
    /// Returns the smallest number of servers that meets a latency target even if some of them have failed.
    /// </summary>
    /// <param name="arrivals">Arrival rate per second.</param>
    /// <param name="service">Service rate of one server per second.</param>
    /// <param name="seconds">Latency target, above 0.</param>
    /// <param name="slowShare">Share of requests that may miss the target.</param>
    /// <param name="failures">Number of servers that may be down.</param>
    /// <returns>Number of servers, including spares.</returns>
    /// <exception cref="ArgumentOutOfRangeException">The service time alone misses the target.</exception>
    public static int ServersFor(double arrivals, double service, double seconds, double slowShare, int failures)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(LaneMath.Exp(-service * seconds), slowShare);
        var working = (int)Math.Floor(arrivals / service) + 1;
        while (TimeTail(working, arrivals, service, seconds) > slowShare)
        {
            working++;
        }

        return working + failures;
    }

    private static double Slack(int servers, double arrivals, double service) => servers * service - arrivals;
}
