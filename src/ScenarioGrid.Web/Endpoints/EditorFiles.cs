using System.Text;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Starters.Lending;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>The input files of the editor in <c>scenariogrid ui</c>. A silo has none, because it never parses files.
/// </summary>
/// <remarks>
/// A file name is looked up among the uploaded files, then in the data folder, then among the files of the examples. No
/// other folder can be read. Uploads are kept in a private temporary folder, which is deleted with this object.
/// </remarks>
internal sealed class EditorFiles : IDisposable
{
    /// <summary>The maximum size of one uploaded file.</summary>
    public const long MaxFileBytes = 256L << 20;

    /// <summary>The maximum number of uploaded files.</summary>
    public const int MaxFiles = 64;

    private const long MaxTotalBytes = 1L << 30;
    private const int MaxNameBytes = 200;

    private readonly SemaphoreSlim _lock = new(1, 1);
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("scenariogrid-ui-");
    private readonly DirectoryInfo _uploads;
    private readonly ComponentCatalog _catalog;
    private readonly string[] _folders;
    private InputFiles? _inputs;

    /// <summary>Creates an empty set of uploads.</summary>
    /// <param name="catalog">The component kinds.</param>
    /// <param name="dataFolder">A folder that campaigns may read, or null.</param>
    public EditorFiles(ComponentCatalog catalog, string? dataFolder)
    {
        _catalog = catalog;
        _uploads = _root.CreateSubdirectory("uploads");
        var examples = _root.CreateSubdirectory("examples").FullName;
        ExampleCampaigns.WriteInputFiles(ExampleCampaigns.InputFileNames, examples);
        _folders = dataFolder is null ? [_uploads.FullName, examples] : [_uploads.FullName, dataFolder, examples];
        Books = new BookFiles(_folders, catalog);
    }

    /// <summary>The books and campaigns among the files.</summary>
    public BookFiles Books { get; }

    /// <summary>Returns the names of the uploaded files, sorted.</summary>
    public IReadOnlyList<string> List() =>
        [.. _uploads.EnumerateFiles().Select(file => file.Name).Order(StringComparer.Ordinal)];

    /// <summary>Stores a file, which replaces any of the same name once it is complete.</summary>
    /// <param name="name">The file name, without a folder.</param>
    /// <param name="length">The size in bytes. The caller must ensure that the content is not longer.</param>
    /// <param name="content">The content.</param>
    /// <param name="cancellationToken">Cancels the upload.</param>
    /// <exception cref="GridException">The name is invalid, or a limit would be exceeded.</exception>
    public async Task SaveAsync(string name, long length, Stream content, CancellationToken cancellationToken)
    {
        var path = GetPath(name);
        var incomplete = Path.Combine(_root.FullName, "incomplete");
        await _lock.WaitAsync(cancellationToken);
        try
        {
            CheckLimits(name, length);
            await using (var file = File.Create(incomplete))
            {
                await content.CopyToAsync(file, cancellationToken);
            }

            File.Move(incomplete, path, overwrite: true);
            _inputs = null;
        }
        finally
        {
            _lock.Release();
        }
    }

    /// <summary>Removes an uploaded file, if it exists.</summary>
    /// <exception cref="GridException">The name is invalid.</exception>
    public void Remove(string name) => File.Delete(GetPath(name));

    /// <summary>Binds the text of a campaign. Files are read again only if they have changed.</summary>
    /// <param name="name">The name of the campaign in messages.</param>
    /// <param name="text">The text.</param>
    /// <param name="stored">The tables that the text refers to by hash.</param>
    /// <param name="instances">The registered instances, or null if there are none.</param>
    /// <param name="problems">The collector of errors and warnings.</param>
    /// <param name="cancellationToken">Cancels the wait for other requests.</param>
    /// <returns>The campaign, or null after reporting an error.</returns>
    public async Task<Campaign?> BindAsync(
        string name, byte[] text, TableSet stored, IInstanceSource? instances, DiagnosticBag problems,
        CancellationToken cancellationToken)
    {
        await _lock.WaitAsync(cancellationToken);
        try
        {
            if (_inputs is null || _inputs.IsOutdated)
            {
                _inputs = InputFiles.Search(_folders, _catalog);
            }

            var source = CampaignSource.Open(name, text, _inputs, problems);
            if (source is not null && instances is not null)
            {
                await source.ResolveAsync([], instances);
            }

            return source?.Bind([], problems, stored);
        }
        finally
        {
            _lock.Release();
        }
    }

