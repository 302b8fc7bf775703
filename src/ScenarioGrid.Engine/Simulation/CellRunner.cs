using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The simulation loop, which runs a queue of cells in short time slices.</summary>
/// <remarks>
/// Library calls, local runs and cluster runs all use this loop. A time slice is a bounded number of path-ticks, so
/// between slices the caller can report progress and react to cancellation. The slice boundaries have no effect on the
/// results.
/// </remarks>
public sealed class CellRunner
{
    /// <summary>Number of the largest chunks that fit in a time slice. The clock is read after each chunk.</summary>
    private const int ChunksPerSlice = 16;

    /// <summary>Number of times that the first chunk of a time slice doubles before it has the largest size.</summary>
    private const int ChunkDoublings = 8;

    /// <summary>
    /// Returns the default size of a time slice in path-ticks. It takes about 50 ms, regardless of the number of
    /// instances.
    /// </summary>
    public static long GetTimeSliceSize(ScenarioPlan plan) =>
        4_194_304 / Math.Max(1, plan.Campaign.Instances.Count * plan.Campaign.NamedCases.Count);

    /// <summary>
    /// Maximum duration of a time slice. It is needed because the same work takes twenty times as long without vector
    /// instructions.
    /// </summary>
    private static readonly TimeSpan MaxTimeSliceDuration = TimeSpan.FromSeconds(0.5);

    private readonly ScenarioPlan _plan;
    private readonly IPathSink? _sink;
    private readonly Instance[] _instances;
    private readonly Queue<long> _cells;
    private readonly double[][] _values;
    private readonly List<CellResult> _results = [];
    private StressCaseSequence? _stressCases;
    private CaseValues? _case;
    private CaseTurns? _block;
    private StoredBlock? _requested;
    private int _blockIndex;

    /// <summary>True once a case had to be repeated without free credit, as its siblings would probably be.</summary>
    private bool _avoidsCredit;

    /// <summary>Creates a runner for the given cells.</summary>
    /// <param name="plan">The campaign's plan.</param>
    /// <param name="instances">The instances of the campaign, in tick order.</param>
    /// <param name="cells">The numbers of the cells to run.</param>
    /// <param name="sink">Receives the values of the paths. May be null.</param>
    public CellRunner(ScenarioPlan plan, Instance[] instances, IEnumerable<long> cells, IPathSink? sink = null)
    {
        _plan = plan;
        _sink = sink;
        _instances = instances;
        _cells = new Queue<long>(cells);
        var columns = plan.Block is null ? plan.Campaign.Measures.Count : 0;
        var paths = plan.Campaign.Paths - plan.FirstSimulatedPath;
        _values = [.. Enumerable.Range(0, columns).Select(_ => new double[paths])];
    }

    /// <summary>The store whose paths are not simulated again, and that receives the others.</summary>
    public SimulationStore Store
    {
        get;
        init => field = SweepReuse.IsWorthStoring(_plan) ? value : SimulationStore.None;
    } = SimulationStore.None;

    /// <summary>True to leave out every cell that needs a path which is not stored. It then has no result.</summary>
    internal bool SkipsUnstored { get; init; }

    /// <summary>The cell being run, or -1.</summary>
    public long Cell { get; private set; } = -1;

    /// <summary>True when every cell has a result.</summary>
    public bool IsDone => Cell < 0 && _cells.Count == 0;

    /// <summary>Total number of path-ticks that this runner has simulated.</summary>
    public long PathTicks { get; private set; }

    /// <summary>The part of <see cref="PathTicks"/> that belongs to cells with a result.</summary>
    public long FinishedPathTicks { get; private set; }

    /// <summary>Returns the results completed since the last call.</summary>
    public IReadOnlyList<CellResult> TakeResults()
    {
        CellResult[] taken = [.. _results];
        _results.Clear();
        return taken;
    }

