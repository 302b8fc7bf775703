namespace ScenarioGrid.Client.Contracts;

/// <summary>A silo that the others evicted, because it ended or stopped responding without leaving.</summary>
/// <param name="Silo">The silo's name.</param>
/// <param name="Host">The name of its machine.</param>
/// <param name="Time">The time of the eviction.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.LostSilo")]
[Immutable]
public sealed record LostSilo(
    [property: Id(0)] string Silo, [property: Id(1)] string Host, [property: Id(2)] DateTimeOffset Time)
{
    /// <summary>The time for which a lost silo is reported.</summary>
    public static readonly TimeSpan Retention = TimeSpan.FromDays(1);
}
