using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>Runs cells one after another on instances that may be taken away and handed back between windows.</summary>
/// <remarks>
/// The one loop that computes: bare, embedded and on a cluster. A window is a bounded amount of work, so a caller can
/// answer queries and cancellation between windows; where the windows fall changes no bit.
/// </remarks>
public sealed class CellRunner
{
    /// <summary>Path-ticks of a window by default: some 50 ms of work, whatever the number of instances.</summary>
    public static long WindowOf(ScenarioPlan plan) => 4_194_304 / Math.Max(1, plan.Campaign.Instances.Count);

    /// <summary>Time after which a window ends although it is not full: without vector instructions the same work takes
    /// twenty times as long.</summary>
    private static readonly TimeSpan WindowTime = TimeSpan.FromSeconds(0.5);

    private readonly ScenarioPlan _plan;
    private readonly IPathValues? _kept;
    private readonly Instance[] _instances;
    private readonly Queue<long> _cells;
    private readonly double[][] _values;
    private readonly List<CellResult> _results = [];
    private CellWorlds? _worlds;
    private ScenarioBlock? _block;
    private int _blockIndex;

    /// <summary>A runner for these cells.</summary>
    /// <param name="plan">The campaign.</param>
    /// <param name="instances">One per instance of the campaign, in tick order.</param>
    /// <param name="cells">Their numbers.</param>
    /// <param name="kept">Keeps what each path comes to, or null.</param>
    public CellRunner(ScenarioPlan plan, Instance[] instances, IEnumerable<long> cells, IPathValues? kept = null)
    {
        // What a path came to says nothing without its weight.
        (_plan, _kept) = (plan, plan.Campaign.Rare is null ? kept : null);
        _instances = instances;
        _cells = new Queue<long>(cells);
        _values = [.. Enumerable.Range(0, plan.Campaign.Measures.Count + (plan.Campaign.Rare is null ? 0 : 1))
            .Select(_ => new double[plan.Campaign.Paths])];
    }

    /// <summary>The cell being run, or -1.</summary>
    public long Cell { get; private set; } = -1;

    /// <summary>True when every cell has a result.</summary>
    public bool IsDone => Cell < 0 && _cells.Count == 0;

    /// <summary>The block being run.</summary>
    public int BlockIndex => _blockIndex;

    /// <summary>Ticks made of the block being run.</summary>
    public int TicksDone => _block?.TicksDone ?? 0;

    /// <summary>Path-ticks made since the runner was made.</summary>
    public long PathTicks { get; private set; }

    /// <summary>True when these are the instances the runner was made with.</summary>
    public bool Runs(Instance[] instances) => _instances.AsSpan().SequenceEqual(instances);

    /// <summary>Results since the last call.</summary>
    public IReadOnlyList<CellResult> TakeResults()
    {
        CellResult[] taken = [.. _results];
        _results.Clear();
        return taken;
    }

    /// <summary>Works for one window.</summary>
    public void AdvanceWindow(TimeProvider time)
    {
        const int Parts = 16;
        var begin = time.GetTimestamp();
        for (var part = 0; part < Parts && time.GetElapsedTime(begin) < WindowTime; part++)
        {
            Advance(WindowOf(_plan) / Parts);
        }
    }

    /// <summary>Makes about so many path-ticks, over as many blocks and cells as they take.</summary>
    public void Advance(long pathTicks)
    {
        while (pathTicks > 0 && !IsDone)
        {
            try
            {
                pathTicks -= AdvanceBlock(pathTicks);
            }
            catch (ScenarioFault fault)
            {
                pathTicks -= (long)_plan.BlockPaths * _plan.Campaign.Ticks;
                Break(Locate(fault).Message);
            }
            catch (Exception broken) when (broken is not OutOfMemoryException)
            {
                // A component that throws must end its cell like any other fault: run again, it would throw again.
                pathTicks -= (long)_plan.BlockPaths * _plan.Campaign.Ticks;
                Break($"internal-fault: {broken.GetType().Name}: {broken.Message}");
            }
        }
    }

    private long AdvanceBlock(long pathTicks)
    {
        if (Cell < 0)
        {
            Cell = _cells.Dequeue();
            _worlds = new CellWorlds(_plan, Cell, _values, _kept);
            _blockIndex = _worlds.FirstBlock - 1;
        }

        if (_block is null)
        {
            NextBlock();
            if (_block is null)
            {
                // All paths of a world were known.
                return (long)_plan.BlockPaths * _plan.Campaign.Ticks;
            }
        }

        var block = _block;
        var paths = Math.Max(block.Paths, 1);
        var ticks = (int)Math.Clamp(pathTicks / paths, 1, _plan.Campaign.Ticks - block.TicksDone);
        block.Run(ticks);
        if (block.TicksDone == _plan.Campaign.Ticks)
        {
            ReadBlock();
            NextBlock();
        }

        PathTicks += (long)ticks * paths;
        return (long)ticks * paths;
    }

    private void NextBlock()
    {
        if (_blockIndex == _worlds!.Blocks - 1)
        {
            EndWorld(_worlds.Take());
            return;
        }

        if (_blockIndex < 0)
        {
            ScenarioFactory.CheckRules(_plan, _worlds.Settings);
        }

        _block = ScenarioFactory.Block(_plan, _worlds.Settings, _instances, ++_blockIndex, _block);
        _block.PathsOfCell = _worlds.Paths;
    }

    private void EndWorld(bool isMore)
    {
        if (isMore)
        {
            // Another world has other parameters, so its instances are bound anew.
            (_block, _blockIndex) = (null, _worlds!.FirstBlock - 1);
        }
        else
        {
            Finish(_worlds!.End());
        }
    }

    /// <summary>Ends the cell with an error, or leaves out the world in which it breaks.</summary>
    private void Break(string error)
    {
        if (_worlds is not null && _worlds.Skip(out var isMore))
        {
            EndWorld(isMore);
        }
        else
        {
            Finish(new CellResult(Cell, [], error));
        }
    }

    private void ReadBlock()
    {
        var first = _blockIndex * _plan.BlockPaths;
        var count = Math.Min(_plan.BlockPaths, _worlds!.Paths - first);
        _block!.Read(_values, first, count);
    }

    private void Finish(CellResult result)
    {
        _results.Add(result);
        Cell = -1;
        (_block, _worlds) = (null, null);
    }

    /// <summary>Runs the broken block again, looking after every tick, to name the first path and tick.</summary>
    private ScenarioFault Locate(ScenarioFault fault)
    {
        try
        {
            var block = ScenarioFactory.Block(
                _plan, _worlds!.Settings, _instances, Math.Max(_blockIndex, 0), null);
            (block.FiniteCheckEvery, block.PathsOfCell) = (1, _worlds.Paths);
            block.Run(_plan.Campaign.Ticks);
            return fault;
        }
        catch (ScenarioFault located)
        {
            return located;
        }
        catch (Exception broken) when (broken is not OutOfMemoryException)
        {
            return fault;
        }
    }
}
