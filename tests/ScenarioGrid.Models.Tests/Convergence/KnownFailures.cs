namespace ScenarioGrid.Models.Tests.Convergence;

/// <summary>The ports that are known to depend on the tick. The list may only shrink.</summary>
/// <remarks>
/// The folder KnownFailures has a file for each such kind, with lines of the form "port, port: reason".
/// </remarks>
internal static class KnownFailures
{
    private static readonly string Folder = FindFolder();

    public static IEnumerable<string> Kinds => Directory.Exists(Folder)
        ? Directory.EnumerateFiles(Folder).Select(file => Path.GetFileNameWithoutExtension(file))
        : [];

    public static string[] GetPorts(string kind)
    {
        var file = Path.Combine(Folder, kind + ".txt");
        return File.Exists(file) ? [.. File.ReadLines(file).Where(line => line.Length > 0).SelectMany(Parse)] : [];
    }

    private static string[] Parse(string line) => line.Split(": ", 2) is [var ports, { Length: > 0 }]
        ? ports.Split(',', StringSplitOptions.TrimEntries)
        : throw new FormatException($"Write a known failure as 'port, port: reason', not as '{line}'.");

    private static string FindFolder()
    {
        var project = new DirectoryInfo(AppContext.BaseDirectory);
        while (project.GetFiles("*.csproj").Length == 0)
        {
            project = project.Parent ?? throw new DirectoryNotFoundException("The test project was not found.");
        }

        return Path.Combine(project.FullName, "Convergence", "KnownFailures");
    }
}
