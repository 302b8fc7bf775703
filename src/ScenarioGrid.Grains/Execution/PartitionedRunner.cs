using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Telemetry;

namespace ScenarioGrid.Grains.Execution;

/// <summary>
/// The runner for cells whose instances are partitioned across silos. In every phase of every tick, the partitions step
/// their instances and exchange the lanes that cross partition boundaries.
/// </summary>
/// <remarks>
/// When a silo leaves, its partitions are lost, which is not an error in the cell. The block restarts on the remaining
/// silos, excluding those that have failed. The last resort is the local silo.
/// <para>
/// For the sample of cells that is verified, each partition runs on up to three silos
/// (<see cref="ReplicatedPartition"/>). The results of other cells name the silos that hosted their partitions,
/// so that they are computed again if one of those silos proves to be faulty.
/// </para>
/// </remarks>
internal sealed class PartitionedRunner(
    ScenarioPlan plan, PlanReference reference, long[] cells, string key, PartitionServices services)
{
    /// <summary>
    /// Maximum number of consecutive restarts of one block after lost partitions. A further loss counts as a failure of
    /// the cell.
    /// </summary>
    private const int MaxRestarts = 5;

    /// <summary>Number of replicas of a verified partition, which is the smallest that has a majority.</summary>
    private const int MaxReplicas = 3;

    private static readonly TimeSpan RestartPause = TimeSpan.FromSeconds(0.5);

    private readonly Queue<long> _cells = new(cells);
    private readonly double[][] _measureValues =
        [.. plan.Campaign.Measures.Select(_ => new double[plan.Campaign.Paths])];

    private readonly PartitionFailures _failures = new();

    /// <summary>The silos whose partitions of the current cell no other silo has confirmed.</summary>
    private readonly HashSet<SiloAddress> _unverifiedHosts = [];

    /// <summary>The results since the last report.</summary>
    private readonly List<byte[]> _finished = [];

    /// <summary>The other silos that each of those results depends on.</summary>
    private Dictionary<long, string[]> _finishedHosts = [];

    private ReplicatedPartition[] _partitions = [];
    private IReadOnlyList<LaneAddress> _boundary = [];
    /// <summary>Number of times that partitions have been assigned to silos, which is part of their keys.</summary>
    private int _placements;
    private int _restarts;
    private int _phaseCount;
    /// <summary>The cell in progress, or -1 if there is none.</summary>
    private long _cell = -1;
    /// <summary>True if the current cell belongs to the sample that is verified.</summary>
    private bool _isSampled;
    private StressCaseSequence? _stressCases;
    private int _block;
    /// <summary>The named case in progress. Each block runs in one case after another.</summary>
    private int _namedCase;
    /// <summary>The next tick of the current block, or -1 if the block has not been started.</summary>
    private int _tick;

    /// <summary>Computes approximately the given number of path-ticks.</summary>
    public async Task<WorkReport> AdvanceAsync(long pathTicks, CancellationToken cancellation)
    {
        var donePathTicks = 0L;
        while (donePathTicks < pathTicks && (_cell >= 0 || _cells.Count > 0))
        {
            cancellation.ThrowIfCancellationRequested();
            if (_cell < 0)
            {
                BeginCell();
            }

            try
            {
                donePathTicks += await StepAsync();
                if (_block == _stressCases!.Blocks)
                {
                    EndStressCase(_stressCases.Advance());
                }
            }
            catch (GridException fault) when (fault.Code == GridErrorCode.ScenarioFault)
            {
                if (_stressCases!.TryRestart())
                {
                    EndStressCase(hasMore: true);
                }
                else
                {
                    EndCell(new CellResult(_cell, [], fault.Message));
                }
            }
            catch (GridException dispute) when (dispute.Code == GridErrorCode.ResultsDiffer)
            {
                // Another attempt might run on the faulty silo alone, so the cell ends with the error.
                GridMeter.Conflicts.Add(1);
                services.Log.LogCritical(
                    "{Campaign} cell {Cell}: {Problem}", reference.Campaign, _cell, dispute.Message);
                AddUnverifiedHosts();
                EndCell(new CellResult(_cell, [], dispute.Message));
            }
            catch (Exception error) when (error is not OperationCanceledException && _restarts < MaxRestarts)
            {
                End();
                _tick = -1;
                await Task.Delay(RestartPause * _restarts++, services.Time, cancellation);
            }
            finally
            {
                await MarkOutvotedSilosAsync();
            }
        }

        var report = new WorkReport([.. _finished], donePathTicks) { PartitionHosts = _finishedHosts };
        _finished.Clear();
        _finishedHosts = [];
        return report;
    }

    private void BeginCell()
    {
        _cell = _cells.Dequeue();
        _block = 0;
        _namedCase = 0;
        _tick = -1;
        _stressCases = new StressCaseSequence(plan, _cell, _measureValues);
        _unverifiedHosts.Clear();
        var isSampled = ReplicaVerification.IsSampled(reference.ContentHash, _cell, services.Limits.VerifiedShare);
        if (isSampled != _isSampled)
        {
            // The cell needs a different number of replicas.
            End();
        }

        _isSampled = isSampled;
    }

    private void EndStressCase(bool hasMore)
    {
        _block = _stressCases!.FirstBlock;
        _namedCase = 0;
        _tick = -1;
        if (!hasMore)
        {
            EndCell(_stressCases!.Complete());
        }
    }

    private void EndCell(CellResult result)
    {
        _unverifiedHosts.Remove(services.Placement.LocalSilo);
        _finished.Add(result.ToBytes());
        _finishedHosts[_cell] = [.. _unverifiedHosts.Select(silo => silo.ToParsableString())];
        _cell = -1;
    }

    private void AddUnverifiedHosts() =>
        _unverifiedHosts.UnionWith(_partitions.SelectMany(p => p.Replicas).Select(replica => replica.Silo));

    private async Task MarkOutvotedSilosAsync()
    {
        foreach (var silo in _failures.Outvoted.ToList())
        {
            GridMeter.Conflicts.Add(1);
            services.Log.LogCritical(
                "NONDETERMINISM: {Silo} was outvoted on a partition of {Campaign}", silo, reference.Campaign);
            await services.MarkFaultyAsync(silo.ToParsableString());
            _failures.Outvoted.Remove(silo);
        }
    }

    /// <summary>Releases the partitions.</summary>
    public void End()
    {
        foreach (var partition in _partitions)
        {
            partition.End();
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
            var sent = await Task.WhenAll(_partitions.Select(partition => partition.StepAsync(_tick, phase)));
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

        return plan.GetPaddedPathCount(Math.Min(_block, plan.Blocks - 1)) / plan.Campaign.NamedCases.Count;
    }

    private async Task StartAsync()
    {
        if (_partitions.Length == 0)
        {
            await PlaceAsync();
        }

        if (_partitions[0].Replicas.Count == 1)
        {
            AddUnverifiedHosts();
        }

        _boundary = ScenarioPartition.GetBoundaryLanes(plan, _stressCases!.Settings, _partitions.Length);
        _phaseCount = plan.WiringVariants.GetWiring(_stressCases.Settings).Phases.Count;
        for (var p = 0; p < _partitions.Length; p++)
        {
            var number = p;
            await _partitions[p].StartAsync(grain => grain.Start(
                reference.Campaign, reference.ContentHash, _stressCases.Settings, _stressCases.Paths, _block,
                _namedCase, number, _partitions.Length));
        }

        _tick = 0;
    }

    /// <summary>Places new partitions under fresh keys, so that no earlier activation is reused.</summary>
    private async Task PlaceAsync()
    {
        var eligibleSilos = await services.Placement.GetEligibleSilosAsync();
        var silos = eligibleSilos.Except(_failures.Excluded).DefaultIfEmpty(services.Placement.LocalSilo).ToList();
        var count = Math.Clamp(silos.Count, 2, Math.Max(2, plan.Campaign.Instances.Count));
        var replicaCount = _isSampled ? Math.Min(MaxReplicas, silos.Count) : 1;
        var name = FormattableString.Invariant($"{key}.{_placements++}");

        ReplicatedPartition CreatePartition(int partition)
        {
            var replicas = Enumerable.Range(0, replicaCount).Select(replica => new PartitionReplica(
                services.Grains.GetGrain<IPartitionGrain>($"{name}/{partition}.{replica}"),
                silos[(partition + replica) % silos.Count]));
            return new ReplicatedPartition([.. replicas], _failures);
        }

        _partitions = [.. Enumerable.Range(0, count).Select(CreatePartition)];
    }

    private async Task CollectMeasuresAsync()
    {
        foreach (var partition in _partitions)
        {
            foreach (var measure in await partition.GetMeasuresAsync())
            {
                measure.Values.CopyTo(_measureValues[measure.Address], _block * plan.BlockPaths);
            }
        }

        _tick = -1;
        _restarts = 0;
        if (++_namedCase < plan.Campaign.NamedCases.Count)
        {
            return;
        }

        var firstPath = _block * plan.BlockPaths;
        var pathCount = Math.Min(plan.BlockPaths, plan.Campaign.Paths - firstPath);
        plan.ComputeSums(_stressCases!.Settings, _measureValues, firstPath, pathCount);
        _block++;
        _namedCase = 0;
    }
}
