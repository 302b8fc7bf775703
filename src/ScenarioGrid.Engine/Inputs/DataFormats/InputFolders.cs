using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The folders from which a campaign may read files.</summary>
/// <remarks>A campaign may come from another person. It may read only files that lie below its own folder, or below a
/// folder that the user names, after all links are resolved.</remarks>
/// <param name="CampaignFolder">The folder of the campaign file, from which relative names start.</param>
/// <param name="ExtraFolder">Another allowed folder, or null.</param>
internal sealed record InputFolders(string CampaignFolder, string? ExtraFolder)
{
    private readonly Dictionary<string, string> _includedFolders = new(StringComparer.Ordinal);

    /// <summary>
    /// For a campaign in the editor, the further allowed folders in which a name is looked up, in this order, if the
    /// campaign's folder has no such file. Null for a campaign file.
    /// </summary>
    public IReadOnlyList<string>? SearchFolders { get; init; }

    /// <summary>Receives each name that is resolved, and its path.</summary>
    public Action<string, string>? Resolved { get; init; }

    /// <summary>Records an included file, so that the file names in it start from its own folder.</summary>
    /// <param name="name">The value that names the file.</param>
    /// <returns>The name of the file for messages, which its nodes must have.</returns>
    public string AddIncludedFile(SpecScalar name)
    {
        var file = Path.Combine(Path.GetDirectoryName(name.File) ?? "", name.Text);
        _includedFolders[file] = Path.GetDirectoryName(FromCampaignFolder(name)) ?? "";
        return file;
    }

    /// <summary>Returns the path to open for a file name, without links, or null after reporting a problem.</summary>
    /// <remarks>The result does not reveal whether a file outside the allowed folders exists.</remarks>
    /// <param name="name">The file name in the campaign.</param>
    /// <param name="problems">The collector of errors.</param>
    /// <param name="mayBeMissing">True if the name may also be something other than a file.</param>
    public string? Resolve(SpecScalar name, DiagnosticBag problems, bool mayBeMissing = false)
    {
        var path = Find(FromCampaignFolder(name));
        if (path is not null && (SearchFolders is null || mayBeMissing || File.Exists(path)))
        {
            Resolved?.Invoke(FromCampaignFolder(name), path);
            return path;
        }

        var message = SearchFolders is null
            ? "does not resolve to a file below the campaign's folder; put it there, or allow its folder with "
                + "--data FOLDER"
            : "is not among the input files; add it on this page and write its name without a folder, or start "
                + "scenariogrid ui with --data FOLDER";
        problems.Add(name, "INPUT_FOLDER", $"{Diagnostic.Quote(name.Text)} {message}");
        return null;
    }

    /// <summary>Returns the path of a name, which need not exist, or null if it is outside the allowed folders.
    /// </summary>
    public string? Find(string name)
    {
        string[] searched = [CampaignFolder, .. SearchFolders ?? []];
        string[] allowed = ExtraFolder is null ? searched : [.. searched, ExtraFolder];
        try
        {
            var paths = searched.Select(folder => RealPath.ResolveBelow(folder, name, allowed, LinkReader.Local))
                .OfType<string>().ToList();
            return paths.Find(File.Exists) ?? paths.FirstOrDefault();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // A path that cannot be resolved is not known to be allowed.
            return null;
        }
    }

    /// <summary>Returns a file name as it is written from the campaign's folder, whichever file it is in.</summary>
    public string FromCampaignFolder(SpecScalar name) =>
        Path.Combine(_includedFolders.GetValueOrDefault(name.File, ""), name.Text);
}
