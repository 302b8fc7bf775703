using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The text of a campaign that names no files, with tables that it refers to.</summary>
public sealed record CampaignText(string Text, TableSet Tables);
