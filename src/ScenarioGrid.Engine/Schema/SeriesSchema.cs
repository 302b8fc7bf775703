using System.Text.Json.Nodes;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.MarketData;

namespace ScenarioGrid.Engine.Schema;

/// <summary>The JSON schema of the key <c>series</c>.</summary>
internal static class SeriesSchema
{
    /// <summary>Creates the schema: a name, or a map that names a file and how to read it.</summary>
    public static JsonObject Create()
    {
        var properties = new JsonObject
        {
            ["file"] = new JsonObject { ["type"] = "string", ["description"] = "a CSV or Parquet file of prices" },
            ["gaps"] = CreateValue("whether to hold the price over missing bars", SeriesFiles.GapChoices),
            ["join"] = CreateValue(
                "whether to cut the file to the dates that all markets of this kind have", SeriesFiles.JoinChoices),
        };
        foreach (var option in PriceFileOptions.All)
        {
            properties[option.Key] = CreateValue(option.Description, option.Choices);
        }

        var file = new JsonObject
        {
            ["type"] = "object",
            ["properties"] = properties,
            ["additionalProperties"] = false,
            ["required"] = new JsonArray("file"),
        };
        return new JsonObject
        {
            ["anyOf"] = new JsonArray(new JsonObject { ["type"] = "string" }, file),
            ["description"] = "Historical prices: a file, or one of " + string.Join(", ", RecordedSeries.Names),
        };
    }

    private static JsonObject CreateValue(string description, string[]? choices) => choices is null
        ? new() { ["type"] = new JsonArray("string", "number"), ["description"] = description }
        : new() { ["enum"] = new JsonArray([.. choices.Select(c => (JsonNode?)c)]), ["description"] = description };
}
