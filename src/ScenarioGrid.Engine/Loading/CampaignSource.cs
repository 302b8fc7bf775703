using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>A campaign file on this machine, which may name other files and can be bound with overrides.</summary>
/// <remarks>
/// Binding validates the file and turns it into a <see cref="Campaign"/>. It merges the included files and replaces
/// every other file name by a reference to a <see cref="Table"/>, so the campaign depends only on its text and its
/// <see cref="Campaign.Tables"/>. Each file is read once.
/// </remarks>
public sealed class CampaignSource
{
    private readonly string _file;
    private readonly SpecMap _root;
    private readonly string _text;
    private readonly ComponentCatalog _catalog;
    private readonly InputFiles _inputs;
    private readonly IncludedFiles _includedFiles;
    private readonly InstanceReferences _references;

    private CampaignSource(string file, SpecMap root, string text, InputFiles inputs)
    {
        _file = file;
        _root = root;
        _text = text;
        _catalog = inputs.Catalog;
        _inputs = inputs;
        _references = new InstanceReferences(_catalog);
        _includedFiles = new IncludedFiles(inputs.Folders);
    }

    /// <summary>Parses a campaign file. Returns null after reporting at least one problem.</summary>
    /// <param name="file">The path of the campaign file. Other files are looked for beside it.</param>
    /// <param name="bytes">The file's content.</param>
    /// <param name="catalog">The component kinds.</param>
    /// <param name="problems">The collector of errors.</param>
    /// <param name="dataFolder">Another folder whose files the campaign may read, or null.</param>
    /// <param name="cacheFolder">A private folder that keeps the imports of large files, or null.</param>
    public static CampaignSource? Open(
        string file, byte[] bytes, ComponentCatalog catalog, DiagnosticBag problems, string? dataFolder = null,
        string? cacheFolder = null)
    {
        var folders = new InputFolders(Path.GetDirectoryName(Path.GetFullPath(file))!, dataFolder);
        var cache = cacheFolder is null ? null : new ImportCache(cacheFolder);
        return Open(file, bytes, new InputFiles(folders, catalog, cache), problems);
    }

    /// <summary>Parses the text of a campaign. Returns null after reporting at least one problem.</summary>
    /// <param name="file">The name of the campaign in messages.</param>
    /// <param name="bytes">The text.</param>
    /// <param name="inputs">The files that the campaign may read.</param>
    /// <param name="problems">The collector of errors.</param>
    public static CampaignSource? Open(string file, byte[] bytes, InputFiles inputs, DiagnosticBag problems)
    {
        ArgumentNullException.ThrowIfNull(inputs);

        // The input hash of a run must not depend on the editor or on the line endings of a checkout.
        var text = Encoding.UTF8.GetString(bytes).TrimStart('\ufeff').ReplaceLineEndings("\n");
        if (SpecReader.Read(file, bytes, problems) is not { } root)
        {
            return null;
        }

        if (problems.HasErrors || root is not SpecMap map)
        {
            // Binding reports semantic errors too, so that they appear together with the syntax errors.
            if (root is not SpecMap invalid || !invalid.TryGet(IncludedFiles.Key, out _))
            {
                CampaignFile.Bind(root, text, inputs.Catalog, problems);
            }

            return null;
        }

        return new CampaignSource(file, map, text, inputs);
    }

    /// <summary>Returns whether the campaign or an included file names a registered instance with <c>from</c>.
    /// </summary>
    public bool HasReferences(IReadOnlyList<string> overrides) =>
        Include(overrides, new DiagnosticBag()) is { } root && InstanceReferences.IsUsedBy(root);

    /// <summary>Reads the snapshots of registered instances. Later calls of <see cref="Bind"/> use them, and report
    /// those that do not exist.</summary>
    public Task ResolveAsync(IReadOnlyList<string> overrides, IInstanceSource source) =>
        Include(overrides, new DiagnosticBag()) is { } root ? _references.FetchAsync(root, source) : Task.CompletedTask;

    /// <summary>Returns the campaign with its files and overrides merged in, but with its references to registered
    /// instances kept. Returns null after reporting a problem.</summary>
    /// <remarks>Call <see cref="ResolveAsync"/> first. An override acts like an edit of the file.</remarks>
    public CampaignText? CreateTemplate(IReadOnlyList<string> overrides, DiagnosticBag problems)
    {
        if (Bind(overrides, problems) is not { } campaign)
        {
            return null;
        }

        if (!HasReferences(overrides))
        {
            return new CampaignText(campaign.Text, campaign.Tables);
        }

        // Binding has already reported the warnings of these steps.
        var imported = _inputs.Import(Compose(overrides, new DiagnosticBag())!, new DiagnosticBag());
        var root = Include(overrides, new DiagnosticBag())!;
        root = CampaignOverrides.Apply(_file, root, GetLaterOverrides(overrides, root), _catalog, problems);
        string[] references = [.. imported.Select(table => $"{table.Path}={table.Table.Reference}")];
        root = root is null ? null : CampaignOverrides.Apply(_file, root, references, _catalog, problems);
        if (root is null)
        {
            return null;
        }

        var tables = new TableSet(TableReferences.Find(root).Select(campaign.Tables.Find).OfType<Table>());
        return new CampaignText(FormatOrigin(tables, imported) + CampaignOverrides.ToYaml(root), tables);
    }

