using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Cli.Output;

/// <summary>The data that <c>instance show</c> prints.</summary>
/// <param name="Status">The state of the instance.</param>
/// <param name="Versions">Its latest versions, newest first.</param>
/// <param name="Snapshot">The version that is shown, or null if the instance has none yet.</param>
/// <param name="Answers">The figures of that version, or null.</param>
internal sealed record InstanceDetails(
    InstanceStatus Status, SnapshotSummary[] Versions, Snapshot? Snapshot = null, InstanceAnswers? Answers = null)
{
    /// <summary>The split of sales if the instance is a router, or else null.</summary>
    public RouterSplit? Split { get; init; }
}
