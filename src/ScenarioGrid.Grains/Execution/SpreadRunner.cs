using Orleans.Runtime.Placement;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Contracts;

namespace ScenarioGrid.Grains.Execution;

/// <summary>
/// Runs cells whose instances are spread over silos: each tick, stage by stage, the parts step and swap boundary lanes.
/// </summary>
/// <remarks>
/// A silo that leaves takes its parts with it, and no cell is to blame: the block begins anew on the silos that are
/// there then, without those that failed, so that in the end the own silo is left.
/// </remarks>
public sealed class SpreadRunner(
    ScenarioPlan plan, Lease lease, string key, PartPlaces places, IGrainFactory grains, TimeProvider time)
{
    /// <summary>Code of a broken invariant inside a part.</summary>
    public const string FaultCode = "SCENARIO_FAULT";

    /// <summary>Code of a part that was activated anew, and so knows nothing.</summary>
    public const string LostPart = "LOST_PART";

    /// <summary>How often parts of one block may be lost one after the other; then the cell is suspect.</summary>
    private const int LossesMost = 5;

    private static readonly TimeSpan LossPause = TimeSpan.FromSeconds(0.5);

    private readonly Queue<long> _cells = new(lease.Cells);
    private readonly double[][] _values = [.. plan.Campaign.Measures.Select(_ => new double[plan.Campaign.Paths])];
    private readonly int[] _stages = [.. plan.Campaign.Instances.Select(i => (int)i.Kind.Stage).Distinct().Order()];
    private readonly HashSet<SiloAddress> _failed = [];
    private Part[] _parts = [];
    private IReadOnlyList<LaneAddress> _boundary = [];
    private int _placements;
    private int _losses;
    private long _cell = -1;
    private CellWorlds? _worlds;
    private int _block;
    private int _tick;

    /// <summary>Works for about so many path-ticks.</summary>
    public async Task<WorkReport> Advance(long pathTicks, CancellationToken cancellation)
    {
        var finished = new List<byte[]>();
        var done = 0L;
        while (done < pathTicks && (_cell >= 0 || _cells.Count > 0))
        {
            cancellation.ThrowIfCancellationRequested();
            if (_cell < 0)
            {
                (_cell, _block, _tick) = (_cells.Dequeue(), 0, -1);
                _worlds = new CellWorlds(plan, _cell, _values);
            }

            try
            {
                done += await Step();
                if (_block == _worlds!.Blocks)
                {
                    EndWorld(_worlds.Take(), finished);
                }
            }
            catch (GridException fault) when (fault.Code == FaultCode)
            {
                if (_worlds!.Skip(out var isMore))
                {
                    EndWorld(isMore, finished);
                }
                else
                {
                    finished.Add(new CellResult(_cell, [], fault.Message).ToBytes());
                    _cell = -1;
                }
            }
            catch (Exception lost) when (lost is not OperationCanceledException && _losses < LossesMost)
            {
                End();
                _tick = -1;
                await Task.Delay(LossPause * _losses++, time, cancellation);
            }
        }

        return new WorkReport(new ResultBatch([.. finished], done), _cell, _cell < 0 && _cells.Count == 0);
    }

    private void EndWorld(bool isMore, List<byte[]> finished)
    {
        (_block, _tick) = (_worlds!.FirstBlock, -1);
        if (!isMore)
        {
            finished.Add(_worlds!.End().ToBytes());
            _cell = -1;
        }
    }

    /// <summary>Frees the parts.</summary>
    public void End()
    {
        foreach (var part in _parts)
        {
            part.Grain.End().Ignore();
        }

        _parts = [];
    }

    private async Task<long> Step()
    {
        if (_tick < 0)
        {
            await Start();
        }

        foreach (var stage in _stages)
        {
            var sent = await Task.WhenAll(_parts.Select(part =>
            {
                LaneBlock[] received = [.. part.Waiting];
                part.Waiting.Clear();
                return Ask(part, p => p.Step(_tick, stage, received));
            }));
            foreach (var lane in sent.SelectMany(s => s))
            {
                var owner = ScenarioPart.OwnerOf(_boundary[lane.Address].Instance, _parts.Length);
                foreach (var part in _parts.Where((_, p) => p != owner))
                {
                    part.Waiting.Add(lane);
                }
            }
        }

        if (++_tick == plan.Campaign.Ticks)
        {
            await Read();
        }

        return plan.LanesOf(Math.Min(_block, plan.Blocks - 1));
    }

    private async Task Start()
    {
        if (_parts.Length == 0)
        {
            await Place();
        }

        _boundary = ScenarioPart.Boundary(plan, _worlds!.Settings, _parts.Length);
        for (var p = 0; p < _parts.Length; p++)
        {
            // Parts go to different silos on purpose: default placement puts a burst of new grains on one.
            RequestContext.Set(IPlacementDirector.PlacementHintKey, _parts[p].Silo);
            var number = p;
            await Ask(_parts[p], async part =>
            {
                await part.Start(
                    lease.Campaign, lease.Content, _worlds.Settings, _worlds.Paths, _block, number, _parts.Length);
                return true;
            });
            _parts[p].Waiting.Clear();
        }

        RequestContext.Remove(IPlacementDirector.PlacementHintKey);
        _tick = 0;
    }

    /// <summary>Makes new parts, which never meet activations of earlier ones.</summary>
    private async Task Place()
    {
        var all = await places.Now();
        var silos = all.Where(s => !_failed.Contains(s)).DefaultIfEmpty(places.Own).ToList();
        var count = Math.Clamp(silos.Count, 2, Math.Max(2, plan.Campaign.Instances.Count));
        var name = FormattableString.Invariant($"{key}/{lease.Token:x}.{_placements++}");
        _parts = [.. Enumerable.Range(0, count).Select(
            p => new Part(grains.GetGrain<IPartGrain>($"{name}/{p}"), silos[p % silos.Count]))];
    }

    private async Task<T> Ask<T>(Part part, Func<IPartGrain, Task<T>> ask)
    {
        try
        {
            return await ask(part.Grain);
        }
        catch (Exception e) when (
            e is not (GridException { Code: FaultCode or LostPart } or OperationCanceledException))
        {
            // Its silo is gone, cannot be reached from here, or is not able to compute.
            _failed.Add(part.Silo);
            throw;
        }
    }

    private async Task Read()
    {
        foreach (var part in _parts)
        {
            foreach (var measure in await Ask(part, p => p.Measures()))
            {
                measure.Values.CopyTo(_values[measure.Address], _block * plan.BlockPaths);
            }
        }

        var first = _block * plan.BlockPaths;
        plan.AddUp(_worlds!.Settings, _values, first, Math.Min(plan.BlockPaths, plan.Campaign.Paths - first));
        (_block, _tick, _losses) = (_block + 1, -1, 0);
    }

    /// <summary>One part, where it is, and what it has to hear of the others.</summary>
    private sealed record Part(IPartGrain Grain, SiloAddress Silo)
    {
        public List<LaneBlock> Waiting { get; } = [];
    }
}
