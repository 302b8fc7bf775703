namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Marks a state that is exponentially distributed with mean 1, is independent of the path's history and has not been
/// observed. When importance splitting clones a path, it can redraw this state so that the clones diverge.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class MemorylessAttribute : Attribute
{
    /// <summary>
    /// The random stream from which the state is redrawn. The memoryless states of a component need distinct streams.
    /// To choose the stream of a part's state, repeat the attribute on the property that holds the part.
    /// </summary>
    /// <remarks>The stream is explicit so that renaming or adding other lanes does not change any result.</remarks>
    public int Stream { get; init; }
}
