using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.MarketData;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>A campaign file on this machine, which may name other files and can be bound with overrides.</summary>
/// <remarks>
/// Binding validates the file and turns it into a <see cref="Campaign"/>. It replaces each file name by a reference to
/// a <see cref="Table"/>, so the campaign depends only on its text and its <see cref="Campaign.Tables"/>. Each file is
/// read once.
/// </remarks>
public sealed class CampaignSource
{
    private readonly string _file;
    private readonly SpecMap _root;
    private readonly string _text;
    private readonly ComponentCatalog _catalog;
    private readonly InputFolders _folders;
    private readonly SeriesFiles _seriesFiles;
    private readonly DataFiles _dataFiles;

    private CampaignSource(string file, SpecMap root, string text, ComponentCatalog catalog, string? prices)
    {
        _file = file;
        _root = root;
        _text = text;
        _catalog = catalog;
        _folders = new InputFolders(Path.GetDirectoryName(Path.GetFullPath(file))!, prices);
        _seriesFiles = new SeriesFiles(_folders, catalog);
        _dataFiles = new DataFiles(_folders, catalog);
    }

    /// <summary>Parses a campaign file. Returns null after reporting at least one problem.</summary>
    /// <param name="file">The path of the campaign file. Other files are looked for beside it.</param>
    /// <param name="bytes">The file's content.</param>
    /// <param name="catalog">The component kinds.</param>
    /// <param name="problems">The collector of errors.</param>
    /// <param name="prices">Another folder whose files the campaign may read, or null.</param>
    public static CampaignSource? Open(
        string file, byte[] bytes, ComponentCatalog catalog, DiagnosticBag problems, string? prices = null)
    {
        var text = Encoding.UTF8.GetString(bytes);
        if (SpecReader.Read(file, bytes, problems) is not { } root)
        {
            return null;
        }

        if (problems.HasErrors || root is not SpecMap map)
        {
            // Binding reports semantic errors too, so that they appear together with the syntax errors.
            CampaignFile.Bind(root, text, catalog, problems);
            return null;
        }

        return new CampaignSource(file, map, text, catalog, prices);
    }

    /// <summary>Applies overrides, reads the named files and binds the campaign. Returns null after reporting at
    /// least one problem.</summary>
    /// <param name="overrides">Settings such as "paths=100" or "eth.series.from=2022-01-01".</param>
    /// <param name="problems">The collector of errors and warnings.</param>
    public Campaign? Bind(IReadOnlyList<string> overrides, DiagnosticBag problems)
    {
        if (CampaignOverrides.Apply(_file, _root, overrides, _catalog, problems) is not { } root)
        {
            return null;
        }

        List<ImportedTable> imported = [.. _seriesFiles.Import(root, problems), .. _dataFiles.Import(root, problems)];
        if (problems.HasErrors || CollectTables(root, imported, problems) is not { } tables)
        {
            return null;
        }

        if (overrides.Count + imported.Count == 0)
        {
            return CampaignFile.Bind(_root, _text, _catalog, problems, tables);
        }

        string[] references = [.. imported.Select(table => $"{table.Path}={table.Table.Reference}")];
        var campaign = CampaignOverrides.Read(_file, root, references, _catalog, problems, tables);
        var comments = string.Concat(imported.SelectMany(table => table.Origin).Select(ToComment));
        return campaign is null ? null : campaign with { Text = comments + campaign.Text };
    }

    /// <summary>
    /// Formats a line as a YAML comment. A file name cannot end the comment or make the text invalid.
    /// </summary>
    private static string ToComment(string line) =>
        $"# {string.Concat(line.Select(c => char.IsBetween(c, ' ', '~') || char.IsLetter(c) ? c : '?'))}\n";

    private TableSet? CollectTables(SpecMap root, IReadOnlyList<ImportedTable> imported, DiagnosticBag problems)
    {
        try
        {
            var stored = TableSet.Read(_folders.CampaignFolder, TableReferences.Find(root));
            return new TableSet([.. stored.All, .. imported.Select(table => table.Table)]);
        }
        catch (Exception e) when (e is TableException or IOException or UnauthorizedAccessException)
        {
            problems.Add(root, "TABLE", e.Message);
            return null;
        }
    }
}
