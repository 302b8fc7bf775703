namespace ScenarioGrid.Models.Tests.Formulas.Queueing;

/// <summary>The slow obvious form: one request after the other, and clients that try again when an answer takes too
/// long, while the servers go on with what they gave up.</summary>
internal static class RetrySimulation
{
    /// <summary>Time until a request waits so long, from empty lines.</summary>
    /// <param name="servers">Servers.</param>
    /// <param name="isOneLine">One line for all servers, or one each, chosen by chance.</param>
    /// <param name="service">Requests a second that a server completes.</param>
    /// <param name="fresh">First tries a second.</param>
    /// <param name="timeout">Seconds until a client gives a try up.</param>
    /// <param name="backoff">Mean of the random pause before the first try again, doubled for each further one.</param>
    /// <param name="retries">Tries after the first.</param>
    /// <param name="longest">Seconds that end the run.</param>
    /// <param name="end">Time at which it ends anyway.</param>
    /// <param name="random">Randomness.</param>
    public static double TimeToCollapse(
        int servers, bool isOneLine, double service, double fresh, double timeout, double backoff, int retries,
        double longest, double end, Random random)
    {
        var tries = new PriorityQueue<int, double>();
        tries.Enqueue(0, Exponential(fresh));
        var free = new double[servers];
        while (tries.TryDequeue(out var number, out var now) && now < end)
        {
            if (number == 0)
            {
                tries.Enqueue(0, now + Exponential(fresh));
            }

            ref var server = ref free[isOneLine ? Array.IndexOf(free, free.Min()) : random.Next(servers)];
            server = Math.Max(server, now) + Exponential(service);
            if (server - now > longest)
            {
                return now;
            }

            if (server - now > timeout && number < retries)
            {
                tries.Enqueue(number + 1, now + timeout + Exponential(1 / (backoff * (1 << number))));
            }
        }

        return end;

        double Exponential(double rate) => -Math.Log(1 - random.NextDouble()) / rate;
    }
}
