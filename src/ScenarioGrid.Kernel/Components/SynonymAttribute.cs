namespace ScenarioGrid.Kernel.Components;

/// <summary>Declares another name under which a campaign can set a parameter. Results use the usual name.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class SynonymAttribute(string name) : Attribute
{
    /// <summary>The other name.</summary>
    public string Name { get; } = name;
}
