using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Scheduling;

/// <summary>One silo's work on one campaign. It takes tasks from the coordinator for all its workers at once.</summary>
internal sealed class CoordinatorLink : IDisposable
{
    /// <summary>An assignment lasts this many response times, so that workers rarely wait for a slow coordinator.
    /// </summary>
    private const double ResponsesPerAssignment = 20;

    private const double MinAssignmentSeconds = 0.5;
    private const double MaxAssignmentSeconds = 4;

    /// <summary>The longest time between requests while no worker is free.</summary>
    private static readonly TimeSpan MaxRequestInterval = TimeSpan.FromSeconds(1);

    /// <summary>The same while guesses occupy workers, which the coordinator may want for needed tasks.</summary>
    private static readonly TimeSpan MaxGuessingInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(200);

    /// <summary>The time without a response after which a warning is logged.</summary>
    private static readonly TimeSpan WarnAfter = TimeSpan.FromSeconds(4);

    private readonly CampaignRecord _campaign;
    private readonly WorkerServices _services;
    private readonly string _scenarioPrefix;
    private readonly WakeSignal _wake;
    private readonly WorkerPool.Share _share;
    private readonly ResultOutbox _outbox;
    private readonly CancellationTokenSource _closing = new();
    private readonly CancellationToken _closed;
    private readonly RecentDurations _responseTimes = new();

    /// <summary>The scenarios without an assignment. The latest is used first, because its memory is warm.</summary>
    private readonly ConcurrentStack<IScenarioGrain> _idleScenarios = new();

    /// <summary>The assignments that are running, or whose outcomes are not yet acknowledged.</summary>
    private readonly Dictionary<long, (AssignmentRun Run, Task Reported)> _held = [];

    /// <summary>The number of assignments that the coordinator last said it has for this silo.</summary>
    private int _ready;
    private long _lastResponse;
    private bool _hasWarned;
    private volatile bool _mustHandBack;

    public CoordinatorLink(CampaignRecord campaign, WorkerServices services)
    {
        _campaign = campaign;
        _services = services;
        _scenarioPrefix = $"{campaign.Id}/{services.Silo.Name}";
        _closed = _closing.Token;
        _wake = new WakeSignal(services.Time);
        _share = services.Pool.Join(campaign, _wake);
        _outbox = new ResultOutbox(campaign.GetCoordinatorKey(), services, _closed);
        _lastResponse = services.Time.GetTimestamp();
    }

    private double AssignmentSeconds =>
        Math.Clamp(ResponsesPerAssignment * (_responseTimes.Mean ?? 0), MinAssignmentSeconds, MaxAssignmentSeconds);

    /// <remarks>Results that cannot be reported must not accumulate.</remarks>
    private bool TakesTasks =>
        _services.Silo is { IsDraining: false, Fence.IsFenced: false } silo && _held.Count <= 3 * silo.Workers;

    /// <summary>Works until the campaign ends, the silo has drained or the link is disposed.</summary>
    public async Task RunAsync()
    {
        _ = _outbox.RunAsync();
        try
        {
            var continues = true;
            while (continues && !_closed.IsCancellationRequested)
            {
                continues = await TakeAsync(await ClaimWorkersAsync());
            }
        }
        catch (Exception e)
        {
            _services.Log.LogError(e, "the work on {Campaign} failed and is restarted", _campaign.Id);
        }

        _services.Pool.SetDemand(_share, 0);
        Withdraw(_held.Keys);
        await Task.WhenAll(_held.Values.Select(held => held.Reported));
        _services.Pool.Leave(_share);
        foreach (var scenario in _idleScenarios)
        {
            scenario.End().Ignore();
        }
    }

    /// <summary>Gives up the running tasks, so that they are not blamed when the silo stops.</summary>
    public void HandBack()
    {
        _mustHandBack = true;
        _wake.Set();
    }

    public void Dispose()
    {
        _closing.Cancel();
        _closing.Dispose();
    }

    private async Task<int> ClaimWorkersAsync()
    {
        var start = _services.Time.GetTimestamp();
        while (true)
        {
            foreach (var id in _held.Keys.Where(id => _held[id].Run.IsReported).ToList())
            {
                _held.Remove(id);
            }

            _services.Pool.SetDemand(_share, TakesTasks ? _ready : 0);
            var workers = _services.Pool.Claim(_share);
            var isGuessing = _held.Values.Any(held => held.Run is { GuessingShare: not null, IsWithdrawn: false });
            var interval = isGuessing ? MaxGuessingInterval : MaxRequestInterval;
            var remaining = interval - _services.Time.GetElapsedTime(start);
            var mustCall = _services.Silo.IsDraining ? _held.Count == 0 || _mustHandBack : _ready == 0;
            if (workers > 0 || mustCall || remaining <= TimeSpan.Zero || _closed.IsCancellationRequested)
            {
                return workers;
            }

            await _wake.WaitAsync(remaining, _closed);
        }
    }

