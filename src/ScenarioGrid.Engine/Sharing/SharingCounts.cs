namespace ScenarioGrid.Engine.Sharing;

/// <summary>Counts of what happened to instances, each in one block of paths.</summary>
/// <param name="Stepped">The number that were computed.</param>
/// <param name="Replayed">The number that were replayed from the first tick to the last.</param>
/// <param name="Recorded">The number of stepped instances whose recording was published.</param>
/// <param name="Forked">The number of stepped instances that had been replayed for at least one tick.</param>
public readonly record struct SharingCounts(long Stepped, long Replayed, long Recorded, long Forked)
{
    /// <summary>Returns the sum of these counts and others.</summary>
    public SharingCounts Add(SharingCounts other) =>
        new(Stepped + other.Stepped, Replayed + other.Replayed, Recorded + other.Recorded, Forked + other.Forked);
}
