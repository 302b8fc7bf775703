using System.Text;
using System.Text.Json;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Engine.Yaml;

/// <summary>
/// What a campaign file says, whatever its comments, blank lines, quotes and way of writing lists and maps: two files
/// with equal canonical text are the same campaign.
/// </summary>
/// <remarks>The order of keys stays: that of the sweep numbers the cells.</remarks>
public static class CanonicalText
{
    /// <summary>The canonical text, or the text itself where it is no readable file.</summary>
    public static string Of(string text)
    {
        var problems = new Problems();
        var root = SpecReader.Read("campaign", Encoding.UTF8.GetBytes(text), problems);
        if (root is null || problems.Any)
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
