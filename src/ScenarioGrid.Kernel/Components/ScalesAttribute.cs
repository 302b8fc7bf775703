namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Names the parameter that a stress input multiplies. The stress input has no effect if that parameter is 0 or
/// <c>none</c>.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class ScalesAttribute(string parameter) : Attribute
{
    /// <summary>Name of the parameter in a campaign file.</summary>
    public string Parameter { get; } = parameter;
}
