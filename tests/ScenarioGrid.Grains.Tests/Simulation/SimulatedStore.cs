using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>
/// The job store of a simulated cluster: a <see cref="MemoryStore"/> that can be unavailable, lose its latest writes or
/// lose all its data.
/// </summary>
public sealed class SimulatedStore
{
    private readonly EventLoop _loop;
    private readonly StoreClock _clock;
    private readonly List<(long At, Func<IJobStore, Task> Write)> _writes = [];

    public SimulatedStore(EventLoop loop)
    {
        _loop = loop;
        _clock = new StoreClock(loop);
        Contents = new MemoryStore(_clock);
        Checker = new InvariantChecker(loop, this);
    }

    /// <summary>The store's current content.</summary>
    public MemoryStore Contents { get; private set; }

    /// <summary>The silos that were found to be faulty.</summary>
    public IReadOnlyList<string> FaultySilos => Contents.GetMembersAsync(StoreKeys.FaultySilos).Result;

    /// <summary>The checker that inspects every change.</summary>
    public InvariantChecker Checker { get; }

    public bool IsDown { get; private set; }

    /// <summary>Number of times that the store lost all its data.</summary>
    public int TotalLosses { get; private set; }

    /// <summary>Number of times that the store lost its latest writes.</summary>
    public int Rollbacks { get; private set; }

    /// <summary>Number of requests that have reached the store.</summary>
    public int Requests { get; private set; }

    /// <summary>Number of those requests that were writes.</summary>
    public int Writes => _writes.Count;

    /// <summary>Executes a request that has reached the store.</summary>
    public T Execute<T>(
        Node from, string description, Func<IJobStore, Task<T>> request, StoreChange? change, bool isWrite)
    {
        Requests++;
        var before = change is null ? null : Checker.ReadBefore(change);
        var response = request(Contents).GetAwaiter().GetResult();
        if (isWrite)
        {
            _writes.Add((_loop.Now, request));
        }

        _loop.Trace(from, $"{description} -> {Format(response)}");
        if (change is not null && response is true)
        {
            Checker.CheckAfter(change, before!);
        }

        return response;
    }

    /// <summary>
    /// Makes the store unavailable for a while. It comes back without the writes that it received during the last
    /// <paramref name="lostPeriod"/> before the restart.
    /// </summary>
    public void Restart(TimeSpan downtime, TimeSpan lostPeriod)
    {
        if (IsDown)
        {
            return;
        }

        _loop.Trace(null, $"store restarts, {lostPeriod.TotalSeconds:0.00} s are lost");
        IsDown = true;
        var keepUntil = _loop.Now - lostPeriod.Ticks;
        _loop.Schedule(null, downtime, () =>
        {
            IsDown = false;
            _loop.Trace(null, "store is back");
            if (lostPeriod > TimeSpan.Zero)
            {
                Rollbacks++;
                _writes.RemoveAll(w => w.At > keepUntil);
                Contents = new MemoryStore(_clock);
                foreach (var (at, write) in _writes)
                {
                    _clock.ReplayTime = at;
                    write(Contents).GetAwaiter().GetResult();
                }

                _clock.ReplayTime = null;
                if (Contents.GetOrSetEpochAsync(null).GetAwaiter().GetResult() is null)
                {
                    // If the lost writes include the epoch, silos treat the store as having lost all its data.
                    TotalLosses++;
                    Checker.Reset();
                }
                else
                {
                    Checker.Reload();
                }
            }
        });
    }

    /// <summary>Deletes all data.</summary>
    public void Wipe()
    {
        _loop.Trace(null, "store is emptied");
        _writes.Clear();
        Contents = new MemoryStore(_clock);
        TotalLosses++;
        Checker.Reset();
    }

    private static string Format<T>(T response) => response switch
    {
        Array items => $"{items.Length} items",
        Dictionary<string, long> counts => string.Join(' ', counts.Select(c => $"{c.Key}={c.Value}")),
        string => "text",
        _ => $"{response}",
    };

    private sealed class StoreClock(EventLoop loop) : TimeProvider
    {
        public long? ReplayTime { get; set; }

        public override DateTimeOffset GetUtcNow() =>
            DateTimeOffset.UnixEpoch.AddYears(56).AddTicks(ReplayTime ?? loop.Now);
    }
}
