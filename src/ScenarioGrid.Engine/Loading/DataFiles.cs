using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The import of the files that instances name in their <see cref="ComponentKind.DataInputs"/>.</summary>
/// <param name="folders">The folders that the campaign may read.</param>
/// <param name="catalog">The component kinds.</param>
internal sealed class DataFiles(InputFolders folders, ComponentCatalog catalog)
{
    private readonly Dictionary<(Type Type, string Value), CachedImport> _imported = [];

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

    private CachedImport? ImportValue(DataInputInfo input, SpecNode value, DiagnosticBag problems)
    {
        var isReference = value is SpecScalar scalar && Table.ParseReference(scalar.Text) is not null;
        if (isReference || DataFormatCatalog.Find(input) is not { } format)
        {
            return null;
        }

        var key = (format.DataType, $"{value.File}\n{CampaignOverrides.FormatValue(value)}");
        if (_imported.TryGetValue(key, out var cached))
        {
            cached.RepeatWarnings(value, problems);
            return cached;
        }

        var files = new List<string>();
        var recording = folders with { Resolved = folders.Resolved + ((name, _) => files.Add(name)) };
        var earlierWarnings = problems.Warnings;
        var earlierErrors = problems.Count;
        if (format.Import(value, recording, problems) is not { } data || problems.Count > earlierErrors)
        {
            return null;
        }

        _imported[key] = new CachedImport(data, files, value.File, [.. problems.Warnings.Except(earlierWarnings)]);
        return _imported[key];
    }

    private sealed record CachedImport(
        ImportedData Data, IReadOnlyList<string> Files, string CampaignFile, IReadOnlyList<Diagnostic> Warnings)
    {
        /// <summary>Reports the warnings of the import again. The value may have moved to another line.</summary>
        public void RepeatWarnings(SpecNode value, DiagnosticBag problems)
        {
            foreach (var warning in Warnings.Except(problems.Warnings))
            {
                if (warning.File == CampaignFile)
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
}
