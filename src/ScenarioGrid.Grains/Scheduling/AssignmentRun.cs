using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Telemetry;

namespace ScenarioGrid.Grains.Scheduling;

/// <summary>One worker's computation of an assignment, one time slice at a time.</summary>
internal sealed class AssignmentRun(
    CampaignRecord campaign, Assignment assignment, ResultOutbox outbox, WorkerServices services)
{
    /// <summary>The pause after a failure, so that a broken silo does not fail tasks faster than others work.</summary>
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromMilliseconds(250);

    private readonly PlanReference _plan = new(campaign.Id, campaign.ContentHash, assignment.Case)
    {
        Owner = campaign.Owner, Incarnation = campaign.GetCoordinatorKey(),
    };

    private readonly long _number = services.NextSequence();
    private int _finished;
    private long _lastResultAt;

    /// <summary>The assignment, without the request of its case.</summary>
    public Assignment Assignment { get; } = assignment with { Case = null };

    /// <summary>True if the worker should stop after its current time slice.</summary>
    public bool IsWithdrawn { get; set; }

    /// <summary>The campaign's share of the workers while the case is a guess, and otherwise null.</summary>
    public WorkerPool.Share? GuessingShare { get; set; }

    /// <summary>The time after which the remaining cells are handed back, because they were underestimated.</summary>
    public required TimeSpan MaxDuration { get; init; }

    /// <summary>True once the worker has stopped and the coordinator has stored all its outcomes.</summary>
    public bool IsReported { get; set; }

    /// <summary>The path-ticks that no outcome includes yet.</summary>
    public long UnreportedPathTicks { get; private set; }

    private bool IsDone => _finished == Assignment.Cells.Length;

    private bool MustGiveWay =>
        GuessingShare is { } share && (services.Silo.IsDraining || services.Pool.IsContested(share));

    private long Cell => Assignment.Cells[Math.Min(_finished, Assignment.Cells.Length - 1)];

    private string Activity => Assignment.Shard < 0
        ? $"{_plan.Campaign} case {Assignment.Shard:x16}"
        : $"{_plan.Campaign} cell {Cell}";

    /// <summary>Computes the tasks and puts their outcomes into the outbox. This method does not throw.</summary>
    public async Task ComputeAsync(IScenarioGrain scenario, CancellationToken stop)
    {
        GridMeter.Assignments.Add(1);
        services.Silo.ReportProgress(_number, Activity);
        try
        {
            await RunSlicesAsync(scenario, stop);
        }
        catch (Exception) when (stop.IsCancellationRequested || IsWithdrawn)
        {
            // Nobody waits for these tasks.
        }
        catch (GridException e) when (e.Code == GridErrorCode.StoreDown)
        {
            // The campaign could not be read, which is not a fault of the task.
            GridMeter.StoreFailures.Add(1);
            services.Log.LogWarning("STORE_DOWN: {Task} is handed back: {Problem}", Activity, e.Message);
            await services.PauseAsync(StoreMonitor.Interval, stop);
        }
        catch (Exception e)
        {
            var cell = e is GridException { Cell: >= 0 } known ? known.Cell : Cell;
            var error = e is GridException ? e.Message : $"{e.GetType().Name}: {e.Message}";
            services.Log.LogWarning("{Task}: {Problem}", Activity, error);
            outbox.Add(new TaskOutcome(Assignment.Id, Assignment.Shard, cell, [])
            {
                Failure = $"ENGINE: {error} ({services.Silo.Name})",
            });
            await services.PauseAsync(PauseAfterFailure, stop);
        }

        services.Silo.ReportProgress(_number, activity: null);
    }

    private async Task RunSlicesAsync(IScenarioGrain scenario, CancellationToken stop)
    {
        await scenario.Begin(_plan, Assignment);
        var start = _lastResultAt = services.Time.GetTimestamp();
        while (!IsDone)
        {
            var report = await scenario.Advance(stop);
            if (report.IsHandedBack)
            {
                outbox.Add(new TaskOutcome(Assignment.Id, Assignment.Shard, Cell, [])
                {
                    IsHandedBack = true,
                    Seconds = services.Time.GetElapsedTime(start).TotalSeconds,
                    PathTicks = report.PathTicks,
                });
                return;
            }

            AddOutcomes(report);
            services.Silo.ReportProgress(_number, Activity, report.Results.Length, report.PathTicks);
            var endsAfterCell = services.Silo.IsDraining || services.Time.GetElapsedTime(start) > MaxDuration;
            if (!IsDone && (IsWithdrawn || MustGiveWay || (endsAfterCell && report.Results.Length > 0)))
            {
                await scenario.End();
                return;
            }
        }
    }

    private void AddOutcomes(WorkReport report)
    {
        UnreportedPathTicks += report.PathTicks;
        GridMeter.PathTicks.Add(report.PathTicks);
        if (report.Results.Length == 0)
        {
            return;
        }

        var seconds = services.Time.GetElapsedTime(_lastResultAt).TotalSeconds / report.Results.Length;
        _lastResultAt = services.Time.GetTimestamp();
        GridMeter.TaskSeconds.Record(seconds);
        foreach (var result in report.Results)
        {
            outbox.Add(new TaskOutcome(Assignment.Id, Assignment.Shard, Cell, result)
            {
                Seconds = seconds,
                PathTicks = UnreportedPathTicks - report.UnfinishedPathTicks,
                Contributors = report.PartitionHosts?.GetValueOrDefault(Cell) ?? report.ValueSources,
            });
            UnreportedPathTicks = report.UnfinishedPathTicks;
            _finished++;
        }
    }
}
