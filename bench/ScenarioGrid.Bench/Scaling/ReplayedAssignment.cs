using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Reuse;

namespace ScenarioGrid.Bench.Scaling;

/// <summary>A worker's tasks, for which it sleeps in the time slices of a <see cref="ScenarioGrain"/>.</summary>
/// <remarks>
/// It uses the cluster's store as a real worker does. Paths whose values are there when a task starts cost nothing,
/// and the others are added when it ends.
/// </remarks>
internal sealed class ReplayedAssignment(
    ScenarioPlan sweep, PlanReference reference, Assignment assignment, IServiceProvider services, ReplayLog log)
{
    private const double MaxSliceSeconds = 0.5;

    /// <summary>The time after which a worker that waits for a recording reports that it is alive.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(3);

    private static readonly ConditionalWeakTable<ScenarioPlan, string> PlanKeys = [];

    private readonly Tape _tape = services.GetRequiredService<Tape>();
    private readonly ValueSession? _values = assignment.IsVerification
        ? null
        : services.GetRequiredService<ClusterValues>().Open(reference, assignment.FaultySilos ?? []);

    private readonly List<byte[]> _results = [];
    private bool _mayHandBack = assignment.MayBeDivided;
    private bool _isHandedBack;
    private Task<Take>? _recording;
    private RunningTask? _current;
    private int _finished;
    private double _seconds;
    private long _pathTicks;
    private long _finishedPathTicks;

    public long Id => assignment.Id;

    /// <summary>True if a task was not on the tape.</summary>
    public bool WasMissing { get; private set; }

    /// <summary>The mean time that its finished tasks would take if none had been missing.</summary>
    public double SecondsPerTask => _seconds / Math.Max(1, _finished);

    /// <summary>A description for the log, from which a reader can infer the check.</summary>
    public string Label => field ??= (assignment.IsVerification ? "verification of " : "") + Describe(reference.Case);

    private long Cell => assignment.Cells[_finished];

    /// <summary>Replays one time slice.</summary>
    public async Task<WorkReport> AdvanceAsync()
    {
        if (_recording is { } recording)
        {
            await Task.WhenAny(recording, Task.Delay(MaxWait));
            if (!recording.IsCompleted)
            {
                return new WorkReport([], PathTicks: 0);
            }

            _recording = null;
            await recording;
        }

        var before = _pathTicks;
        await services.GetRequiredService<ComputePool>().RunAsync(RunTimeSlice);
        byte[][] results = [.. _results];
        _results.Clear();
        return new WorkReport(results, _pathTicks - before)
        {
            IsHandedBack = _isHandedBack,
            ValueSources = _values?.EndTimeSlice(),
            UnfinishedPathTicks = _pathTicks - _finishedPathTicks,
        };
    }

    private static string Hash(string text) => Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private static string Describe(string? json)
    {
        if (json is null)
        {
            return "cells";
        }

        var request = CaseRequest.FromJson(json);
        string?[] traits =
        [
            $"{request.Paths - (request.ValuesFrom ?? 0)} paths",
            request.Overrides.Count > 0 ? $"{request.Overrides.Count} overrides" : null,
            request.SeedOffset > 0 ? "fresh seed" : null,
            request.Continuation is null ? null : "continued",
            request.MeasuresPeaks ? "peaks" : null,
            request.Block is null ? null : "block",
            request.Block?.Grid is null ? null : "own grid",
        ];
        return string.Join(", ", traits.OfType<string>());
    }

    private void RunTimeSlice()
    {
        var began = ReplayLog.Now;
        var budget = new Cost(MaxSliceSeconds, CellRunner.GetTimeSliceSize(sweep));
        var spent = _mayHandBack ? TryHandBack() : default;
        var ended = new List<RunningTask>();
        while (!_isHandedBack && _recording is null && _finished < assignment.Cells.Length
            && (_current ??= Start()) is { } task)
        {
            var left = budget - spent;
            var ticksShare = left.PathTicks / Math.Max(1, task.Remaining.PathTicks);
            var share = Math.Min(left.Seconds / task.Remaining.Seconds, ticksShare);
            var done = (share < 1 ? Math.Max(share, 0) : 1) * task.Remaining;
            task.Remaining -= done;
            spent += done;
            _pathTicks += (long)Math.Round(done.PathTicks);
            if (share < 1)
            {
                break;
            }

            ended.Add(task);
            _current = null;
            _finished++;
            _finishedPathTicks = _pathTicks;
        }

        Thread.Sleep((int)Math.Round(1000 * spent.Seconds));
        ended.ForEach(Finish);
        _seconds += spent.Seconds;
        log.Add(this, began, spent.Seconds);
    }

    /// <summary>Returns the cost of the first time slice if the cell is handed back after it.</summary>
    private Cost TryHandBack()
    {
        var cell = Cell;
        if (Find($"first slice of {cell}", () => TaskRecorder.RecordFirstSlice(sweep, cell)) is not { } slice)
        {
            return default;
        }

        var pathTicks = (long)slice.Own.PathTicks;
        var policy = services.GetRequiredService<DivisionPolicy>();
        _mayHandBack = false;
        _isHandedBack = slice.Result is [] && policy.IsExpensive(sweep, slice.Own.Seconds, pathTicks)
            && policy.AreJoinsAffordable(sweep, slice.Own.Seconds / pathTicks);
        _pathTicks = _isHandedBack ? pathTicks : 0;
        return _isHandedBack ? slice.Own : default;
    }

    /// <summary>Starts the next task. Returns null if it must be recorded first.</summary>
    private RunningTask? Start()
    {
        var cell = Cell;
        var request = reference.Case;
        var take = Find(
            request ?? $"cell {cell}", () => new TaskRecorder(_tape, CreatePlan, request is not null, cell).Record());
        if (take is null)
        {
            return null;
        }

        var task = new RunningTask(take.Result) { Remaining = take.Own };
        foreach (var (id, paths) in take.Uses)
        {
            var piece = _tape.GetPiece(id);
            var lacking = paths with { First = SkipStored(piece, paths) };
            task.Remaining += piece.GetCost(lacking.Count, take.BlockPaths);
            task.Simulated.Add((piece, lacking));
        }

        return task;
    }

    /// <remarks>Only the silo knows a variant of the campaign. It uses another thread, whose time is lost.</remarks>
    private ScenarioPlan CreatePlan() => reference.Case switch
    {
        null => sweep,
        var json when json.Contains("\"Variant\":", StringComparison.Ordinal) =>
            services.GetRequiredService<PlanCache>().GetAsync(reference).GetAwaiter().GetResult(),
        var json => CaseSimulator.CreatePlan(sweep.Campaign, CaseRequest.FromJson(json), sweep.BlockPaths),
    };

    /// <summary>Reads the cluster's values of the first paths of a range, and returns the first one that it lacks.
    /// </summary>
    private int SkipStored(Piece piece, PathRange paths)
    {
        var first = paths.First;
        var columns = piece.Values[0].Header.Columns;
        foreach (var (header, read) in (_values?.List(piece.Key) ?? []).OrderBy(record => record.Header.FirstPath))
        {
            var continues = first < paths.End && header.FirstPath <= first && first < header.EndPath;
            if (continues && header.Columns >= columns && read() is not null)
            {
                first = Math.Min(header.EndPath, paths.End);
            }
        }

        return first;
    }

    private void Finish(RunningTask task)
    {
        _results.Add(task.Result);
        foreach (var (piece, paths) in task.Simulated)
        {
            foreach (var values in piece.Values)
            {
                if (_values is not null && values.Slice(paths) is { } words)
                {
                    _values.Add(values.Key, words);
                }
            }
        }
    }

    /// <summary>Returns a task of this campaign from the tape. Otherwise starts to record it, and returns null.
    /// </summary>
    private Take? Find(string task, Func<(Take, Piece[])> record)
    {
        var key = Hash(PlanKeys.GetValue(sweep, plan => Hash($"{plan.BlockPaths} {plan.Campaign.Text}")) + task);
        var take = _tape.Find(key);
        if (take is null)
        {
            WasMissing = true;
            _recording = _tape.RecordAsync(key, record);
        }

        return take;
    }

    private sealed record RunningTask(byte[] Result)
    {
        public Cost Remaining { get; set; }

        public List<(Piece Piece, PathRange Paths)> Simulated { get; } = [];
    }
}
