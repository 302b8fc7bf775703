namespace ScenarioGrid.Analysis.Search;

/// <summary>The names of the work that a campaign can be submitted for, instead of its sweep and decision.</summary>
/// <remarks>The other names are those of a <see cref="SearchRequest"/>.</remarks>
public static class FollowUp
{
    /// <summary>Nothing is simulated after the sweep.</summary>
    public const string None = "none";
}
