namespace ScenarioGrid.Engine.Simulation;

/// <summary>Keeps what each path of a cell came to, so that a run can take more paths without running these
/// again.</summary>
public interface IPathValues
{
    /// <summary>False where there is no room for what the paths come to.</summary>
    bool HasRoom { get; }

    /// <summary>What is known of a cell; empty where nothing is.</summary>
    IReadOnlyList<WorldPaths> Read(long cell);

    /// <summary>Keeps what a cell came to: losing it costs time, no result.</summary>
    void Write(long cell, IReadOnlyList<WorldPaths> worlds);
}

/// <summary>The paths of a cell in one world.</summary>
/// <param name="Settings">Settings of the cell, then those of the uncertainties; of the expected world only the
/// first.</param>
/// <param name="Values">For each measure one value per path; null for one that is not kept.</param>
public sealed record WorldPaths(double[] Settings, double[]?[] Values)
{
    /// <summary>How many there are.</summary>
    public int Count => Values.Max(v => v?.Length ?? 0);
}
