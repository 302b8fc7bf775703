namespace ScenarioGrid.Grains.Execution;

/// <summary>The silos that have failed while they hosted partitions of one assignment.</summary>
internal sealed class PartitionFailures
{
    /// <summary>The silos that get no further partitions.</summary>
    public HashSet<SiloAddress> Excluded { get; } = [];

    /// <summary>The silos that were outvoted and are not yet marked as faulty in the job store.</summary>
    public HashSet<SiloAddress> Outvoted { get; } = [];
}
