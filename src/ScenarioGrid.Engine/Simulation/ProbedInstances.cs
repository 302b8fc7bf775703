namespace ScenarioGrid.Engine.Simulation;

/// <summary>The instances that were started to choose the grid of a case. Its simulation reuses their components.
/// </summary>
/// <remarks>A component keeps nothing from one block to the next, so the results are the same without them.</remarks>
internal sealed class ProbedInstances(Instance[] instances)
{
    private Instance[]? _instances = instances;

    /// <summary>Returns the instances to the first caller on any thread, and null to all others.</summary>
    public Instance[]? Take() => Interlocked.Exchange(ref _instances, null);
}
