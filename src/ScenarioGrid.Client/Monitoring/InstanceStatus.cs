namespace ScenarioGrid.Client.Monitoring;

/// <summary>The type of a registered instance, which determines the questions that it answers.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.InstanceCategory")]
public enum InstanceCategory
{
    /// <summary>A lender, an exchange of derivatives, a governor, or any other kind that is not a venue or bridge.
    /// </summary>
    Protocol = 0,

    /// <summary>A market in which assets are sold.</summary>
    Venue = 1,

    /// <summary>A bridge, or a set of signers such as a Safe or a security council.</summary>
    Bridge = 2,
}

/// <summary>The current state of a registered instance.</summary>
/// <param name="Name">The name, which is unique for its owner.</param>
/// <param name="Owner">The user who registered it.</param>
/// <param name="Category">The type of the instance.</param>
/// <param name="Kind">The component kind, such as <c>cdp-lending</c>.</param>
/// <param name="Latest">The latest version, or null until the first refresh has succeeded.</param>
/// <param name="Versions">The number of versions that are stored.</param>
/// <param name="Bytes">The size of those versions. Equal tables count once.</param>
/// <param name="Refresh">The refresh schedule and its latest outcome, or null if there is no schedule.</param>
/// <param name="Monitors">The names of the monitors that use the instance.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.InstanceStatus")]
[Immutable]
public sealed record InstanceStatus(
    [property: Id(0)] string Name,
    [property: Id(1)] string Owner,
    [property: Id(2)] InstanceCategory Category,
    [property: Id(3)] string Kind,
    [property: Id(4)] SnapshotSummary? Latest,
    [property: Id(5)] int Versions,
    [property: Id(6)] long Bytes,
    [property: Id(7)] RefreshStatus? Refresh,
    [property: Id(8)] string[] Monitors)
{
    /// <summary>The name of its chain, or null if no snapshot has stated it.</summary>
    [Id(9)]
    public string? Chain { get; init; }

    /// <summary>The registered names of a router's venues, or null for any other instance.</summary>
    [Id(10)]
    public string[]? Venues { get; init; }

    /// <summary>The text <c>OWNER:NAME</c>, by which an operator can name the instance of any user.</summary>
    public string Id => $"{Owner}:{Name}";
}
