using System.Text.Json;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>The record that every write of a coordinator replaces. Its version fences a second coordinator.</summary>
/// <param name="WriteId">Identifies the write, so that its author can check whether it was applied.</param>
/// <param name="Tasks">The state of the queue at that time.</param>
internal sealed record CampaignHead(string WriteId, TaskProgress Tasks)
{
    public static CampaignHead Read(byte[] bytes) => JsonSerializer.Deserialize<CampaignHead>(bytes)!;

    public byte[] ToBytes() => JsonSerializer.SerializeToUtf8Bytes(this);
}
