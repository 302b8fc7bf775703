namespace ScenarioGrid.Models.Tests.Formulas.Queueing;

/// <summary>
/// A scalar discrete-event simulation of a retry storm, used as a reference. Clients retry when a response takes too
/// long, while the servers continue to process the abandoned requests.
/// </summary>
internal static class RetrySimulation
{
    /// <summary>
    /// Returns the time at which a response time first exceeds <paramref name="longest"/>, starting from empty queues.
    /// </summary>
    /// <param name="servers">Number of servers.</param>
    /// <param name="isOneLine">True for one shared queue. False for one queue per server, chosen at random.</param>
    /// <param name="service">Requests per second that one server completes.</param>
    /// <param name="fresh">Arrival rate of first attempts, per second.</param>
    /// <param name="timeout">Seconds after which a client abandons an attempt.</param>
    /// <param name="backoff">
    /// Mean of the random pause before the first retry. It doubles for each further retry.
    /// </param>
    /// <param name="retries">Maximum number of retries per request.</param>
    /// <param name="longest">Response time in seconds that counts as a collapse.</param>
    /// <param name="end">Time that is returned if there is no collapse before it.</param>
    /// <param name="random">Random number generator.</param>
    public static double TimeToCollapse(
        int servers, bool isOneLine, double service, double fresh, double timeout, double backoff, int retries,
        double longest, double end, Random random)
    {
        var attempts = new PriorityQueue<int, double>();
        attempts.Enqueue(0, Exponential(fresh));
        var freeAt = new double[servers];
        while (attempts.TryDequeue(out var attempt, out var now) && now < end)
        {
            if (attempt == 0)
            {
                attempts.Enqueue(0, now + Exponential(fresh));
            }

            ref var finish = ref freeAt[isOneLine ? Array.IndexOf(freeAt, freeAt.Min()) : random.Next(servers)];
            finish = Math.Max(finish, now) + Exponential(service);
            if (finish - now > longest)
            {
                return now;
            }

            if (finish - now > timeout && attempt < retries)
            {
                attempts.Enqueue(attempt + 1, now + timeout + Exponential(1 / (backoff * (1 << attempt))));
            }
        }

        return end;

        double Exponential(double rate) => -Math.Log(1 - random.NextDouble()) / rate;
    }
}
