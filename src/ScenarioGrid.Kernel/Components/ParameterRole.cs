namespace ScenarioGrid.Kernel.Components;

/// <summary>The role of a parameter of an attack.</summary>
public enum ParameterRole
{
    /// <summary>The parameter does not belong to an attack, or has no declared role.</summary>
    None,

    /// <summary>An upper bound on what the attacker can use, such as a budget.</summary>
    Resource,

    /// <summary>A choice that the attacker makes after seeing the configuration. A run searches it.</summary>
    Tactic,

    /// <summary>A property of the attacker's environment that the attacker cannot choose.</summary>
    Fact,
}
