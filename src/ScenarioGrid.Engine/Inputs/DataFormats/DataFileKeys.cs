using System.Text.Json.Nodes;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>An option for reading a data file.</summary>
/// <param name="Name">The key in campaign files.</param>
/// <param name="Description">A noun phrase for the schema and for messages.</param>
/// <param name="Choices">The allowed values, or none if the key takes any text or number.</param>
internal sealed record DataKey(string Name, string Description, params string[] Choices);

/// <summary>The value of a key that names one data file: the file's name, or a map of its name and options.</summary>
/// <remarks>A method that reads an option returns null if the option is not set, or after reporting an error.</remarks>
internal sealed class DataFileKeys
{
    /// <summary>The largest number of rows in a file.</summary>
    public const int MaxRows = 1_000_000;

    private const string ColumnsKey = "columns";
    private const string IgnoreKey = "ignoreColumns";

    private static readonly DataKey File = new("file", "a CSV or Parquet file");

    private readonly SpecNode _node;
    private readonly KeyReader _keys;
    private readonly int _errorsBefore;

    /// <summary>Reads a value, and reports its unknown keys.</summary>
    public DataFileKeys(SpecNode node, IEnumerable<DataKey> options, DiagnosticBag problems)
    {
        _node = node;
        _keys = new KeyReader(problems);
        _errorsBefore = problems.Count;
        _keys.CheckKnown(node as SpecMap, [File.Name, .. options.Select(key => key.Name), ColumnsKey, IgnoreKey]);
    }

    /// <summary>The collector of errors and warnings.</summary>
    public DiagnosticBag Problems => _keys.Problems;

    /// <summary>The names of the columns if the value has none, and the advice in messages about the header.</summary>
    public ColumnNames Names { get; init; } = new()
    {
        Advice = $"Name a column with '{ColumnsKey}: {{NAME: HEADER}}', or skip it with '{IgnoreKey}: [HEADER]'",
    };

    /// <summary>Whether an error has been reported for the value or its file.</summary>
    public bool HasErrors => Problems.Count > _errorsBefore;

    /// <summary>Creates the JSON schema of a value.</summary>
    public static JsonObject CreateSchema(IEnumerable<DataKey> options)
    {
        var properties = new JsonObject();
        foreach (var key in options.Prepend(File))
        {
            properties[key.Name] = key.Choices.Length == 0
                ? new JsonObject { ["type"] = new JsonArray("string", "number") }
                : new JsonObject { ["enum"] = new JsonArray([.. key.Choices.Select(choice => (JsonNode?)choice)]) };
            properties[key.Name]!["description"] = key.Description;
        }

        properties[ColumnsKey] = new JsonObject
        {
            ["type"] = "object",
            ["description"] = "the headers in the file, where they are not the standard ones",
        };
        properties[IgnoreKey] = new JsonObject
        {
            ["type"] = "array",
            ["description"] = "the headers of columns that are deliberately not read",
        };
        var map = new JsonObject
        {
            ["type"] = "object",
            ["properties"] = properties,
            ["additionalProperties"] = false,
            ["required"] = new JsonArray(File.Name),
        };
        return new JsonObject { ["anyOf"] = new JsonArray(new JsonObject { ["type"] = "string" }, map) };
    }

    /// <summary>Returns whether an option is set.</summary>
    public bool Has(DataKey key) => _node is SpecMap map && map.TryGet(key.Name, out _);

    /// <summary>Reports each of the options that is not set.</summary>
    public void Require(params DataKey[] keys)
    {
        foreach (var key in keys.Where(key => !Has(key)))
        {
            Error("MISSING_KEY", $"the key {key.Name} is missing; it gives {key.Description}");
        }
    }

    /// <summary>Reports each of the options that is set, because it has no effect.</summary>
    public void Reject(string reason, params DataKey[] keys)
    {
        foreach (var key in keys.Where(Has))
        {
            Error(key, "NO_EFFECT", $"{key.Name} has no effect here, because {reason}; remove it");
        }
    }

    /// <summary>Returns the text of an option.</summary>
    public string? Text(DataKey key)
    {
        var text = Find(key)?.Text;
        if (text is null || key.Choices.Length == 0 || key.Choices.Contains(text))
        {
            return text;
        }

        Error(key, "CHOICE", $"{key.Name} is {Diagnostic.Quote(text)}; write {string.Join(" or ", key.Choices)}");
        return null;
    }

    /// <summary>Returns an integer option.</summary>
    public int? Integer(DataKey key, int min, int max) => Find(key) is { } scalar
        && NumberText.ParseInteger(key.Name, scalar.Text, min, max).TryGet(scalar, Problems, out var value)
        ? (int)value
        : null;

    /// <summary>Returns a positive quantity in base units.</summary>
    public double? Positive(DataKey key, UnitInfo unit)
    {
        var value = Find(key) is { } text ? new ValueReader(Problems).ReadQuantity(text, key.Name, unit, out _) : null;
        if (value <= 0)
        {
            Error(key, "RANGE", $"{key.Name} must be above 0");
            return null;
        }

        return value;
    }

    /// <summary>Reports an error in the value as a whole.</summary>
    public void Error(string code, string message) => Problems.Add(_node, code, message);

    /// <summary>Reports an error at an option, or at the whole value if the option is not set.</summary>
    public void Error(DataKey key, string code, string message) =>
        Problems.Add(_node is SpecMap map && map.TryGet(key.Name, out var node) ? node : _node, code, message);

    /// <summary>Reports a warning.</summary>
    public void Warn(string code, string message) => Problems.Warn(_node, code, message);

    /// <summary>Opens the file. Returns null if there is any error so far.</summary>
    /// <param name="folders">The folders that the campaign may read.</param>
    /// <param name="columns">The columns that the caller reads.</param>
    /// <param name="redundant">The headers of well-known columns that add nothing to those that are read.</param>
    public ColumnFile? Open(InputFolders folders, FileColumn[] columns, params string[] redundant)
    {
        var map = _node as SpecMap;
        var name = map is null ? _keys.As<SpecScalar>(_node, File.Name, "a file name") : _keys.Text(map, File.Name);
        var names = map is null ? Names : ReadColumnNames(map, columns);
        if (name is null || folders.Resolve(name, Problems) is not { } path || HasErrors)
        {
            return null;
        }

        names = names with { Ignored = [.. names.Ignored, .. redundant] };
        return ColumnFile.Open(path, name.Text, columns, Problems, names, MaxRows);
    }

    private SpecScalar? Find(DataKey key) => Has(key) ? _keys.Text((SpecMap)_node, key.Name) : null;

    private ColumnNames ReadColumnNames(SpecMap map, FileColumn[] columns)
    {
        var headers = _keys.OptionalMap(map, ColumnsKey);
        _keys.CheckKnown(headers, [.. columns.Select(column => column.Name)]);
        var ignored = _keys.OptionalList(map, IgnoreKey)?.Items ?? [];
        return Names with
        {
            Headers = (headers?.Entries ?? []).ToDictionary(
                entry => entry.Key, entry => _keys.Text(headers!, entry.Key)?.Text ?? "", StringComparer.Ordinal),
            Ignored = [.. ignored.Select(item => _keys.As<SpecScalar>(item, IgnoreKey, "headers")?.Text ?? "")],
        };
    }
}
