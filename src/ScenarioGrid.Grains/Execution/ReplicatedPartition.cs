using Orleans.Runtime.Placement;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;

namespace ScenarioGrid.Grains.Execution;

/// <summary>One activation of a partition, and the silo on which it must run.</summary>
internal sealed record PartitionReplica(IPartitionGrain Grain, SiloAddress Silo);

/// <summary>One partition of a scenario, which runs on one silo or, for verification, on several.</summary>
/// <remarks>
/// All replicas receive the same lanes, and their responses are compared before any other partition reads them. A wrong
/// value therefore never spreads, and identifies the silo that computed it.
/// </remarks>
/// <param name="replicas">The replicas, each on a different silo.</param>
/// <param name="failures">The record of silos that fail or are outvoted.</param>
internal sealed class ReplicatedPartition(IReadOnlyList<PartitionReplica> replicas, PartitionFailures failures)
{
    /// <summary>The replicas, each on a different silo.</summary>
    public IReadOnlyList<PartitionReplica> Replicas => replicas;

    /// <summary>The lanes from other partitions that are queued for the next step.</summary>
    public List<LaneBlock> Inbox { get; } = [];

    /// <summary>Starts a block on every replica.</summary>
    /// <param name="start">Calls <see cref="IPartitionGrain.Start"/>.</param>
    public Task StartAsync(Func<IPartitionGrain, Task<SiloAddress>> start)
    {
        Inbox.Clear();
        return CallAsync(async replica =>
        {
            // Each replica is placed explicitly, because default placement puts a burst of new grains on one silo.
            RequestContext.Set(IPlacementDirector.PlacementHintKey, replica.Silo);
            var host = await start(replica.Grain);
            return host.Equals(replica.Silo)
                ? []
                : throw new GridException(GridErrorCode.Internal, $"a partition for {replica.Silo} ran on {host}");
        });
    }

    /// <summary>Steps one phase with the queued lanes, and returns the lanes that other partitions read.</summary>
    public Task<LaneBlock[]> StepAsync(int tick, int phase)
    {
        LaneBlock[] received = [.. Inbox];
        Inbox.Clear();
        return CallAsync(replica => replica.Grain.Step(tick, phase, received));
    }

    /// <summary>Returns the measures of the partition's instances.</summary>
    public Task<LaneBlock[]> GetMeasuresAsync() => CallAsync(replica => replica.Grain.GetMeasures());

    /// <summary>Releases the replicas.</summary>
    public void End()
    {
        foreach (var replica in replicas)
        {
            replica.Grain.End().Ignore();
        }
    }

    /// <summary>Calls every replica and returns the response on which all agree.</summary>
    /// <exception cref="GridException">
    /// SCENARIO_FAULT: every replica reports a fault. LOST_PART: a replica was lost or outvoted, and the block must be
    /// restarted. RESULTS_DIFFER: the replicas disagree and there is no majority.
    /// </exception>
    private async Task<LaneBlock[]> CallAsync(Func<PartitionReplica, Task<LaneBlock[]>> call)
    {
        var responses = await Task.WhenAll(replicas.Select(replica => CallAsync(replica, call)));
        if (responses.Skip(1).All(responses[0].AgreesWith))
        {
            return responses[0].Fault is { } fault ? throw fault : responses[0].Lanes;
        }

        var silos = string.Join(", ", replicas.Select(replica => replica.Silo.ToParsableString()));
        var message = $"NONDETERMINISM: the replicas of a partition on {silos} computed different values";
        var majority = responses.FirstOrDefault(response => responses.Count(response.AgreesWith) > 1)
            ?? throw new GridException(GridErrorCode.ResultsDiffer, $"{message}, and there is no majority");
        var outvoted = responses.First(response => !response.AgreesWith(majority)).Silo;
        failures.Outvoted.Add(outvoted);
        failures.Excluded.Add(outvoted);
        throw new GridException(GridErrorCode.PartitionLost, message);
    }

    private async Task<Response> CallAsync(PartitionReplica replica, Func<PartitionReplica, Task<LaneBlock[]>> call)
    {
        try
        {
            return new Response(replica.Silo, await call(replica), Fault: null);
        }
        catch (GridException fault) when (fault.Code == GridErrorCode.ScenarioFault)
        {
            // A faulty silo can cause a fault as well as a wrong value, so faults are compared too.
            return new Response(replica.Silo, [], fault);
        }
        catch (Exception e) when (
            e is not (GridException { Code: GridErrorCode.PartitionLost } or OperationCanceledException))
        {
            // The silo is dead, unreachable or unable to compute.
            failures.Excluded.Add(replica.Silo);
            throw;
        }
    }

    /// <summary>The lanes or the fault that one replica returned.</summary>
    private sealed record Response(SiloAddress Silo, LaneBlock[] Lanes, GridException? Fault)
    {
        /// <summary>Returns true if the responses are equal. NaNs are equal, as their bits depend on the CPU.</summary>
        public bool AgreesWith(Response other) => (Fault is null) == (other.Fault is null)
            && Lanes.Length == other.Lanes.Length
            && Lanes.Zip(other.Lanes).All(pair => AreEqual(pair.First, pair.Second));

        private static bool AreEqual(LaneBlock lane, LaneBlock other) =>
            lane.Address == other.Address && lane.Values.AsSpan().SequenceEqual(other.Values);
    }
}
