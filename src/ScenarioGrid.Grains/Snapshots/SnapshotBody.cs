using System.Text.Json;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Grains.Snapshots;

/// <summary>The content of a version and its answers. It is stored as a table, so the list of versions stays small.
/// </summary>
internal sealed record SnapshotBody(SnapshotContent Content, InstanceAnswers Answers)
{
    public static SnapshotBody Decode(Table table) =>
        JsonSerializer.Deserialize<SnapshotBody>(table.Bytes.Span, JsonSerializerOptions.Web)!;

    public Table Encode() => new(JsonSerializer.SerializeToUtf8Bytes(this, JsonSerializerOptions.Web));
}
