using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>The probabilities of network faults on a connection.</summary>
/// <param name="RequestLost">Probability that a request is lost.</param>
/// <param name="ResponseLost">Probability that a response is lost.</param>
/// <param name="Duplicated">Probability that a request is duplicated.</param>
/// <param name="Delayed">
/// Probability that a request or response is delayed by up to <paramref name="MaxDelaySeconds"/>.
/// </param>
/// <param name="MaxDelaySeconds">Maximum delay, in seconds.</param>
public sealed record LinkFaults(
    double RequestLost, double ResponseLost, double Duplicated, double Delayed, double MaxDelaySeconds)
{
    public static LinkFaults None { get; } = new(0, 0, 0, 0, 0);

    /// <summary>Draws the time that a message takes.</summary>
    public TimeSpan DrawLatency(EventLoop loop) =>
        loop.Chance(Delayed) ? loop.Between(0.01, MaxDelaySeconds) : loop.Between(0.0001, 0.002);
}

/// <summary>The simulated network connection from one process to the store.</summary>
public sealed class StoreLink(EventLoop loop, Node node, SimulatedStore store, Func<LinkFaults> faults) : IJobStore
{
    public Task<StoreRecord[]> ReadAsync(params string[] keys) =>
        Call($"read {string.Join(' ', keys)}", s => s.ReadAsync(keys));

    public Task<bool> ApplyAsync(StoreChange change) =>
        Call($"apply {change.Key} on {change.ExpectedVersion}", s => s.ApplyAsync(change), change, isWrite: true);

    public Task<Dictionary<string, long>> GetCountersAsync(string key) =>
        Call($"counters {key}", s => s.GetCountersAsync(key));

    public Task<string[]> GetMembersAsync(string key) => Call($"members {key}", s => s.GetMembersAsync(key));

    public Task<StoreEntries> GetEntriesAsync(string key, long from, int maxCount) =>
        Call($"entries {key} {from}", s => s.GetEntriesAsync(key, from, maxCount));

    public Task<string?> GetOrSetEpochAsync(string? proposed) => Call(
        "epoch", s => s.GetOrSetEpochAsync(proposed), isWrite: proposed is not null);

    public Task<long> GetTimeAsync() => Call("now", s => s.GetTimeAsync());

    private Task<T> Call<T>(
        string description, Func<IJobStore, Task<T>> request, StoreChange? change = null, bool isWrite = false)
    {
        var response = new TaskCompletionSource<T>();
        var rates = faults();
        var isLost = node.DropsRequests || loop.Chance(rates.RequestLost);
        var isResponseLost = loop.Chance(rates.ResponseLost);
        if (!isLost)
        {
            loop.Schedule(null, rates.DrawLatency(loop), () => Arrive(isResponseLost));
            if (loop.Chance(rates.Duplicated))
            {
                loop.Schedule(null, 2 * rates.DrawLatency(loop), () => Arrive(isResponseLost: true));
            }
        }

        // The client times out if no response arrives within two seconds.
        loop.Schedule(node, TimeSpan.FromSeconds(2), () => Fail("timed out"));
        return response.Task;

        void Arrive(bool isResponseLost)
        {
            if (store.IsDown)
            {
                loop.Schedule(node, rates.DrawLatency(loop), () => Fail("connection refused"));
                return;
            }

            var result = store.Execute(node, description, request, change, isWrite);
            if (!isResponseLost && !node.DropsResponses)
            {
                loop.Schedule(node, rates.DrawLatency(loop), () => response.TrySetResult(result));
            }
        }

        void Fail(string reason)
        {
            if (response.TrySetException(new StoreException($"store: {reason}")))
            {
                loop.Trace(node, $"{description}: {reason}");
            }
        }
    }
}
