namespace ScenarioGrid.Analysis.Selection;

/// <summary>The action that a run recommends.</summary>
public enum RecommendedAction
{
    /// <summary>The evidence supports neither keeping nor changing, for example because nothing passes.</summary>
    None,

    /// <summary>Keep the current configuration.</summary>
    Keep,

    /// <summary>Adopt the recommended configuration.</summary>
    Change,
}
