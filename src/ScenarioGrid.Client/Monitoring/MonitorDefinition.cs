namespace ScenarioGrid.Client.Monitoring;

/// <summary>The campaign that a monitor evaluates, and its schedule.</summary>
/// <param name="Name">
/// The name, which is unique among the owner's monitors. It has at most 64 letters, digits, '.', '_' and '-'.
/// </param>
/// <param name="Text">
/// The campaign file with all includes and overrides applied, at most 4 MiB. It keeps its <c>from:</c> references,
/// and refers to all other input data as <c>table:HASH</c>.
/// </param>
[GenerateSerializer]
[Alias("ScenarioGrid.MonitorDefinition")]
[Immutable]
public sealed record MonitorDefinition(
    [property: Id(0)] string Name,
    [property: Id(1)] string Text)
{
    /// <summary>The default of <see cref="MaxDataAge"/>. It suits data that is refreshed daily.</summary>
    public static readonly TimeSpan DefaultMaxDataAge = TimeSpan.FromHours(26);

    /// <summary>
    /// The time after which the campaign is evaluated again although no snapshot has arrived, or null to evaluate only
    /// new snapshots. It must be at least the minimum interval of the cluster.
    /// </summary>
    [Id(2)]
    public TimeSpan? Interval { get; init; }

    /// <summary>
    /// The age above which the data of an instance is stale. Age is measured from the time of the data, such as that of
    /// its block. References to a fixed version or date are exempt.
    /// </summary>
    [Id(3)]
    public TimeSpan MaxDataAge { get; init; } = DefaultMaxDataAge;

    /// <summary>The names of the webhooks that receive the alerts. The operator configures them.</summary>
    [Id(4)]
    public string[] Webhooks { get; init; } = [];
}
