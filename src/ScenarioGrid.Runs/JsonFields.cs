using System.Text.Json;

namespace ScenarioGrid.Runs;

/// <summary>Lookups in stored JSON, in which the version that wrote it decides which fields exist.</summary>
internal static class JsonFields
{
    extension(JsonElement element)
    {
        /// <summary>Returns a field. If there is none, the result has the kind <c>Undefined</c>.</summary>
        public JsonElement Find(string name) =>
            element.ValueKind == JsonValueKind.Object && element.TryGetProperty(name, out var value) ? value : default;

        public string? FindText(string name) =>
            element.Find(name) is { ValueKind: JsonValueKind.String } value ? value.GetString() : null;

        public double? FindNumber(string name) =>
            element.Find(name) is { ValueKind: JsonValueKind.Number } value ? value.GetDouble() : null;

        public bool? FindFlag(string name) => element.Find(name).ValueKind switch
        {
            JsonValueKind.True => true,
            JsonValueKind.False => false,
            _ => null,
        };

        public IEnumerable<JsonElement> FindItems(string name) =>
            element.Find(name) is { ValueKind: JsonValueKind.Array } value ? value.EnumerateArray() : [];

        /// <summary>Returns the member of an enum that a field names in kebab case, or null.</summary>
        public T? FindCode<T>(string name)
            where T : struct, Enum =>
            Enum.TryParse<T>(element.FindText(name)?.Replace("-", ""), ignoreCase: true, out var value) ? value : null;
    }
}
