using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Bench.Scaling;

/// <summary>Computes one task on the calling thread. As its store of values, it supplies the paths on the tape.
/// </summary>
/// <remarks>
/// Time grids and other facts are never supplied, so they count as set-up. Nor are the values that a simulation gives
/// as a by-product, because a task that cannot wait for them has its own cost.
/// </remarks>
internal sealed class TaskRecorder : IRecordStore
{
    private readonly ThreadClock _clock = new();
    private readonly List<Lookup> _lookups = [];
    private readonly Tape _tape;
    private readonly ScenarioPlan _plan;
    private readonly CellRunner _runner;
    private readonly bool _isCase;
    private double _seconds;

    /// <param name="tape">The tape.</param>
    /// <param name="createPlan">Returns the plan of the sweep or of the case. Its time counts.</param>
    /// <param name="isCase">False for a cell of the sweep.</param>
    /// <param name="cell">The cell number.</param>
    public TaskRecorder(Tape tape, Func<ScenarioPlan> createPlan, bool isCase, long cell)
    {
        _tape = tape;
        _isCase = isCase;
        _plan = createPlan();
        var instances = ScenarioFactory.CreateInstances(_plan);
        _runner = new CellRunner(_plan, instances, [cell]) { Store = new SimulationStore(this) };
    }

    public int MaxRecordBytes => 1 << 20;

    /// <summary>The paths that the task may simulate of each case.</summary>
    private PathRange Paths => _plan.Block is { PathNumbers: null, ScreensMarkets: false, FirstPath: var first }
        ? new PathRange(first, first + _plan.Campaign.Paths)
        : new PathRange(_plan.FirstSimulatedPath, _plan.Campaign.Paths);

    private int BlockPaths => Math.Min(_plan.BlockPaths, Math.Max(Vec.MaxWidth, Paths.Count));

    /// <summary>Records the first time slice of a cell, from which a worker decides whether to hand it back.</summary>
    public static (Take, Piece[]) RecordFirstSlice(ScenarioPlan sweep, long cell)
    {
        var runner = new CellRunner(sweep, ScenarioFactory.CreateInstances(sweep), [cell]);
        var time = new ThreadTime();
        var start = time.GetTimestamp();
        runner.RunTimeSlice(time);
        var cost = new Cost(time.GetElapsedTime(start).TotalSeconds, runner.PathTicks);
        return (new Take(runner.IsDone ? runner.TakeResults()[0].ToBytes() : [], cost, sweep.BlockPaths, []), []);
    }

    /// <summary>Returns the recording of the task, and the paths that were not on the tape.</summary>
    public (Take, Piece[]) Record()
    {
        var result = _runner.RunToEnd()[0].ToBytes();
        var own = ReadCost();
        var pieces = new List<Piece>();
        foreach (var lookup in _lookups.Where(lookup => lookup.Cost is not null))
        {
            StoredValues[] values = [.. lookup.Added.OrderBy(added => added.Key != lookup.Key)];
            pieces.Add(new Piece(Guid.NewGuid(), lookup.Cost!.Value, BlockPaths, values));
            lookup.Used.Add(pieces[^1]);
            own -= lookup.Cost.Value;
        }

        var uses = _lookups.GroupBy(lookup => lookup.Key, lookup => lookup.Used)
            .SelectMany(used => AttributePaths([.. used.SelectMany(list => list)]));
        return (new Take(result, own, BlockPaths, [.. uses]), [.. pieces]);
    }

    public IEnumerable<ListedRecord> List(SimulationKey key)
    {
        // A case has one simulation. It then asks whether its by-product is needed.
        if (key.Parent is not null || (_isCase && _lookups.Exists(earlier => earlier.Key != key)))
        {
            return [];
        }

        var lookup = new Lookup(key, ReadCost());
        _lookups.Add(lookup);
        ListedRecord Offer(Piece piece, StoredValues values) => new(values.Header, () =>
        {
            lookup.Used.Add(piece);
            return values.Words;
        });

        return _tape.ListPieces(key).SelectMany(piece => piece.OwnValues, Offer);
    }

    public void Add(SimulationKey key, ulong[] words)
    {
        if (key.Parent is null && _lookups is [.., var lookup])
        {
            lookup.Added.Add(new StoredValues(key, words));
            lookup.Cost = key == lookup.Key ? ReadCost() - lookup.Start : lookup.Cost;
        }
    }

    private Cost ReadCost() => new(_seconds += _clock.Lap(), _runner.PathTicks);

    /// <summary>Attributes each path to the last piece that has it. Earlier ones may have lacked a column.</summary>
    private IEnumerable<PieceUse> AttributePaths(List<Piece> used)
    {
        var sources = new Piece?[Paths.End];
        foreach (var piece in used)
        {
            var first = Math.Max(piece.Paths.First, Paths.First);
            var end = Math.Min(piece.Paths.End, Paths.End);
            sources.AsSpan(Math.Min(first, end)..end).Fill(piece);
        }

        for (var first = 0; first < sources.Length;)
        {
            var source = sources[first];
            var end = Array.FindIndex(sources, first, other => !ReferenceEquals(other, source));
            end = end < 0 ? sources.Length : end;
            if (source is not null)
            {
                yield return new PieceUse(source.Id, new PathRange(first, end));
            }

            first = end;
        }
    }

    /// <summary>A request for the values of a simulation, and what the task has read and stored after it.</summary>
    private sealed record Lookup(SimulationKey Key, Cost Start)
    {
        public List<Piece> Used { get; } = [];

        public List<StoredValues> Added { get; } = [];

        /// <summary>The cost of the paths that had to be simulated, or null if there were none.</summary>
        public Cost? Cost { get; set; }
    }

    /// <summary>The CPU time of the calling thread, so that other work does not shorten a time slice.</summary>
    private sealed class ThreadTime : TimeProvider
    {
        private readonly ThreadClock _clock = new();
        private double _seconds;

        public override long GetTimestamp() => (long)((_seconds += _clock.Lap()) * TimestampFrequency);
    }
}
