using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>The probabilities of network faults between a silo and the store.</summary>
/// <param name="Lost">Probability that a request is lost.</param>
/// <param name="AnswerLost">Probability that a response is lost.</param>
/// <param name="Twice">Probability that a request is duplicated.</param>
/// <param name="Slow">
/// Probability that a request or response is delayed by up to <paramref name="SlowSeconds"/>.
/// </param>
/// <param name="SlowSeconds">Maximum delay, in seconds.</param>
public sealed record LinkFaults(double Lost, double AnswerLost, double Twice, double Slow, double SlowSeconds)
{
    public static LinkFaults None { get; } = new(0, 0, 0, 0, 0);
}

/// <summary>The simulated network connection from one process to the store.</summary>
public sealed class StoreLink(World loop, Node node, SimulatedStore store, Func<LinkFaults> faults) : ILedgerStore
{
    public Task<StoreRecord[]> Read(params string[] keys) =>
        Call($"read {string.Join(' ', keys)}", s => s.Read(keys));

    public Task<bool> Apply(StoreChange change) =>
        Call($"apply {change.Key} on {change.Expected}", s => s.Apply(change), change, isWrite: true);

    public Task<long> Take(string counter, long limit, string set, StoreEffect.Require? require = null) =>
        Call($"take {counter}", s => s.Take(counter, limit, set, require),
            isWrite: true);

    public Task<Dictionary<string, long>> Counters(string key) => Call($"counters {key}", s => s.Counters(key));

    public Task<string[]> Members(string key) => Call($"members {key}", s => s.Members(key));

    public Task<StoreEntries> Entries(string key, long from, int maxCount) =>
        Call($"entries {key} {from}", s => s.Entries(key, from, maxCount));

    public Task<(long? LastMs, long NowMs)> Beat(string silo, byte[] payload) =>
        Call("beat", s => s.Beat(silo, payload), heartbeatOf: silo, isWrite: true);

    public Task<StoreBeat[]> Beats() => Call("beats", s => s.Beats());

    public Task Forget(string silo) => Call("forget", async s =>
    {
        await s.Forget(silo);
        return silo;
    }, isWrite: true);

    public Task<string?> Epoch(string? proposed) => Call(
        "epoch", s => s.Epoch(proposed), isWrite: proposed is not null);

    public Task<long> Now() => Call("now", s => s.Now());

    private Task<T> Call<T>(
        string description, Func<ILedgerStore, Task<T>> request, StoreChange? change = null, string? heartbeatOf = null,
        bool isWrite = false)
    {
        var response = new TaskCompletionSource<T>();
        var rates = faults();
        var isLost = node.IsCutTo || loop.Chance(rates.Lost);
        var isResponseLost = loop.Chance(rates.AnswerLost);
        if (!isLost)
        {
            loop.Schedule(null, DrawLatency(rates), () => Arrive(isResponseLost));
            if (loop.Chance(rates.Twice))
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

            var result = store.Happen(node, description, request, change, isWrite);
            if (heartbeatOf is not null)
            {
                store.Watch.Beaten(heartbeatOf);
            }

            if (!isResponseLost && !node.IsCutFrom)
            {
                loop.Schedule(node, DrawLatency(rates), () => response.TrySetResult(result));
            }
        }

        void Fail(string reason)
        {
            if (response.TrySetException(new StoreException($"store: {reason}")))
            {
                loop.Say(node, $"{description}: {reason}");
            }
        }
    }

    private TimeSpan DrawLatency(LinkFaults rates) =>
        loop.Chance(rates.Slow) ? loop.Between(0.01, rates.SlowSeconds) : loop.Between(0.0001, 0.002);
}
