using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Grains.Snapshots;

/// <summary>The facts of an instance's latest version that a refresh must respect.</summary>
/// <param name="Block">The last block that was read, or null. A refresh reads no older one.</param>
/// <param name="Factors">The price factors by asset, to which the campaigns of monitors refer.</param>
internal sealed record EarlierSnapshot(SnapshotBlock? Block, IReadOnlyDictionary<string, string> Factors)
{
    /// <summary>The value for an instance that has no version yet.</summary>
    public static EarlierSnapshot None { get; } = new(null, new Dictionary<string, string>());
}
