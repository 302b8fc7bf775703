namespace ScenarioGrid.Kernel.Components;

/// <summary>Requires two slot chains, such as "market" and "pool/market", to resolve to the same instance.</summary>
[AttributeUsage(AttributeTargets.Class, AllowMultiple = true)]
public sealed class SameInstanceAttribute(string first, string second) : Attribute
{
    /// <summary>First chain of slot names, separated by slashes.</summary>
    public string First { get; } = first;

    /// <summary>Second chain of slot names, separated by slashes.</summary>
    public string Second { get; } = second;
}
