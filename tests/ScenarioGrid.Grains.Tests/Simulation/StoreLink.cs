using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>The probabilities of network faults between a silo and the store.</summary>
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
}

/// <summary>The simulated network connection from one process to the store.</summary>
public sealed class StoreLink(EventLoop loop, Node node, SimulatedStore store, Func<LinkFaults> faults) : IJobStore
{
    public Task<StoreRecord[]> ReadAsync(params string[] keys) =>
        Call($"read {string.Join(' ', keys)}", s => s.ReadAsync(keys));

    public Task<bool> ApplyAsync(StoreChange change) =>
        Call($"apply {change.Key} on {change.ExpectedVersion}", s => s.ApplyAsync(change), change, isWrite: true);

    public Task<long> TakeNextAsync(string counter, long limit, string set, StoreEffect.Require? require = null) =>
        Call($"take {counter}", s => s.TakeNextAsync(counter, limit, set, require), isWrite: true);

    public Task<Dictionary<string, long>> GetCountersAsync(string key) =>
        Call($"counters {key}", s => s.GetCountersAsync(key));

    public Task<string[]> GetMembersAsync(string key) => Call($"members {key}", s => s.GetMembersAsync(key));

    public Task<StoreEntries> GetEntriesAsync(string key, long from, int maxCount) =>
        Call($"entries {key} {from}", s => s.GetEntriesAsync(key, from, maxCount));

    public Task<(long? LastMs, long NowMs)> WriteHeartbeatAsync(string silo, byte[] payload) =>
        Call("heartbeat", s => s.WriteHeartbeatAsync(silo, payload), heartbeatOf: silo, isWrite: true);

    public Task<HeartbeatRecord[]> GetHeartbeatsAsync() => Call("heartbeats", s => s.GetHeartbeatsAsync());

    public Task RemoveHeartbeatAsync(string silo) => Call("remove heartbeat", async s =>
    {
        await s.RemoveHeartbeatAsync(silo);
        return silo;
    }, isWrite: true);

    public Task<string?> GetOrSetEpochAsync(string? proposed) => Call(
        "epoch", s => s.GetOrSetEpochAsync(proposed), isWrite: proposed is not null);

    public Task<long> GetTimeAsync() => Call("now", s => s.GetTimeAsync());

    private Task<T> Call<T>(
        string description, Func<IJobStore, Task<T>> request, StoreChange? change = null, string? heartbeatOf = null,
        bool isWrite = false)
    {
        var response = new TaskCompletionSource<T>();
        var rates = faults();
        var isLost = node.DropsRequests || loop.Chance(rates.RequestLost);
        var isResponseLost = loop.Chance(rates.ResponseLost);
        if (!isLost)
        {
            loop.Schedule(null, DrawLatency(rates), () => Arrive(isResponseLost));
            if (loop.Chance(rates.Duplicated))
            {
                loop.Schedule(null, DrawLatency(rates) + DrawLatency(rates), () => Arrive(isResponseLost: true));
            }
        }

        // The client times out if no response arrives within two seconds.
        loop.Schedule(node, TimeSpan.FromSeconds(2), () => Fail("timed out"));
        return response.Task;

        void Arrive(bool isResponseLost)
        {
            if (store.IsDown)
            {
                loop.Schedule(node, DrawLatency(rates), () => Fail("connection refused"));
                return;
            }

            var result = store.Execute(node, description, request, change, isWrite);
            if (heartbeatOf is not null)
            {
                store.Checker.RecordHeartbeat(heartbeatOf);
            }

            if (!isResponseLost && !node.DropsResponses)
            {
                loop.Schedule(node, DrawLatency(rates), () => response.TrySetResult(result));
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

    private TimeSpan DrawLatency(LinkFaults rates) =>
        loop.Chance(rates.Delayed) ? loop.Between(0.01, rates.MaxDelaySeconds) : loop.Between(0.0001, 0.002);
}
