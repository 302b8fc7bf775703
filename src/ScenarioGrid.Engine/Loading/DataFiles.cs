using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The import of the files that instances name in their <see cref="ComponentKind.DataInputs"/>.</summary>
/// <param name="folders">The folders that the campaign may read.</param>
/// <param name="catalog">The component kinds.</param>
/// <param name="cache">The imports of earlier commands, or null.</param>
internal sealed class DataFiles(InputFolders folders, ComponentCatalog catalog, ImportCache? cache = null)
{
    /// <summary>The file of a stored warning that is about the value, wherever that is written next time.</summary>
    private const string AtValue = "";

    private readonly Dictionary<string, DataImport> _imported = [];

    /// <summary>Reads and encodes the files. A value that was imported before is not read again.</summary>
    /// <param name="root">The campaign's tree.</param>
    /// <param name="problems">The collector of errors and warnings.</param>
    public IReadOnlyList<ImportedTable> Import(SpecMap root, DiagnosticBag problems)
    {
        if (!root.TryGet("scenario", out var scenario) || scenario is not SpecMap map
            || !map.TryGet("instances", out var node) || node is not SpecMap instances)
        {
            return [];
        }

        return [.. instances.Entries.SelectMany(entry => ImportInstance(entry, problems))];
    }

    private IEnumerable<ImportedTable> ImportInstance(SpecEntry entry, DiagnosticBag problems)
    {
        if (entry.Value is not SpecMap instance || !instance.TryGet("kind", out var name) || name is not SpecScalar text
            || catalog.Components.GetValueOrDefault(text.Text) is not { } kind)
        {
            yield break;
        }

        foreach (var input in kind.DataInputs)
        {
            if (instance.TryGet(input.Name, out var value) && ImportValue(input, value, problems) is { } import)
            {
                var origin = import.Data.Origin.Select(line => $"{entry.Key}.{input.Name}: {line}");
                yield return new ImportedTable(
                    $"scenario.instances.{entry.Key}.{input.Name}", import.Data.Table, [.. origin], import.Files);
            }
        }
    }

    private DataImport? ImportValue(DataInputInfo input, SpecNode value, DiagnosticBag problems)
    {
        var isReference = value is SpecScalar scalar && Table.ParseReference(scalar.Text) is not null;
        if (isReference || DataFormatCatalog.Find(input) is not { } format)
        {
            return null;
        }

        var key = CreateKey(format, value);
        if ((_imported.GetValueOrDefault(key) ?? cache?.Find(key, folders)) is { } known)
        {
            RepeatWarnings(known, value, problems);
            return _imported[key] = known;
        }

        return ReadFiles(key, format, value, problems) is { } import ? _imported[key] = import : null;
    }

    /// <summary>Identifies an import by its options and by the files that it reads, apart from their content.</summary>
    /// <remarks>After an include or an override, each name in a map can start from another folder.</remarks>
    private string CreateKey(IDataFormat format, SpecNode value)
    {
        var files = ListNodes(value).OfType<SpecScalar>().Select(IdentifyFile);
        string[] parts = [$"{format.DataType}", folders.CampaignFolder, CampaignOverrides.FormatValue(value), .. files];
        return string.Join('\0', parts);
    }

    /// <summary>Returns the name, path and provenance of the file that a scalar names, or no text for an option.
    /// </summary>
    private string IdentifyFile(SpecScalar scalar)
    {
        var name = folders.FromCampaignFolder(scalar);
        if (folders.Find(name) is not { } path || !File.Exists(path))
        {
            return "";
        }

        var provenanceHash = BookChecks.FindProvenance(path) is { } provenance ? ImportCache.Hash(provenance) : null;
        return $"{name}\n{path}\n{provenanceHash}";
    }

    private static IEnumerable<SpecNode> ListNodes(SpecNode node)
    {
        var children = (node as SpecMap)?.Entries.Select(entry => entry.Value) ?? (node as SpecList)?.Items ?? [];
        return children.SelectMany(ListNodes).Prepend(node);
    }

    private DataImport? ReadFiles(string key, IDataFormat format, SpecNode value, DiagnosticBag problems)
    {
        var files = new List<string>();
        var hashes = new List<string?>();
        void Record(string name, string path)
        {
            files.Add(name);
            hashes.Add(cache is null ? null : ImportCache.Hash(path));
        }

        var earlierWarnings = problems.Warnings;
        var earlierErrors = problems.Count;
        var recording = folders with { Resolved = folders.Resolved + Record };
        if (format.Import(value, recording, problems) is not { } data || problems.Count > earlierErrors)
        {
            return null;
        }

        // A stored import must repeat its warnings exactly. Those in the campaign move with its lines, and an earlier
        // one about a data file may hide an equal one of this import.
        var campaignFiles = ListNodes(value).Select(node => node.File).ToHashSet();
        bool IsInCampaign(Diagnostic warning) => campaignFiles.Contains(warning.File);
        var warnings = problems.Warnings.Except(earlierWarnings).ToList();
        var stored = warnings.Select(warning => IsInCampaign(warning) ? warning with { File = AtValue } : warning);
        var import = new DataImport(data, files, [.. stored]);
        if (earlierWarnings.All(IsInCampaign) && !warnings.Exists(IsInCampaign))
        {
            cache?.Add(key, import, hashes, folders);
        }

        return import;
    }

    /// <summary>Reports the warnings of an import again. The value may have moved to another line.</summary>
    private static void RepeatWarnings(DataImport import, SpecNode value, DiagnosticBag problems)
    {
        foreach (var warning in import.Warnings.Except(problems.Warnings))
        {
            if (warning.File == AtValue)
            {
                problems.Warn(value, warning.Code, warning.Message);
            }
            else
            {
                problems.Warn(warning.File, warning.Line, warning.Column, warning.Code, warning.Message);
            }
        }
    }
}
