namespace ScenarioGrid.Kernel.Units;

/// <summary>
/// Marks a default that is taken from a protocol, a publication or a fit to data. Any other default counts as assumed.
/// </summary>
/// <param name="source">A short name of the source, such as "Aave v3". The parameter's comment gives details.</param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class SourcedAttribute(string source) : Attribute
{
    /// <summary>A short name of the source.</summary>
    public string Source { get; } = source;

    /// <summary>
    /// True for a measured value, such as a volatility, which may differ in the future and is therefore screened like
    /// an assumption. False for a constant of a protocol.
    /// </summary>
    public bool IsEstimate { get; init; }
}
