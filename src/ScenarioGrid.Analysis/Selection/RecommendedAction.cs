namespace ScenarioGrid.Analysis.Selection;

/// <summary>The action that a run recommends.</summary>
public enum RecommendedAction
{
    /// <summary>No configuration can be recommended, because none meets every limit.</summary>
    None,

    /// <summary>Keep the current configuration.</summary>
    Keep,

    /// <summary>Adopt the recommended configuration.</summary>
    Change,
}
