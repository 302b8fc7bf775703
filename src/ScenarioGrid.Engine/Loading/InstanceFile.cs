using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>One instance of a YAML file, with its input files encoded as tables.</summary>
/// <param name="Definition">The text for <see cref="InstanceDefinition"/>.</param>
/// <param name="Tables">The tables that the definition refers to.</param>
/// <param name="Description">The description in the file, and the names of any slots that were left out.</param>
/// <param name="Warnings">The warnings that the file lists, and those from reading its input files.</param>
public sealed record InstanceFile(
    string Definition, TableSet Tables, string Description, IReadOnlyList<string> Warnings)
{
    /// <summary>The registered names of a router's venues.</summary>
    public IReadOnlyList<string> Venues { get; init; } = [];

    /// <summary>The slots that the file sets, but that only a campaign can use.</summary>
    public IReadOnlyList<string> OmittedSlots { get; init; } = [];

    /// <summary>Reads and validates an instance.</summary>
    /// <param name="path">A campaign, a file that a campaign can include, or a map with a kind and parameters.</param>
    /// <param name="name">The name of the instance, or null if the file has only one besides markets.</param>
    /// <param name="catalog">The component kinds.</param>
    /// <param name="overrides">Settings in the syntax of <c>--set</c>.</param>
    /// <exception cref="CampaignException">The instance or one of its input files is invalid.</exception>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static InstanceFile Read(
        string path, string? name, ComponentCatalog catalog, IReadOnlyList<string> overrides)
    {
        var problems = new DiagnosticBag();
        var folders = new InputFolders(Path.GetDirectoryName(Path.GetFullPath(path))!, null);
        var keys = new KeyReader(problems);
        var root = SpecReader.Read(path, BoundedFile.ReadAllBytes(path, SpecText.MaxBytes), problems);
        var map = root is null ? null : keys.As<SpecMap>(root, "the file", "a map with the key scenario or kind");
        map = map is null || problems.HasErrors ? null : new IncludedFiles(folders).Merge(map, problems);
        map = map is null ? null : CampaignOverrides.Apply(path, map, overrides, catalog, problems);
        var file = map is null ? null : Read(map, name, folders, catalog, keys);
        return file is null || problems.HasErrors ? throw new CampaignException(problems) : file;
    }

    private static InstanceFile? Read(
        SpecMap root, string? name, InputFolders folders, ComponentCatalog catalog, KeyReader keys)
    {
        var problems = keys.Problems;
        if (Select(root, name, catalog, keys) is not { } instance
            || InstanceDefinition.ReadKind(instance, catalog, problems) is not { } kind)
        {
            return null;
        }

        var slots = InstanceDefinition.GetSlotKeys(kind).FindAll(key => instance.TryGet(key, out _));
        var definition = instance.CopyUnder(null, "");
        instance.Entries.Where(entry => !slots.Contains(entry.Key)).ToList().ForEach(definition.Append);
        var changes = new Dictionary<string, SpecNode>(StringComparer.Ordinal);
        var tables = new List<Table>();
        foreach (var input in kind.DataInputs)
        {
            var value = instance.TryGet(input.Name, out var written) ? AcceptUnderwater(input, written) : null;
            if (value is not null && Import(input, value, folders, problems) is { } table)
            {
                tables.Add(table);
                changes[input.Name] = new SpecScalar(null, "", value.File, 1, 1, table.Reference, true, 0);
            }
        }

        definition = CampaignOverrides.Copy(definition, changes);
        var set = new TableSet(tables);

        // A run repeats the warnings of binding, but it never sees the files.
        var fileWarnings = problems.Warnings.Select(item => Diagnostic.Escape(item.Message)).Distinct().ToList();
        if (problems.HasErrors || InstanceDefinition.Bind(definition, set, catalog, problems) is null)
        {
            return null;
        }

        var venues = RouterVenues.IsRouter(kind) && slots.Remove(RouterVenues.Slot)
            ? RouterVenues.ListNames(root, instance, keys)
            : [];
        var omitted = slots.Count > 0 ? $" The campaign must set {string.Join(", ", slots)}, which were left out." : "";
        var warnings = (keys.OptionalList(root, "warnings")?.Items ?? [])
            .Select(item => keys.As<SpecScalar>(item, "warnings", "a list of texts")?.Text ?? "");

        // The description of a campaign is its question, which says nothing about the source of one instance.
        var source = root.TryGet("limits", out _) ? null : keys.OptionalText(root, "description");
        var description = (source + omitted).Trim();
        var text = CampaignOverrides.ToYaml(definition).ReplaceLineEndings("\n");
        return new InstanceFile(text, set, description, [.. warnings, .. fileWarnings])
        {
            Venues = venues,
            OmittedSlots = slots,
        };
    }

    /// <summary>Accepts a book that is underwater unless the file forbids that. Rejecting it would leave monitors
    /// with the data from before a crash.</summary>
    private static SpecNode AcceptUnderwater(DataInputInfo input, SpecNode value)
    {
        const string Key = "acceptUnderwater";
        var isBook = DataFormatCatalog.Find(input) is PositionBookFormat or MarginBookFormat;
        if (!isBook || value is not SpecMap map || map.TryGet(Key, out _))
        {
            return value;
        }

        var accepted = new SpecScalar(null, "", map.File, 1, 1, "true", true, 0);
        return CampaignOverrides.Copy(map, new Dictionary<string, SpecNode> { [Key] = accepted });
    }

    private static Table? Import(DataInputInfo input, SpecNode value, InputFolders folders, DiagnosticBag problems)
    {
        if (value is not SpecScalar scalar || Table.ParseReference(scalar.Text) is not { } hash)
        {
            var format = DataFormatCatalog.Find(input);
            format = format is PositionBookFormat ? new PositionBookFormat { AcceptsEmpty = true } : format;
            return format?.Import(value, folders, problems)?.Table;
        }

        try
        {
            return TableSet.Read(folders.CampaignFolder, [hash]).Find(hash);
        }
        catch (TableException e)
        {
            problems.Add(value, "TABLE", e.Message);
            return null;
        }
    }

    private static SpecMap? Select(SpecMap root, string? name, ComponentCatalog catalog, KeyReader keys)
    {
        if (name is null && root.TryGet("kind", out _))
        {
            return root;
        }

        var entries = IncludedFiles.FindInstances(root)?.Entries ?? [];
        bool IsMarket(SpecNode node) => node is SpecMap map && map.TryGet("kind", out var kind)
            && catalog.Components.GetValueOrDefault(IncludeMerger.Format(kind))?.Family == Family.Markets;
        var matches = entries.Where(entry => name is null ? !IsMarket(entry.Value) : entry.Key == name).ToList();
        if (matches is [var only])
        {
            return keys.As<SpecMap>(only.Value, only.Key, "a map with its kind and parameters");
        }

        keys.Problems.Add(root, "INSTANCE", entries.Count == 0
            ? "the file has no instances; list them under scenario.instances"
            : $"the file has the instances {string.Join(", ", entries.Select(entry => entry.Key))}; choose one of "
                + "them with --instance");
        return null;
    }
}
