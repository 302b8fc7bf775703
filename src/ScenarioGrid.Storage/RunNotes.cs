using System.Text;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Storage;

/// <summary>Sentences that a search left in a run for its report.</summary>
public static class RunNotes
{
    private const string FileName = "notes.txt";

    /// <summary>The sentences; none where nothing was left.</summary>
    public static IReadOnlyList<string> Read(RunFolder folder) =>
        folder.FindFile(FileName) is { } file
            ? BoundedFile.ReadAllText(file).Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries)
            : [];

    /// <summary>Leaves sentences.</summary>
    public static void Write(RunFolder folder, IReadOnlyList<string> sentences) =>
        AtomicFile.Write(PathIn(folder), s => s.Write(Encoding.UTF8.GetBytes(string.Join('\n', sentences))));

    private static string PathIn(RunFolder folder)
    {
        ArgumentNullException.ThrowIfNull(folder);
        return Path.Combine(folder.FullPath, FileName);
    }
}
