using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Formatting;
using static ScenarioGrid.Reporting.Formatting.CellValues;

namespace ScenarioGrid.Cli.Output;

/// <summary>Writes rows in the format table, json, jsonl or csv. All formats except table are streamed.</summary>
/// <remarks>
/// The machine-readable formats use full precision and base units. A number that is not finite is null in JSON and
/// empty in CSV. <see cref="Dispose"/> writes the end of the output.
/// </remarks>
internal sealed class RowWriter : IDisposable
{
    private const int ChunkLength = 65_536;

    private static readonly JsonWriterOptions Json = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private readonly TextWriter _writer;
    private readonly string _format;
    private readonly IReadOnlyList<string> _columns;
    private readonly Terminal _terminal;
    private readonly List<IReadOnlyList<TextValue>> _table = [];
    private readonly StringBuilder _chunk = new();
    private long _rows;

    /// <summary>Starts the output.</summary>
    /// <param name="writer">Standard output, or a file.</param>
    /// <param name="format">table, json, jsonl or csv.</param>
    /// <param name="columns">The column names, which are also the JSON keys.</param>
    /// <param name="terminal">The output for the format table.</param>
    public RowWriter(TextWriter writer, string format, IReadOnlyList<string> columns, Terminal terminal)
    {
        _writer = writer;
        _format = format;
        _columns = columns;
        _terminal = terminal;
        if (format == "csv")
        {
            AddLine(CsvReport.FormatRow(columns));
        }
        else if (format == "json")
        {
            _chunk.Append('[');
        }
    }

    /// <summary>Writes a row: one value per column.</summary>
    public void Add(params IReadOnlyList<object?> row)
    {
        switch (_format)
        {
            case "csv":
                var values = row.Select(value => value is FormattedValue formatted ? formatted.Value : value);
                AddLine(CsvReport.FormatRow(values));
                break;
            case "jsonl":
                AddLine(JsonText(row));
                break;
            case "json":
                _chunk.Append(_rows > 0 ? ",\n " : "\n ").Append(JsonText(row));
                Flush(ChunkLength);
                break;
            default:
                _table.Add([.. row.Select(v => v is FormattedValue formatted ? formatted.Text : FormatInvariant(v))]);
                break;
        }

        _rows++;
    }

    public void Dispose()
    {
        if (_format == "json")
        {
            AddLine(_rows > 0 ? "\n]" : "]");
        }
        else if (_format == "table")
        {
            _terminal.WriteTable(_columns.Select(ToHeading).ToList(), _table);
        }

        Flush(0);
    }

    /// <summary>Returns the heading of a column. Programs know a configuration as a cell.</summary>
    private static string ToHeading(string key) => key switch
    {
        "cell" => "CONFIGURATION",
        "cells" => "CONFIGURATIONS",
        _ => key.ToUpperInvariant(),
    };

    /// <summary>Writes a cell value as JSON.</summary>
    public static void WriteValue(Utf8JsonWriter json, object? value)
    {
        switch (value)
        {
            case FormattedValue formatted:
                WriteValue(json, formatted.Value);
                break;
            case null:
                json.WriteNullValue();
                break;
            case bool flag:
                json.WriteBooleanValue(flag);
                break;
            case double or float:
                var number = Convert.ToDouble(value, CultureInfo.InvariantCulture);
                if (double.IsFinite(number))
                {
                    json.WriteNumberValue(number);
                }
                else
                {
                    json.WriteNullValue();
                }

                break;
            case sbyte or byte or short or ushort or int or uint or long:
                json.WriteNumberValue(Convert.ToInt64(value, CultureInfo.InvariantCulture));
                break;
            case decimal or ulong or System.Numerics.BigInteger:
                json.WriteRawValue(FormatInvariant(value));
                break;
            case IReadOnlyList<string> list:
                json.WriteStartArray();
                foreach (var item in list)
                {
                    json.WriteStringValue(item);
                }

                json.WriteEndArray();
                break;
            default:
                json.WriteStringValue(FormatInvariant(value));
                break;
        }
    }

    private string JsonText(IReadOnlyList<object?> row)
    {
        using var stream = new MemoryStream();
        using (var json = new Utf8JsonWriter(stream, Json))
        {
            json.WriteStartObject();
            for (var i = 0; i < row.Count; i++)
            {
                json.WritePropertyName(_columns[i]);
                WriteValue(json, row[i]);
            }

            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(stream.GetBuffer(), 0, (int)stream.Length);
    }

    private void AddLine(string line)
    {
        _chunk.Append(line).Append('\n');
        Flush(ChunkLength);
    }

    private void Flush(int minLength)
    {
        if (_chunk.Length > minLength)
        {
            _writer.Write(_chunk.ToString());
            _writer.Flush();
            _chunk.Clear();
        }
    }
}
