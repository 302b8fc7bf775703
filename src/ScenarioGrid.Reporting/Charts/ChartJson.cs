using System.Text.Json;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>Serialises report objects as JSON that is safe to embed in HTML.</summary>
internal static class ChartJson
{
    /// <summary>Camel case without indentation. The default encoder escapes markup characters.</summary>
    public static JsonSerializerOptions Options { get; } = new() { PropertyNamingPolicy = JsonNamingPolicy.CamelCase };

    /// <summary>Serialises a report object to a string.</summary>
    public static string Serialise(object value) => JsonSerializer.Serialize(value, Options);
}
