namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// A cache of per-path measure values, which lets a later run add paths without repeating earlier ones.
/// </summary>
public interface IPathValueCache
{
    /// <summary>True if the cache has enough space to store the values.</summary>
    bool HasRoom { get; }

    /// <summary>Returns the cached values of a cell, or an empty list.</summary>
    IReadOnlyList<StressCasePaths> Read(long cell);

    /// <summary>Stores the values of a cell. Losing them costs time but does not change any result.</summary>
    void Write(long cell, IReadOnlyList<StressCasePaths> cases);
}

/// <summary>The per-path values of a cell in the base case or in one stress case.</summary>
/// <param name="Settings">The cell's settings. In a stress case, the values of the uncertainties follow.</param>
/// <param name="Values">
/// One array of per-path values for each measure, or null for a measure that is not cached.
/// </param>
public sealed record StressCasePaths(double[] Settings, double[]?[] Values)
{
    /// <summary>Number of paths.</summary>
    public int Count => Values.Max(v => v?.Length ?? 0);
}
