using System.Text.Json.Serialization;

namespace ScenarioGrid.Client.Contracts;

/// <summary>The base type of the JSON documents that the HTTP API returns.</summary>
public abstract record ApiDocument
{
    [JsonPropertyOrder(-1)]
    public int SchemaVersion { get; init; } = ApiDocuments.SchemaVersion;
}
