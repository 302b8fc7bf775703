namespace ScenarioGrid.Kernel.Components;

/// <summary>Parts of one type, each under a key that comes from the component's data, such as a price factor.</summary>
/// <remarks>
/// The key is appended to the name of each port and of each conserved asset of its part. For example, the lane
/// <c>BadDebt</c> of the part with the key ETH becomes the port <c>badDebt.ETH</c>. Maps cannot be nested.
/// </remarks>
public abstract class PartMap
{
    private protected PartMap(IReadOnlyList<string> keys) => Keys = keys;

    /// <summary>The keys, in the order of the parts.</summary>
    public IReadOnlyList<string> Keys { get; }

    /// <summary>The text that reports show for each key, or null to show the keys themselves.</summary>
    public IReadOnlyList<string>? Labels { get; init; }

    /// <summary>Returns the part at an index, without its type.</summary>
    public abstract Part At(int index);
}
