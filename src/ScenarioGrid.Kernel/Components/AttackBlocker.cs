namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// The reason why an attack cannot succeed. The values are ordered from the weakest reason to the strongest.
/// </summary>
public enum AttackBlocker
{
    /// <summary>Nothing blocks the attack.</summary>
    None,

    /// <summary>The opportunity that the attack requires has not arisen.</summary>
    NoOpportunity,

    /// <summary>The attack requires more money than the attacker has.</summary>
    InsufficientBudget,

    /// <summary>The cost of the attack exceeds its gain.</summary>
    Cost,

    /// <summary>The parameters of the target put it out of reach of any attacker.</summary>
    Unreachable,

    /// <summary>Arbitrageurs restore the price before the manipulated price is observed.</summary>
    Arbitrage,

    /// <summary>The scenario ends before the attack can succeed.</summary>
    Horizon,
}
