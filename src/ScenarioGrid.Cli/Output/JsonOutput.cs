using System.Numerics;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Cli.Output;

/// <summary>Helpers that write one JSON object to standard output.</summary>
internal static class JsonOutput
{
    private static readonly JsonWriterOptions Options = new()
    {
        Indented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private static readonly JsonSerializerOptions ValueOptions = new(ApiDocuments.Options)
    {
        Converters = { new NumberConverter<double>(), new NumberConverter<BigInteger>() },
    };

    /// <summary>A value that <see cref="PrintValue"/> prints as null, instead of omitting its property.</summary>
    public static object Null { get; } = JsonElement.Parse("null");

    /// <summary>Prints an object whose members are written by the action.</summary>
    public static void Print(Action<Utf8JsonWriter> members) => Console.Out.WriteLine(Serialise(members));

    /// <summary>Prints a value as the HTTP API returns it, with indentation.</summary>
    /// <remarks>A property that is null is omitted. A number that is not finite is printed as null.</remarks>
    public static void PrintValue(object value)
    {
        using var stream = new MemoryStream();
        using var json = new Utf8JsonWriter(stream, Options);
        JsonSerializer.Serialize(json, value, ValueOptions);
        Console.Out.WriteLine(Encoding.UTF8.GetString(stream.ToArray()));
    }

    /// <summary>Returns the text of an object whose members are written by the action.</summary>
    public static string Serialise(Action<Utf8JsonWriter> members)
    {
        using var stream = new MemoryStream();
        using (var json = new Utf8JsonWriter(stream, Options))
        {
            json.WriteStartObject();
            members(json);
            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(stream.GetBuffer(), 0, (int)stream.Length);
    }

    /// <summary>Writes an array of strings.</summary>
    public static void WriteStrings(this Utf8JsonWriter json, string name, IEnumerable<string> items)
    {
        json.WriteStartArray(name);
        foreach (var item in items)
        {
            json.WriteStringValue(item);
        }

        json.WriteEndArray();
    }

    /// <summary>Writes a number, or null when it is not finite.</summary>
    public static void WriteNumberOrNull(this Utf8JsonWriter json, string name, double value)
    {
        json.WritePropertyName(name);
        RowWriter.WriteValue(json, value);
    }

    /// <summary>A converter that writes a number in the same way as <see cref="RowWriter"/>.</summary>
    private sealed class NumberConverter<T> : JsonConverter<T>
    {
        public override T Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            throw new NotSupportedException();

        public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
            RowWriter.WriteValue(writer, value);
    }
}
