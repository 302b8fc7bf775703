using System.Security.Cryptography;
using System.Text;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Storage;

/// <summary>The stored results of cells with passive borrowers. They let a run be shown without simulating.</summary>
/// <remarks>A file contains a checksum and the bytes of one result. The checksum also covers the campaign's hash.
/// </remarks>
public static class PassiveResults
{
    /// <summary>Stores a result, replacing any earlier one of its cell.</summary>
    public static void Write(RunFolder folder, CellResult result)
    {
        var bytes = result.ToBytes();
        AtomicFile.Write(GetPath(folder, result.Cell), to => to.Write([.. ComputeChecksum(folder, bytes), .. bytes]));
    }

    /// <summary>Reads the result of a cell. Returns null if it is missing or damaged.</summary>
    public static CellResult? Read(RunFolder folder, long cell)
    {
        if (folder.IsInMemory || !File.Exists(GetPath(folder, cell)))
        {
            return null;
        }

        var file = BoundedFile.ReadToLength(GetPath(folder, cell)).AsSpan();
        var bytes = file[Math.Min(file.Length, SHA256.HashSizeInBytes)..];
        return file.StartsWith(ComputeChecksum(folder, bytes)) ? CellResult.Read(bytes) : null;
    }

    private static byte[] ComputeChecksum(RunFolder folder, ReadOnlySpan<byte> result) =>
        SHA256.HashData([.. Encoding.UTF8.GetBytes(folder.Manifest.InputHash), .. result]);

    private static string GetPath(RunFolder folder, long cell) =>
        Path.Combine(folder.FullPath, FormattableString.Invariant($"passive-{cell}.bin"));
}
