namespace ScenarioGrid.Kernel.Components;

/// <summary>Marks an amount for which no default is plausible, and which only some campaigns need.</summary>
/// <remarks>
/// A campaign must state it before it sets, judges, stresses or connects anything that depends on it.
/// </remarks>
/// <param name="names">The names of the parameters, ports and figures that depend on it.</param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class RequiredForAttribute(params string[] names) : Attribute
{
    /// <summary>The names of the parameters, ports and figures that depend on the amount.</summary>
    public IReadOnlyList<string> Names { get; } = names;
}