    /// <summary>Applies overrides, reads the named files and binds the campaign. Returns null after reporting at
    /// least one problem.</summary>
    /// <param name="overrides">Settings such as "paths=100" or "eth.series.from=2022-01-01".</param>
    /// <param name="problems">The collector of errors and warnings.</param>
    /// <param name="stored">The tables that the text refers to, or null to read those beside the file.</param>
    public Campaign? Bind(IReadOnlyList<string> overrides, DiagnosticBag problems, TableSet? stored = null)
    {
        SpecText.AddSource(_file, _text, problems);
        if (Compose(overrides, problems) is not { } composed
            || _references.Fit(composed, problems) is not { } root)
        {
            return null;
        }

        CampaignOverrides.RejectHidden(root, problems);
        var imported = _inputs.Import(root, problems);
        if (problems.HasErrors || CollectTables(root, stored, imported, problems) is not { } tables)
        {
            return null;
        }

        var isComposed = _root.TryGet(IncludedFiles.Key, out _) || InstanceReferences.IsUsedBy(_root)
            || SharedSettings.AreUsedBy(_root);
        if (overrides.Count + imported.Count == 0 && !isComposed)
        {
            return CampaignFile.Bind(_root, _text, _catalog, problems, tables);
        }

        string[] references = [.. imported.Select(table => $"{table.Path}={table.Table.Reference}")];
        var campaign = CampaignOverrides.Read(_file, root, references, _catalog, problems, tables);
        if (campaign is null)
        {
            return null;
        }

        var text = FormatOrigin(tables, imported) + campaign.Text;
        if (isComposed || _includedFiles.Origin.Count + campaign.Snapshots.Count > 0)
        {
            // The merged text is stored and read again, so the size limits of a single file apply to it.
            SpecReader.Read($"{_file} with its included files", Encoding.UTF8.GetBytes(text), problems);
        }

        return problems.HasErrors ? null : campaign with { Text = text };
    }

    private static bool ChangesIncludes(string setting) =>
        setting.StartsWith(IncludedFiles.Key + "=", StringComparison.Ordinal);

    /// <summary>Returns the overrides that <see cref="Include"/> does not apply.</summary>
    private static string[] GetLaterOverrides(IReadOnlyList<string> overrides, SpecMap root) =>
        [.. overrides.Where(text => !ChangesIncludes(text) && !InstanceReferences.IsChangedBy(text, root))];

    /// <summary>Merges the included files and the registered instances, and applies the overrides.</summary>
    private SpecMap? Compose(IReadOnlyList<string> overrides, DiagnosticBag problems) =>
        Include(overrides, problems) is { } root && _references.Merge(root, problems) is { } merged
            ? CampaignOverrides.Apply(_file, merged, GetLaterOverrides(overrides, root), _catalog, problems)
            : null;

    /// <summary>Merges the included files, and applies the overrides that choose files or snapshots.</summary>
    private SpecMap? Include(IReadOnlyList<string> overrides, DiagnosticBag problems)
    {
        SpecMap? Apply(SpecMap root, string[] settings) =>
            settings.Length > 0 ? CampaignOverrides.Apply(_file, root, settings, _catalog, problems) : root;
        if (Apply(_root, [.. overrides.Where(ChangesIncludes)]) is not { } own
            || _includedFiles.Merge(own, problems) is not { } merged)
        {
            return null;
        }

        var root = InstanceReferences.ReplaceDefinitions(merged, overrides, _catalog);
        return Apply(root, [.. overrides.Where(text => InstanceReferences.IsChangedBy(text, root))]);
    }

    /// <summary>Returns the comments that name the files from which the text and its tables were made.</summary>
    private string FormatOrigin(TableSet tables, IReadOnlyList<ImportedTable> imported)
    {
        var origin = _includedFiles.Origin.Concat(imported.SelectMany(table => table.Origin));
        var sources = tables.All.Select(table => FormatSources(table, imported));
        return string.Concat(origin.Select(ToComment).Concat(sources));
    }

    /// <summary>Names the files of a table that was imported now, or that the text already referred to.</summary>
    private string FormatSources(Table table, IEnumerable<ImportedTable> imported)
    {
        var files = imported.Where(import => import.Table.Hash == table.Hash).SelectMany(import => import.Files);
        return TableSources.Format(table.Hash, files.Union(TableSources.Find(_text, table.Hash)));
    }

    /// <summary>
    /// Formats a line as a YAML comment. A file name cannot end the comment or make the text invalid.
    /// </summary>
    public static string ToComment(string line) =>
        $"# {string.Concat(line.Select(c => char.IsBetween(c, ' ', '~') || char.IsLetter(c) ? c : '?'))}\n";

    private TableSet? CollectTables(
        SpecMap root, TableSet? stored, IReadOnlyList<ImportedTable> imported, DiagnosticBag problems)
    {
        try
        {
            stored ??= TableSet.Read(_inputs.Folders.CampaignFolder, TableReferences.Find(root));
            var registered = _references.GetTables(root);
            return new TableSet([.. stored.All, .. registered, .. imported.Select(table => table.Table)]);
        }
        catch (Exception e) when (e is TableException or IOException or UnauthorizedAccessException)
        {
            problems.Add(root, "TABLE", e.Message);
            return null;
        }
    }
}
