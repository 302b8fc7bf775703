using System.Security.Cryptography;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The reader of the YAML files that a campaign lists under <c>include</c>.</summary>
/// <remarks>An included file has the shape of a campaign, but contains only instances, correlations, assumptions and
/// notes on their source.</remarks>
/// <param name="folders">The folders that the campaign may read.</param>
internal sealed class IncludedFiles(InputFolders folders)
{
    /// <summary>The top-level key that lists the files.</summary>
    public const string Key = "include";

    /// <summary>The maximum number of inclusions in a campaign, counting those in included files.</summary>
    public const int MaxFiles = 32;

    /// <summary>The maximum length of a chain of files that include each other, not counting the campaign.</summary>
    public const int MaxDepth = 4;

    private const string DescriptionKey = "description";
    private const string WarningsKey = "warnings";

    private readonly Dictionary<string, byte[]> _contents = new(StringComparer.Ordinal);
    private readonly List<string> _origin = [];
    private readonly List<string> _notes = [];

    /// <summary>The pairs of a file and one that it includes, directly or through others.</summary>
    private readonly HashSet<(string File, string Included)> _inclusions = [];

    /// <summary>One line for each file of the last merge, with its name and hash.</summary>
    public IReadOnlyList<string> Origin => _origin;

    /// <summary>
    /// Returns the campaign with its files merged in and without the key, or null after reporting an error.
    /// </summary>
    /// <param name="root">The campaign's tree.</param>
    /// <param name="problems">The collector of errors and warnings.</param>
    public SpecMap? Merge(SpecMap root, DiagnosticBag problems)
    {
        _origin.Clear();
        _notes.Clear();
        _inclusions.Clear();
        if (!root.TryGet(Key, out _))
        {
            return SharedSettings.Expand(root, problems);
        }

        var combined = Expand(root, [], problems);
        if (problems.HasErrors || SharedSettings.Expand(combined, _inclusions, problems) is not { } merged)
        {
            return null;
        }

        CheckInstancesAreDeclared(root, merged, problems);
        return problems.HasErrors ? null : AppendNotes(merged, _notes);
    }

    /// <summary>Returns the map of a campaign's instances, or null if it has none.</summary>
    public static SpecMap? FindInstances(SpecMap root) =>
        root.TryGet("scenario", out var node) && node is SpecMap scenario && scenario.TryGet("instances", out var found)
            ? found as SpecMap
            : null;

    /// <summary>Reports parameters for an instance that no file declares, which usually is a misspelt name.</summary>
    private static void CheckInstancesAreDeclared(SpecMap root, SpecMap merged, DiagnosticBag problems)
    {
        var instances = FindInstances(merged)?.Entries ?? [];
        var declared = instances.Where(entry => entry.Value is SpecMap map
                && (map.TryGet("kind", out _) || InstanceReferences.IsReference(map)))
            .Select(entry => entry.Key)
            .ToList();
        foreach (var entry in instances.Where(e => e.Value is SpecMap && !declared.Contains(e.Key)))
        {
            var file = entry.File ?? root.File;
            problems.Add(file, entry.Line, entry.Column, "INCLUDE_INSTANCE",
                $"neither the campaign nor an included file gives {Diagnostic.Quote(entry.Key)} a kind; add one, or "
                + $"use the name of a declared instance{Suggestion.Text(entry.Key, declared)}");
        }
    }

    private static void CheckKeys(SpecMap file, KeyReader keys)
    {
        keys.CheckKnown(file, ["version", Key, DescriptionKey, WarningsKey, "scenario", AssumptionBinder.Key]);
        keys.OptionalMap(file, AssumptionBinder.Key);
        if (file.TryGet("version", out _))
        {
            keys.Integer(file, "version", CampaignFile.Version, CampaignFile.Version, defaultValue: null);
        }

        if (keys.OptionalMap(file, "scenario") is { } scenario)
        {
            keys.CheckKnown(scenario, ["instances", "correlations"]);
            keys.OptionalMap(scenario, "instances");
            keys.OptionalList(scenario, "correlations");
        }
    }

