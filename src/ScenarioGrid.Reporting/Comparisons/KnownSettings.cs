namespace ScenarioGrid.Reporting.Comparisons;

/// <summary>What is known about the settings of a run.</summary>
/// <param name="Stored">All of them with their defaults, or null if the run has not stored them.</param>
/// <param name="CampaignText">The text of its campaign file, or null if that is lost.</param>
public sealed record KnownSettings(RunSettings? Stored, string? CampaignText)
{
    /// <summary>The values that the campaign file states, or null if that is lost.</summary>
    public RunSettings? Stated { get; } = CampaignText is null ? null : StatedSettings.Read(CampaignText);

    /// <summary>The stored settings or, without them, the stated ones. Today's defaults never replace a run's own.
    /// </summary>
    public RunSettings Fullest => Stored ?? Stated!;

    /// <summary>Returns the value of a setting, or "swept" for a default that the sweep replaces.</summary>
    internal string? Describe(string name, string? value) =>
        Fullest.Questions.ContainsKey(name) && Stated?.Scenario.ContainsKey(name) != true ? "swept" : value;
}
