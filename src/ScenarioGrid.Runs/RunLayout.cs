using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Runs;

/// <summary>The names of the files in a run folder, by which a run and its files are recognised.</summary>
public static class RunLayout
{
    /// <summary>The name of the manifest.</summary>
    public const string Manifest = "manifest.json";

    private static readonly string[] Files =
    [
        Manifest, "campaign.yaml", "lock", "checks.json", "decision.bin", "map.bin", "cases.journal",
        "report.html", "report.json", "summary.md", "cells.csv",
    ];

    private static readonly string[] Folders =
    [
        "cells", "journal", "series", PathTable.BaseCaseTable, PathTable.StressCaseTable, FeedbackTable.Name,
        TableSet.FolderName,
    ];

    /// <summary>Returns true if a folder has the manifest of a run, and that manifest can be read.</summary>
    public static bool HasManifest(string folder)
    {
        try
        {
            RunManifest.Read(Path.Combine(folder, Manifest));
            return true;
        }
        catch (RunFolderException)
        {
            return false;
        }
    }

    /// <summary>Returns true if a path names a file that a run has written into its own folder.</summary>
    public static bool IsFileOfRun(string path)
    {
        var file = new FileInfo(path);
        var folder = file.Directory!;
        return (IsListed(Files, file.Name) && IsRun(folder))
            || (IsListed(Folders, folder.Name) && IsRun(folder.Parent));
    }

    /// <summary>Returns the files and folders at the top of a run folder that no run writes.</summary>
    public static IEnumerable<FileSystemInfo> ListForeignEntries(string folder) =>
        new DirectoryInfo(folder).EnumerateFileSystemInfos().Where(entry => entry is DirectoryInfo
            ? !IsListed(Folders, entry.Name)
            : !IsListed(Files, entry.Name) && entry.Extension != AtomicFile.PartialExtension);

    private static bool IsRun(DirectoryInfo? folder) => folder is not null && HasManifest(folder.FullName);

    private static bool IsListed(string[] names, string name) => names.Contains(name, StringComparer.OrdinalIgnoreCase);
}
