using System.IO.Enumeration;
using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Runs;

/// <summary>The names of the files in a run folder, by which a run and its files are recognised.</summary>
public static partial class RunLayout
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

    /// <summary>The checksums of reports that are no part of the record. See <see cref="RunContents"/>.</summary>
    internal const string Unlisted = "unlisted.sha256";

    /// <summary>The files that a run may write when it completes.</summary>
    public static IReadOnlyList<string> FinalFiles { get; } =
        [Verdicts, Revised, Series, Feedback, Screen, Details, Settings, Report, Page, Post, Cells, Checks];

    private static readonly string[] Files =
        [Manifest, Campaign, Columns, "lock", Evidence, Map, "cases.journal", Unlisted, .. FinalFiles];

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

        // A file system may ignore case.
        return (IsFileName(file.Name.ToLowerInvariant()) && IsRun(folder))
            || (IsFileName($"{folder.Name}/{file.Name}".ToLowerInvariant()) && IsRun(folder.Parent));
    }

    /// <summary>Returns true if runs write a file with this relative path, whose separator is a slash.</summary>
    internal static bool IsFileName(string path)
    {
        var name = PartialSuffix().Replace(path, "");
        return Files.Contains(name) || NumberedFile().IsMatch(name);
    }

    /// <summary>Returns true if runs create a folder with this relative path.</summary>
    internal static bool IsFolderName(string path) => Folders.Contains(path);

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

    /// <summary>Matches the path of a part, a journal or a table of input data.</summary>
    [GeneratedRegex(
        @"^((cells|revised|series|feedback|paths|stress_cases)/part-\d+\.parquet|journal/shard-\d+\.journal"
        + @"|tables/[0-9a-f]{64}|[0-9a-f]{16}-[0-9a-f]{16}\.values)$")]
    private static partial Regex NumberedFile();

    /// <summary>Matches what <see cref="AtomicFile"/> appends to the name of a file while it writes.</summary>
    [GeneratedRegex(@"(\.[a-z0-5]{8}\.[a-z0-5]{3})?\.partial$")]
    private static partial Regex PartialSuffix();
}
