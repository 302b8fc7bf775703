using System.Collections.Concurrent;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>A runner whose tasks go to a coordinator's queue. It blocks its thread while it waits.</summary>
internal sealed class QueueRunner : DividingRunner
{
    private readonly ICaseQueue _queue;
    private readonly CancellationToken _stop;

    /// <summary>The step of a guess, which the status does not show.</summary>
    private string? _guessedStep;

    public QueueRunner(Campaign campaign, ICaseQueue queue, CancellationToken stop)
        : base(campaign)
    {
        _queue = queue;
        _stop = stop;
        Rate = queue.Rate;
    }

    /// <summary>The share of the cluster's workers that the batches of this runner can expect.</summary>
    public double Share { get; init; } = 1;

    /// <summary>The silos that have supplied results which were not verified, as keys.</summary>
    public ConcurrentDictionary<string, bool> Authors { get; init; } = new();

    public override int Workers => (int)Math.Ceiling(Share * _queue.Workers);

    /// <summary>The guess to which the cases belong, or null if they are needed.</summary>
    private Guess? Guess { get; init; }

    public override void BeginStep(string name)
    {
        if (Guess is null)
        {
            _queue.Step = name;
        }
        else
        {
            _guessedStep = name;
        }
    }

    public override Guess? CreateGuess()
    {
        QueueRunner Create(Guess guess) => new(Campaign, _queue, guess.Withdrawn) { Policy = Policy, Guess = guess };
        return _queue.Workers < Guess.MinWorkers ? null : new Guess(Guess, Create, _stop);
    }

    public override void Follow(Func<Outlook?> getOutlook) => _queue.GetOutlook = getOutlook;

    protected override int KeepDivision(CaseRequest request, int rangePaths) =>
        _queue.KeepDivision(request.ToJson(), rangePaths);

    protected override void Simulate(IReadOnlyList<CaseRequest> tasks, Action<int, CellResult> report)
    {
        if (tasks.Count > 0)
        {
            SimulateAsync(tasks, report).GetAwaiter().GetResult();
        }
    }

    private async Task SimulateAsync(IReadOnlyList<CaseRequest> requests, Action<int, CellResult> report)
    {
        // A range that crashes silos has siblings that do, so the first failure abandons the batch.
        using var abandon = CancellationTokenSource.CreateLinkedTokenSource(_stop);
        async Task AwaitAsync(CaseTask task, int position)
        {
            try
            {
                var result = await task.Result.Task.WaitAsync(abandon.Token);
                if (task.Author is { } author)
                {
                    Authors[author] = true;
                }

                report(position, result);
            }
            catch
            {
                await abandon.CancelAsync();
                throw;
            }
        }

        // Nothing keeps a task, and with it the values of its range, once it has been reported.
        await Task.WhenAll(Enqueue(requests, abandon.Token).Select(AwaitAsync));
    }

    private CaseTask[] Enqueue(IReadOnlyList<CaseRequest> requests, CancellationToken abandoned)
    {
        CaseTask Create(CaseRequest request)
        {
            var task = CaseTask.Create(request, _guessedStep ?? _queue.Step, abandoned);
            var pathTicks = (task.Paths + DivisionPolicy.OverheadPaths) * (double)Campaign.Ticks;
            return task with { Guess = Guess, PathTicks = pathTicks };
        }

        abandoned.ThrowIfCancellationRequested();
        CaseTask[] tasks = [.. requests.Select(Create)];
        _queue.Enqueue(tasks);
        return tasks;
    }
}
