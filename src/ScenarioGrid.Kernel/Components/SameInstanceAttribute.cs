namespace ScenarioGrid.Kernel.Components;

/// <summary>Requires two slot chains, such as "market" and "pool/market", to resolve to the same instance.</summary>
/// <remarks>
/// The step "market" leads from a market to itself. From an oracle that names no market, it leads to the market of its
/// venue or of its first source.
/// </remarks>
[AttributeUsage(AttributeTargets.Class, AllowMultiple = true)]
public sealed class SameInstanceAttribute(string first, string second) : Attribute
{
    /// <summary>First chain of slot names, separated by slashes.</summary>
    public string First { get; } = first;

    /// <summary>Second chain of slot names, separated by slashes.</summary>
    public string Second { get; } = second;
}
