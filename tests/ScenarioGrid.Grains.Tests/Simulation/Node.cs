namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>A simulated process. A crash drops its pending events, and a pause defers them.</summary>
public sealed class Node
{
    private readonly List<Action> _deferred = [];

    public Node(World loop, string name)
    {
        (World, Name) = (loop, name);
        Context = new NodeContext(this);
        Time = new NodeTime(this);
    }

    public World World { get; }

    public string Name { get; }

    public SynchronizationContext Context { get; }

    public TimeProvider Time { get; }

    public bool IsDead { get; private set; }

    public bool IsPaused { get; private set; }

    /// <summary>True if the node's requests do not reach the store.</summary>
    public bool IsCutTo { get; set; }

    /// <summary>True if the store's responses do not reach the node.</summary>
    public bool IsCutFrom { get; set; }

    /// <summary>The factor by which the node's work is slowed down.</summary>
    public double Slowness { get; set; } = 1;

    /// <summary>True if the node's engine fails on every cell.</summary>
    public bool IsSick { get; set; }

    /// <summary>Fraction of the cells for which the node returns a wrong result.</summary>
    public double WrongShare { get; set; }

    /// <summary>Offset of the node's wall clock from the true time.</summary>
    public TimeSpan Skew { get; set; }

    /// <summary>Starts an independent task on the node.</summary>
    public void Start(Func<Task> activity) => World.Post(this, () => _ = Observe(activity()));

    /// <summary>Waits in virtual time, without blocking a thread.</summary>
    public Task Spend(TimeSpan time, CancellationToken cancellation = default) =>
        Task.Delay(time, Time, cancellation);

    public void Crash()
    {
        World.Say(this, "crashes");
        IsDead = true;
        IsPaused = false;
        _deferred.Clear();
    }

    public void Pause(TimeSpan time)
    {
        if (IsDead || IsPaused)
        {
            return;
        }

        World.Say(this, "is paused");
        IsPaused = true;
        World.Schedule(null, time, Resume);
    }

    public void Hold(Action action) => _deferred.Add(action);

    private void Resume()
    {
        if (!IsPaused)
        {
            return;
        }

        World.Say(this, "resumes");
        IsPaused = false;
        var deferred = _deferred.ToArray();
        _deferred.Clear();
        World.Random.Shuffle(deferred);
        foreach (var action in deferred)
        {
            World.Post(this, action);
        }
    }

    private async Task Observe(Task activity)
    {
        try
        {
            await activity;
        }
        catch (Exception e)
        {
            World.Break($"a task on {Name} failed: {e}");
        }
    }

    private sealed class NodeContext(Node node) : SynchronizationContext
    {
        public override void Post(SendOrPostCallback d, object? state) => node.World.Post(node, () => d(state));

        public override void Send(SendOrPostCallback d, object? state) =>
            throw new NotSupportedException("nothing in a simulation may block");

        public override SynchronizationContext CreateCopy() => this;
    }

    /// <summary>The node's virtual time. Its wall clock is offset by the node's skew.</summary>
    private sealed class NodeTime(Node node) : TimeProvider
    {
        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => node.World.Now;

        public override DateTimeOffset GetUtcNow() =>
            DateTimeOffset.UnixEpoch.AddYears(56).AddTicks(node.World.Now) + node.Skew;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var timer = new NodeTimer(node, () => callback(state));
            timer.Change(dueTime, period);
            return timer;
        }
    }

    private sealed class NodeTimer(Node node, Action callback) : ITimer
    {
        private int _generation;

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            var generation = ++_generation;
            if (dueTime != Timeout.InfiniteTimeSpan)
            {
                node.World.Schedule(node, dueTime + TimeSpan.FromTicks(node.World.Random.Next(1, 2000)), () =>
                {
                    if (generation == _generation)
                    {
                        if (period != Timeout.InfiniteTimeSpan)
                        {
                            Change(period, period);
                        }

                        callback();
                    }
                });
            }

            return true;
        }

        public void Dispose() => _generation++;

        public ValueTask DisposeAsync()
        {
            Dispose();
            return default;
        }
    }
}
