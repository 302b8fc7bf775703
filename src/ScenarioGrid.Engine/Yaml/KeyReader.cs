using System.Text;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Engine.Yaml;

/// <summary>The reader of map keys. It reports keys that are missing, unknown or of the wrong type.</summary>
public sealed class KeyReader(DiagnosticBag problems)
{
    public DiagnosticBag Problems => problems;

    /// <summary>Reports every key that is not among the known ones.</summary>
    /// <param name="map">The map, or null.</param>
    /// <param name="known">The keys that it may have.</param>
    /// <param name="findPlace">Returns the proper place of a key that is valid elsewhere, or null.</param>
    public void CheckKnown(SpecMap? map, IReadOnlyCollection<string> known, Func<string, string?>? findPlace = null)
    {
        foreach (var entry in (map?.Entries ?? []).Where(entry => !known.Contains(entry.Key)))
        {
            if (findPlace?.Invoke(entry.Key) is { } place)
            {
                problems.Add(map!.GetFile(entry), entry.Line, entry.Column, "UNKNOWN_KEY",
                    $"the key {Diagnostic.Quote(entry.Key)} belongs {place}");
            }
            else
            {
                ReportUnknown(map!, entry, known);
            }
        }
    }

    /// <summary>Reports one unknown key.</summary>
    public void ReportUnknown(SpecMap map, SpecEntry entry, IEnumerable<string> known)
    {
        var text = Suggestion.Text(entry.Key, known);

        // A look-alike character cannot be seen in the suggestion.
        if (text.Length > 0 && Ascii.IsValid(text) && IdText.Check(entry.Key) is { } error)
        {
            problems.AddRootCause(map.GetFile(entry), entry.Line, entry.Column, error.Code, error.Message);
        }

        var allowed = text.Length > 0 ? text : $" (known here: {string.Join(", ", known.Distinct().Take(40))})";
        var message = $"unknown key {Diagnostic.Quote(entry.Key)}{allowed}";
        problems.Add(map.GetFile(entry), entry.Line, entry.Column, "UNKNOWN_KEY", message);
    }

    /// <summary>Returns the value of a required key, or null after reporting an error.</summary>
    public SpecNode? Required(SpecMap map, string key)
    {
        if (map.TryGet(key, out var node) && node is not SpecScalar { Text: "", IsPlain: true })
        {
            return node;
        }

        problems.Add(map, "MISSING_KEY", $"the key {key} is missing");
        return null;
    }

    public SpecMap? Map(SpecMap map, string key) =>
        Required(map, key) is { } node ? As<SpecMap>(node, key, "a map") : null;

    public SpecMap? OptionalMap(SpecMap map, string key) =>
        map.TryGet(key, out var node) ? As<SpecMap>(node, key, "a map") : null;

    public SpecList? OptionalList(SpecMap map, string key) =>
        map.TryGet(key, out var node) ? As<SpecList>(node, key, "a list") : null;

    public SpecScalar? Text(SpecMap map, string key) =>
        Required(map, key) is { } node ? As<SpecScalar>(node, key, "one value") : null;

    public string? OptionalText(SpecMap map, string key) =>
        map.TryGet(key, out var node) ? As<SpecScalar>(node, key, "text")?.Text : null;

    /// <summary>
    /// Reads an integer. A missing key yields <paramref name="defaultValue"/>, or is an error if that is null.
    /// </summary>
    public long Integer(SpecMap map, string key, long min, long max, long? defaultValue)
    {
        if (!map.TryGet(key, out _) && defaultValue is { } value)
        {
            return value;
        }

        return Text(map, key) is { } scalar
            && NumberText.ParseInteger(key, scalar.Text, min, max).TryGet(scalar, problems, out var number)
            ? number
            : min;
    }

    /// <summary>Reads an optional key that is true or false. The default is false.</summary>
    public bool Switch(SpecMap map, string key) => map.TryGet(key, out _) && Text(map, key) is { } value
        && NumberText.ParseBoolean(value.Text).TryGet(value, problems, out var isOn) && isOn;

    /// <summary>Casts a node to a map, list or scalar. Returns null after reporting an error.</summary>
    public T? As<T>(SpecNode node, string key, string shape)
        where T : SpecNode
    {
        if (node is T typed)
        {
            return typed;
        }

        problems.Add(node, "SHAPE", $"{key} takes {shape}, not {node.Shape}");
        return null;
    }

    /// <summary>Validates a user-defined name, which has letters, digits, _ and - and starts with a letter.</summary>
    public bool ValidateName(string file, int line, int column, string name)
    {
        if (IdText.Check(name) is { } error)
        {
            problems.AddRootCause(file, line, column, error.Code, error.Message);
            return false;
        }

        if (name.Length is > 0 and <= 64 && char.IsAsciiLetter(name[0])
            && name.All(c => char.IsAsciiLetterOrDigit(c) || c is '_' or '-'))
        {
            return true;
        }

        problems.Add(file, line, column, "NAME",
            $"{Diagnostic.Quote(name)} is not a valid name; use at most 64 letters, digits, _ and -, "
            + "starting with a letter");
        return false;
    }
}
