namespace ScenarioGrid.Kernel.Units;

/// <summary>Declares the default of a parameter for instances whose slot "market" has a given asset class.</summary>
/// <param name="assetClass">The class of the market.</param>
/// <param name="value">The default, in base units.</param>
/// <param name="low">Lowest plausible value, in base units.</param>
/// <param name="high">Highest plausible value, in base units.</param>
/// <param name="source">A short name of the data from which the default is estimated, or null if it is assumed.</param>
[AttributeUsage(AttributeTargets.Property, AllowMultiple = true)]
public sealed class ClassDefaultAttribute(AssetClass assetClass, double value, double low, double high, string? source)
    : Attribute
{
    internal AssetClass AssetClass { get; } = assetClass;

    internal double Value { get; } = value;

    internal PlausibleAttribute Plausible { get; } = new(low, high);

    internal SourcedAttribute? Sourced { get; } = source is null ? null : new(source) { IsEstimate = true };
}
