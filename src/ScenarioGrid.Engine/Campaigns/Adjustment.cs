namespace ScenarioGrid.Engine.Campaigns;

/// <summary>A change that was made to a campaign so that it fits its snapshots.</summary>
/// <param name="Text">A clause that describes the change.</param>
/// <param name="IsMaterial">True if it makes the campaign a draft.</param>
public sealed record Adjustment(string Text, bool IsMaterial = false);
