using System.Text.Json;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>How report objects become JSON: every &lt;, &gt; and &amp; escaped, so that a page can hold it.</summary>
public static class ChartJson
{
    /// <summary>Camel case, default escaping (which escapes markup), nothing indented.</summary>
    public static JsonSerializerOptions Options { get; } = new() { PropertyNamingPolicy = JsonNamingPolicy.CamelCase };

    /// <summary>The JSON of any report object.</summary>
    public static string Of(object value) => JsonSerializer.Serialize(value, Options);

    /// <summary>The same as a server sends it.</summary>
    public static byte[] Bytes(object value) => JsonSerializer.SerializeToUtf8Bytes(value, Options);
}
