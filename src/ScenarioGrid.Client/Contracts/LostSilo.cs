namespace ScenarioGrid.Client.Contracts;

/// <summary>A silo that is no longer a member, because it left or because the others evicted it.</summary>
/// <param name="Silo">The silo's name.</param>
/// <param name="Host">The name of its machine.</param>
/// <param name="Time">The time of its end.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.LostSilo")]
[Immutable]
public sealed record LostSilo(
    [property: Id(0)] string Silo, [property: Id(1)] string Host, [property: Id(2)] DateTimeOffset Time)
{
    /// <summary>The time for which a lost silo is reported.</summary>
    public static readonly TimeSpan Retention = TimeSpan.FromDays(1);

    /// <summary>The name that it was started with, such as "silo-2" or that of its pod, or null.</summary>
    [Id(3)]
    public string? Label { get; init; }
}
