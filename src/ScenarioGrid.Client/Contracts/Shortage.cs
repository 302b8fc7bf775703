namespace ScenarioGrid.Client.Contracts;

/// <summary>The space whose lack has caused an error.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.Shortage")]
public enum Shortage
{
    /// <summary>The error is not about space.</summary>
    None,

    /// <summary>The owner's quota for tables.</summary>
    TableQuota,

    /// <summary>The memory of the job store.</summary>
    StoreMemory,

    /// <summary>The memory of a worker on the silo that received the request.</summary>
    WorkerMemory,
}
