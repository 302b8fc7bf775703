namespace ScenarioGrid.Grains.Gateway;

/// <summary>A run that the cluster has submitted by itself, and that may be removed when space is short.</summary>
/// <param name="Id">The id that its owner sees.</param>
/// <param name="IsRoutine">True if no change of state refers to it.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.ExpendableRun")]
[Immutable]
public sealed record ExpendableRun([property: Id(0)] string Id, [property: Id(1)] bool IsRoutine);

/// <summary>The source of the runs that may be removed when space is short.</summary>
public interface IExpendableRuns
{
    /// <summary>Returns such runs of an owner. Some of them may no longer exist.</summary>
    Task<ExpendableRun[]> ListAsync(string owner);
}
