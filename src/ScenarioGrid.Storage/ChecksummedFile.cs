using System.Security.Cryptography;
using System.Text;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Storage;

/// <summary>A small file in a run folder that holds a checksum followed by derived results.</summary>
/// <param name="folder">The run.</param>
/// <param name="name">The name of the file.</param>
/// <param name="source">The hash of what the results were derived from. The checksum covers it too.</param>
internal sealed class ChecksummedFile(RunFolder folder, string name, string source)
{
    /// <summary>Stores the content, replacing any earlier file.</summary>
    public void Write(byte[] content) => AtomicFile.Write(
        Path.Combine(folder.FullPath, name), to => to.Write([.. ComputeChecksum(content), .. content]));

    /// <summary>Reads the content. Returns null if it is missing, damaged or derived from another source.</summary>
    public byte[]? Read()
    {
        if (folder.FindFile(name) is not { } path)
        {
            return null;
        }

        var file = BoundedFile.ReadToLength(path);
        var content = file[Math.Min(file.Length, SHA256.HashSizeInBytes)..];
        return file.AsSpan().StartsWith(ComputeChecksum(content)) ? content : null;
    }

    private byte[] ComputeChecksum(byte[] content) => SHA256.HashData([.. Encoding.UTF8.GetBytes(source), .. content]);
}
