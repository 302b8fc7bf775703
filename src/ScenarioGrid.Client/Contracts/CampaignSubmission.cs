using System.Text.Json.Serialization;

namespace ScenarioGrid.Client.Contracts;

/// <summary>The share of the workers that a campaign gets relative to the other campaigns of its owner.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.Priority")]
public enum Priority
{
    /// <summary>A quarter of a normal campaign's share.</summary>
    Low = 0,

    Normal = 1,

    /// <summary>Four times a normal campaign's share.</summary>
    High = 2,
}

/// <summary>
/// A submitted campaign. Its text is a complete definition, so every silo builds the same plan from it.
/// </summary>
/// <param name="Text">The campaign file with all overrides applied, at most 4 MiB.</param>
/// <param name="BlockPaths">Number of paths in a block.</param>
/// <param name="IsPartitioned">True if the scenario's instances are divided among several silos.</param>
/// <param name="Priority">The campaign's share of the workers.</param>
/// <param name="Id">The requested id, or null to use the campaign's name followed by the next free number.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.CampaignSubmission")]
[Immutable]
public sealed record CampaignSubmission(
    [property: Id(0)] string Text, [property: Id(1)] int BlockPaths,
    [property: Id(2)] bool IsPartitioned = false,
    [property: Id(3)] Priority Priority = Priority.Normal, [property: Id(4)] string? Id = null)
{
    /// <summary>
    /// The work instead of the sweep and its decision, or null. With <see cref="Analysis.Search.FollowUp.None"/>, the
    /// status rests on the sweep alone: it ignores attackers' tactics and the time step. The name of a
    /// <see cref="Analysis.Search.SearchRequest"/> makes the campaign a search.
    /// </summary>
    [Id(6)]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? FollowUp { get; init; }

    /// <summary>
    /// True to follow the decision with the stress map, if a local run would compute one. It is not part of the
    /// campaign's identity, so the first submission decides.
    /// </summary>
    [Id(7)]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool WantsMap { get; init; }
}
