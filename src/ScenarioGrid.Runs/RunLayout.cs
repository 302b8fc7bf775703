using System.IO.Enumeration;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Runs;

/// <summary>The names of the files in a run folder, by which a run and its files are recognised.</summary>
public static class RunLayout
{
    /// <summary>The name of the manifest.</summary>
    public const string Manifest = "manifest.json";

    /// <summary>The campaign, with all overrides.</summary>
    public const string Campaign = "campaign.yaml";

    /// <summary>The meaning of the values in the results.</summary>
    public const string Columns = "columns.json";

    /// <summary>The verdict of every configuration.</summary>
    public const string Verdicts = "verdicts.json";

    /// <summary>The results that the decision revised or added.</summary>
    public const string Revised = "revised/part-0.parquet";

    /// <summary>The quantiles over time of the reported configurations.</summary>
    public const string Series = "series/part-0.parquet";

    /// <summary>The effect of price impact in the reported configurations.</summary>
    public const string Feedback = "feedback/part-0.parquet";

    /// <summary>The first screen.</summary>
    public const string Screen = "screen.json";

    /// <summary>The output of <c>show --details</c>.</summary>
    public const string Details = "details.json";

    /// <summary>The value of every setting, including the defaults.</summary>
    public const string Settings = "settings.json";

    /// <summary>The report for programs.</summary>
    public const string Report = "report.json";

    /// <summary>The report for readers.</summary>
    public const string Page = "report.html";

    /// <summary>The forum post.</summary>
    public const string Post = "summary.md";

    /// <summary>The table of all configurations.</summary>
    public const string Cells = "cells.csv";

    /// <summary>The counts of finished and failed configurations.</summary>
    public const string Checks = "checks.json";

    /// <summary>The evidence for the decision.</summary>
    internal const string Evidence = "decision.bin";

    /// <summary>The stress map.</summary>
    internal const string Map = "map.bin";

    /// <summary>The files that a run may write when it completes.</summary>
    public static IReadOnlyList<string> FinalFiles { get; } =
        [Verdicts, Revised, Series, Feedback, Screen, Details, Settings, Report, Page, Post, Cells, Checks];

    private static readonly string[] Files =
        [Manifest, Campaign, Columns, "lock", Evidence, Map, "cases.journal", .. FinalFiles];

    private static readonly string[] Folders =
    [
        "cells", "journal", "revised", "series", "feedback", PathTable.BaseCaseTable, PathTable.StressCaseTable,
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

    /// <summary>Returns the path of a run, relative to the working directory if the run lies within it.</summary>
    public static string GetShortPath(string folder)
    {
        var relative = Path.GetRelativePath(Environment.CurrentDirectory, folder);
        var isWithin = !relative.StartsWith('.') && Path.GetDirectoryName(relative) is { Length: > 0 };
        return isWithin ? relative : folder;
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

    /// <summary>Rejects a folder that contains a symbolic link. A run may come from another person, and a link would
    /// let commands and pages read or write files outside it. The folder itself may be a link.</summary>
    internal static void RejectLinks(string path)
    {
        var options = new EnumerationOptions { RecurseSubdirectories = true, AttributesToSkip = 0 };
        var entries = new FileSystemEnumerable<string>(
            path, (ref entry) => entry.ToFullPath(), options)
        {
            ShouldIncludePredicate = (ref entry) => entry.Attributes.HasFlag(FileAttributes.ReparsePoint),
        };
        if (entries.FirstOrDefault() is { } link)
        {
            throw new RunFolderException($"{link} is a symbolic link; replace it with a copy, or remove it");
        }
    }

    private static bool IsRun(DirectoryInfo? folder) => folder is not null && HasManifest(folder.FullName);

    private static bool IsListed(string[] names, string name) => names.Contains(name, StringComparer.OrdinalIgnoreCase);
}
