namespace ScenarioGrid.Engine.Simulation;

/// <summary>The receiver of the per-path values behind the results of a sweep.</summary>
public interface IPathSink
{
    /// <summary>Receives the values of a cell, on any thread. The base case comes first.</summary>
    void Write(long cell, IReadOnlyList<StressCasePaths> cases);
}

/// <summary>The per-path values of a cell in the base case or in one stress case.</summary>
/// <param name="Settings">The cell's settings. In a stress case, the values of the uncertainties follow.</param>
/// <param name="Values">
/// One array of per-path values for each measure, or null for a measure that the case does not have.
/// </param>
public sealed record StressCasePaths(double[] Settings, double[]?[] Values)
{
    /// <summary>Number of paths.</summary>
    public int Count => Values.Max(v => v?.Length ?? 0);
}
