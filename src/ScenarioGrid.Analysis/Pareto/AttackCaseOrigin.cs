namespace ScenarioGrid.Analysis.Pareto;

/// <summary>The reason why an <see cref="AttackCaseResult"/> exists.</summary>
public enum AttackCaseOrigin
{
    /// <summary>A search against this configuration found the tactic.</summary>
    Search,

    /// <summary>The tactic broke another configuration and was then tried against this one.</summary>
    OtherConfiguration,

    /// <summary>
    /// The configuration needed a search after the last permitted round. Nothing was simulated, so the result has no
    /// tactic and no estimates.
    /// </summary>
    RoundLimit,
}
