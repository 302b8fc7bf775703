using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Client.Security;

/// <summary>The queue of a silo for the computation that users cause, such as binding their campaigns.</summary>
/// <remarks>
/// <para>
/// Binding a valid campaign can take many seconds. On the thread pool, a few such requests would delay the probes of
/// other silos until they evict this one. The queue therefore has threads of its own. An owner uses one of them at a
/// time, and waiting owners take turns, so that no owner can delay the others for longer than one binding.
/// </para>
/// <para>
/// Work keeps its thread only until it awaits something. It must not block on a task that it has started.
/// </para>
/// <para>
/// Each turn of work on new input has a <see cref="WorkBudget"/>, which ends when the client leaves or after
/// <see cref="Timeout"/>. Work on accepted input has none, so that a busy silo cannot make a campaign invalid.
/// </para>
/// </remarks>
public sealed class RequestQueue
{
    /// <summary>The number of requests that one owner may have in progress.</summary>
    public const int MaxRequestsPerOwner = 16;

    /// <summary>One busy owner leaves a thread free.</summary>
    private const int Threads = 2;

    /// <summary>The time that a turn has to notice its timeout before its thread counts as stuck.</summary>
    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(5);

    private readonly Dictionary<string, OwnerQueue> _owners = [];

    /// <summary>The owners who have a task and no thread, in the order of their turns.</summary>
    private readonly Queue<OwnerQueue> _waiting = new();

    /// <summary>The owners who have a thread, each with the timestamp at which the turn began.</summary>
    private readonly Dictionary<OwnerQueue, long> _running = [];

    private int _runningThreads;

    /// <summary>The time for which work on new input may keep a thread.</summary>
    public TimeSpan Timeout { get; init; } = BindingTimeout.Value;

    /// <summary>The memory that the threads share. A new campaign is refused if its state alone exceeds it.</summary>
    public StateMemory Memory { get; init; } = new(HeapShare.Loading.Bytes);

    /// <summary>The clock of <see cref="Timeout"/>.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>The number of threads whose turn has outlasted <see cref="Timeout"/>.</summary>
    public int OverdueThreads
    {
        get
        {
            lock (_owners)
            {
                return Timeout == System.Threading.Timeout.InfiniteTimeSpan
                    ? 0
                    : _running.Values.Count(start => Time.GetElapsedTime(start) > Timeout + GracePeriod);
            }
        }
    }

    /// <summary>Runs the work of a request within a budget, unless its owner has too many in progress.</summary>
    /// <remarks>A call from other work of the owner, such as that of a route to a service, is part of that work.
    /// It is not counted again, and has a budget only if that work has one.</remarks>
    /// <param name="owner">The user who has sent the request.</param>
    /// <param name="work">The work. It continues in the queue after each await.</param>
    /// <param name="stop">Drops or ends the request, for example because its client has left.</param>
    /// <exception cref="GridException">RATE_LIMITED, TIMEOUT.</exception>
    public Task<T> RunRequestAsync<T>(string owner, Func<Task<T>> work, CancellationToken stop = default) =>
        TaskScheduler.Current is Job outer && outer.IsOf(this, owner)
            ? RunAsync(owner, work, requests: 0, outer.Stop)
            : RunAsync(owner, work, requests: 1, stop);

    /// <summary>Runs work on new input within a budget. A quota has admitted it, as for the run of a monitor.</summary>
    /// <exception cref="GridException">TIMEOUT.</exception>
    public Task<T> RunWithinBudgetAsync<T>(string owner, Func<Task<T>> work, CancellationToken stop = default) =>
        RunAsync(owner, work, requests: 0, stop);

    /// <summary>Runs work on accepted input, such as that of a running campaign. It has no timeout.</summary>
    public Task<T> RunAsync<T>(string owner, Func<Task<T>> work) => RunAsync(owner, work, requests: 0, stop: null);

    /// <summary>Runs work on accepted input that does not await. Unlike other work, it may block on tasks.</summary>
    public Task<T> ComputeAsync<T>(string owner, Func<T> work)
    {
        // Without the second option, the caller would continue on the thread of the queue.
        const TaskCreationOptions Options =
            TaskCreationOptions.HideScheduler | TaskCreationOptions.RunContinuationsAsynchronously;
        return RunAsync(owner, () => Task.Factory.StartNew(work, default, Options, TaskScheduler.Current));
    }

