using System.Text;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Runs;

/// <summary>The sentences that a reverse stress test stores in a run for its report.</summary>
public static class RunNotes
{
    private const string FileName = "notes.txt";

    /// <summary>Reads the sentences. Returns an empty list if the run has none.</summary>
    public static IReadOnlyList<string> Read(RunFolder folder) =>
        folder.FindFile(FileName) is { } file
            ? BoundedFile.ReadAllText(file).Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries)
            : [];

    /// <summary>Stores the sentences, replacing any earlier ones.</summary>
    public static void Write(RunFolder folder, IReadOnlyList<string> sentences) =>
        AtomicFile.Write(GetPath(folder), s => s.Write(Encoding.UTF8.GetBytes(string.Join('\n', sentences))));

    private static string GetPath(RunFolder folder)
    {
        ArgumentNullException.ThrowIfNull(folder);
        return Path.Combine(folder.FullPath, FileName);
    }
}
