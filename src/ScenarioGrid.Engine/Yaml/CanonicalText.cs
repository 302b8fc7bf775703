using System.Text;
using System.Text.Json;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Engine.Yaml;

/// <summary>
/// The canonical form of a campaign file, which ignores comments, blank lines, quoting and the style of lists and maps.
/// Two files with equal canonical text define the same campaign.
/// </summary>
/// <remarks>The order of keys is preserved, because the order of the sweep determines the cell numbers.</remarks>
public static class CanonicalText
{
    /// <summary>Returns the canonical text, or the unchanged text if it cannot be parsed.</summary>
    public static string From(string text)
    {
        var problems = new DiagnosticBag();
        var root = SpecReader.Read("campaign", Encoding.UTF8.GetBytes(text), problems);
        if (root is null || problems.HasErrors)
        {
            return text;
        }

        using var bytes = new MemoryStream();
        using (var json = new Utf8JsonWriter(bytes))
        {
            Write(root, json);
        }

        return Encoding.UTF8.GetString(bytes.ToArray());
    }

    private static void Write(SpecNode node, Utf8JsonWriter json)
    {
        switch (node)
        {
            case SpecMap map:
                json.WriteStartObject();
                foreach (var entry in map.Entries)
                {
                    json.WritePropertyName(entry.Key);
                    Write(entry.Value, json);
                }

                json.WriteEndObject();
                break;
            case SpecList list:
                json.WriteStartArray();
                foreach (var item in list.Items)
                {
                    Write(item, json);
                }

                json.WriteEndArray();
                break;
            case SpecScalar { IsPlain: true, Text: "" }:
                json.WriteNullValue();
                break;
            case SpecScalar scalar:
                json.WriteStringValue(scalar.Text);
                break;
        }
    }
}