    private async Task<T> RunAsync<T>(string owner, Func<Task<T>> work, int requests, CancellationToken? stop)
    {
        var queue = Enter(owner, requests);
        var job = new Job(this, queue, stop);
        try
        {
            return await Task.Factory.StartNew(work, stop ?? default, TaskCreationOptions.None, job).Unwrap();
        }
        catch (WorkCancelledException)
        {
            stop?.ThrowIfCancellationRequested();
            throw new GridException(GridErrorCode.Timeout, BindingTimeout.Detail);
        }
        finally
        {
            Leave(queue, requests);
        }
    }

    private OwnerQueue Enter(string owner, int requests)
    {
        lock (_owners)
        {
            var queue = _owners.GetValueOrDefault(owner) ?? new OwnerQueue(owner);
            if (queue.Requests + requests > MaxRequestsPerOwner)
            {
                throw new GridException(GridErrorCode.RateLimited,
                    $"{owner} has {queue.Requests} requests in progress on this silo; wait for their answers");
            }

            queue.Requests += requests;
            queue.Users++;
            _owners[owner] = queue;
            return queue;
        }
    }

    private void Leave(OwnerQueue queue, int requests)
    {
        lock (_owners)
        {
            queue.Requests -= requests;
            if (--queue.Users == 0)
            {
                _owners.Remove(queue.Name);
            }
        }
    }

    private void Enqueue(OwnerQueue owner, Action turn)
    {
        lock (_owners)
        {
            owner.Turns.Enqueue(turn);
            if (owner.HasTurn)
            {
                return;
            }

            owner.HasTurn = true;
            _waiting.Enqueue(owner);
            if (_runningThreads < Threads)
            {
                _runningThreads++;
                new Thread(RunTurns) { IsBackground = true, Name = "requests" }.UnsafeStart();
            }
        }
    }

    private void RunTurns()
    {
        OwnerQueue? previous = null;
        while (TakeTurn(previous) is var (owner, turn))
        {
            turn();
            previous = owner;
        }
    }

    /// <summary>Ends the turn of an owner, and returns the next. Without one, the thread must end.</summary>
    private (OwnerQueue Owner, Action Turn)? TakeTurn(OwnerQueue? previous)
    {
        lock (_owners)
        {
            if (previous is not null)
            {
                _running.Remove(previous);
                previous.HasTurn = previous.Turns.Count > 0;
                if (previous.HasTurn)
                {
                    _waiting.Enqueue(previous);
                }
            }

            if (_waiting.TryDequeue(out var owner))
            {
                _running.Add(owner, Time.GetTimestamp());
                return (owner, owner.Turns.Dequeue());
            }

            _runningThreads--;
            return null;
        }
    }

    /// <summary>The turns of one owner, which run one at a time.</summary>
    private sealed class OwnerQueue(string name)
    {
        public string Name => name;

        public Queue<Action> Turns { get; } = new();

        /// <summary>True while the owner has a thread or waits for one.</summary>
        public bool HasTurn { get; set; }

        public int Requests { get; set; }

        /// <summary>The requests and the admitted work in progress.</summary>
        public int Users { get; set; }
    }

    /// <summary>The scheduler of one piece of work. Each of its tasks is a turn of its owner.</summary>
    /// <param name="shared">The queue.</param>
    /// <param name="owner">The owner.</param>
    /// <param name="stop">Ends the budget of the work, or is null if it has none.</param>
    private sealed class Job(RequestQueue shared, OwnerQueue owner, CancellationToken? stop) : TaskScheduler
    {
        public CancellationToken? Stop => stop;

        public bool IsOf(RequestQueue queue, string name) => queue == shared && name == owner.Name;

        protected override void QueueTask(Task task) =>
            shared.Enqueue(owner, () => shared.Memory.Run(() => Execute(task)));

        protected override bool TryExecuteTaskInline(Task task, bool taskWasPreviouslyQueued) => false;

        protected override IEnumerable<Task> GetScheduledTasks() => [];

        private bool Execute(Task task)
        {
            if (stop is not { } token)
            {
                return TryExecuteTask(task);
            }

            using var timeout = new CancellationTokenSource(shared.Timeout, shared.Time);
            using var ended = CancellationTokenSource.CreateLinkedTokenSource(token, timeout.Token);
            return new WorkBudget(shared.Memory.MaxBytes, ended.Token).Run(() => TryExecuteTask(task));
        }
    }
}
