using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>
/// The job store of a simulated cluster: a <see cref="MemoryStore"/> that can be unavailable, lose its latest writes or
/// lose all its data.
/// </summary>
public sealed class SimulatedStore
{
    private readonly World _loop;
    private readonly StoreClock _clock;
    private readonly List<(long At, Func<ILedgerStore, Task> Write)> _writes = [];

    public SimulatedStore(World loop)
    {
        (_loop, _clock) = (loop, new StoreClock(loop));
        Truth = new MemoryStore(_clock);
        Watch = new StoreWatch(loop, this);
    }

    /// <summary>The store's current content.</summary>
    public MemoryStore Truth { get; private set; }

    /// <summary>The silos that were found to be faulty.</summary>
    public IReadOnlyList<string> Wrong => Truth.Members(LedgerKeys.Wrong).Result;

    /// <summary>The checker that inspects every change.</summary>
    public StoreWatch Watch { get; }

    public bool IsDown { get; private set; }

    /// <summary>Number of times that the store lost all its data.</summary>
    public int Lives { get; private set; }

    /// <summary>Number of times that the store lost its latest writes.</summary>
    public int TailsLost { get; private set; }

    public long NowMs => _clock.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Executes a request that has reached the store.</summary>
    public T Happen<T>(
        Node from, string description, Func<ILedgerStore, Task<T>> request, StoreChange? change, bool isWrite)
    {
        var before = change is null ? null : Watch.Before(change);
        var response = request(Truth).GetAwaiter().GetResult();
        if (isWrite)
        {
            _writes.Add((_loop.Now, request));
        }

        _loop.Say(from, $"{description} -> {Format(response)}");
        if (change is not null && response is true)
        {
            Watch.After(from, change, before!);
        }

        return response;
    }

    /// <summary>
    /// Makes the store unavailable for a while. It comes back without the writes of the given final period.
    /// </summary>
    public void Restart(TimeSpan downtime, TimeSpan lostPeriod)
    {
        if (IsDown)
        {
            return;
        }

        _loop.Say(null, $"store restarts, {lostPeriod.TotalSeconds:0.00} s are lost");
        IsDown = true;
        var until = _loop.Now - lostPeriod.Ticks;
        _loop.Schedule(null, downtime, () =>
        {
            IsDown = false;
            _loop.Say(null, "store is back");
            if (lostPeriod > TimeSpan.Zero)
            {
                TailsLost++;
                _writes.RemoveAll(w => w.At > until);
                Truth = new MemoryStore(_clock);
                foreach (var (at, write) in _writes)
                {
                    _clock.ReplayTime = at;
                    write(Truth).GetAwaiter().GetResult();
                }

                _clock.ReplayTime = null;
                if (Truth.Epoch(null).GetAwaiter().GetResult() is null)
                {
                    // If the lost writes include the epoch, silos treat the store as having lost all its data.
                    Lives++;
                    Watch.Forget();
                }
                else
                {
                    Watch.Reload();
                }
            }
        });
    }

    /// <summary>Deletes all data.</summary>
    public void Empty()
    {
        _loop.Say(null, "store is emptied");
        _writes.Clear();
        Truth = new MemoryStore(_clock);
        Lives++;
        Watch.Forget();
    }

    private static string Format<T>(T response) => response switch
    {
        Array many => $"{many.Length} items",
        Dictionary<string, long> counts => string.Join(' ', counts.Select(c => $"{c.Key}={c.Value}")),
        string => "text",
        _ => $"{response}",
    };

    private sealed class StoreClock(World loop) : TimeProvider
    {
        public long? ReplayTime { get; set; }

        public override DateTimeOffset GetUtcNow() =>
            DateTimeOffset.UnixEpoch.AddYears(56).AddTicks(ReplayTime ?? loop.Now);
    }
}
