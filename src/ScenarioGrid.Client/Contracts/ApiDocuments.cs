using System.Text.Json;
using System.Text.Json.Serialization;

namespace ScenarioGrid.Client.Contracts;

/// <summary>The JSON settings and schema version of the HTTP API.</summary>
public static class ApiDocuments
{
    /// <summary>The schema version. It is increased whenever a change to a document breaks existing readers.</summary>
    public const int SchemaVersion = 2;

    /// <summary>Serialiser options: camel-case property names and enum values, and no null properties.</summary>
    public static JsonSerializerOptions Options { get; } = Configure(new(JsonSerializerDefaults.Web));

    /// <summary>Applies the API's settings to existing options and returns them.</summary>
    public static JsonSerializerOptions Configure(JsonSerializerOptions options)
    {
        options.DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull;
        options.Converters.Add(new JsonStringEnumConverter(JsonNamingPolicy.CamelCase, allowIntegerValues: false));
        return options;
    }

    internal static DateTimeOffset? ToOptionalTime(long ms) =>
        ms == 0 ? null : DateTimeOffset.FromUnixTimeMilliseconds(ms);
}
