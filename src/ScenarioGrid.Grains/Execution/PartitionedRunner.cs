using Orleans.Runtime.Placement;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Contracts;

namespace ScenarioGrid.Grains.Execution;

/// <summary>
/// The runner for cells whose instances are partitioned across silos. In every phase of every tick, the partitions step
/// their instances and exchange the lanes that cross partition boundaries.
/// </summary>
/// <remarks>
/// When a silo leaves, its partitions are lost, which is not an error in the cell. The block restarts on the remaining
/// silos, excluding those that have failed. The last resort is the local silo.
/// </remarks>
internal sealed class PartitionedRunner(
    ScenarioPlan plan, Lease lease, string key, PartitionPlacement placement, IGrainFactory grains, TimeProvider time)
{
    /// <summary>
    /// Maximum number of consecutive restarts of one block after lost partitions. A further loss counts as a failure of
    /// the cell.
    /// </summary>
    private const int MaxRestarts = 5;

    private static readonly TimeSpan RestartPause = TimeSpan.FromSeconds(0.5);

    private readonly Queue<long> _cells = new(lease.Cells);
    private readonly double[][] _measureValues =
        [.. plan.Campaign.Measures.Select(_ => new double[plan.Campaign.Paths])];

    private readonly HashSet<SiloAddress> _failedSilos = [];
    private Partition[] _partitions = [];
    private IReadOnlyList<LaneAddress> _boundary = [];
    /// <summary>Number of times that partitions have been assigned to silos, which is part of their keys.</summary>
    private int _placements;
    private int _restarts;
    private int _phaseCount;
    /// <summary>The cell in progress, or -1 if there is none.</summary>
    private long _cell = -1;
    private StressCaseSequence? _stressCases;
    private int _block;
    /// <summary>The next tick of the current block, or -1 if the block has not been started.</summary>
    private int _tick;

    /// <summary>Computes approximately the given number of path-ticks.</summary>
    public async Task<WorkReport> AdvanceAsync(long pathTicks, CancellationToken cancellation)
    {
        var finished = new List<byte[]>();
        var donePathTicks = 0L;
        while (donePathTicks < pathTicks && (_cell >= 0 || _cells.Count > 0))
        {
            cancellation.ThrowIfCancellationRequested();
            if (_cell < 0)
            {
                _cell = _cells.Dequeue();
                _block = 0;
                _tick = -1;
                _stressCases = new StressCaseSequence(plan, _cell, _measureValues);
            }

            try
            {
                donePathTicks += await StepAsync();
                if (_block == _stressCases!.Blocks)
                {
                    EndStressCase(_stressCases.Advance(), finished);
                }
            }
            catch (GridException fault) when (fault.Code == GridErrorCode.ScenarioFault)
            {
                if (_stressCases!.TrySkip(out var hasMore))
                {
                    EndStressCase(hasMore, finished);
                }
                else
                {
                    finished.Add(new CellResult(_cell, [], fault.Message).ToBytes());
                    _cell = -1;
                }
            }
            catch (Exception error) when (error is not OperationCanceledException && _restarts < MaxRestarts)
            {
                End();
                _tick = -1;
                await Task.Delay(RestartPause * _restarts++, time, cancellation);
            }
        }

        return new WorkReport(new ResultBatch([.. finished], donePathTicks), _cell, _cell < 0 && _cells.Count == 0);
    }

    private void EndStressCase(bool hasMore, List<byte[]> finished)
    {
        _block = _stressCases!.FirstBlock;
        _tick = -1;
        if (!hasMore)
        {
            finished.Add(_stressCases!.Complete().ToBytes());
            _cell = -1;
        }
    }

    /// <summary>Releases the partitions.</summary>
    public void End()
    {
        foreach (var partition in _partitions)
        {
            partition.Grain.End().Ignore();
        }

        _partitions = [];
    }

    private async Task<long> StepAsync()
    {
        if (_tick < 0)
        {
            await StartAsync();
        }

        for (var phase = 0; phase < _phaseCount; phase++)
        {
            var sent = await Task.WhenAll(_partitions.Select(partition =>
            {
                LaneBlock[] received = [.. partition.Inbox];
                partition.Inbox.Clear();
                return CallAsync(partition, p => p.Step(_tick, phase, received));
            }));
            foreach (var lane in sent.SelectMany(s => s))
            {
                var owner = ScenarioPartition.GetOwner(_boundary[lane.Address].Instance, _partitions.Length);
                foreach (var partition in _partitions.Where((_, p) => p != owner))
                {
                    partition.Inbox.Add(lane);
                }
            }
        }

        if (++_tick == plan.Campaign.Ticks)
        {
            await CollectMeasuresAsync();
        }

        return plan.GetPaddedPathCount(Math.Min(_block, plan.Blocks - 1));
    }

    private async Task StartAsync()
    {
        if (_partitions.Length == 0)
        {
            await PlaceAsync();
        }

        _boundary = ScenarioPartition.GetBoundaryLanes(plan, _stressCases!.Settings, _partitions.Length);
        _phaseCount = plan.WiringVariants.GetWiring(_stressCases.Settings).Phases.Count;
        for (var p = 0; p < _partitions.Length; p++)
        {
            // Each partition is placed explicitly, because default placement puts a burst of new grains on one silo.
            RequestContext.Set(IPlacementDirector.PlacementHintKey, _partitions[p].Silo);
            var number = p;
            await CallAsync(_partitions[p], async partition =>
            {
                await partition.Start(
                    lease.Campaign, lease.ContentHash, _stressCases.Settings, _stressCases.Paths, _block, number,
                    _partitions.Length);
                return true;
            });
            _partitions[p].Inbox.Clear();
        }

        RequestContext.Remove(IPlacementDirector.PlacementHintKey);
        _tick = 0;
    }

    /// <summary>Places new partitions under fresh keys, so that no earlier activation is reused.</summary>
    private async Task PlaceAsync()
    {
        var eligibleSilos = await placement.GetEligibleSilosAsync();
        var silos = eligibleSilos.Where(s => !_failedSilos.Contains(s)).DefaultIfEmpty(placement.LocalSilo).ToList();
        var count = Math.Clamp(silos.Count, 2, Math.Max(2, plan.Campaign.Instances.Count));
        var name = FormattableString.Invariant($"{key}/{lease.Token:x}.{_placements++}");
        _partitions =
        [
            .. Enumerable.Range(0, count)
                .Select(p => new Partition(grains.GetGrain<IPartitionGrain>($"{name}/{p}"), silos[p % silos.Count])),
        ];
    }

    private async Task<T> CallAsync<T>(Partition partition, Func<IPartitionGrain, Task<T>> call)
    {
        try
        {
            return await call(partition.Grain);
        }
        catch (Exception e) when (
            e is not (GridException { Code: GridErrorCode.ScenarioFault or GridErrorCode.PartitionLost }
                or OperationCanceledException))
        {
            // The partition's silo is dead, unreachable or unable to compute.
            _failedSilos.Add(partition.Silo);
            throw;
        }
    }

    private async Task CollectMeasuresAsync()
    {
        foreach (var partition in _partitions)
        {
            foreach (var measure in await CallAsync(partition, p => p.GetMeasures()))
            {
                measure.Values.CopyTo(_measureValues[measure.Address], _block * plan.BlockPaths);
            }
        }

        var firstPath = _block * plan.BlockPaths;
        var pathCount = Math.Min(plan.BlockPaths, plan.Campaign.Paths - firstPath);
        plan.ComputeSums(_stressCases!.Settings, _measureValues, firstPath, pathCount);
        _block++;
        _tick = -1;
        _restarts = 0;
    }

    /// <summary>A partition, its silo, and the lanes from other partitions that are queued for its next step.</summary>
    private sealed record Partition(IPartitionGrain Grain, SiloAddress Silo)
    {
        public List<LaneBlock> Inbox { get; } = [];
    }
}