    /// <summary>Makes one request and starts its assignments. Returns false if no further request is needed.</summary>
    private async Task<bool> TakeAsync(int workers)
    {
        var silo = _services.Silo;
        var byIsStopping = _held.Values.Select(entry => entry.Run)
            .ToLookup(run => run is { IsWithdrawn: true, Assignment.IsGuess: true }, run => run.Assignment);
        Assignment[] held = _mustHandBack ? [] : [.. byIsStopping[false]];

        // Any request that can be granted a task holds the permit, so two coordinators cannot both grant a suspect.
        var permit = _services.SuspectPermit;
        var hasPermit = workers > 0 && permit.TryTake();
        var request = new TakeRequest(silo.Name, _services.NextSequence(), workers, held)
        {
            Workers = silo.IsDraining ? 0 : silo.Workers,
            WorkerBytes = silo.WorkerBytes,
            RefusesSuspects = workers > 0 ? !hasPermit : permit.IsTaken,
            UnfinishedPathTicks = _held.Values.Sum(entry => entry.Run.UnreportedPathTicks),
            AssignmentSeconds = AssignmentSeconds,
            SpareWorkers = TakesTasks ? _services.Pool.CountSpare(_share) - byIsStopping[true].Count() : 0,

            // A request waits only without workers, which other campaigns can use in the meantime.
            WaitsForTasks = _ready == 0 && !silo.IsDraining,
        };
        var response = await TryCallAsync(request);
        var assignments = response?.Assignments ?? [];
        if (hasPermit && !assignments.Any(assignment => assignment.IsSuspect))
        {
            permit.Return();
        }

        _ready = response?.Ready ?? 0;
        _services.Pool.SetDemand(_share, _ready);
        _services.Pool.ReleaseUnused(_share, workers - assignments.Count(assignment => !assignment.IsGuess));
        if (response is null)
        {
            await _services.PauseAsync(RetryDelay, _closed);
            return true;
        }

        Withdraw(response.Withdrawn);
        Start(response, TimeSpan.FromSeconds(4 * request.AssignmentSeconds));
        return !response.HasEnded && request is not { Workers: 0, Held: [] };
    }

    private void Start(TakeResponse response, TimeSpan maxDuration)
    {
        // A guess that finds no idle worker is not held, so the next request frees it.
        foreach (var assignment in response.Assignments.Where(a => !a.IsGuess || _services.Pool.TryClaimIdle(_share)))
        {
            var run = new AssignmentRun(_campaign, assignment, _outbox, _services) { MaxDuration = maxDuration };
            _held[assignment.Id] = (run, RunAsync(run));
        }

        var guesses = response.Guesses.ToHashSet();
        foreach (var (id, (run, _)) in _held)
        {
            run.GuessingShare = guesses.Contains(id) ? _share : null;
        }
    }

    private async Task<TakeResponse?> TryCallAsync(TakeRequest request)
    {
        try
        {
            _closed.ThrowIfCancellationRequested();
            var start = _services.Time.GetTimestamp();
            var response = await _services.Runtime
                .CallCoordinator(_campaign.GetCoordinatorKey(), grain => grain.Take(request)).WaitAsync(_closed);
            _lastResponse = _services.Time.GetTimestamp();
            _hasWarned = false;
            if (!request.WaitsForTasks)
            {
                _responseTimes.Add(_services.Time.GetElapsedTime(start).TotalSeconds);
            }

            return response;
        }
        catch (Exception e)
        {
            var isOverdue = _services.Time.GetElapsedTime(_lastResponse) > WarnAfter;
            if (isOverdue && !_hasWarned && !_closed.IsCancellationRequested)
            {
                _hasWarned = true;
                _services.Log.LogWarning(
                    "the coordinator of {Campaign} does not respond: {Problem}", _campaign.Id, e.Message);
            }

            return null;
        }
    }

    private async Task RunAsync(AssignmentRun run)
    {
        var start = _services.Time.GetTimestamp();
        if (!_idleScenarios.TryPop(out var scenario))
        {
            var key = FormattableString.Invariant($"{_scenarioPrefix}#{_services.NextSequence()}");
            scenario = _services.Runtime.GetScenario(key);
        }

        await run.ComputeAsync(scenario, _closed);
        _idleScenarios.Push(scenario);
        var stored = _outbox.FlushAsync();
        _services.Pool.Release(_share, _services.Time.GetElapsedTime(start));
        await stored;

        // Until its result is stored, a suspect would still be blamed for a crash that the next one causes.
        if (run.Assignment.IsSuspect)
        {
            _services.SuspectPermit.Return();
        }

        run.IsReported = true;
        _wake.Set();
    }

    private void Withdraw(IEnumerable<long> ids)
    {
        foreach (var id in ids.Where(_held.ContainsKey))
        {
            _held[id].Run.IsWithdrawn = true;
        }
    }
}