    /// <summary>Writes a campaign for the uploaded book, or else for that in the data folder.</summary>
    /// <remarks>The files are recognised by words in their names.</remarks>
    /// <exception cref="GridException">A file is missing, ambiguous or invalid.</exception>
    public async Task<string> CreateCampaignAsync(CancellationToken cancellationToken)
    {
        await _lock.WaitAsync(cancellationToken);
        try
        {
            var names = Books.ListNeighbours("position");
            var positions = FindFile(names, "position") ?? throw CreateUploadError("position");
            var assets = FindFile(names, "asset") ?? throw CreateUploadError("asset");
            var modes = FindFile(names, "modes");
            var files = new StarterFiles(positions, assets, FindFile(names, "markets"))
            {
                Options = new() { ModesName = modes, ModesPath = modes is null ? null : Books.GetPath(modes) },
            };
            var problems = new DiagnosticBag();
            var book = PositionFiles.Read(
                Books.GetPath(positions), Books.GetPath(assets), files.Options, problems, positions, assets);
            var markets = files.Markets is null ? null : Books.GetPath(files.Markets);
            var text = book is null ? null : StarterCampaign.Create(book, files, markets, problems);
            var folder = _uploads.FullName + Path.DirectorySeparatorChar;
            return text ?? throw new GridException(
                GridErrorCode.Invalid, problems.ToString().Replace(folder, "", StringComparison.Ordinal));
        }
        finally
        {
            _lock.Release();
        }
    }

    public void Dispose()
    {
        _lock.Dispose();
        _root.Delete(recursive: true);
    }

    private static bool IsValidName(string name) =>
        Encoding.UTF8.GetByteCount(name) is > 0 and <= MaxNameBytes && name[0] is not ('.' or ' ')
        && name[^1] is not ('.' or ' ') && name.All(c => char.IsLetterOrDigit(c) || " ._-+,()".Contains(c))
        && !(OperatingSystem.IsWindows() && SafeName.IsReservedOnWindows(name));

    private static GridException CreateUploadError(string word) =>
        new(GridErrorCode.Invalid, $"Add exactly one input file that has '{word}' in its name.");

    private static string? FindFile(IEnumerable<string> names, string word) =>
        names.Where(name => name.Contains(word, StringComparison.OrdinalIgnoreCase)).ToList() switch
        {
            [] => null,
            [var only] => only,
            _ => throw CreateUploadError(word),
        };

    private string GetPath(string name) => IsValidName(name)
        ? Path.Combine(_uploads.FullName, name)
        : throw new GridException(GridErrorCode.Invalid, $"{Diagnostic.Quote(name)} is not a valid file name; use "
            + "letters, digits, spaces and . _ - + , ( ), and do not start or end with a dot or a space");

    private void CheckLimits(string name, long length)
    {
        var others = _uploads.GetFiles().Where(file => file.Name != name).ToList();
        if (length > MaxFileBytes || others.Count >= MaxFiles || others.Sum(f => f.Length) + length > MaxTotalBytes)
        {
            var limits = $"{MaxFiles} files of {MaxFileBytes >> 20} MiB each and {MaxTotalBytes >> 20} MiB in total";
            throw new GridException(GridErrorCode.TooLarge,
                $"the editor holds at most {limits}; remove files, or start scenariogrid ui with --data FOLDER");
        }
    }
}
