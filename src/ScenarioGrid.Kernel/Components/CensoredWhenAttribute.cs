namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Marks a measure that can be right-censored. If the named port is positive at the end of a path, the episode
/// outlasted the scenario and the measure is reported at its upper bound. For a duration, that is infinity.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class CensoredWhenAttribute(string port) : Attribute
{
    /// <summary>Property name of the lane that is positive while the episode lasts.</summary>
    public string Port { get; } = port;
}
