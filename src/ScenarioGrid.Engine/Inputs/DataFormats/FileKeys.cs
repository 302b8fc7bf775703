using System.Text.Json.Nodes;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The readers and schemas of the keys that formats of position files have in common.</summary>
internal static class FileKeys
{
    /// <summary>Returns the file that a required key names, or null after reporting a problem.</summary>
    public static NamedFile? ResolveFile(SpecMap map, string key, InputFolders folders, KeyReader keys) =>
        keys.Text(map, key) is { } name && folders.Resolve(name, keys.Problems) is { } path
            ? new NamedFile(name.Text, path)
            : null;

    /// <summary>Reads an optional map from the standard names of columns to the file's headers.</summary>
    public static Dictionary<string, string> ReadHeaders(
        SpecMap map, string key, IReadOnlyList<string> names, KeyReader keys)
    {
        var columns = keys.OptionalMap(map, key);
        keys.CheckKnown(columns, names);
        return (columns?.Entries ?? []).ToDictionary(
            entry => entry.Key, entry => keys.Text(columns!, entry.Key)?.Text ?? "", StringComparer.Ordinal);
    }

    /// <summary>Creates the schema of a value with a JSON type.</summary>
    public static JsonObject CreateValue(string type, string description) =>
        new() { ["type"] = type, ["description"] = description };

    /// <summary>Creates the schema of a map from the standard names of columns to headers.</summary>
    public static JsonObject CreateColumnSchema(string file, IEnumerable<string> names)
    {
        var properties = new JsonObject();
        foreach (var name in names)
        {
            properties[name] = CreateValue("string", $"the header of the column {name}");
        }

        var schema = CreateValue("object", $"the headers in the file of {file}, where they are not the standard ones");
        schema["properties"] = properties;
        schema["additionalProperties"] = false;
        return schema;
    }

    /// <summary>Reads the optional list <c>ignoreColumns</c>.</summary>
    public static string[] ReadIgnoredColumns(SpecMap map, KeyReader keys)
    {
        var ignored = keys.OptionalList(map, "ignoreColumns")?.Items ?? [];
        var headers = ignored.Select(item => keys.As<SpecScalar>(item, "ignoreColumns", "headers")?.Text);
        return [.. headers.OfType<string>()];
    }

    /// <summary>Creates the schema of a value that is either a map with the given keys or a table reference.</summary>
    public static JsonObject CreateFileSchema(JsonObject properties, params string[] required)
    {
        var files = new JsonObject
        {
            ["type"] = "object",
            ["properties"] = properties,
            ["additionalProperties"] = false,
            ["required"] = new JsonArray([.. required.Select(key => (JsonNode?)key)]),
        };
        var reference = new JsonObject { ["type"] = "string", ["pattern"] = $"^{Table.ReferencePrefix}" };
        return new JsonObject { ["anyOf"] = new JsonArray(files, reference) };
    }

    /// <summary>A file with its name in messages and the path to open.</summary>
    public sealed record NamedFile(string Name, string Path);
}