    /// <summary>Runs cells on the calling thread and returns their results in the same order.</summary>
    /// <param name="plan">The campaign's plan.</param>
    /// <param name="cells">The numbers of the cells to run, or null for all cells.</param>
    /// <param name="sink">Receives the values of the paths. May be null.</param>
    /// <param name="cancellationToken">Cancels the run between time slices.</param>
    public static IReadOnlyList<CellResult> Run(
        ScenarioPlan plan, IEnumerable<long>? cells = null, IPathSink? sink = null,
        CancellationToken cancellationToken = default)
    {
        cells ??= Enumerable.Range(0, checked((int)plan.Cells.Count)).Select(cell => (long)cell);
        var runner = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), cells, sink);
        return runner.RunToEnd(cancellationToken);
    }

    /// <summary>Runs the remaining cells on the calling thread and returns the results that were not taken.</summary>
    /// <param name="cancellationToken">Cancels the run between time slices.</param>
    public IReadOnlyList<CellResult> RunToEnd(CancellationToken cancellationToken = default)
    {
        while (!IsDone)
        {
            cancellationToken.ThrowIfCancellationRequested();
            RunTimeSlice(TimeProvider.System);
        }

        return TakeResults();
    }

    /// <summary>Runs one time slice.</summary>
    public void RunTimeSlice(TimeProvider time)
    {
        var begin = time.GetTimestamp();
        var remaining = GetTimeSliceSize(_plan);
        var largest = Math.Max(remaining / ChunksPerSlice, 1);

        // Chunks start small, because a tick of a large book can take a thousand times as long as a usual one.
        var chunk = Math.Max(largest >> ChunkDoublings, 1);
        while (remaining > 0 && !IsDone && time.GetElapsedTime(begin) < MaxTimeSliceDuration)
        {
            Advance(Math.Min(chunk, remaining));
            remaining -= chunk;
            chunk = Math.Min(2 * chunk, largest);
        }
    }

    /// <summary>Simulates approximately this many path-ticks, continuing across blocks and cells.</summary>
    public void Advance(long pathTicks)
    {
        while (pathTicks > 0 && !IsDone)
        {
            try
            {
                pathTicks -= _plan.Block is { } request ? AdvanceRequest(request, pathTicks) : AdvanceBlock(pathTicks);
            }
            catch (Exception exception) when (_case is { TriesCredit: true } && IsFault(exception))
            {
                OmitCredit();
            }
            catch (ScenarioFaultException fault)
            {
                pathTicks -= (long)_plan.BlockPaths * _plan.Campaign.Ticks;
                HandleFault(_plan.Block is null ? Locate(fault).Message : fault.Message);
            }
            catch (Exception exception) when (IsFault(exception))
            {
                // An exception in a component would recur on a retry, so it fails the cell like any other fault.
                pathTicks -= (long)_plan.BlockPaths * _plan.Campaign.Ticks;
                HandleFault($"internal-fault: {exception.GetType().Name}: {exception.Message}");
            }
        }
    }

    /// <summary>Returns true for an exception that would recur, and so is the result of a case.</summary>
    internal static bool IsFault(Exception exception) =>
        exception is not (OutOfMemoryException or WorkCancelledException);

    private long AdvanceRequest(BlockRequest request, long pathTicks)
    {
        if (_requested is null)
        {
            Cell = _cells.Dequeue();
            _requested = new StoredBlock(_plan, request, _instances, Store);
        }

        var simulated = _requested.Advance(pathTicks);
        PathTicks += simulated;
        if (_requested.IsDone)
        {
            Finish(_requested.GetResult());
        }

        return simulated;
    }

    private long AdvanceBlock(long pathTicks)
    {
        if (Cell < 0)
        {
            Cell = _cells.Dequeue();
            _stressCases = new StressCaseSequence(_plan, Cell, _values, _sink);
        }

        if (_case is null)
        {
            _case = new CaseValues(_plan, _stressCases!, _values, Store);
            if (SkipsUnstored && _stressCases!.PathsDone < _stressCases.Paths)
            {
                LeaveCell();
                return 1;
            }

            if (Cell == _plan.CheckedCell && !_avoidsCredit)
            {
                _case.TryCredit();
            }
        }

        if (_block is null)
        {
            _blockIndex = _stressCases!.FirstBlock - 1;
            NextBlock();
            if (_block is null)
            {
                // All paths of this case were known.
                return (long)_plan.BlockPaths * _plan.Campaign.Ticks;
            }
        }

        var block = _block;
        var paths = Math.Max(block.Paths, 1);
        var ticks = (int)Math.Clamp(pathTicks / paths, 1, _plan.Campaign.Ticks - block.TicksDone);
        block.Run(ticks);
        PathTicks += (long)ticks * paths;
        if (block.TicksDone == _plan.Campaign.Ticks)
        {
            NextBlock();
        }

        return (long)ticks * paths;
    }

    private void NextBlock()
    {
        var next = _blockIndex + 1;
        if (next == _stressCases!.Blocks)
        {
            if (_case!.TryComplete())
            {
                PathTicks += _case.Branch?.Finish(_stressCases.Paths) ?? 0;
                _case = null;
                EndCase(_stressCases.Advance());
            }
            else
            {
                OmitCredit();
            }

            return;
        }

        if (_blockIndex < 0)
        {
            ScenarioFactory.CheckRules(_plan, _stressCases.Settings);
        }

        _blockIndex = next;
        if (_block is null || _block.Paths != _plan.GetPaddedPathCount(next, _stressCases.Paths))
        {
            _block = new CaseTurns(_plan, _stressCases, _instances, next, _case!);
        }

        _block.Start(next);
        if (next == 0 && _plan is { OmitsEstimates: false, ValuesFrom: null })
        {
            _stressCases.Exposure.ReadFrom(_instances);
        }
    }

    /// <summary>Begins the current case again without free credit.</summary>
    private void OmitCredit()
    {
        _case!.OmitCredit();
        _avoidsCredit = true;
        _block = null;
    }

    private void EndCase(bool hasMore)
    {
        if (hasMore)
        {
            // The next case may have different parameters, so the instances must be bound again.
            _block = null;
            _case = null;
        }
        else
        {
            Finish(_stressCases!.Complete());
        }
    }

    /// <summary>Makes an error the cell's result, unless it only ends the pilot run.</summary>
    private void HandleFault(string error)
    {
        if (_stressCases is not null && _stressCases.TryRestart())
        {
            EndCase(hasMore: true);
        }
        else
        {
            Finish(new CellResult(Cell, [], error));
        }
    }

    private void Finish(CellResult result)
    {
        _results.Add(result);
        FinishedPathTicks = PathTicks;
        LeaveCell();
    }

    private void LeaveCell()
    {
        Cell = -1;
        _block = null;
        _case = null;
        _requested = null;
        _stressCases = null;
    }

    /// <summary>
    /// Reruns the failed block with a check after every tick, to find the first failing path and tick.
    /// </summary>
    private ScenarioFaultException Locate(ScenarioFaultException fault)
    {
        try
        {
            var block = CaseBlocks.Start(
                _plan, _stressCases!.Settings, _instances, Math.Max(_blockIndex, 0), null, _stressCases.Paths);
            foreach (var ofCase in block.All)
            {
                ofCase.FiniteCheckInterval = 1;
            }

            block.Run(_plan.Campaign.Ticks);
            return fault;
        }
        catch (ScenarioFaultException located)
        {
            return located;
        }
        catch (Exception exception) when (IsFault(exception))
        {
            return fault;
        }
    }
}
