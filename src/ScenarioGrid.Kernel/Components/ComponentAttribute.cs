namespace ScenarioGrid.Kernel.Components;

/// <summary>Registers a class as a kind of component.</summary>
/// <param name="name">The kind name in campaign files, in kebab-case.</param>
/// <param name="family">The category, which determines when in a tick the component runs.</param>
[AttributeUsage(AttributeTargets.Class)]
public sealed class ComponentAttribute(string name, Family family) : Attribute
{
    /// <summary>Name of the kind in campaign files.</summary>
    public string Name { get; } = name;

    /// <summary>The category of the component.</summary>
    public Family Family { get; } = family;
}
