using ScenarioGrid.Client.Contracts;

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
/// </remarks>
public sealed class RequestQueue
{
    /// <summary>The number of requests that one owner may have in progress.</summary>
    public const int MaxRequestsPerOwner = 16;

    /// <summary>One busy owner leaves a thread free, and the memory of two bindings fits into a silo.</summary>
    private const int Threads = 2;

    private readonly Dictionary<string, OwnerQueue> _owners = [];

    /// <summary>The owners who have a task and no thread, in the order of their turns.</summary>
    private readonly Queue<OwnerQueue> _waiting = new();

    private int _runningThreads;

    /// <summary>Runs the work of a request, unless its owner has too many in progress.</summary>
    /// <param name="owner">The user who has sent the request.</param>
    /// <param name="work">The work. It continues in the queue after each await.</param>
    /// <param name="stop">Drops the request if it has not started, for example because its client has left.</param>
    /// <exception cref="GridException">RATE_LIMITED.</exception>
    public Task<T> RunRequestAsync<T>(string owner, Func<Task<T>> work, CancellationToken stop = default) =>
        RunAsync(owner, work, requests: 1, stop);

    /// <summary>Runs work that a quota has already admitted, such as that of a running campaign or a monitor.</summary>
    public Task<T> RunAsync<T>(string owner, Func<Task<T>> work) =>
        RunAsync(owner, work, requests: 0, CancellationToken.None);

    /// <summary>Runs admitted work that does not await. Unlike other work, it may block on tasks.</summary>
    public Task<T> ComputeAsync<T>(string owner, Func<T> work)
    {
        // Without the second option, the caller would continue on the thread of the queue.
        const TaskCreationOptions Options =
            TaskCreationOptions.HideScheduler | TaskCreationOptions.RunContinuationsAsynchronously;
        return RunAsync(owner, () => Task.Factory.StartNew(work, default, Options, TaskScheduler.Current));
    }

    private async Task<T> RunAsync<T>(string owner, Func<Task<T>> work, int requests, CancellationToken stop)
    {
        var queue = Enter(owner, ref requests);
        try
        {
            return await Task.Factory.StartNew(work, stop, TaskCreationOptions.None, queue).Unwrap();
        }
        finally
        {
            Leave(owner, queue, requests);
        }
    }

    private OwnerQueue Enter(string owner, ref int requests)
    {
        lock (_owners)
        {
            var queue = _owners.GetValueOrDefault(owner) ?? new OwnerQueue(this);

            // A request that calls a service is not counted twice.
            requests = TaskScheduler.Current == queue ? 0 : requests;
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

    private void Leave(string owner, OwnerQueue queue, int requests)
    {
        lock (_owners)
        {
            queue.Requests -= requests;
            if (--queue.Users == 0)
            {
                _owners.Remove(owner);
            }
        }
    }

    private void Enqueue(OwnerQueue owner, Task task)
    {
        lock (_owners)
        {
            owner.Tasks.Enqueue(task);
            if (owner.HasTurn)
            {
                return;
            }

            owner.HasTurn = true;
            _waiting.Enqueue(owner);
            if (_runningThreads < Threads)
            {
                _runningThreads++;
                new Thread(RunTasks) { IsBackground = true, Name = "requests" }.UnsafeStart();
            }
        }
    }

    private void RunTasks()
    {
        OwnerQueue? previous = null;
        while (TakeTurn(previous) is var (owner, task))
        {
            owner.Execute(task);
            previous = owner;
        }
    }

    /// <summary>Ends the turn of an owner, and returns the next task. Without one, the thread must end.</summary>
    private (OwnerQueue Owner, Task Task)? TakeTurn(OwnerQueue? previous)
    {
        lock (_owners)
        {
            if (previous is not null)
            {
                previous.HasTurn = previous.Tasks.Count > 0;
                if (previous.HasTurn)
                {
                    _waiting.Enqueue(previous);
                }
            }

            if (_waiting.TryDequeue(out var owner))
            {
                return (owner, owner.Tasks.Dequeue());
            }

            _runningThreads--;
            return null;
        }
    }

    /// <summary>Runs the tasks of one owner, one at a time.</summary>
    private sealed class OwnerQueue(RequestQueue shared) : TaskScheduler
    {
        public Queue<Task> Tasks { get; } = new();

        /// <summary>True while the owner has a thread or waits for one.</summary>
        public bool HasTurn { get; set; }

        public int Requests { get; set; }

        /// <summary>The requests and the admitted work in progress.</summary>
        public int Users { get; set; }

        public void Execute(Task task) => TryExecuteTask(task);

        protected override void QueueTask(Task task) => shared.Enqueue(this, task);

        protected override bool TryExecuteTaskInline(Task task, bool taskWasPreviouslyQueued) => false;

        protected override IEnumerable<Task> GetScheduledTasks() => [];
    }
}
