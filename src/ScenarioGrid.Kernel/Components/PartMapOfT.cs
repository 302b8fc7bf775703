namespace ScenarioGrid.Kernel.Components;

/// <inheritdoc cref="PartMap"/>
public sealed class PartMap<TPart> : PartMap
    where TPart : Part
{
    private readonly TPart[] _parts;

    /// <summary>Creates one part for each key.</summary>
    public PartMap(IReadOnlyList<string> keys, Func<string, TPart> create)
        : base(keys) => _parts = [.. keys.Select(create)];

    /// <summary>Number of parts.</summary>
    public int Count => _parts.Length;

    /// <summary>Returns the part at an index.</summary>
    public TPart this[int index] => _parts[index];

    public override Part At(int index) => _parts[index];
}
