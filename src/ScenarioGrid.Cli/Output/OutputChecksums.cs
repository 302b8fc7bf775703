using System.Text;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Output;

/// <summary>The checksums of the files that commands have written outside runs, kept in the user's cache.</summary>
/// <remarks>An export has no place for its own checksum. A lost entry causes only a needless copy of the file.
/// </remarks>
internal static class OutputChecksums
{
    private const string Purpose = "outputs";

    /// <summary>Returns the checksum of the latest output of a kind at a path, or none.</summary>
    public static string[] Find(string path, OutputKind kind)
    {
        try
        {
            return GetEntry(path, kind) is { } entry && File.Exists(entry) ? [File.ReadAllText(entry)] : [];
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    /// <summary>Records the checksum of a file that has just been written.</summary>
    public static void Add(string path, OutputKind kind)
    {
        try
        {
            if (GetEntry(path, kind) is { } entry)
            {
                File.WriteAllText(entry, EditGuard.ComputeChecksum(path));
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The next command that replaces the file keeps a copy of it.
        }
    }

    private static string? GetEntry(string path, OutputKind kind)
    {
        var name = RecordFile.ComputeChecksum(Encoding.UTF8.GetBytes($"{kind.Name}\n{Path.GetFullPath(path)}"));
        return UserCache.Open(Purpose) is { } folder ? Path.Combine(folder, name) : null;
    }
}
