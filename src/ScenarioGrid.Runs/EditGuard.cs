using System.Security.Cryptography;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Runs;

/// <summary>The protection of a user's edits in a file that the program is about to replace or delete.</summary>
/// <param name="checksums">The checksums of what the program has written under the file's name.</param>
/// <param name="warn">Receives the message that names the copy of an edited file.</param>
public sealed class EditGuard(IReadOnlyCollection<string> checksums, Action<string> warn)
{
    /// <summary>Computes the <see cref="RecordFile.ComputeChecksum"/> of a file of any size.</summary>
    public static string ComputeChecksum(string path)
    {
        using var file = BoundedFile.OpenShared(path);
        return Convert.ToHexStringLower(SHA256.HashData(file));
    }

    /// <summary>Returns true if a file has content that no checksum attributes to the program.</summary>
    /// <remarks>Pipes and devices have a length of 0, like empty files, and are not read.</remarks>
    public static bool HasOtherContent(string path, IEnumerable<string> checksums) =>
        new FileInfo(path) is { Exists: true, Length: > 0 } && !checksums.Contains(ComputeChecksum(path));

    /// <summary>Moves a file to a free name such as summary-edited.md, unless nothing would be lost with it.</summary>
    /// <param name="path">The file, which need not exist.</param>
    /// <param name="replacement">The file that will take its place, or null.</param>
    internal void KeepEdits(string path, string? replacement = null)
    {
        // The replacement is read only if no checksum matches.
        var known = checksums.Concat(new[] { replacement }.OfType<string>().Select(ComputeChecksum));
        if (HasOtherContent(path, known))
        {
            var extension = Path.GetExtension(path);
            var copy = AtomicFile.MoveToFreeName(path, $"{path[..^extension.Length]}-edited{extension}");
            warn($"{path} may have been edited, so it is kept as {copy}");
        }
    }
}
