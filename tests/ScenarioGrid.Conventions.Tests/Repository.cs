namespace ScenarioGrid.Conventions.Tests;

/// <summary>Read access to the files of the repository.</summary>
internal static class Repository
{
    private static readonly string[] OutputFolders =
        ["bin", "obj", "runs", "artifacts", "TestResults", "BenchmarkDotNet.Artifacts", "node_modules"];

    private static readonly string[] SourceFolders = ["src", "tests", "bench", "analyzers", "samples"];

    /// <summary>The folder that contains the solution.</summary>
    public static string Root { get; } = FindRoot();

    /// <summary>Returns the files below a folder that have a suffix, as sorted paths relative to the root.</summary>
    public static IReadOnlyList<string> Files(string folder, string suffix)
    {
        var start = Path.Combine(Root, folder);
        return Directory.Exists(start)
            ? [.. Walk(start).Where(f => f.EndsWith(suffix, StringComparison.Ordinal))
                .Select(f => Path.GetRelativePath(Root, f).Replace('\\', '/')).Order(StringComparer.Ordinal)]
            : [];
    }

    /// <summary>Returns every hand-written C# file.</summary>
    public static IReadOnlyList<string> Sources() =>
        [.. SourceFolders.SelectMany(folder => Files(folder, ".cs"))];

    public static string Read(string path) => File.ReadAllText(Path.Combine(Root, path));

    public static string[] Lines(string path) => File.ReadAllLines(Path.Combine(Root, path));

    public static bool Exists(string path) => Path.Exists(Path.Combine(Root, path));

    private static IEnumerable<string> Walk(string folder) => Directory.EnumerateFiles(folder)
        .Concat(Directory.EnumerateDirectories(folder)
            .Where(d => !OutputFolders.Contains(Path.GetFileName(d)) && !Path.GetFileName(d).StartsWith('.'))
            .SelectMany(Walk));

    private static string FindRoot()
    {
        for (var folder = new DirectoryInfo(AppContext.BaseDirectory); folder is not null; folder = folder.Parent)
        {
            if (File.Exists(Path.Combine(folder.FullName, "ScenarioGrid.sln")))
            {
                return folder.FullName;
            }
        }

        throw new InvalidOperationException($"no ScenarioGrid.sln above {AppContext.BaseDirectory}");
    }
}
