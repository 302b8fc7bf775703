using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The files that campaigns may read, with a cache of what has been imported from them.</summary>
/// <remarks>Several versions of a campaign's text can share one object. It is not thread-safe.</remarks>
public sealed class InputFiles
{
    private readonly Dictionary<string, FileVersion> _versions = new(StringComparer.Ordinal);
    private readonly SeriesFiles _seriesFiles;
    private readonly DataFiles _dataFiles;

    internal InputFiles(InputFolders folders, ComponentCatalog catalog, ImportCache? cache = null)
    {
        Folders = folders with { Resolved = (name, path) => _versions.TryAdd(name, FileVersion.Read(path)) };
        Catalog = catalog;
        _seriesFiles = new SeriesFiles(Folders, catalog);
        _dataFiles = new DataFiles(Folders, catalog, cache);
    }

    /// <summary>True if a file that was read has since been changed, replaced or removed.</summary>
    public bool IsOutdated =>
        _versions.Any(file => Folders.Find(file.Key) is not { } path || FileVersion.Read(path) != file.Value);

    internal InputFolders Folders { get; }

    internal ComponentCatalog Catalog { get; }

    /// <summary>Creates the input files of campaigns that are edited on a page and have no folder.</summary>
    /// <param name="folders">The only folders that may be read. A name is looked up in this order.</param>
    /// <param name="catalog">The component kinds.</param>
    public static InputFiles Search(IReadOnlyList<string> folders, ComponentCatalog catalog)
    {
        ArgumentNullException.ThrowIfNull(folders);
        return new InputFiles(new InputFolders(folders[0], null) { SearchFolders = [.. folders.Skip(1)] }, catalog);
    }

    /// <summary>Returns the path of a file, or null unless it exists within the folders that may be read.</summary>
    public string? Find(string name) => Folders.Find(name) is { } path && File.Exists(path) ? path : null;

    /// <summary>Reads and encodes all files that a campaign names.</summary>
    internal List<ImportedTable> Import(SpecMap root, DiagnosticBag problems) =>
        [.. _seriesFiles.Import(root, problems), .. _dataFiles.Import(root, problems)];

    private sealed record FileVersion(string Path, long Length, DateTime WrittenUtc)
    {
        public static FileVersion Read(string path) => new FileInfo(path) is { Exists: true } file
            ? new FileVersion(path, file.Length, file.LastWriteTimeUtc)
            : new FileVersion(path, -1, default);
    }
}
