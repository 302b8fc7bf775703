using System.Text.Json;
using System.Text.Json.Serialization;

namespace ScenarioGrid.Reporting.Formatting;

/// <summary>Stores styled text as a list in which each segment's text follows the number of its style.</summary>
public sealed class StyledTextConverter : JsonConverter<StyledText>
{
    public override StyledText Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var segments = new List<StyledText>();
        while (reader.Read() && reader.TokenType == JsonTokenType.Number)
        {
            var style = (TextStyle)reader.GetInt32();
            reader.Read();
            segments.Add(StyledText.Create(reader.GetString() ?? "", Enum.IsDefined(style) ? style : TextStyle.Plain));
        }

        return StyledText.Concat(segments);
    }

    public override void Write(Utf8JsonWriter writer, StyledText value, JsonSerializerOptions options)
    {
        writer.WriteStartArray();
        foreach (var (text, style) in value.Segments)
        {
            writer.WriteNumberValue((int)style);
            writer.WriteStringValue(text);
        }

        writer.WriteEndArray();
    }
}
