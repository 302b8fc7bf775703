using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Runs;

/// <summary>The distinction between what a run has written into its folder and what its user has added or edited.
/// </summary>
/// <remarks>The manifest lists only the files of the current record. The checksums of the reports of an earlier attempt
/// or of an unfinished run are in <see cref="RunLayout.Unlisted"/>, until a new record replaces those reports.
/// </remarks>
/// <param name="folder">The run folder.</param>
/// <param name="manifest">Its manifest, or null if that is damaged.</param>
public sealed class RunContents(string folder, RunManifest? manifest)
{
    /// <summary>The files that file managers leave in the folders that they show.</summary>
    private static readonly string[] FileManagerFiles = [".DS_Store", "Thumbs.db", "desktop.ini"];

    private string UnlistedPath => Path.Combine(folder, RunLayout.Unlisted);

    /// <summary>Reads the manifest of a folder, which may be damaged or missing.</summary>
    /// <exception cref="RunFolderException">The run needs a later release.</exception>
    public static RunContents Open(string folder) =>
        new(folder, RunManifest.ReadUnlessDamaged(Path.Combine(folder, RunLayout.Manifest)));

    /// <summary>Returns the relative paths of the files and folders, at any depth, that no run writes.</summary>
    public IReadOnlyList<string> ListForeignEntries() =>
        [.. ListForeignEntries(new DirectoryInfo(folder), "").Order(StringComparer.Ordinal)];

    /// <summary>Returns the relative paths of the files whose checksums show that the run did not write them as they
    /// are.</summary>
    public IReadOnlyList<string> ListEditedFiles()
    {
        // A complete record has a checksum for each of its files. Otherwise a file without one cannot be judged.
        var hasRecord = manifest?.Files?.ContainsKey(RunLayout.Report) == true;
        bool IsEdited(string file) => GetChecksums(file) is var checksums && (hasRecord || checksums.Count > 0)
            && EditGuard.HasOtherContent(Path.Combine(folder, file), checksums);

        string[] files = [RunLayout.Campaign, RunLayout.Columns, .. RunLayout.FinalFiles];
        return manifest is null ? [] : [.. files.Where(IsEdited)];
    }

    /// <summary>Returns the guard of a file that is about to be replaced or deleted.</summary>
    internal EditGuard Guard(string file, Action<string> warn) => new(GetChecksums(file), warn);

    /// <summary>Stores the checksums of files that the manifest does not list, or will no longer list.</summary>
    internal void AddUnlisted(IEnumerable<KeyValuePair<string, string>> checksums)
    {
        var lines = checksums.Select(file => $"{file.Value}  {file.Key}").Except(ReadUnlisted()).ToList();
        if (lines.Count > 0)
        {
            File.AppendAllText(UnlistedPath, string.Join('\n', lines) + "\n");
        }
    }

    /// <summary>Deletes the checksums of unlisted files, once a record has replaced or deleted them all.</summary>
    internal void ClearUnlisted() => File.Delete(UnlistedPath);

    private static IEnumerable<string> ListForeignEntries(DirectoryInfo parent, string prefix)
    {
        static bool IsExpected(FileSystemInfo entry, string path) => entry switch
        {
            { LinkTarget: not null } => false,
            DirectoryInfo => RunLayout.IsFolderName(path),
            _ => RunLayout.IsFileName(path) || FileManagerFiles.Contains(entry.Name),
        };

        foreach (var entry in parent.EnumerateFileSystemInfos())
        {
            var path = prefix + entry.Name;
            if (!IsExpected(entry, path))
            {
                yield return path;
            }
            else if (entry is DirectoryInfo inner)
            {
                foreach (var foreign in ListForeignEntries(inner, $"{path}/"))
                {
                    yield return foreign;
                }
            }
        }
    }

    private List<string> GetChecksums(string file)
    {
        var listed = file == RunLayout.Campaign ? manifest?.InputHash : manifest?.Files?.GetValueOrDefault(file);
        var unlisted = ReadUnlisted().Select(line => line.Split("  ")).Where(fields => fields[^1] == file);
        return [.. unlisted.Select(fields => fields[0]).Prepend(listed).OfType<string>()];
    }

    private string[] ReadUnlisted() => new FileInfo(UnlistedPath) is { Exists: true, Length: > 0 }
        ? BoundedFile.ReadAllText(UnlistedPath).Split('\n')
        : [];
}
