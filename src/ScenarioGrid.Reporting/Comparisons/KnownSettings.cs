namespace ScenarioGrid.Reporting.Comparisons;

/// <summary>What is known about the settings of a run.</summary>
/// <param name="Stored">All of them with their defaults, or null if the run has not stored them.</param>
/// <param name="CampaignText">The text of its campaign file, or null if that is lost.</param>
public sealed record KnownSettings(RunSettings? Stored, string? CampaignText)
{
    /// <summary>Returns the settings in a form that another run has too. Today's defaults never replace a run's own.
    /// </summary>
    public RunSettings InCommonWith(KnownSettings other) =>
        CampaignText is null || (Stored is not null && other.Stored is not null)
            ? Stored!
            : RunSettings.FromText(CampaignText);
}
