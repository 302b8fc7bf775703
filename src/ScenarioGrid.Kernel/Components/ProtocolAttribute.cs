namespace ScenarioGrid.Kernel.Components;

/// <summary>Names protocols or products for which a kind is the closest model.</summary>
/// <param name="names">The names as their owners write them, with an optional version, such as "Uniswap v3".</param>
[AttributeUsage(AttributeTargets.Class, AllowMultiple = true, Inherited = false)]
public sealed class ProtocolAttribute(params string[] names) : Attribute
{
    /// <summary>The names of the protocols or products.</summary>
    public IReadOnlyList<string> Names { get; } = names;

    /// <summary>A statement of how closely the kind follows them, and of what it leaves out.</summary>
    public string Scope { get; set; } = "";
}
