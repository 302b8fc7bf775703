using System.Text.Json;
using System.Text.Json.Serialization;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The exact JSON form of a time grid.</summary>
internal sealed class TimeGridConverter : JsonConverter<TimeGrid>
{
    public override TimeGrid Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        TimeGrid.FromDefinition(JsonSerializer.Deserialize<long[]>(ref reader, options)!);

    public override void Write(Utf8JsonWriter writer, TimeGrid value, JsonSerializerOptions options) =>
        JsonSerializer.Serialize(writer, value.GetDefinition(), options);
}
