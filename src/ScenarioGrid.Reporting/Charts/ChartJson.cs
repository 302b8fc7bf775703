using System.Text.Json;
using System.Text.Json.Serialization;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>Serialises the data of scripts as JSON that is safe to embed in HTML.</summary>
internal static class ChartJson
{
    /// <summary>The default encoder escapes markup characters.</summary>
    private static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    public static string Serialise(object value) => JsonSerializer.Serialize(value, Options);
}
