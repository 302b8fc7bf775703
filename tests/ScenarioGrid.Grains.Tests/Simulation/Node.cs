namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>A simulated process. A crash drops its pending events, and a pause defers them.</summary>
public sealed class Node
{
    private readonly List<Action> _deferred = [];

    public Node(EventLoop loop, string name)
    {
        Loop = loop;
        Name = name;
        Context = new NodeContext(this);
        Time = new NodeTime(this);
    }

    public EventLoop Loop { get; }

    public string Name { get; }

    public SynchronizationContext Context { get; }

    public TimeProvider Time { get; }

    public bool IsDead { get; private set; }

    public bool IsPaused { get; private set; }

    /// <summary>True if the node's requests do not reach the store.</summary>
    public bool DropsRequests { get; set; }

    /// <summary>True if the store's responses do not reach the node.</summary>
    public bool DropsResponses { get; set; }

    /// <summary>The nodes that this node's messages do not reach.</summary>
    public HashSet<Node> Unreachable { get; } = [];

    /// <summary>The factor by which the node's work is slowed down.</summary>
    public double Slowness { get; set; } = 1;

    /// <summary>True if the node's engine fails on every cell.</summary>
    public bool FailsEveryCell { get; set; }

    /// <summary>Fraction of the cells for which the node returns a wrong result.</summary>
    public double WrongShare { get; set; }

    /// <summary>Offset of the node's wall clock from the true time.</summary>
    public TimeSpan Skew { get; set; }

    /// <summary>Starts an independent task on the node.</summary>
    public void Start(Func<Task> activity) => Loop.Post(this, () => _ = Observe(activity()));

    /// <summary>Waits in virtual time, without blocking a thread.</summary>
    public Task Delay(TimeSpan time, CancellationToken cancellation = default) =>
        Task.Delay(time, Time, cancellation);

    public void Crash()
    {
        Loop.Trace(this, "crashes");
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

        Loop.Trace(this, "is paused");
        IsPaused = true;
        Loop.Schedule(null, time, Resume);
    }

    public void Defer(Action action) => _deferred.Add(action);

    private void Resume()
    {
        if (!IsPaused)
        {
            return;
        }

        Loop.Trace(this, "resumes");
        IsPaused = false;
        var deferred = _deferred.ToArray();
        _deferred.Clear();
        Loop.Random.Shuffle(deferred);
        foreach (var action in deferred)
        {
            Loop.Post(this, action);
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
            Loop.ReportViolation($"a task on {Name} failed: {e}");
        }
    }

    private sealed class NodeContext(Node node) : SynchronizationContext
    {
        public override void Post(SendOrPostCallback d, object? state)
        {
            // The finaliser thread completes the timers of a dead node, and must not disturb the event loop.
            if (!node.IsDead)
            {
                node.Loop.Post(node, () => d(state));
            }
        }

        public override void Send(SendOrPostCallback d, object? state) =>
            throw new NotSupportedException("nothing in a simulation may block");

        public override SynchronizationContext CreateCopy() => this;
    }

    /// <summary>The node's virtual time. Its wall clock is offset by the node's skew.</summary>
    private sealed class NodeTime(Node node) : TimeProvider
    {
        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => node.Loop.Now;

        public override DateTimeOffset GetUtcNow() =>
            DateTimeOffset.UnixEpoch.AddYears(56).AddTicks(node.Loop.Now) + node.Skew;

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
                node.Loop.Schedule(node, dueTime + TimeSpan.FromTicks(node.Loop.Random.Next(1, 2000)), () =>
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