    /// <summary>Merges into a file the files that it includes.</summary>
    /// <param name="file">The file's tree.</param>
    /// <param name="chain">The resolved paths of the included files that lead to this one.</param>
    /// <param name="problems">The collector of errors and warnings.</param>
    private SpecMap Expand(SpecMap file, IReadOnlyList<string> chain, DiagnosticBag problems)
    {
        if (!file.TryGet(Key, out var value))
        {
            return file;
        }

        var keys = new KeyReader(problems);
        var included = new SpecMap(null, "", file.File, file.Line, file.Column);
        foreach (var item in (value as SpecList)?.Items ?? [value])
        {
            if (keys.As<SpecScalar>(item, Key, "a file name or a list of file names") is { } name
                && Read(name, chain, problems) is { } next)
            {
                var nested = _inclusions.Where(pair => pair.File == next.File).Select(pair => pair.Included);
                _inclusions.UnionWith([.. nested.Append(next.File).Select(inner => (file.File, inner))]);
                included = new IncludeMerger(problems, firstTakesPrecedence: false).Merge(included, next);
            }
        }

        return new IncludeMerger(problems, firstTakesPrecedence: true).Merge(file, included);
    }

    private SpecMap? Read(SpecScalar name, IReadOnlyList<string> chain, DiagnosticBag problems)
    {
        if (folders.Resolve(name, problems) is not { } path)
        {
            return null;
        }

        if (FindProblem(name.Text, path, chain) is { } problem)
        {
            problems.Add(name, "INCLUDE", problem);
            return null;
        }

        if (ReadBytes(name, path, problems) is not { } bytes)
        {
            return null;
        }

        var file = folders.AddIncludedFile(name);
        _origin.Add($"included {name.Text}, SHA-256 {Convert.ToHexStringLower(SHA256.HashData(bytes))}");
        var keys = new KeyReader(problems);
        if (SpecReader.Read(file, bytes, problems) is not { } root
            || keys.As<SpecMap>(root, "an included file", "a map with the key scenario") is not { } map)
        {
            return null;
        }

        CheckKeys(map, keys);
        ReadNotes(map, keys);
        return Expand(map, [.. chain, path], problems);
    }

    /// <summary>Collects the description and the warnings of an included file, and reports the warnings.</summary>
    private void ReadNotes(SpecMap file, KeyReader keys)
    {
        if (keys.OptionalText(file, DescriptionKey) is { } description)
        {
            _notes.Add(description);
        }

        foreach (var item in keys.OptionalList(file, WarningsKey)?.Items ?? [])
        {
            if (keys.As<SpecScalar>(item, WarningsKey, "a list of texts") is { } warning)
            {
                keys.Problems.Warn(warning, "INPUT_DATA", warning.Text);
                _notes.Add($"Warning: {warning.Text}");
            }
        }
    }

    /// <summary>Adds the notes to the campaign's description, so that the stored run and its reports have them.
    /// </summary>
    public static SpecMap AppendNotes(SpecMap root, IReadOnlyList<string> notes)
    {
        root.TryGet(DescriptionKey, out var own);
        if (notes.Count == 0 || own is not (null or SpecScalar))
        {
            return root;
        }

        var result = root.CopyUnder(null, "");
        var text = string.Join(' ', notes.Prepend((own as SpecScalar)?.Text.Trim()).OfType<string>());
        var place = own ?? root;
        var description = new SpecScalar(
            result, DescriptionKey, place.File, place.Line, place.Column, text, isPlain: false, textColumn: 0);
        result.Append(new SpecEntry(DescriptionKey, place.Line, place.Column, description));
        foreach (var entry in root.Entries.Where(entry => entry.Key != DescriptionKey))
        {
            result.Append(entry);
        }

        return result;
    }

    private string? FindProblem(string name, string path, IReadOnlyList<string> chain)
    {
        var quoted = Diagnostic.Quote(name);

        // Errors quote keys of the file, so files of other types, which may contain secrets, are never parsed.
        if (Path.GetExtension(path).ToUpperInvariant() is not (".YAML" or ".YML"))
        {
            return $"{quoted} is not a YAML file; name a file that ends in .yaml or .yml";
        }

        if (chain.Contains(path))
        {
            return $"{quoted} includes itself, directly or through other files; remove this entry";
        }

        if (chain.Count >= MaxDepth || _origin.Count >= MaxFiles)
        {
            return $"a campaign can include {MaxFiles} files, nested {MaxDepth} deep; combine some of them";
        }

        // Pipes and devices have length 0. Reading them could block or never end.
        return new FileInfo(path) is { Exists: true, Length: > 0 }
            ? null
            : $"{quoted} does not exist or is empty; a name starts from the folder of the file that contains it";
    }

    private byte[]? ReadBytes(SpecScalar name, string path, DiagnosticBag problems)
    {
        try
        {
            if (!_contents.TryGetValue(path, out var bytes))
            {
                bytes = BoundedFile.ReadAllBytes(path, SpecText.MaxBytes);
                _contents[path] = bytes;
            }

            return bytes;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            problems.Add(name, "INCLUDE", $"{Diagnostic.Quote(name.Text)} cannot be read: {e.Message}");
            return null;
        }
    }
}
