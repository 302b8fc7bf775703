namespace ScenarioGrid.Kernel.Components;

/// <summary>A protocol or product, and a kind that models it.</summary>
public sealed class ProtocolMatch
{
    internal ProtocolMatch(string name, ComponentKind kind, string scope)
    {
        Name = name;
        Kind = kind;
        Scope = scope;
    }

    /// <summary>The name of the protocol, such as "Uniswap v3".</summary>
    public string Name { get; }

    /// <summary>The kind that models the protocol or a part of it.</summary>
    public ComponentKind Kind { get; }

    /// <summary>A statement of how closely the kind follows the protocol.</summary>
    public string Scope { get; }
}
