namespace ScenarioGrid.Grains.Scheduling;

/// <summary>A silo's single permit to run a suspect, which is a task that another crash would quarantine.</summary>
/// <remarks>The tasks of several campaigns become suspects in the same crashes, so all campaigns share it.</remarks>
internal sealed class SuspectPermit
{
    private bool _isTaken;

    public bool IsTaken => Volatile.Read(ref _isTaken);

    /// <summary>Takes the permit if it is free. The caller must then return it.</summary>
    public bool TryTake() => !Interlocked.Exchange(ref _isTaken, true);

    public void Return() => Volatile.Write(ref _isTaken, false);
}
