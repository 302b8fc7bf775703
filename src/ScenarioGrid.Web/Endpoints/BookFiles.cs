using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Starters.Lending;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>The books and campaigns that the page What if finds among the editor's files.</summary>
/// <remarks>A book is a file with "assets" in its name, and those with "positions" and "modes" in its place.</remarks>
/// <param name="folders">The only folders that may be read, in the order of search. The last has the examples.</param>
/// <param name="catalog">The component kinds.</param>
internal sealed class BookFiles(IReadOnlyList<string> folders, ComponentCatalog catalog)
{
    private const string Assets = "assets";
    private const int MaxListed = 100;

    private static readonly string[] Subfolders = ["", "data/"];
    private static readonly string[] TableExtensions = [".csv", ".parquet"];

    private readonly InputFiles _inputs = InputFiles.Search(folders, catalog);
    private CachedBook? _latest;

    /// <summary>Returns true if a listed file is a campaign, and false if it is a file of assets.</summary>
    public static bool IsCampaign(string name) => Path.GetExtension(name) is ".yaml" or ".yml";

    /// <summary>Returns the names of the campaigns and of the files of assets.</summary>
    public IReadOnlyList<string> List()
    {
        var names = from folder in folders from prefix in Subfolders from name in List(folder, prefix) select name;
        return [.. names.Distinct().Where(name => _inputs.Find(name) is not null).Take(MaxListed)];
    }

    /// <summary>Returns true if a listed file belongs to the examples.</summary>
    public bool IsExample(string name) => !folders.SkipLast(1).Any(folder => File.Exists(Path.Combine(folder, name)));

    /// <summary>Reads a campaign. A text that is too long is cut to a length that binding still rejects.</summary>
    public byte[] ReadCampaign(string name)
    {
        using var reader = new BinaryReader(File.OpenRead(GetPath(name)));
        return reader.ReadBytes(SpecText.MaxBytes + 1);
    }

    /// <summary>Reads the book of a file of assets. The latest one is kept until its files change.</summary>
    /// <returns>The book, and the names of its files unless it has only totals.</returns>
    /// <exception cref="GridException">A file is invalid.</exception>
    public (PositionBook Book, StarterFiles? Files) ReadBook(string assets)
    {
        var positions = FindSibling(assets, "positions");
        var modes = FindSibling(assets, "modes");
        var options = new PositionFileOptions { ModesName = modes, ModesPath = modes is null ? null : GetPath(modes) };
        var files = new[] { assets, positions, modes }.OfType<string>().Select(name => new FileInfo(GetPath(name)));
        var version = string.Join('\n', files.Select(file => (file.FullName, file.Length, file.LastWriteTime.Ticks)));
        if (_latest is not { } cached || cached.Version != version)
        {
            var problems = new DiagnosticBag();
            var path = positions is null ? null : GetPath(positions);
            var book = PositionFiles.Read(path, GetPath(assets), options, problems, positions, assets)
                ?? throw new GridException(GridErrorCode.Invalid, problems.Sorted()[0].ToString());
            cached = new CachedBook(version, book);
            _latest = cached;
        }

        return (cached.Book, positions is null ? null : new(positions, assets, Markets: null) { Options = options });
    }

    /// <summary>Returns the names of the user's files in the first folder that has one with a word in its name.
    /// </summary>
    public IReadOnlyList<string> ListNeighbours(string word)
    {
        string[] ListInputs(string folder, string prefix) =>
        [
            .. ListFiles(folder, prefix).Select(file => prefix + file.Name)
                .Where(name => _inputs.Find(name) is not null),
        ];
        var places = folders.SkipLast(1).SelectMany(_ => Subfolders, ListInputs);
        bool HasWord(string name) => name.Contains(word, StringComparison.OrdinalIgnoreCase);
        return places.FirstOrDefault(names => names.Any(HasWord)) ?? [];
    }

    /// <summary>Returns the path of a file.</summary>
    /// <exception cref="GridException">It may not be read.</exception>
    public string GetPath(string name) => _inputs.Find(name)
        ?? throw new GridException(GridErrorCode.NotFound, $"{Diagnostic.Quote(name)} is not among the input files");

    private static IEnumerable<FileInfo> ListFiles(string folder, string prefix) =>
        new DirectoryInfo(Path.Combine(folder, prefix)) is { Exists: true } directory ? directory.EnumerateFiles() : [];

    private static IEnumerable<string> List(string folder, string prefix)
    {
        static bool IsBook(FileInfo file) =>
            file.Name.Contains(Assets, StringComparison.Ordinal) && TableExtensions.Contains(file.Extension);
        return ListFiles(folder, prefix).Where(file => IsBook(file) || (prefix.Length == 0 && IsCampaign(file.Name)))
            .Select(file => prefix + file.Name).Order(StringComparer.Ordinal)
            .OrderBy(name => name != "campaign.yaml").ThenBy(IsCampaign);
    }

    private string? FindSibling(string assets, string word) => TableExtensions
        .Select(extension => Path.ChangeExtension(assets.Replace(Assets, word, StringComparison.Ordinal), extension))
        .FirstOrDefault(name => _inputs.Find(name) is not null);

    private sealed record CachedBook(string Version, PositionBook Book);
}
