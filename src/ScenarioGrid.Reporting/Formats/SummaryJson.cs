using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Schema;
using System.Text.Json.Serialization;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>The JSON form of a <see cref="RunSummary"/>, and its schema.</summary>
internal static class SummaryJson
{
    public static JsonSerializerOptions Options { get; } = new(JsonSerializerOptions.Default)
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.KebabCaseLower), new FiniteNumberConverter() },
        WriteIndented = true,
        NewLine = "\n",
    };

    /// <summary>Exports the JSON Schema from the types.</summary>
    public static string CreateSchema()
    {
        var exporter =
            new JsonSchemaExporterOptions { TreatNullObliviousAsNonNullable = true, TransformSchemaNode = Adjust };
        var schema = Options.GetJsonSchemaAsNode(typeof(RunSummary), exporter).AsObject();
        schema.Insert(0, "$schema", "https://json-schema.org/draft/2020-12/schema");
        schema.Insert(1, "title", "ScenarioGrid report.json");
        return schema.ToJsonString(Options) + "\n";
    }

    private static JsonNode Adjust(JsonSchemaExporterContext context, JsonNode node)
    {
        var type = context.TypeInfo.Type;
        if (type == typeof(double) || type == typeof(double?))
        {
            return new JsonObject { ["type"] = new JsonArray("number", "null") };
        }

        // The schema also fits the reports of versions that have other codes.
        if (type == typeof(FindingCode))
        {
            return new JsonObject { ["type"] = "string" };
        }

        // Every property is always written, but earlier reports of this version lack those that were added since.
        if (node is JsonObject schema && schema["properties"] is JsonObject properties)
        {
            var added = context.TypeInfo.Properties
                .Where(property => property.AttributeProvider!.IsDefined(typeof(AddedFieldAttribute), inherit: false))
                .Select(property => property.Name);
            schema["required"] = JsonValues.ToArray(properties.Select(property => property.Key).Except(added));
        }

        return node;
    }

    /// <summary>The converter that writes a number that is not finite as null.</summary>
    private sealed class FiniteNumberConverter : JsonConverter<double>
    {
        public override double Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            reader.TokenType == JsonTokenType.Null ? double.NaN : reader.GetDouble();

        public override void Write(Utf8JsonWriter writer, double value, JsonSerializerOptions options)
        {
            if (double.IsFinite(value))
            {
                writer.WriteNumberValue(value);
            }
            else
            {
                writer.WriteNullValue();
            }
        }
    }
}
